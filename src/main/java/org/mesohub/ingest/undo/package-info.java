/** Lists commits from the journal, and reverts them. */
@NullMarked
package org.mesohub.ingest.undo;

import org.jspecify.annotations.NullMarked;
