package org.mesohub.query.local;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.StoredValues;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.store.StoreException;

/**
 * Finds whether a network or station has current values in a column. Manifests rule out most days,
 * and a repeated question searches only the days that have changed. Thread-safe.
 *
 * <p>Nothing is persisted, so after a start the first search for an absent column visits all days
 * of the network.
 */
public final class StoredColumns {
  private static final int FINDINGS_MAX = 10_000;

  /** The most that one query searches: a query for each day takes seconds for a long archive. */
  private static final long PERIOD_MICROS = 32 * Day.MICROS;

  /** A day with a value, or null for none, as of a change. */
  private record Finding(long change, @Nullable Day day) {}

  private final Supplier<CatalogueState> catalogue;
  private final Pins pins;
  private final ChunkSource chunks;
  private final QueryEngine engine;
  private final Cache<Map.Entry<StationSelector, Optional<Column>>, Finding> findings =
      Caffeine.newBuilder().maximumSize(FINDINGS_MAX).executor(Runnable::run).build();

  /** Each day's last change. Changes are numbered here, because a restore renumbers commits. */
  private final Map<Day, Long> changes = new HashMap<>();

  private final TreeMap<Long, Day> daysByChange = new TreeMap<>();
  private Map<Day, DayEntry> seen = Map.of();
  private long lastChange;

  public StoredColumns(
      Supplier<CatalogueState> catalogue, Pins pins, ChunkSource chunks, QueryEngine engine) {
    this.catalogue = catalogue;
    this.pins = pins;
    this.chunks = chunks;
    this.engine = engine;
  }

  /**
   * Blocks. An empty station stands for any, and so does a null column. A period with a lost chunk
   * may count as empty.
   */
  public boolean has(String network, String station, @Nullable Column column) {
    var of = new StationSelector(network, station);
    var key = Map.entry(of, Optional.ofNullable(column));
    Finding known = findings.getIfPresent(key);
    try (Pins.Pinned earlier = pins.pin(catalogue)) {
      CatalogueState state;
      List<Day> days;
      long change;
      synchronized (this) {
        state = catalogue.get();
        change = advanceTo(state.days());
        if (known != null
            && known.day != null
            && seen.containsKey(known.day)
            && changes.getOrDefault(known.day, 0L) <= known.change) {
          return true;
        }
        long searched = known == null || known.day != null ? 0 : known.change;
        days = new ArrayList<>(daysByChange.tailMap(searched, false).descendingMap().values());
      }

      var examined = new HashMap<RunRef, Boolean>(); // a run may span thousands of days
      Predicate<RunRef> candidate =
          run ->
              examined.computeIfAbsent(
                  run, one -> column == null || mentions(one, network, column));
      var periods = new LinkedHashMap<Long, List<Day>>();
      for (Day day : days) {
        periods
            .computeIfAbsent(day.startMicros() / PERIOD_MICROS, any -> new ArrayList<>())
            .add(day);
      }
      Day found =
          periods.values().stream()
              .map(period -> search(state, period, of, column, candidate))
              .filter(Objects::nonNull)
              .findFirst()
              .orElse(null);
      findings.put(key, new Finding(change, found));
      return found != null;
    }
  }

  /** As {@link StoredValues#before}. A period with a lost chunk counts as empty. */
  public List<StoredValues.Sample> before(
      String network, String station, Column column, long micros) {
    var selection =
        new Selection(
            new TimeRange(micros - 2 * Day.MICROS, micros).intersect(TimeRange.ALL),
            List.of(new StationSelector(network, station)),
            Set.of(network),
            null,
            List.of());
    Query query =
        Query.builder(selection.withUnicodeForms())
            .variables(List.of(column.variable()))
            .rules(RuleMode.RAW)
            .build();
    List<StoredValues.Sample> samples = new ArrayList<>();
    try (Pins.Pinned earlier = pins.pin(catalogue);
        Answer answer = engine.open(catalogue.get(), query)) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        for (ColumnVector cells : batch.rows().columns()) {
          String unit = cells.column().unit();
          if (cells.column().equals(column.withUnit(unit))
              && Units.convertible(unit, column.unit())) {
            Units.Conversion conversion = Units.conversion(unit, column.unit());
            long[] times = batch.rows().timeMicros();
            IntStream.range(0, batch.rows().rows())
                .filter(cells::isPresent)
                .mapToObj(row ->
                    new StoredValues.Sample(times[row], conversion.apply(cells.doubleAt(row))))
                .forEach(samples::add);
          }
        }
      }
    } catch (RuntimeException e) {
      if (StoreException.isDamage(e)) {
        return List.of();
      }
      throw e;
    }
    samples.sort(Comparator.comparingLong(StoredValues.Sample::micros));
    return samples;
  }

  @SuppressWarnings("ReferenceEquality") // a new state shares what did not change
  private long advanceTo(Map<Day, DayEntry> days) {
    if (days != seen) {
      days.forEach((day, entry) -> {
        if (entry != seen.get(day)) {
          daysByChange.remove(changes.getOrDefault(day, 0L));
          changes.put(day, ++lastChange);
          daysByChange.put(lastChange, day);
        }
      });
      seen = days;
    }
    return lastChange;
  }

  private @Nullable Day search(
      CatalogueState state,
      List<Day> days,
      StationSelector of,
      @Nullable Column column,
      Predicate<RunRef> candidate) {
    try {
      var range = new TimeRange(0, 0);
      for (Day day : days) {
        DayEntry entry = state.days().get(day);
        if (entry != null
            && entry.present().contains(of.network())
            && entry.runs().stream().anyMatch(candidate)) {
          range = range.span(day.range());
        }
      }
      List<StationSelector> stations = of.station().isEmpty() ? List.of() : List.of(of);
      return range.isEmpty()
          ? null
          : dayWithValue(
              state,
              new Selection(range, stations, Set.of(of.network()), null, List.of())
                  .withUnicodeForms(),
              column);
    } catch (RuntimeException e) {
      if (StoreException.isDamage(e)) {
        return null;
      }
      throw e;
    }
  }

  private boolean mentions(RunRef run, String network, Column column) {
    if (run.body() instanceof RunRef.Body.Inline inline) {
      return chunks.inline(inline.id(), inline.chunk()).columns().contains(column);
    }
    return chunks.manifest(((RunRef.Body.Stored) run.body()).manifest()).runs().stream()
        .flatMap(List::stream)
        .anyMatch(chunk -> chunk.networks().contains(network) && chunk.columns().contains(column));
  }

  private @Nullable Day dayWithValue(
      CatalogueState state, Selection selection, @Nullable Column column) {
    // All columns: as a query's variable, an own name could be taken for a source's.
    try (Answer answer = engine.open(state, Query.builder(selection).rules(RuleMode.RAW).build())) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        for (ColumnVector cells : batch.rows().columns()) {
          int rows = column == null || cells.column().equals(column) ? batch.rows().rows() : 0;
          for (int row = 0; row < rows; row++) {
            if (cells.isPresent(row)) {
              return Day.of(batch.rows().timeMicros()[row]);
            }
          }
        }
      }
      return null;
    }
  }
}
