/** Flags and adjustments of values, and the checks that find faults. Pure. */
@NullMarked
package org.mesohub.observation.rules;

import org.jspecify.annotations.NullMarked;
