package org.mesohub.query;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.mesohub.Internal;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * Finds the values that a result lacks because an adjustment cannot be applied to them, and
 * collects the first few for a notice. Not thread-safe.
 */
@Internal(shared = true)
public final class Unadjustable {
  /** The cause and the next step, for messages. */
  public static final String CAUSE =
      "an adjustment does not fit the unit or size of the values, see 'mesohub adjust --list'";

  private static final int NAMED_MAX = 10;

  /** Receives one value. */
  @Internal(shared = true)
  public interface Visitor {
    void visit(StationKey station, long timeMicros, String label);
  }

  /** Holds one more than a notice names, to show that there are others. */
  private final TreeSet<String> names = new TreeSet<>();

  /** Visits the values of the rows {@code from} to {@code to - 1}. */
  public static void find(ObservationBatch batch, int from, int to, Visitor visitor) {
    int position = batch.indexOf(Quality.ADJUSTED).orElse(-1);
    if (position < 0) {
      return;
    }
    var cells = (ColumnVector.Texts) batch.columns().get(position);
    List<String> labels = List.of();
    for (int row = from, code = -1; row < to; row++) {
      if (cells.isPresent(row)) {
        if (cells.codes()[row] != code) {
          code = cells.codes()[row];
          labels = labels(cells.dictionary()[code]);
        }
        for (String label : labels) {
          visitor.visit(batch.stationAt(row), batch.timeMicros()[row], label);
        }
      }
    }
  }

  /** The labels of the unadjustable values in a cell of {@link Quality#ADJUSTED}. */
  private static List<String> labels(String cell) {
    return ValueMark.parse(cell).stream()
        .filter(mark -> mark.has(ValueMark.UNADJUSTABLE))
        .map(ValueMark::label)
        .toList();
  }

  /** Collects the values of the rows {@code from} to {@code to - 1} that lie in a range. */
  public void add(ObservationBatch batch, int from, int to, TimeRange range) {
    find(
        batch,
        from,
        to,
        (station, time, label) -> {
          if (range.contains(time)) {
            add(station + " " + label);
          }
        });
  }

  private void add(String name) {
    if (names.add(name) && names.size() > NAMED_MAX + 1) {
      names.pollLast();
    }
  }

  public void addAll(Unadjustable other) {
    other.names.forEach(this::add);
  }

  /** One sentence, or none if no value was collected. */
  public List<String> notices() {
    String named = names.stream().limit(NAMED_MAX).collect(Collectors.joining(", "));
    return names.isEmpty()
        ? List.of()
        : List.of(
            "values of %s%s are unknown: %s"
                .formatted(named, names.size() > NAMED_MAX ? " and others" : "", CAUSE));
  }
}
