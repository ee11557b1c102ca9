/** Parses numbers, lines and CSV fields from bytes. See {@link LineSplitter}. */
@NullMarked
package org.mesohub.format.text;

import org.jspecify.annotations.NullMarked;
