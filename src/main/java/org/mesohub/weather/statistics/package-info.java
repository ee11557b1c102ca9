/** Statistics by station and period: requests, {@link Aggregation} and result rows. */
@NullMarked
package org.mesohub.weather.statistics;

import org.jspecify.annotations.NullMarked;
