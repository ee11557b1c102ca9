/** {@link Periods} in local time, and how much of one a series covers. */
@NullMarked
package org.mesohub.weather.statistics.time;

import org.jspecify.annotations.NullMarked;
