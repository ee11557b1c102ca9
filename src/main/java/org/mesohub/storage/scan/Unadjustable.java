package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.storage.scan.aggregate.RunBounds;

/**
 * Finds the values that a result lacks because an adjustment cannot be applied to them, and
 * collects the first few for a notice. Not thread-safe.
 */
public final class Unadjustable {
  /** The cause and the next step, for messages. */
  public static final String CAUSE =
      "an adjustment does not fit the unit or size of the values, see 'mesohub adjust --list'";

  private static final int NAMED_MAX = 10;

  /** Receives one value. */
  public interface Visitor {
    void visit(StationKey station, long timeMicros, String label);
  }

  /** Holds one more than a notice names, to show that there are others. */
  private final TreeSet<Value> names = new TreeSet<>(Comparator.comparing(Value::text));

  private record Value(StationKey station, String label) {
    String text() {
      return station + " " + label;
    }
  }

  /** Visits the values of the rows {@code from} to {@code to - 1}. */
  public static void find(ObservationBatch batch, int from, int to, Visitor visitor) {
    int position = batch.indexOf(Quality.ADJUSTED).orElse(-1);
    if (position < 0) {
      return;
    }
    var cells = (ColumnVector.Texts) batch.columns().get(position);
    List<String> labels = List.of();
    for (int start = from, end, code = -1; start < to; start = end) {
      end = RunBounds.end(cells, start, to);
      if (cells.isPresent(start)) {
        if (cells.codes()[start] != code) {
          code = cells.codes()[start];
          labels = labels(cells.dictionary()[code]);
        }
        for (int row = start; !labels.isEmpty() && row < end; row++) {
          for (String label : labels) {
            visitor.visit(batch.stationAt(row), batch.timeMicros()[row], label);
          }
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
            add(new Value(station, label));
          }
        });
  }

  private void add(Value name) {
    if (names.add(name) && names.size() > NAMED_MAX + 1) {
      names.pollLast();
    }
  }

  public void addAll(Unadjustable other) {
    other.names.forEach(this::add);
  }

  /** A notice for each of the first stations; none if no value was collected. */
  public List<Notice> notices() {
    var labels = new LinkedHashMap<StationKey, List<Argument>>();
    names.stream()
        .limit(NAMED_MAX)
        .forEach(value ->
            labels
                .computeIfAbsent(value.station, absent -> new ArrayList<>())
                .add(new Argument.Variable(value.label)));
    var notices = new ArrayList<Notice>();
    labels.forEach((station, named) -> {
      boolean hasOthers = names.size() > NAMED_MAX && notices.size() == labels.size() - 1;
      notices.add(ReadCode.UNADJUSTABLE.of(station, named, hasOthers ? " and others" : ""));
    });
    return notices;
  }
}
