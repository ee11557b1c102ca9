/** Requests that an idle node sends to itself. See {@link ReadWarmup}. */
@NullMarked
package org.mesohub.node.warmup;

import org.jspecify.annotations.NullMarked;
