/** JVM warm-up on a throw-away node, before clients are admitted. See {@link JvmWarmup}. */
@NullMarked
package org.mesohub.node.warmup;

import org.jspecify.annotations.NullMarked;
