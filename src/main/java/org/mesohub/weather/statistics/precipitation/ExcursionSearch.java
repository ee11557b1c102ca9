package org.mesohub.weather.statistics.precipitation;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.weather.statistics.time.Micros;

/**
 * Finds the readings outside a read that open and close an {@link Excursion} of a station's first
 * running total. Only a gauge that stands still throughout a margin of the read can need them. Such
 * gauges are followed together, in growing windows of time, until they change. Only one whose
 * change could close an excursion gets queries of its own.
 *
 * <p>The caller runs the reads of {@link #next} until there are none. Those of one list may run at
 * the same time.
 */
public final class ExcursionSearch {
  private static final int READS_MAX = 8;
  private static final long FIRST_WINDOW = 4 * Micros.DAY;
  private static final int GROWTH = 4;

  /** Millimetres by which a conversion of units may change a reading. */
  private static final BigDecimal ROUNDING = new BigDecimal("0.001");

  /**
   * A query, and what takes its result.
   *
   * @param isLatest whether it asks for each station's latest row
   */
  public record Read(Query query, boolean isLatest, Consumer<AnswerBatch> rows) {}

  private record Reading(long time, double millimetres) {}

  private interface Readings {
    void accept(StationKey station, Reading reading);
  }

  private final EarlierReadings earlier;
  private final long from;
  private final long to;
  private final Queue<Read> reads = new ArrayDeque<>();

  /** What to do once the pending reads are done. */
  private final Queue<Runnable> stages = new ArrayDeque<>();

  /** The last reading of each gauge in the read, and that after it. */
  private final Map<StationKey, Reading> lastInside = new HashMap<>();

  private final Map<StationKey, Reading> lastAfter = new HashMap<>();

  /** Single rows, by time. */
  private final Map<StationKey, NavigableMap<Long, AnswerBatch>> found = new TreeMap<>();

  /**
   * @param earlier whose searches are done
   */
  public ExcursionSearch(EarlierReadings earlier) {
    this.earlier = earlier;
    this.from = earlier.range().fromMicros();
    this.to = earlier.range().toMicros();
    if (earlier.applies()) {
      probe(from, to, lastInside);
      stages.add(this::probeMargins);
    }
  }

  /** The next reads, after those before them are done; empty at the end. */
  public List<Read> next() {
    while (reads.isEmpty() && !stages.isEmpty()) {
      stages.remove().run();
    }
    return Stream.generate(reads::remove).limit(Math.min(READS_MAX, reads.size())).toList();
  }

  private void probe(long start, long end, Map<StationKey, Reading> latest) {
    if (start < end) {
      Query query = earlier.query(List.of(), new TimeRange(start, end), EarlierReadings.PRESENT);
      reads.add(new Read(query, true, batch -> forEach(batch, latest::put)));
    }
  }

  private void probeMargins() {
    if (lastInside.isEmpty()) {
      return;
    }
    probe(to, TimeRange.TIME_END_MICROS, lastAfter);
    if (from > TimeRange.TIME_MIN_MICROS) {
      probeStart();
    }
    stages.add(this::probeEnd);
  }

  private void probeStart() {
    long inner = from + EarlierReadings.START;
    var first = new HashMap<StationKey, Reading>();
    var still = new HashMap<StationKey, Reading>();
    earlier.rows().forEach(batch -> forEach(batch, still::put));
    probe(from, from + Micros.DAY, first);
    probe(from, inner, still);
    stages.add(() -> {
      // A gauge that is silent at the start is followed from its first reading.
      lastInside.keySet().forEach(key -> still.putIfAbsent(key, new Reading(inner, Double.NaN)));
      follow(unchanged(still, first), inner, FIRST_WINDOW, true);
    });
  }

  private void probeEnd() {
    if (!lastAfter.isEmpty()) {
      var first = new HashMap<StationKey, Reading>();
      probe(from, to - Reports.WINDOW, first);
      stages.add(
          () -> follow(unchanged(new HashMap<>(lastInside), first), to, FIRST_WINDOW, false));
    }
  }

  private static Map<StationKey, Reading> unchanged(
      Map<StationKey, Reading> last, Map<StationKey, Reading> first) {
    first.forEach((station, reading) ->
        last.computeIfPresent(
            station, (key, one) -> one.millimetres == reading.millimetres ? one : null));
    return last;
  }

  /**
   * Reads on until each gauge has changed, or has no more readings.
   *
   * @param still the last reading of each
   * @param needsJump whether they may have jumped before the read
   */
  private void follow(Map<StationKey, Reading> still, long start, long length, boolean needsJump) {
    still.keySet().removeIf(key -> !hasReadingFrom(key, start));
    if (still.isEmpty()) {
      return;
    }
    var window = new TimeRange(start, Math.min(start + length, TimeRange.TIME_END_MICROS));
    var changes = new ArrayList<Runnable>();
    Readings watch =
        (station, reading) -> {
          Reading last = still.get(station);
          if (last == null) {
            return;
          }
          if (last.millimetres == reading.millimetres || Double.isNaN(last.millimetres)) {
            still.put(station, reading);
            return;
          }
          still.remove(station);
          if (Excursion.mayClose(last.millimetres, reading.millimetres)) {
            changes.add(() -> fetchEnds(station, last, reading, needsJump));
          }
        };
    Query query = earlier.query(still.keySet(), window, EarlierReadings.PRESENT);
    reads.add(new Read(query, false, batch -> forEach(batch, watch)));
    stages.add(() -> {
      changes.forEach(Runnable::run);
      follow(still, window.toMicros(), GROWTH * length, needsJump);
    });
  }

  private boolean hasReadingFrom(StationKey station, long time) {
    Reading last = lastAfter.getOrDefault(station, lastInside.get(station));
    return last != null && last.time >= time;
  }

  private void fetchEnds(StationKey station, Reading last, Reading change, boolean needsJump) {
    Stream.of(last, change)
        .filter(reading -> reading.time >= to)
        .forEach(reading -> fetchLast(station, reading.time + 1, EarlierReadings.PRESENT));
    if (needsJump) {
      BigDecimal shown = BigDecimal.valueOf(last.millimetres);
      fetchLast(station, from, condition(Condition.Op.LT, shown.subtract(ROUNDING)));
      fetchLast(station, from, condition(Condition.Op.GT, shown.add(ROUNDING)));
      stages.add(() -> fetchJump(station));
    }
  }

  private static Condition condition(Condition.Op op, BigDecimal millimetres) {
    String text = millimetres.setScale(4, RoundingMode.HALF_UP).toPlainString();
    return new Condition(Reports.GAUGE, op, List.of(text), "mm");
  }

  /** Adds the readings around the last one before the read that was different. */
  private void fetchJump(StationKey station) {
    Long level = lastFoundBefore(station);
    if (level == null) {
      return;
    }
    fetchLast(station, level, EarlierReadings.ABOVE_ZERO);
    fetchLast(station, from, EarlierReadings.PRESENT);
    if (level + 1 < from) {
      var since = new TimeRange(level + 1, from);
      Query all = earlier.query(List.of(station), since, EarlierReadings.PRESENT);
      reads.add(new Read(all.toBuilder().limit(1).hint(ScanHint.NONE).build(), false, this::keep));
    }
  }

  /** The range is open at its start, so that the row carries all earlier flags and gains. */
  private void fetchLast(StationKey station, long end, Condition condition) {
    var range = new TimeRange(TimeRange.TIME_MIN_MICROS, end);
    reads.add(new Read(earlier.query(List.of(station), range, condition), true, this::keep));
  }

  private synchronized void keep(AnswerBatch batch) {
    for (int row = 0; row < batch.rows().rows(); row++) {
      found
          .computeIfAbsent(batch.rows().stationAt(row), absent -> new TreeMap<>())
          .put(batch.rows().timeMicros()[row], batch.gather(new int[] {row}));
    }
  }

  private static void forEach(AnswerBatch batch, Readings readings) {
    ObservationBatch rows = batch.rows();
    var reports =
        new Reports(
            rows.columns().stream().map(ColumnVector::column).toList(),
            column -> column.variable().equals(Reports.GAUGE) && column.sensor() == 0);
    reports.read(rows);
    for (int row = 0; row < rows.rows() && !reports.kinds().isEmpty(); row++) {
      double millimetres = reports.millimetres(0)[row];
      if (!Double.isNaN(millimetres)) {
        readings.accept(rows.stationAt(row), new Reading(rows.timeMicros()[row], millimetres));
      }
    }
  }

  /** The rows before the read, each station's in time order, with those of the earlier readings. */
  public List<AnswerBatch> before() {
    var before = new ArrayList<AnswerBatch>();
    for (AnswerBatch batch : earlier.rows()) {
      int[] others =
          IntStream.range(0, batch.rows().rows())
              .filter(row -> lastFoundBefore(batch.rows().stationAt(row)) == null)
              .toArray();
      if (others.length > 0) {
        before.add(batch.gather(others));
      }
    }
    found.values().forEach(rows -> before.addAll(rows.headMap(from).values()));
    return before;
  }

  private @Nullable Long lastFoundBefore(StationKey station) {
    NavigableMap<Long, AnswerBatch> rows = found.get(station);
    return rows == null ? null : rows.lowerKey(from);
  }

  /** The rows after the read, each station's in time order. */
  public List<AnswerBatch> after() {
    return found.values().stream()
        .map(rows -> rows.tailMap(to).values())
        .flatMap(Collection::stream)
        .toList();
  }
}
