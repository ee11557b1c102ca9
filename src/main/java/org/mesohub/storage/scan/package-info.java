/**
 * The query model and the engine: plan, scan, filter, project. Pure. The API by topic:
 *
 * <ul>
 *   <li>Requests: {@link Query}, {@link Selection}, {@link BoundingBox}, {@link Condition}, {@link
 *       WhereParser}, {@link Quality}, {@link UnitChoice}, {@link ScanHint}, {@link VariableNames}.
 *   <li>Errors: {@link InvalidQueryException}, {@link HistoryExpiredException}, {@link
 *       Suggestions}.
 *   <li>Execution: {@link QueryEngine}, {@link RowsQuery}, {@link ChunkSource}, {@link
 *       DecodedChunk}, {@link TileStore}, {@link TileSettings}.
 *   <li>Results: {@link Answer}, {@link AnswerHeader}, {@link AnswerBatch}, {@link AnswerSources},
 *       {@link RowSources}, {@link BatchConsumer}, {@link Channels}, {@link HistoryColumns}, {@link
 *       LatestFold}, {@link EmptiedRows}, {@link RemovedCells}.
 *   <li>Functions of tables: {@link Reduction}, {@link Ranking}, {@link BestOfGroups}, {@link
 *       FirstOfEqual}.
 *   <li>Federation: {@link RowMerge}, {@link AnswerMerge}, {@link VersionMerge}, {@link
 *       VersionRead}, {@link AnswerCheck}, {@link AnswerRest}, {@link CommittedRows}.
 *   <li>Stations: {@link StoredStations}, {@link ListedStations}, {@link ChunkStations}, {@link
 *       StationSummary}, {@link StationPlace}, {@link NewestObservations}.
 *   <li>Reads for writes: {@link KeyFilter}, {@link KnownKeys}, {@link HotKeys}, {@link PutKeys},
 *       {@link FoundRows}, {@link ComparedPut}, {@link StoredVersions}.
 * </ul>
 */
@NullMarked
package org.mesohub.storage.scan;

import org.jspecify.annotations.NullMarked;
