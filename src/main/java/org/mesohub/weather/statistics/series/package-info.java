/** The aggregation state of a {@link Series}: one variable at one station. */
@NullMarked
package org.mesohub.weather.statistics.series;

import org.jspecify.annotations.NullMarked;
