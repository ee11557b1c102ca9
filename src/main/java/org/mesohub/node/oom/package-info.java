/** Halts the process when memory runs out, so it can restart. See {@link OutOfMemoryExit}. */
@NullMarked
package org.mesohub.node.oom;

import org.jspecify.annotations.NullMarked;
