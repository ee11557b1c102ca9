package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.mesohub.http.wire.mesonet.Checks.Check;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.storage.scan.aggregate.RunBounds;

/**
 * Which values of which sensors failed a check, out of the column by which an answer marks them:
 * {@code TMPF:range RELH:range,source}.
 */
final class FailedValues {
  /** Different marks that are remembered; there are seldom more than a few. */
  private static final int KNOWN_MAX = 10_000;

  /**
   * A mark.
   *
   * @param source position in the answer of the column that failed
   * @param checks bits of those that the value failed
   */
  private record Mark(int sensor, int source, int checks) {}

  private final Checks checks;
  private final Channels channels;

  /** By label of a column, the sensors that it may supply; without checks. */
  private final Map<String, List<Mark>> sensors = new HashMap<>();

  private final Map<String, List<Mark>> known = new HashMap<>();
  private int column = -1;
  private final int adjustedColumn;

  /**
   * @param answer columns of its header
   * @param channels those of the sensors
   */
  FailedValues(List<Column> answer, List<Sensor> sensors, Channels channels, Checks checks) {
    this.channels = channels;
    this.checks = checks;
    this.adjustedColumn = answer.indexOf(Quality.ADJUSTED);
    for (int i = 0; i < answer.size(); i++) {
      Column marked = answer.get(i);
      if (marked.equals(Quality.FAILED_CHECKS) && checks.quality() == Quality.MARK) {
        column = i;
      }
      Column plain = PlainNames.plain(marked);
      for (int sensor = 0; sensor < sensors.size(); sensor++) {
        if (sensors.get(sensor).isOf(marked)
            || (plain != null && channels.isMixed(sensor) && sensors.get(sensor).isOf(plain))) {
          this.sensors
              .computeIfAbsent(VariableDictionary.label(marked), label -> new ArrayList<>(1))
              .add(new Mark(sensor, i, 0));
        }
      }
    }
  }

  /**
   * Marks the values that failed a check or were adjusted, of rows that were added to a series.
   *
   * @param shift a row's position in the series less that in the batch
   */
  void mark(StationColumns series, int shift, ObservationBatch batch, int from, int to) {
    for (int position : new int[] {column, adjustedColumn}) {
      if (position >= 0 && batch.columns().get(position) instanceof ColumnVector.Texts marks) {
        for (int row = from, end; row < to; row = end) {
          end = RunBounds.end(marks, row, to);
          if (marks.isPresent(row)) {
            for (Mark mark : parsed(position, marks.dictionary()[marks.codes()[row]])) {
              apply(mark, series, shift, batch, row, end);
            }
          }
        }
      }
    }
  }

  private List<Mark> parsed(int position, String cell) {
    if (known.size() > KNOWN_MAX) {
      known.clear();
    }
    return known.computeIfAbsent(cell, position == column ? this::parse : this::parseAdjusted);
  }

  private void apply(
      Mark mark, StationColumns series, int shift, ObservationBatch batch, int from, int to) {
    boolean isUnadjustable = mark.checks == StationColumns.UNADJUSTABLE;
    boolean coversAll = isUnadjustable || !channels.isMixed(mark.sensor);
    boolean removes =
        !isUnadjustable
            && checks.failed() == Checks.Failed.MISSING
            && Check.fails(mark.checks & ~(StationColumns.ADJUSTED | StationColumns.ESTIMATED));
    for (int row = from; row < to; row++) {
      if (coversAll || channels.source(mark.sensor, batch, row) == mark.source) {
        series.fail(mark.sensor, row + shift, mark.checks, removes);
      }
    }
  }

  private List<Mark> parse(String text) {
    var marks = new ArrayList<Mark>();
    for (ValueMark mark : ValueMark.parse(text)) {
      int failed =
          checks.applied().stream()
              .filter(check -> mark.has(check.word()))
              .mapToInt(check -> check.bit)
              .sum();
      failed |= mark.has(ValueMark.ESTIMATED) ? StationColumns.ESTIMATED : 0;
      if (mark.has(ValueMark.UNADJUSTABLE)) {
        marks(mark.label(), StationColumns.UNADJUSTABLE).forEach(marks::add);
      } else if (failed != 0) {
        marks(mark.label(), failed).forEach(marks::add);
      }
    }
    return marks;
  }

  private List<Mark> parseAdjusted(String text) {
    return Stream.concat(
            Stream.of(text.split(" ", -1)).flatMap(label -> marks(label, StationColumns.ADJUSTED)),
            parse(text).stream())
        .toList();
  }

  private Stream<Mark> marks(String label, int bits) {
    return sensors.getOrDefault(label, List.of()).stream()
        .map(supplied -> new Mark(supplied.sensor, supplied.source, bits));
  }
}
