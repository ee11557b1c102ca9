package org.mesohub.api;

import java.util.List;
import java.util.function.Supplier;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.weather.statistics.StatisticsRow;

/**
 * The finished statistics of some networks.
 *
 * @param pages returns the next rows, in the order of stations, and none at the end; blocks
 * @param columns those of the rows that were aggregated
 * @param removedValues the values that failed a check and were left out
 * @param notices those that name the stations whose values were left out
 * @param peers the outcomes of the clusters that contributed
 * @param edits the rules and renames that those clusters have applied
 */
public record StatisticsPart(
    Supplier<List<StatisticsRow>> pages,
    List<Column> columns,
    long removedValues,
    List<Notice> notices,
    AnswerSources sources,
    List<PeerOutcome> peers,
    List<Edit> edits) {}
