/** Chooses a reader by content, after unpacking and decoding. See {@link DetectingReader}. */
@NullMarked
package org.mesohub.format.detect;

import org.jspecify.annotations.NullMarked;
