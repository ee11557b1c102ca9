/** Column kernels: gather ({@link ColumnGather}), scatter, sort and dictionary union. */
@NullMarked
package org.mesohub.storage.segment.vector;

import org.jspecify.annotations.NullMarked;
