package org.mesohub.query.question;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Reduction;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Unchecked;
import org.mesohub.weather.overview.StationStatus;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.report.SuspectTimes;
import org.mesohub.weather.statistics.StatisticsRequest;

/**
 * The result of a {@link Question} for the stations of some networks, in the form in which it
 * travels between clusters. Each kind of question fills some of the fields. Results of different
 * networks merge by {@link #add}. Used by one thread at a time.
 */
public final class StationResults {
  /**
   * What statistics are of.
   *
   * @param variables those of the request, with everyday names resolved
   * @param columns the name of each statistic; for an index, with its unit
   * @param revision the {@link StatisticsRequest#REVISION} of the cluster that has computed them
   */
  public record Layout(List<String> variables, List<String> columns, int revision) {}

  public final List<Notice> notices = new ArrayList<>();
  public final AnswerSources sources = new AnswerSources();
  public final List<PeerOutcome> peers = new ArrayList<>();

  // Statistics and indices; the daily statistics of a workbook.
  public final List<StatisticsPage> statistics = new ArrayList<>();
  public @Nullable Layout layout;
  public long removedValues;
  public final List<Notice> removalNotices = new ArrayList<>();

  /** Without notices, which are those of the whole request. */
  public final List<Report> reports = new ArrayList<>();

  // Checks; the unreviewed events of a workbook.
  public final List<Event> events = new ArrayList<>();
  public final List<Unchecked> unchecked = new ArrayList<>();
  public final Map<StationKey, Long> testedRows = new TreeMap<>();
  public final Set<StationKey> reporting = new TreeSet<>();
  public final Set<String> variables = new TreeSet<>();

  /** What a check could not read. They are sentences, and do not travel. */
  public final List<String> failures = new ArrayList<>();

  // A workbook.
  public final Map<StationKey, String> names = new TreeMap<>();
  public final Map<StationKey, List<TimeRange>> finalPeriods = new TreeMap<>();
  public final SuspectTimes suspects = new SuspectTimes();

  /** The rows for a function of a table, in any order. Each batch has some of the columns. */
  public final List<AnswerBatch> rows = new ArrayList<>();

  /** The columns of the read of those rows. */
  public List<Column> columns = List.of();

  /** An overview, before it is filtered by state, sorted and limited. */
  public final List<StationStatus> states = new ArrayList<>();

  /** Adds the results of other networks. Throws if their statistics are not of the same things. */
  public void add(StationResults other) {
    if (layout != null && other.layout != null && !layout.equals(other.layout)) {
      throw Owners.declined("the clusters resolve the variables in different ways");
    }
    layout = layout == null ? other.layout : layout;
    notices.addAll(other.notices);
    sources.include(other.sources);
    peers.addAll(other.peers);
    statistics.addAll(other.statistics);
    removedValues += other.removedValues;
    removalNotices.addAll(other.removalNotices);
    reports.addAll(other.reports);
    events.addAll(other.events);
    unchecked.addAll(other.unchecked);
    testedRows.putAll(other.testedRows);
    reporting.addAll(other.reporting);
    variables.addAll(other.variables);
    failures.addAll(other.failures);
    names.putAll(other.names);
    finalPeriods.putAll(other.finalPeriods);
    other.suspects.spans().forEach(suspects::add);
    states.addAll(other.states);
    rows.addAll(other.rows);
    columns = columns.isEmpty() ? other.columns : Reduction.union(columns, other.columns);
  }

  /** The rows of statistics, reports, checked stations, and rows of an overview or a table. */
  public long items() {
    return statistics.stream().mapToLong(StatisticsPage::size).sum()
        + reports.size()
        + reporting.size()
        + states.size()
        + rows.stream().mapToLong(batch -> batch.rows().rows()).sum();
  }

  /** The heap of the statistics. */
  long statisticsBytes() {
    return statistics.stream().mapToLong(page -> page.packed().length).sum();
  }
}
