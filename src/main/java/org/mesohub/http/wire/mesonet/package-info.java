/**
 * The Synoptic (MesoWest) API v2. Its parts share one package because they use the public request
 * and response types, which use them in turn.
 *
 * <ul>
 *   <li>Requests: {@link MesonetRequest}, {@link ResponseOptions}, {@link StationFilter}, {@link
 *       MesonetPlan}.
 *   <li>Buffered rows of a station: {@link StationColumns}, {@link Sensor}, {@link Inputs}.
 *   <li>The services: {@link Product}, {@link Products}.
 *   <li>Questions for statistics, and their results: {@link Aggregate}, {@link StatisticsRead},
 *       {@link StationFigures}.
 *   <li>JSON and CSV: {@link MesonetAnswer}, {@link MesonetText}, {@link StationJson}, {@link
 *       StationTable}.
 * </ul>
 */
@NullMarked
package org.mesohub.http.wire.mesonet;

import org.jspecify.annotations.NullMarked;
