/** Changes the flags of the running JVM. See {@link JvmFlags}. */
@NullMarked
package org.mesohub.node.jvm;

import org.jspecify.annotations.NullMarked;
