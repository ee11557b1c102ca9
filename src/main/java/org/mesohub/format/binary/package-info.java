/** Readers of binary containers and file types that any producer may use. */
@NullMarked
package org.mesohub.format.binary;

import org.jspecify.annotations.NullMarked;
