package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.FoldedCursor;
import org.mesohub.storage.segment.HistoryTrim;
import org.mesohub.storage.segment.Merge;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * The stored rows of keys that small puts correct again and again. Reading such a key means folding
 * all its versions, so that each put would take longer than the one before. Here those versions are
 * kept that still show, with their origins, and only runs of later commits are read, whoever has
 * made them. For one thread.
 */
public final class HotKeys {
  private static final int HOT_FROM = 8;
  private static final int KEYS_MAX = 1_024;
  private static final int CELLS_MAX = 1 << 18;

  /** Cells at which reading the hot keys is abandoned; they are read like others then. */
  private static final int READ_CELLS_MAX = 1 << 21;

  private final QueryEngine engine;
  private final Consumer<RuntimeException> unreadable;
  private final int hotFrom;
  private final int cellsMax;
  private final int keysMax;

  /** Corrections so far of keys that are not hot. */
  private final Map<RowKey, Integer> corrections = new HashMap<>();

  private final SortedSet<RowKey> hot = new TreeSet<>();

  /** What shows of the hot keys at {@link #commit}; in key order, complete keys per batch. */
  private List<VersionBatch> versions = List.of();

  private long commit;

  /**
   * Keeps some 2 MB at most, and the texts in these cells.
   *
   * @param unreadable told why hot keys could not be read; they are forgotten then
   */
  public HotKeys(QueryEngine engine, Consumer<RuntimeException> unreadable) {
    this(engine, unreadable, HOT_FROM, KEYS_MAX, CELLS_MAX);
  }

  /**
   * Beyond either limit all is forgotten, and keys become hot anew.
   *
   * @param hotFrom corrections that make a key hot
   * @param keysMax keys that are hot, and keys whose corrections are counted
   * @param cellsMax cells that are kept, 9 bytes each
   */
  HotKeys(
      QueryEngine engine,
      Consumer<RuntimeException> unreadable,
      int hotFrom,
      int keysMax,
      int cellsMax) {
    this.unreadable = unreadable;
    this.engine = engine;
    this.hotFrom = hotFrom;
    this.keysMax = keysMax;
    this.cellsMax = cellsMax;
  }

  /** Counts the corrections that a comparison has found. */
  public void count(PutChanges diff) {
    VersionBatch changed = diff.changed();
    for (int row = 0; changed != null && row < changed.rows().rows(); row++) {
      if (diff.created()[row]) {
        continue;
      }
      if (corrections.size() > keysMax) {
        corrections.clear();
      }
      RowKey key = RowKey.of(changed.rows(), row);
      if (!hot.contains(key)) {
        corrections.merge(key, 1, Integer::sum);
      }
    }
  }

  /**
   * {@link QueryEngine#stored} of a pinned state, perhaps with rows of other keys. Blocks.
   *
   * @param asked in key order, with the columns that are wanted
   * @param cold reads those of the keys that are not hot
   */
  public FoldedCursor stored(
      CatalogueState at, ObservationBatch asked, Function<ObservationBatch, FoldedCursor> cold) {
    if (hot.isEmpty() && corrections.isEmpty()) {
      return cold.apply(asked);
    }
    if (!hot.isEmpty() && !isContinuedBy(at)) {
      forget();
    }
    var heated = new TreeSet<RowKey>();
    var others = new int[asked.rows()];
    int count = 0;
    for (int row = 0; row < others.length; row++) {
      RowKey key = RowKey.of(asked, row);
      if (corrections.getOrDefault(key, 0) >= hotFrom) {
        heated.add(key);
      } else if (!hot.contains(key)) {
        others[count++] = row;
      }
    }
    if (count == others.length) {
      return cold.apply(asked);
    }
    boolean caughtUp = false;
    try {
      caughtUp = catchUp(at, heated);
    } catch (RuntimeException e) {
      // What cannot be read may be of other keys; if it is of these, this fails as well.
      unreadable.accept(e);
    }
    if (!caughtUp) {
      forget();
      corrections.clear();
      return cold.apply(asked);
    }
    List<FoldedBatch> rows = versions.stream().map(batch -> folded(batch, asked)).toList();
    if (hot.size() > keysMax || cells() > cellsMax) {
      forget();
    }
    return FoldedCursor.of(rows, cold.apply(Batches.gather(asked, others, count)));
  }

  /** Whether a state has all that is kept here, and besides only what later runs have. */
  private boolean isContinuedBy(CatalogueState at) {
    return at.commit() >= commit
        && !at.mayHaveDeleted(commit, hot.stream().map(key -> Day.of(key.timeMicros())));
  }

  /** Reads what has come since; false when that is too much to hold. */
  private boolean catchUp(CatalogueState at, SortedSet<RowKey> heated) {
    long cells = 0;
    Iterator<VersionBatch> before = versions.iterator();
    VersionCursor kept = () -> before.hasNext() ? before.next() : null;
    var showing = new HistoryTrim(Long.MAX_VALUE, engine.rank());
    var after = new ArrayList<VersionBatch>();
    // A run that compaction has made may bring some of them once more, which changes no fold.
    try (var all =
        new Merge(
            List.of(
                kept,
                engine.storedReads().versions(at, hot, commit),
                engine.storedReads().versions(at, heated, 0)))) {
      for (VersionBatch batch = all.next(); batch != null; batch = all.next()) {
        VersionBatch left = showing.apply(batch);
        cells += (long) left.rows().rows() * left.rows().columns().size();
        if (cells > READ_CELLS_MAX) {
          return false;
        }
        after.add(
            new VersionBatch(Batches.withOwnStations(left.rows()), left.origins(), left.origin()));
      }
    }
    versions = after;
    commit = at.commit();
    hot.addAll(heated);
    corrections.keySet().removeAll(heated);
    return true;
  }

  private FoldedBatch folded(VersionBatch batch, ObservationBatch asked) {
    ObservationBatch rows = new Fold(Long.MAX_VALUE, List.of(), engine.rank()).fold(batch).rows();
    return new FoldedBatch(
        Batches.select(rows, QueryPlan.counterparts(columns(rows), columns(asked))), null);
  }

  private static List<Column> columns(ObservationBatch rows) {
    return rows.columns().stream().map(ColumnVector::column).toList();
  }

  private long cells() {
    return versions.stream()
        .mapToLong(batch -> (long) batch.rows().rows() * batch.rows().columns().size())
        .sum();
  }

  private void forget() {
    hot.clear();
    versions = List.of();
  }
}
