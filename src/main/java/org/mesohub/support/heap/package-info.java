/** The division of the heap: its {@link HeapPlan}, and the {@link HeapPool} that uses share. */
@NullMarked
package org.mesohub.support.heap;

import org.jspecify.annotations.NullMarked;
