/**
 * Climate indices, their normals and reference evapotranspiration, computed from daily or hourly
 * statistics. An {@link Index} applies an {@link Operation} to an {@link Element}.
 */
@NullMarked
package org.mesohub.weather.statistics.index;

import org.jspecify.annotations.NullMarked;
