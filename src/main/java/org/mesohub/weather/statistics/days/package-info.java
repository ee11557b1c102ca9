/** The table of finished days, and the rule by which reported values count for a period. */
@NullMarked
package org.mesohub.weather.statistics.days;

import org.jspecify.annotations.NullMarked;
