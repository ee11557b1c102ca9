package org.mesohub.weather.statistics;

import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Unadjustable;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.series.DailyCycle;
import org.mesohub.weather.statistics.series.PeriodStore;
import org.mesohub.weather.statistics.series.Series;
import org.mesohub.weather.statistics.series.SeriesInput;
import org.mesohub.weather.statistics.series.SharedWorkspace;
import org.mesohub.weather.statistics.series.Supplement;
import org.mesohub.weather.statistics.time.Periods;
import org.mesohub.weather.statistics.time.ZoneChoice;

/**
 * The series of some stations of an {@link Aggregation}. Partitions share no mutable state but the
 * workspace. Used by one thread at a time.
 */
final class Partition {
  private static final int STATION_BYTES = 280;

  final Unadjustable unadjustable = new Unadjustable();

  /** Complete after {@link #end}. */
  final AmountNotices notices = new AmountNotices();

  final RemovedValues removed;
  final StationBlocks stored;
  private final StatisticsRequest request;
  private final SharedWorkspace workspace;
  private final PeriodStore store;

  /** Those with rows of their own, and then one for each of the {@link #supplements}. */
  private final List<SeriesInput> inputs;

  private final int visible;
  private final List<Supplement> supplements;

  private final AdjustedPeriods adjusted;
  private final Map<StationKey, StationFacts> facts;
  private final Map<StationKey, @Nullable Series[]> stations = new LinkedHashMap<>();

  /** By station, a time before which all its marks are counted, and after which none is. */
  private final Map<StationKey, Long> markedUntil = new HashMap<>();

  private final Map<Calendar, Periods> calendars = new HashMap<>();
  private final Map<Periods, String> calendarNames = new IdentityHashMap<>();
  private final Map<StationKey, Periods> listed = new HashMap<>();
  private final List<Run> assigned = new ArrayList<>();
  private final List<Runnable> skips = new ArrayList<>();
  private final List<StationKey> expected = new ArrayList<>();
  private final Deque<Supplier<Supplier<@Nullable SeriesResults>>> pending = new ArrayDeque<>();
  private final Deque<SeriesResults> computed = new ArrayDeque<>();
  private Iterator<StationKey> remaining = Collections.emptyIterator();
  private Supplier<@Nullable SeriesResults> current = () -> null;
  private int computedRows;

  /** Those of the stations without facts. */
  private @Nullable Periods unlisted;

  private boolean exhausted;
  private long stateBytes;
  private long heldBytes;

  /** Consecutive rows of one station. */
  private record Run(ObservationBatch batch, int from, int to) {}

  Partition(
      StatisticsRequest request,
      List<Column> columns,
      Map<StationKey, StationFacts> facts,
      SharedWorkspace workspace) {
    this.request = request;
    this.facts = facts;
    this.workspace = workspace;
    this.store = new PeriodStore(workspace);
    var byName = new LinkedHashMap<List<String>, SeriesInput>();
    for (Subject subject : request.subjects()) {
      Stream.concat(Stream.of(subject), subject.namesake().stream())
          .flatMap(one -> SeriesInput.of(request, one, columns).stream())
          .forEach(input -> byName.putIfAbsent(input.identity(), input));
    }
    this.visible = byName.size();
    this.supplements =
        byName.values().stream().flatMap(one -> Supplement.of(one).stream()).toList();
    this.inputs =
        Stream.concat(byName.values().stream(), supplements.stream().map(Supplement::input))
            .toList();
    this.removed =
        new RemovedValues(
            columns,
            column ->
                request.subjects().stream().anyMatch(one -> one.reads(column))
                    || inputs.stream()
                        .anyMatch(one -> one.readsExtreme(column) || one.subject().reads(column)),
            !request.removesValues());
    this.adjusted = new AdjustedPeriods(columns, inputs);
    this.stored = new StationBlocks(inputs, visible, store);
  }

  /** Queues the rows {@code from} to {@code to - 1}, which are one station's. */
  void assign(ObservationBatch batch, int from, int to) {
    assigned.add(new Run(batch, from, to));
  }

  /** Aggregates the queued rows. */
  @SuppressWarnings("ReferenceEquality")
  void addAssigned() {
    skips.forEach(Runnable::run);
    skips.clear();
    ObservationBatch batch = null;
    for (Run run : assigned) {
      if (run.batch != batch) {
        declareMemory();
        batch = run.batch;
        inputs.forEach(input -> input.read(run.batch));
        removed.read(batch);
      }
      StationKey station = batch.stationAt(run.from);
      add(station, run.from, run.to);
      addMarks(station, run);
    }
    assigned.clear();
    declareMemory();
  }

  private void addMarks(StationKey station, Run run) {
    ColumnVector.Texts changes = adjusted.marksOf(run.batch);
    if (!removed.isPossible() && changes == null) {
      return;
    }
    // Rows that follow stored days begin with a margin within those.
    long[] times = run.batch.timeMicros();
    Long marked = markedUntil.get(station);
    int from = marked == null ? run.from : RunBounds.after(times, run.from, run.to, marked - 1);
    markedUntil.merge(station, times[run.to - 1] + 1, Math::max);
    if (removed.isPossible()) {
      removed.add(from, run.to, periods(station).range());
    }
    if (changes != null) {
      adjusted.add(run.batch, changes, from, run.to, periods(station));
      unadjustable.add(run.batch, from, run.to, periods(station).range());
    }
  }

  private void declareMemory() {
    long before = heldBytes;
    heldBytes =
        stateBytes
            + store.bytes()
            + adjusted.bytes()
            + stations.size() * (STATION_BYTES + 4L * inputs.size());
    workspace.hold(heldBytes - before);
  }

  private void add(StationKey station, int from, int to) {
    @Nullable Series[] all = stations.computeIfAbsent(station, absent -> new Series[inputs.size()]);
    for (int i = 0; i < all.length; i++) {
      inputs.get(i).select(from, to);
      Series series = all[i];
      if (series == null) {
        series = open(i, station, from, to);
        all[i] = series;
      } else {
        stateBytes -= series.bytes();
      }
      if (series != null) {
        series.add(from, to);
        stateBytes += series.bytes();
        if (inputs.get(i).skips(from, to, () -> periods(station).range())) {
          notices.add(AmountNotices.Kind.UNKNOWN_PERIOD, station);
        }
      }
    }
  }

  private @Nullable Series open(int input, StationKey station, int from, int to) {
    Supplier<Periods> periods = () -> periods(station);
    if (stored.isRecording()) {
      return stored.record(input, from, to, periods);
    }
    return request.timing().isDailyCycle()
        ? DailyCycle.open(inputs.get(input), from, to, periods, store)
        : inputs.get(input).open(from, to, periods, store);
  }

  /** As {@link DaySummaries.Reader#skip}; the blocks are queued before the next rows. */
  boolean skip(StationKey station, TimeRange days, List<Map<String, DayBlock>> blocks) {
    Periods periods;
    try {
      periods = periods(station);
    } catch (InvalidQueryException noZone) {
      return false; // an error only if its rows have values
    }
    @Nullable Series[] all = stations.computeIfAbsent(station, absent -> new Series[inputs.size()]);
    long marked = Math.max(days.fromMicros(), markedUntil.getOrDefault(station, Long.MIN_VALUE));
    var rows = new TimeRange(marked, Math.max(marked, days.toMicros()));
    Runnable feed =
        stored.skip(
            all,
            periods,
            calendar(station),
            periods.daysOf(days),
            rows.intersect(periods.range()),
            blocks);
    if (feed != null) {
      markedUntil.put(station, rows.toMicros());
      skips.add(() -> {
        stateBytes -= bytesOf(all);
        feed.run();
        blocks.forEach(recipe -> AdjustedRows.replay(recipe, station, rows, periods, adjusted));
        stateBytes += bytesOf(all);
      });
    }
    return feed != null;
  }

  private static long bytesOf(@Nullable Series[] all) {
    long bytes = 0;
    for (Series series : all) {
      bytes += series == null ? 0 : series.bytes();
    }
    return bytes;
  }

  /** Ends the series of a station, and returns them as {@link StationBlocks#of} does. */
  Map<String, DayBlock> blocks(StationKey station, Map<String, LongStream.Builder> removedTimes) {
    return stored.of(
        Objects.requireNonNull(stations.remove(station)), calendar(station), removedTimes);
  }

  /** What the days of a station depend on, beside its rows and the options. */
  private String calendar(StationKey station) {
    StationFacts known = facts.get(station);
    return calendarNames.computeIfAbsent(
        periods(station),
        own ->
            own.zone() + " " + own.isZoneStated() + (known == null ? Map.of() : known.intervals()));
  }

  /** Heap in use. */
  long bytes() {
    return heldBytes;
  }

  private record Calendar(
      ZoneId zone,
      boolean isFallback,
      NavigableMap<Long, Long> intervals,
      @Nullable ZoneId recorded,
      GaugeRecord gauges) {}

  private Periods periods(StationKey station) {
    Periods own = listed.get(station);
    if (own != null) {
      return own;
    }
    StationFacts known = facts.get(station);
    if (known != null) {
      own = periods(station, known);
      listed.put(station, own);
      return own;
    }
    if (unlisted == null) {
      unlisted = periods(station, null);
    }
    return unlisted;
  }

  private Periods periods(StationKey station, @Nullable StationFacts known) {
    ZoneChoice choice = request.timing().zone();
    String zone = known == null ? "" : known.zone();
    double longitude = known == null ? Double.NaN : known.longitude();
    return calendars.computeIfAbsent(
        new Calendar(
            choice.of(station, zone, longitude),
            choice.fallsBack(zone, longitude),
            known == null ? Collections.emptyNavigableMap() : known.intervals(),
            ZoneChoice.valid(zone),
            known == null ? GaugeRecord.NONE : known.gauges()),
        key ->
            request
                .timing()
                .in(key.zone, key.isFallback)
                .withIntervals(key.intervals)
                .withStationZone(key.recorded)
                .withGauges(key.gauges));
  }

  /** Adds a station to the result even if it has no values, provided it has a variable. */
  void list(StationKey station) {
    if (request.subjects().stream().anyMatch(subject -> isExpected(station, subject))) {
      periods(station); // a missing zone must fail before the first row
      expected.add(station);
    }
  }

  /** Ends the first pass. */
  void end() {
    var keys = new ArrayList<>(stations.keySet());
    stations.forEach(this::end);
    expected.stream().filter(station -> !stations.containsKey(station)).forEach(keys::add);
    Collections.sort(keys);
    remaining = keys.iterator();
  }

  private void end(StationKey station, @Nullable Series[] all) {
    for (Series series : all) {
      if (series != null) {
        series.end();
        notices.add(series, station);
      }
    }
  }

  /** The values in the range that failed a check and were left out; valid after {@link #end}. */
  long removedValues() {
    return removed.count()
        + stored.removed()
        + inputs.stream().mapToLong(SeriesInput::removed).sum();
  }

  /** Whether {@link #computeRows} must run before the next station is known. */
  boolean needsRows() {
    return computed.isEmpty() && !exhausted;
  }

  /** Computes result rows until it holds at least {@code count}, or all that are left. */
  void computeRows(int count) {
    while (computedRows < count && !exhausted) {
      SeriesResults next = current.get();
      if (next != null) {
        computed.add(next);
        computedRows += next.size();
      } else if (!pending.isEmpty()) {
        current = pending.remove().get();
      } else if (remaining.hasNext()) {
        enqueue(remaining.next());
      } else {
        exhausted = true;
      }
    }
  }

  /** Whether it holds a row that comes before those of another partition, which must hold one. */
  boolean precedes(@Nullable Partition other) {
    return !computed.isEmpty()
        && (other == null
            || computed.element().station().compareTo(other.computed.element().station()) < 0);
  }

  /** Removes the next computed rows of one series, at most {@code count}. */
  SeriesResults take(int count) {
    SeriesResults rows = computed.remove();
    if (rows.size() > count) {
      computed.addFirst(rows.between(rows.from() + count, rows.to()));
      rows = rows.between(rows.from(), rows.from() + count);
    }
    computedRows -= rows.size();
    return rows;
  }

  /** Whether a station is listed even if it has no values in the range. */
  private boolean isExpected(StationKey station, Subject subject) {
    StationFacts known = facts.get(station);
    return request.listsEmpty()
        && known != null
        && !Collections.disjoint(known.variables(), subject.variables());
  }

  private void enqueue(StationKey station) {
    @Nullable Series[] all = stations.remove(station);
    var found = new HashSet<String>();
    for (int i = 0; all != null && i < visible; i++) {
      Series series = all[i];
      SeriesInput input = inputs.get(i);
      if (series != null
          && !series.isEmpty()
          && !(series.hasOnlyExtremes() && withValues(all, input.subject()) > 0)) {
        found.add(input.subject().key());
        int index = i;
        pending.add(
            () -> rows(station, input.name(), series.unit(), results(station, index, series, all)));
      }
    }
    for (Subject subject : request.subjects()) {
      if (isExpected(station, subject) && found.add(subject.key())) {
        pending.add(() -> rows(station, subject.label(), "", () -> null));
      }
    }
  }

  private Supplier<@Nullable PeriodResults> results(
      StationKey station, int input, Series series, @Nullable Series[] all) {
    var ended = new LinkedHashMap<Supplement, @Nullable Series>();
    IntStream.Builder feeding = IntStream.builder().add(input);
    for (int i = 0; i < supplements.size(); i++) {
      if (supplements.get(i).plain().equals(inputs.get(input))) {
        ended.put(supplements.get(i), all[visible + i]);
        feeding.add(visible + i);
      }
    }
    Supplier<@Nullable PeriodResults> results =
        ended.isEmpty()
            ? series.finish()
            : Supplement.complete(
                ended,
                series.finish(),
                series.unit(),
                periods(station),
                withValues(all, inputs.get(input).subject()) == 1);
    int[] fed = feeding.build().toArray();
    StationFacts known = facts.get(station);
    boolean assumesZone = known != null && known.zoneChanged();
    if (!assumesZone && adjusted.isEmpty()) {
      return results;
    }
    return () -> {
      PeriodResults part = results.get();
      for (int row = 0; part != null && row < part.size(); row++) {
        String basis = part.basis(row);
        basis = assumesZone ? (basis + " " + StationZones.ASSUMED).strip() : basis;
        TimeRange period = part.period(row);
        part.setBasis(
            row, BasisWords.withChanges(basis, word -> adjusted.has(station, fed, word, period)));
      }
      return part;
    };
  }

  /** How many series of a station have values of a subject itself. */
  private long withValues(@Nullable Series[] all, Subject subject) {
    return IntStream.range(0, visible)
        .filter(i -> inputs.get(i).subject().key().equals(subject.key()))
        .mapToObj(i -> all[i])
        .filter(series -> series != null && !series.hasOnlyExtremes())
        .count();
  }

  private Supplier<@Nullable SeriesResults> rows(
      StationKey station, String variable, String unit, Supplier<@Nullable PeriodResults> results) {
    var rows = new PeriodRows(request, station, periods(station), variable, unit, results);
    return request.isNormals()
        ? new ArrayDeque<>(SeriesResults.of(Normals.of(rows, request.minCoverage())))::poll
        : rows;
  }
}
