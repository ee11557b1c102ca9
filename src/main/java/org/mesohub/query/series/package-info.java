/** Builds station-major tiles, and reads long ranges from them. See {@link SeriesPlanner}. */
@NullMarked
package org.mesohub.query.series;

import org.jspecify.annotations.NullMarked;
