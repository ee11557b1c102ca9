package org.mesohub.quality.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.quality.Rules;

/** The second pass: tests each selected row against the {@link Background}. */
final class RowChecks {
  private final Background background;
  private final Map<StationKey, List<Site>> sites;
  private final Set<String> variables;
  private final Rules rules;
  private final Checks.Outcomes outcomes;
  private final Map<Series, SeriesReport> reports = new LinkedHashMap<>();

  /** A rule of consistency, and the position of the column that it compares with. */
  private record Partner(Consistency rule, int column) {}

  /**
   * @param variables those to report; the others only decide which of two values is wrong
   */
  RowChecks(
      Background background,
      Set<Site> sites,
      Set<String> variables,
      Rules rules,
      Checks.Outcomes outcomes) {
    this.background = background;
    this.sites = sites.stream().collect(Collectors.groupingBy(Site::station));
    this.variables = variables;
    this.rules = rules;
    this.outcomes = outcomes;
  }

  void add(ObservationBatch batch) {
    List<Cells> columns = Cells.of(batch, rules);
    List<List<Partner>> partners = columns.stream().map(own -> partners(own, columns)).toList();
    long[] times = batch.timeMicros();
    var failed = new boolean[columns.size()][batch.rows()];
    var own = new @Nullable SeriesReport[columns.size()];
    Cells.forEachRun(
        batch,
        sites,
        (site, from, to) -> {
          for (int i = 0; i < own.length; i++) {
            Cells cells = columns.get(i);
            SeriesReport report = null;
            for (int row = from; row < to; row++) {
              if (cells.isPresent(row)) {
                report = report == null ? report(site, cells) : report;
                failed[i][row] = report.test(cells, row, times[row]);
              }
            }
            own[i] = report;
          }
          for (int i = 0; i < own.length; i++) {
            SeriesReport report = own[i];
            for (int row = from; row < to && report != null && !partners.get(i).isEmpty(); row++) {
              Cells cells = columns.get(i);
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

  private static List<Partner> partners(Cells own, List<Cells> columns) {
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
      Cells cells, List<Partner> partners, List<Cells> columns, int row) {
    if (cells.isPresent(row) && !cells.isSettled(row)) {
      for (Partner partner : partners) {
        Cells other = columns.get(partner.column);
        if (other.isPresent(row)
            && !other.isBad(row)
            && partner.rule.fails(cells.value(row), other.value(row))) {
          return partner.column;
        }
      }
    }
    return -1;
  }

  private SeriesReport report(Site site, Cells cells) {
    return reports.computeIfAbsent(
        background.series(site, cells),
        series ->
            new SeriesReport(
                series,
                cells.column,
                variables.contains(cells.column.variable()) ? outcomes : Checks.Outcomes.IGNORED));
  }

  void finish() {
    reports.values().forEach(SeriesReport::finish);
  }
}
