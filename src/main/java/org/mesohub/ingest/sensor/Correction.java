package org.mesohub.ingest.sensor;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.SensorRecord;
import org.mesohub.observation.Column;
import org.mesohub.settings.AnswerLines;
import org.mesohub.settings.RecordedTable;

/**
 * A new meaning of one heading or field.
 *
 * @param table its records before the change
 */
record Correction(RecordedTable table, SensorRecord next) {
  /**
   * How the values of a station were read.
   *
   * @param history the readings that no curator chose, in rising precedence
   * @param made what curators have said about it
   * @param differs whether the station has settled the heading for itself
   */
  record Readings(
      String station, List<SensorRecord> history, List<RecordedTable.Made> made, boolean differs) {
    /** The readings that a value may have been stored by. */
    List<SensorRecord> at(long rowMicros, long storedMicros) {
      SensorRecord set = null;
      for (String owner : differs ? List.of(station) : List.of("", station)) {
        for (RecordedTable.Made one : made) {
          if (one.change().station().equals(owner)
              && one.madeMicros() < storedMicros
              && one.change().period().contains(rowMicros)) {
            set = one.change().sensor();
          }
        }
      }
      return set == null ? history : timed(set);
    }

    /** Whether a change of the network leaves a row alone. */
    boolean isOwn(long rowMicros) {
      return differs
          || made.stream()
              .anyMatch(
                  one ->
                      one.change().station().equals(station)
                          && one.change().period().contains(rowMicros));
    }

    private List<SensorRecord> timed(SensorRecord sensor) {
      return history.stream()
          .map(SensorRecord::tableSeconds)
          .distinct()
          .map(sensor::withTableSeconds)
          .toList();
    }

    /** Every column that may have values of the heading. */
    Set<Column> columns() {
      return Stream.concat(
              history.stream(), made.stream().flatMap(one -> timed(one.change().sensor()).stream()))
          .map(SensorRecord::column)
          .filter(Objects::nonNull)
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  /** Null for a station without rows of the table. */
  @Nullable Readings of(String station) {
    if (!table.mayHave(station)) {
      return null;
    }
    List<RecordedTable.Made> made =
        table.made().stream()
            .filter(
                one ->
                    one.change().sensor().hasHeadingOf(next)
                        && List.of("", station).contains(one.change().station()))
            .toList();
    boolean differs =
        table.differences().stream()
            .anyMatch(
                one ->
                    one.station().equals(station)
                        && one.sensor().hasHeadingOf(next)
                        && one.sensor().basis().decides());
    return new Readings(
        station,
        table.isField() ? List.of(ofField()) : table.history(next, List.of(station)),
        made,
        differs);
  }

  private SensorRecord ofField() {
    BigDecimal scale =
        AnswerLines.sensors(table.answer()).stream()
            .findFirst()
            .map(SensorRecord::scale)
            .orElse(BigDecimal.ONE);
    Column former = Objects.requireNonNull(next.former());
    return next.withMeaning(former.withInterval(0), scale)
        .withTableSeconds(former.intervalSeconds());
  }
}
