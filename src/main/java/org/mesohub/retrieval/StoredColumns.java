package org.mesohub.retrieval;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.DayEntry;
import org.mesohub.catalog.RunRef;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.query.Answer;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.ChunkSource;
import org.mesohub.query.Query;
import org.mesohub.query.QueryEngine;
import org.mesohub.query.RuleMode;
import org.mesohub.query.Selection;
import org.mesohub.store.StoreException;

/**
 * Tells whether a network has current values in a column. Manifests rule out most days, and a
 * repeated question searches only the days that have changed. Thread-safe.
 */
@Internal(shared = true)
public final class StoredColumns {
  private static final int FINDINGS_MAX = 10_000;

  /** A day with a value, or null for none, as of a change. */
  private record Finding(long change, @Nullable Day day) {}

  private final Supplier<CatalogueState> catalogue;
  private final Pins pins;
  private final ChunkSource chunks;
  private final QueryEngine engine;
  private final Cache<Map.Entry<String, Column>, Finding> findings =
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

  /** Blocks. Values in lost chunks do not count. */
  public boolean has(String network, Column column) {
    var key = Map.entry(network, column);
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
      // A feed soon changes the newest day again, so the one before is the better finding.
      if (days.size() > 1) {
        Collections.swap(days, 0, 1);
      }
      var examined = new HashMap<RunRef, Boolean>(); // a run may span thousands of days
      Predicate<RunRef> candidate =
          run -> examined.computeIfAbsent(run, one -> mentions(one, network, column));
      Day found =
          days.stream()
              .filter(day -> has(state, day, network, column, candidate))
              .findFirst()
              .orElse(null);
      findings.put(key, new Finding(change, found));
      return found != null;
    }
  }

  @SuppressWarnings("ReferenceEquality") // a new state shares what did not change
  private long advanceTo(Map<Day, DayEntry> days) {
    if (days != seen) {
      days.forEach(
          (day, entry) -> {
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

  private boolean has(
      CatalogueState state, Day day, String network, Column column, Predicate<RunRef> candidate) {
    DayEntry entry = state.days().get(day);
    try {
      return entry != null
          && entry.present().contains(network)
          && entry.runs().stream().anyMatch(candidate)
          && hasValue(
              state, Selection.ALL.withNetworks(Set.of(network)).withRange(day.range()), column);
    } catch (RuntimeException e) {
      if (StoreException.isDamage(e)) {
        return false;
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

  private boolean hasValue(CatalogueState state, Selection selection, Column column) {
    // All columns: as a query's variable, an own name could be taken for a source's.
    try (Answer answer = engine.open(state, Query.builder(selection).rules(RuleMode.RAW).build())) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        for (ColumnVector cells : batch.rows().columns()) {
          if (cells.column().equals(column)
              && IntStream.range(0, batch.rows().rows()).anyMatch(cells::isPresent)) {
            return true;
          }
        }
      }
      return false;
    }
  }
}
