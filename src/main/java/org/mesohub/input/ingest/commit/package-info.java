/** Diffs a put with stored rows and commits it optimistically. See {@link CommitPreparer}. */
@NullMarked
package org.mesohub.input.ingest.commit;

import org.jspecify.annotations.NullMarked;
