/** Compares incoming cells with stored ones. See {@link StoredJoin}. */
@NullMarked
package org.mesohub.segment.diff;

import org.jspecify.annotations.NullMarked;
