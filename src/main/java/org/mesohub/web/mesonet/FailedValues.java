package org.mesohub.web.mesonet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.Channels;
import org.mesohub.query.Quality;
import org.mesohub.web.mesonet.Checks.Check;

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

  /**
   * @param answer columns of its header
   * @param channels those of the sensors
   */
  FailedValues(List<Column> answer, List<Sensor> sensors, Channels channels, Checks checks) {
    this.channels = channels;
    this.checks = checks;
    for (int i = 0; i < answer.size(); i++) {
      Column marked = answer.get(i);
      if (marked.equals(Quality.FAILED_CHECKS)) {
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

  /** Tells a series what the values of its last row failed. */
  void mark(Series series, ObservationBatch batch, int row) {
    if (column < 0
        || !(batch.columns().get(column) instanceof ColumnVector.Texts marks)
        || !marks.isPresent(row)) {
      return;
    }
    if (known.size() > KNOWN_MAX) {
      known.clear();
    }
    for (Mark mark : known.computeIfAbsent(marks.dictionary()[marks.codes()[row]], this::parse)) {
      if (!channels.isMixed(mark.sensor)
          || channels.source(mark.sensor, batch, row) == mark.source) {
        series.fail(mark.sensor, mark.checks, checks.failed() == Checks.Failed.MISSING);
      }
    }
  }

  private List<Mark> parse(String text) {
    var marks = new ArrayList<Mark>();
    for (String mark : text.split(" ", -1)) {
      int colon = mark.lastIndexOf(':');
      String label = mark.substring(0, Math.max(0, colon));
      int failed = 0;
      for (Check check : checks.applied()) {
        if (mark.indexOf(check == Check.RANGE ? "range" : "source", colon + 1) > 0) {
          failed |= check.bit;
        }
      }
      if (failed != 0) {
        for (Mark supplied : sensors.getOrDefault(label, List.of())) {
          marks.add(new Mark(supplied.sensor, supplied.source, failed));
        }
      }
    }
    return marks;
  }
}
