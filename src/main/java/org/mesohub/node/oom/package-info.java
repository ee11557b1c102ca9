/** Halts on exhausted memory, for a service manager to restart. See {@link OutOfMemoryExit}. */
@NullMarked
package org.mesohub.node.oom;

import org.jspecify.annotations.NullMarked;
