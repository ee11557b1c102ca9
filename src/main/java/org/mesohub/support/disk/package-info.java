/** Atomic and durable replacement of files. */
@NullMarked
package org.mesohub.support.disk;

import org.jspecify.annotations.NullMarked;
