/** Turns each kind of precipitation report into {@link Amounts} that do not overlap. */
@NullMarked
package org.mesohub.weather.statistics.precipitation;

import org.jspecify.annotations.NullMarked;
