/** Compares incoming cells with stored ones. See {@link StoredJoin}. */
@NullMarked
package org.mesohub.storage.segment.diff;

import org.jspecify.annotations.NullMarked;
