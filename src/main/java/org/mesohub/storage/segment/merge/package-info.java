/** The k-way merge of sorted runs, and the {@link Visibility} of versions (MVCC). */
@NullMarked
package org.mesohub.storage.segment.merge;

import org.jspecify.annotations.NullMarked;
