package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Rules;

/** The second pass: tests each selected row against the {@link Background}. */
final class RowChecks {
  private final Background background;
  private final Map<StationKey, List<CheckedSite>> sites;
  private final Set<String> variables;
  private final Rules rules;
  private final CheckSuite.Outcomes outcomes;
  private final Map<CheckedSeries, SeriesReport> reports = new LinkedHashMap<>();
  private final Map<StationKey, Long> tested = new HashMap<>();

  /** A rule of consistency, and the position of the column that it compares with. */
  private record Partner(Consistency rule, int column) {}

  /**
   * @param variables those to report; the others only decide which of two values is wrong
   */
  RowChecks(
      Background background,
      Set<CheckedSite> sites,
      Set<String> variables,
      Rules rules,
      CheckSuite.Outcomes outcomes) {
    this.background = background;
    this.sites = sites.stream().collect(Collectors.groupingBy(CheckedSite::station));
    this.variables = variables;
    this.rules = rules;
    this.outcomes = outcomes;
  }

  void add(ObservationBatch batch) {
    List<CheckedCells> columns = CheckedCells.of(batch, rules);
    List<List<Partner>> partners = columns.stream().map(own -> partners(own, columns)).toList();
    long[] times = batch.timeMicros();
    var failed = new boolean[columns.size()][batch.rows()];
    var own = new @Nullable SeriesReport[columns.size()];
    var counted = new BitSet();
    CheckedCells.forEachRun(
        batch,
        columns,
        sites,
        (site, from, to) -> {
          for (int i = 0; i < own.length; i++) {
            CheckedCells cells = columns.get(i);
            SeriesReport report = null;
            CheckedSeries samples = null;
            boolean reported = variables.contains(cells.column.variable());
            for (int row = from; row < to; row++) {
              if (cells.isPresent(row)) {
                if (report == null) {
                  report = report(site, cells);
                  samples = cells.side == 0 ? null : samples(site, cells);
                }
                double replacement =
                    samples == null
                        ? Double.NaN
                        : samples.extremes.replacement(cells, columns, row, times[row]);
                failed[i][row] = report.test(cells, row, times[row], replacement);
                if (!failed[i][row] && !cells.isBad(row)) {
                  report.series.extremes.accept(times[row], cells.value(row));
                }
                if (reported) {
                  counted.set(row);
                }
              }
            }
            own[i] = report;
          }
          tested.merge(site.station(), (long) counted.get(from, to).cardinality(), Long::sum);
          for (int i = 0; i < own.length; i++) {
            SeriesReport report = own[i];
            for (int row = from; row < to && report != null && !partners.get(i).isEmpty(); row++) {
              CheckedCells cells = columns.get(i);
              int other = contradicted(cells, partners.get(i), columns, row);
              if (other >= 0) {
                boolean explained = failed[i][row] || failed[other][row];
                report.contradicts(cells, columns.get(other), row, times[row], explained);
              } else if (cells.isPresent(row)) {
                report.isConsistent();
              }
            }
          }
        });
  }

  /** The samples of which a column has the extremes; null if the site has none. */
  private @Nullable CheckedSeries samples(CheckedSite site, CheckedCells cells) {
    return background.series(site, cells).siblings.stream()
        .filter(other ->
            Consistency.ALL.stream()
                .anyMatch(
                    rule -> rule.isOfExtreme() && rule.isOfSensor(cells.quantity, other.quantity)))
        .max(Comparator.comparingInt(other -> other.endHour() - other.firstHour()))
        .orElse(null);
  }

  private static List<Partner> partners(CheckedCells own, List<CheckedCells> columns) {
    var partners = new ArrayList<Partner>();
    for (Consistency rule : Consistency.ALL) {
      for (int i = 0; i < columns.size(); i++) {
        if (rule.relates(own.column, columns.get(i).column)) {
          partners.add(new Partner(rule, i));
        }
      }
    }
    return partners;
  }

  /** The position of the first column that a value contradicts; -1 for none. */
  private static int contradicted(
      CheckedCells cells, List<Partner> partners, List<CheckedCells> columns, int row) {
    if (cells.isPresent(row) && !cells.isSettled(row)) {
      for (Partner partner : partners) {
        CheckedCells other = columns.get(partner.column);
        if (other.isPresent(row)
            && !other.isBad(row)
            && partner.rule.fails(cells.value(row), other.value(row))
            && !cells.isSeparatedFrom(other, row)) {
          return partner.column;
        }
      }
    }
    return -1;
  }

  private SeriesReport report(CheckedSite site, CheckedCells cells) {
    return reports.computeIfAbsent(
        background.series(site, cells),
        series ->
            new SeriesReport(
                series,
                cells.column,
                variables.contains(cells.column.variable())
                    ? outcomes
                    : CheckSuite.Outcomes.IGNORED));
  }

  /** By site and sensor number, the period from the first to the last value of a gauge. */
  Map<CheckedSite, SortedMap<Integer, TimeRange>> gauges() {
    var gauges = new HashMap<CheckedSite, SortedMap<Integer, TimeRange>>();
    reports.forEach((series, report) -> {
      if (Gauges.VARIABLES.contains(series.quantity.variable())) {
        gauges
            .computeIfAbsent(series.site, absent -> new TreeMap<>())
            .merge(series.quantity.sensor(), report.period(), TimeRange::span);
      }
    });
    return gauges;
  }

  void finish() {
    reports.values().forEach(SeriesReport::finish);
    sites.keySet().forEach(station -> outcomes.tested(station, tested.getOrDefault(station, 0L)));
  }
}
