/** Atomic and durable replacement of files. */
@NullMarked
package org.mesohub.disk;

import org.jspecify.annotations.NullMarked;
