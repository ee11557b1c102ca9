/** Flags and adjustments of values, and the checks that find faults. Pure. */
@NullMarked
package org.mesohub.quality;

import org.jspecify.annotations.NullMarked;
