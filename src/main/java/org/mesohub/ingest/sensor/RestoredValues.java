package org.mesohub.ingest.sensor;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.SensorRecord;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.settings.RecordedTable;
import org.mesohub.settings.SensorStore;

/**
 * Applies the corrections that are in force to the values that a revert has brought back, which
 * were hidden when the corrections were made. Blocks.
 */
record RestoredValues(SensorStore store, ValueCorrector corrector, Supplier<String> putIds) {
  /**
   * A heading that a correction has changed.
   *
   * @param overruled see {@link Correction}
   */
  private record Applied(RecordedTable table, RecordedTable.Made made, List<TimeRange> overruled) {}

  /** The name in the journal of the corrections that follow a revert. */
  static String source(long revert) {
    return ValueCorrector.SOURCE + " after commit " + revert;
  }

  /**
   * @param commits those that have written the values; the first is the revert
   */
  void correct(String network, TimeRange range, List<Long> commits, String principal) {
    Set<Long> written = new HashSet<>(commits);
    for (List<Applied> headings : inForce(network).values()) {
      FieldChanges.Change change = headings.get(0).made.change();
      TimeRange period = change.period().intersect(range);
      var job =
          new ValueCorrector.Job(
              headings.stream()
                  .map(one -> new Correction(one.table, one.made.change().sensor(), one.overruled))
                  .toList(),
              network,
              change.station(),
              period,
              headings.get(0).made.stored().getSources(),
              shared(network, headings),
              written::contains,
              source(commits.get(0)));
      if (!period.isEmpty() && corrector.preview(job).response().getMovesCount() > 0) {
        written.add(corrector.apply(job, putIds.get(), principal).response().getCommit());
      }
    }
  }

  /** By the ids of their puts, which ascend with time. */
  private Map<String, List<Applied>> inForce(String network) {
    Map<String, List<Applied>> all = new TreeMap<>();
    for (RecordedTable table : store.tables(network)) {
      List<RecordedTable.Made> made = table.made();
      for (int i = 0; i < made.size(); i++) {
        RecordedTable.Made one = made.get(i);
        if (!one.stored().getPutId().isEmpty() && one.stored().getIsStoredWithValues()) {
          all.computeIfAbsent(one.stored().getPutId(), added -> new ArrayList<>())
              .add(
                  new Applied(
                      table, one, overruled(one.change(), made.subList(i + 1, made.size()))));
        }
      }
    }
    return all;
  }

  private static List<TimeRange> overruled(
      FieldChanges.Change change, List<RecordedTable.Made> later) {
    return later.stream()
        .filter(one -> one.stored().getPutId().isEmpty() || one.stored().getSources().isEmpty())
        .map(RecordedTable.Made::change)
        .filter(
            one ->
                one.station().equals(change.station())
                    && one.sensor().hasHeadingOf(change.sensor()))
        .map(FieldChanges.Change::period)
        .toList();
  }

  private Set<Column> shared(String network, List<Applied> headings) {
    List<String> station = List.of(headings.get(0).made.change().station());
    return store.tables(network).stream()
        .filter(table -> headings.stream().noneMatch(one -> one.table.id().equals(table.id())))
        .flatMap(table -> table.sensors(station).stream())
        .map(SensorRecord::column)
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }
}
