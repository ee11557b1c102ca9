/** Builds station-major tiles, and reads long ranges from them. See {@link SeriesPlanner}. */
@NullMarked
package org.mesohub.storage.scan.series;

import org.jspecify.annotations.NullMarked;
