/** Lists commits from the journal, and reverts them. See {@link CommitService}. */
@NullMarked
package org.mesohub.input.ingest.undo;

import org.jspecify.annotations.NullMarked;
