package org.mesohub.storage.scan.plan;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.observation.Column;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.ChunkId;

/**
 * Finds the columns that the plan of a scope would have, without planning most of its days. It
 * remembers a hash of each run's columns, and skips runs whose columns are all found already.
 * Thread-safe.
 */
public final class PlanColumns {
  /** Columns of all remembered sets together; each takes some 300 bytes. */
  private static final int COLUMNS_MAX = 8_192;

  private static final int SELECTIONS_MAX = 64;

  /** Wider results are not memoized. */
  private static final int MEMO_COLUMNS_MAX = 256;

  private final DaysMemo<Selection, List<Column>> results = new DaysMemo<>(SELECTIONS_MAX);
  private final Planner planner;
  private final ChunkSource source;
  private final Cache<RunRef, ChunkId> hashes = Caffeine.newBuilder().weakKeys().build();
  private final Cache<ChunkId, Set<Column>> sets =
      Caffeine.newBuilder()
          .maximumWeight(COLUMNS_MAX)
          .weigher((ChunkId hash, Set<Column> columns) -> columns.size())
          .executor(Runnable::run)
          .build();

  public PlanColumns(Planner planner, ChunkSource source) {
    this.planner = planner;
    this.source = source;
  }

  /** The columns of a selection's scope, memoized: latest values take one query per variable. */
  public List<Column> of(CatalogueState at, Selection selection) {
    Selection keys = selection.filteredBy(null, List.of());
    Map<Selection, List<Column>> known = results.of(at);
    List<Column> columns = known.get(keys);
    if (columns == null) {
      columns = of(at, KeyScope.of(keys));
      if (columns.size() <= MEMO_COLUMNS_MAX) {
        known.put(keys, columns);
      }
    }
    return columns;
  }

  /** The same as {@code planner.plan(at, scope).columns()}. */
  public List<Column> of(CatalogueState at, KeyScope scope) {
    var found = new Planner.ColumnUnion();
    var covered = new HashSet<ChunkId>();
    var windows = new DayWindows(at, scope);
    for (DayWindows.Window window; (window = windows.next()) != null; ) {
      Set<RunRef> open = uncovered(window.days(), scope, found, covered);
      if (open.isEmpty()) {
        continue;
      }
      found.add(planner.plan(at, window.scope()).columns());
      for (RunRef run : open) {
        Set<Column> columns = columns(run);
        ChunkId hash = hashes.get(run, absent -> hash(columns));
        sets.asMap().putIfAbsent(hash, columns);
        if (found.containsAll(columns)) {
          covered.add(hash);
        }
      }
    }
    return found.ordered();
  }

  private Set<RunRef> uncovered(
      List<DayEntry> days, KeyScope scope, Planner.ColumnUnion found, Set<ChunkId> covered) {
    Set<RunRef> open = Collections.newSetFromMap(new IdentityHashMap<>());
    RunRef previous = null;
    for (DayEntry day : days) {
      if (scope.mayMatchNetworks(day.networks())) {
        for (RunRef run : day.runs()) {
          if (run == previous) {
            continue;
          }
          previous = run;
          ChunkId hash = hashes.getIfPresent(run);
          if (hash == null || !(covered.contains(hash) || cover(hash, found, covered))) {
            open.add(run);
          }
        }
      }
    }
    return open;
  }

  /** Marks a set of columns as covered if it is known and all of them are found. */
  private boolean cover(ChunkId hash, Planner.ColumnUnion found, Set<ChunkId> covered) {
    Set<Column> columns = sets.getIfPresent(hash);
    return columns != null && found.containsAll(columns) && covered.add(hash);
  }

  private Set<Column> columns(RunRef run) {
    Set<List<Column>> lists = Collections.newSetFromMap(new IdentityHashMap<>());
    RunChunk.of(run, source).forEach(part -> lists.add(part.summary().columns()));
    var columns = new HashSet<Column>();
    lists.forEach(columns::addAll);
    return columns;
  }

  private static ChunkId hash(Set<Column> columns) {
    var text = new StringBuilder();
    for (Column column : new TreeSet<>(columns)) {
      for (String part : List.of(column.variable(), column.level(), column.unit())) {
        text.append(part.length()).append(' ').append(part);
      }
      text.append(' ').append(column.sensor()).append(' ').append(column.intervalSeconds());
      text.append(' ').append(column.kind()).append(' ');
    }
    return ChunkId.of(text.toString().getBytes(StandardCharsets.UTF_8));
  }
}
