/** Moves the rows of a period whose clock was wrong. See {@link Shifter}. */
@NullMarked
package org.mesohub.input.ingest.shift;

import org.jspecify.annotations.NullMarked;
