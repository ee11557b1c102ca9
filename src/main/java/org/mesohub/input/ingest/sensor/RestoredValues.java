package org.mesohub.input.ingest.sensor;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.SensorStore;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.SensorRecord;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.segment.Origin;

/**
 * Gives stored values the meanings that are in force after a revert: those that it has brought
 * back, which were hidden when a correction was made, and those that an undone correction has read.
 * Blocks.
 */
record RestoredValues(SensorStore store, ValueCorrector corrector, Supplier<String> putIds) {
  static final String SOURCE = ValueCorrector.SOURCE + " after commit ";

  /**
   * A heading that a correction has changed.
   *
   * @param overruled see {@link Correction}
   */
  private record Applied(RecordedTable table, RecordedTable.Made made, List<TimeRange> overruled) {}

  /** The name in the journal of the corrections that follow a revert. */
  static String source(long revert) {
    return SOURCE + revert;
  }

  /**
   * @param commits those that have written the values; the first is the revert
   * @param redone the puts of the corrections that the revert has put in force again
   */
  void correct(
      String network, TimeRange range, List<Long> commits, Set<String> redone, String principal) {
    Set<Long> written = new HashSet<>(commits);
    for (List<Applied> headings : inForce(network).values()) {
      FieldChanges.Change change = headings.get(0).made.change();
      boolean isRedone = redone.contains(headings.get(0).made.stored().getPutId());
      TimeRange period = isRedone ? change.period() : change.period().intersect(range);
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
              (column, origin) -> isRedone || written.contains(origin.commit()),
              source(commits.get(0)));
      written.add(run(job, principal));
    }
  }

  /** Converts back the values that were read by a correction which a revert has undone. */
  void takeBack(String putId, long revert, String principal) {
    List<Applied> undone =
        store.tables().stream()
            .flatMap(table ->
                table.made(one -> one.getPutId().equals(putId)).stream()
                    .map(made -> new Applied(table, made, List.of())))
            .toList();
    RecordedTable.Made first = undone.get(0).made;
    String network = store.network(undone.get(0).table);
    var list = new SensorList(store, network, first.change().station(), Map.of());
    BiPredicate<Column, Origin> wasRead =
        (column, origin) ->
            origin.originTimeMicros() > first.stored().getMadeUs()
                && origin.meanings().in(column).stream()
                    .anyMatch(
                        read -> undone.stream().anyMatch(one -> one.made.change().hasRead(read)));
    List<Correction> corrections = undone.stream().flatMap(one -> inForce(list, one)).toList();
    run(
        new ValueCorrector.Job(
            corrections,
            network,
            list.station(),
            first.change().period(),
            "",
            Set.of(),
            wasRead,
            source(revert)),
        principal);
  }

  /** The meanings that a heading has now, each for its period. */
  private static Stream<Correction> inForce(SensorList list, Applied undone) {
    RecordedTable table = undone.table;
    SensorRecord heading = undone.made.change().sensor();
    Stream<SensorRecord> base =
        table.isField()
            ? Stream.of(
                StationCorrection.ofField(table, heading)
                    .withBasis(SensorRecord.Basis.DEFINED, false))
            : table.sensors(List.of(list.station())).stream().filter(heading::hasHeadingOf);
    return base.flatMap(one -> list.periods(table, one).stream())
        .filter(row -> row.sensor().column() != null)
        .map(row ->
            new Correction(
                table,
                row.sensor(),
                List.of(
                    new TimeRange(TimeRange.TIME_MIN_MICROS, row.period().fromMicros()),
                    new TimeRange(row.period().toMicros(), TimeRange.TIME_END_MICROS))));
  }

  /** Returns the commit; 0 if no value moves. */
  private long run(ValueCorrector.Job job, String principal) {
    return job.period().isEmpty() || corrector.preview(job).response().getMovesCount() == 0
        ? 0
        : corrector.apply(job, putIds.get(), principal).response().getCommit();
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
        .filter(one ->
            one.station().equals(change.station()) && one.sensor().hasHeadingOf(change.sensor()))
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
