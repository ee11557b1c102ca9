package org.mesohub.weather.statistics.precipitation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;

/**
 * Finds the readings from before a read that its running totals need, however old they are: the
 * last one, from which a step across a gap starts, and the last one above zero. Only a gauge that
 * has been silent or at zero needs them.
 *
 * <p>The caller reads the latest rows of each {@link #probes probe}, and then of each {@link
 * #searches search}. The steps of one list may run at the same time.
 *
 * <p>{@link ExcursionSearch} continues from here.
 */
public final class EarlierReadings {
  /** The microseconds at the start of a read whose steps cannot reach into the totals' range. */
  static final long START = Reports.MARGIN - Reports.WINDOW;

  /** For more stations than this, a search names none. */
  private static final int NAMED_MAX = 2_000;

  static final Condition ABOVE_ZERO =
      new Condition(Reports.GAUGE, Condition.Op.GT, List.of("0"), "mm");
  static final Condition PRESENT =
      new Condition(Reports.GAUGE, Condition.Op.GE, List.of("0"), "mm");

  /** A query of each station's latest row, and what takes its result. */
  public record Step(Query latest, Consumer<AnswerBatch> rows) {}

  private final Query read;
  private final Set<StationKey> aboveZero = new TreeSet<>();
  private final Set<StationKey> known = new HashSet<>();
  private final List<AnswerBatch> lastAboveZero = new ArrayList<>();
  private final List<AnswerBatch> last = new ArrayList<>();

  /**
   * @param read with the {@link Reports#MARGIN} of its totals
   */
  public EarlierReadings(Query read) {
    this.read = read;
  }

  /** Whether one of some variables is a running total. */
  public static boolean appliesTo(Collection<String> variables) {
    return variables.contains(Reports.GAUGE);
  }

  /**
   * Find the gauges that are above zero in the read, but not at its start. Empty if none can be.
   */
  public List<Step> probes() {
    long from = range().fromMicros();
    if (!applies() || from <= TimeRange.TIME_MIN_MICROS) {
      return List.of();
    }
    TimeRange start = range().intersect(new TimeRange(from, from + START));
    return List.of(
        new Step(query(List.of(), range(), ABOVE_ZERO), batch -> aboveZero.addAll(stations(batch))),
        new Step(query(List.of(), start, ABOVE_ZERO), batch -> known.addAll(stations(batch))));
  }

  /** Whether the read can have a running total. */
  boolean applies() {
    return read.variables().isEmpty() || appliesTo(read.variables());
  }

  TimeRange range() {
    return read.selection().range();
  }

  private static List<StationKey> stations(AnswerBatch batch) {
    return IntStream.range(0, batch.rows().rows()).mapToObj(batch.rows()::stationAt).toList();
  }

  /** Empty if no gauge needs earlier readings. */
  public List<Step> searches() {
    aboveZero.removeAll(known);
    if (aboveZero.isEmpty()) {
      return List.of();
    }
    var before = new TimeRange(TimeRange.TIME_MIN_MICROS, range().fromMicros());
    return List.of(
        new Step(query(aboveZero, before, ABOVE_ZERO), lastAboveZero::add),
        new Step(query(aboveZero, before, PRESENT), last::add));
  }

  /**
   * @param stations those that are needed; empty for all of the read
   */
  Query query(Collection<StationKey> stations, TimeRange range, Condition condition) {
    Selection rows = read.selection().withRange(range);
    if (!stations.isEmpty() && stations.size() <= NAMED_MAX) {
      rows =
          rows.withStations(
              stations.stream()
                  .sorted()
                  .map(key -> new StationSelector(key.network(), key.station()))
                  .toList());
    }
    return Query.builder(rows.filteredBy(rows.bbox(), List.of(condition)))
        .variables(List.of(Reports.GAUGE))
        .units(read.units())
        .asOfCommit(read.asOfCommit())
        .quality(read.quality())
        .rules(read.rules())
        .hint(ScanHint.BY_STATION)
        .build();
  }

  /** The rows that the searches have found, each station's in time order. */
  public List<AnswerBatch> rows() {
    var times = new HashMap<StationKey, Long>();
    var found = new ArrayList<AnswerBatch>();
    for (AnswerBatch batch : Stream.concat(lastAboveZero.stream(), last.stream()).toList()) {
      ObservationBatch rows = batch.rows();
      IntStream.Builder kept = IntStream.builder();
      for (int row = 0; row < rows.rows(); row++) {
        StationKey station = rows.stationAt(row);
        if (aboveZero.contains(station)
            && rows.timeMicros()[row] > times.getOrDefault(station, Long.MIN_VALUE)) {
          times.put(station, rows.timeMicros()[row]);
          kept.add(row);
        }
      }
      int[] picks = kept.build().toArray();
      if (picks.length > 0) {
        found.add(batch.gather(picks));
      }
    }
    return found;
  }

  /** The columns of a read, followed by those that only some earlier rows have. */
  public static List<Column> columns(List<Column> header, List<AnswerBatch> earlier) {
    return Stream.concat(
            header.stream(),
            earlier.stream()
                .flatMap(batch -> batch.rows().columns().stream().map(ColumnVector::column)))
        .distinct()
        .toList();
  }
}
