/** Diffs a put with stored rows and commits it optimistically. See {@link CommitPreparer}. */
@NullMarked
package org.mesohub.ingest.commit;

import org.jspecify.annotations.NullMarked;
