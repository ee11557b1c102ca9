/** Ends the process when it runs out of memory, so that a supervisor restarts it. */
@NullMarked
package org.mesohub.node.oom;

import org.jspecify.annotations.NullMarked;
