package org.mesohub.input.ingest.commit;

import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.VersionBatch;

/**
 * Some rows of the puts of a commit, with what they would change.
 *
 * @param putOf per row, the index of its put
 */
@SuppressWarnings("ArrayRecordComponent")
record ComparedRows(VersionBatch rows, int[] putOf, PutChanges diff) {}
