package org.mesohub.weather.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.weather.statistics.time.Micros;

/** When temperature and rain are flagged as suspect. Used by one thread at a time. */
public final class SuspectTimes {
  /** No whole day fits between values this close, so they share a span. */
  private static final long GAP_MAX = 22 * Micros.HOUR;

  private record Sensor(StationKey station, boolean isRain) {}

  /** Times with suspect values; both bounds are inclusive. */
  public record Span(StationKey station, boolean isRain, long fromMicros, long toMicros) {}

  /** The last time of each span, by its first. */
  private final Map<Sensor, TreeMap<Long, Long>> spans = new HashMap<>();

  /** Takes rows of temperature and rain that were read with {@link Quality#MARK}. */
  public void add(ObservationBatch batch) {
    int position = batch.indexOf(Quality.FAILED_CHECKS).orElse(-1);
    if (position < 0 || !(batch.columns().get(position) instanceof ColumnVector.Texts marks)) {
      return;
    }
    for (int row = 0; row < batch.rows(); row++) {
      if (marks.isPresent(row)) {
        StationKey station = batch.stationAt(row);
        long time = batch.timeMicros()[row];
        ValueMark.parse(marks.dictionary()[marks.codes()[row]]).stream()
            .filter(mark -> mark.has(ValueMark.SUSPECT) && !mark.isFailed())
            .flatMap(mark -> VariableDictionary.byLabel(mark.label()).stream())
            .forEach(column -> add(station, column, withinDay(column, time)));
      }
    }
  }

  /** Takes a span of a station of which it has taken no rows. */
  public void add(Span span) {
    spans
        .computeIfAbsent(new Sensor(span.station, span.isRain), absent -> new TreeMap<>())
        .put(span.fromMicros, span.toMicros);
  }

  public List<Span> spans() {
    var all = new ArrayList<Span>();
    spans.forEach((sensor, own) ->
        own.forEach((from, to) -> all.add(new Span(sensor.station, sensor.isRain, from, to))));
    return all;
  }

  private void add(StationKey station, Column column, long time) {
    var sensor = new Sensor(station, column.variable().contains("precipitation"));
    var own = spans.computeIfAbsent(sensor, absent -> new TreeMap<>());
    var before = own.floorEntry(time);
    boolean continues = before != null && time - before.getValue() <= GAP_MAX;
    own.merge(continues ? before.getKey() : time, time, Math::max);
  }

  /** Intervals are stamped at their end; a daily table's at 23:59, possibly of another zone. */
  private static long withinDay(Column column, long time) {
    if (column.intervalSeconds() >= 86_400 && Assignment.isLastMinute(time)) {
      return time - 12 * Micros.HOUR;
    }
    return column.intervalSeconds() == 0 ? time : time - 1;
  }

  boolean hasAny(StationKey station, boolean isRain, TimeRange day) {
    var own = spans.get(new Sensor(station, isRain));
    var last = own == null ? null : own.lowerEntry(day.toMicros());
    return last != null && last.getValue() >= day.fromMicros();
  }
}
