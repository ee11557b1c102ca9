package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.FoldedCursor;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.PutDiff;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;

/**
 * The read set of a put: the stored rows that it was compared with. After a write conflict the put
 * is compared with these and with the later commits only: rereading its whole days would take long
 * enough to conflict again. For one thread at a time.
 */
public final class FoundRows {
  /** Rows of a put for which anything is kept, and rows that are kept for it. */
  private static final int ROWS_MAX = 1 << 16;

  /** Cells that are kept for a put. */
  private static final int CELLS_MAX = 1 << 21;

  /** Exactly what was stored of the put's keys at {@link #commit}, each once; null: not known. */
  private @Nullable List<FoldedBatch> known;

  private long commit;

  /** Of the state that was compared with last. */
  public long commit() {
    return commit;
  }

  /** Whether the next comparison reads only what has come since. */
  public boolean isKnown() {
    return known != null;
  }

  /** The put with what its last comparison found; null when that was too much to keep. */
  public @Nullable ComparedPut with(VersionBatch incoming) {
    return known == null ? null : new ComparedPut(incoming, List.copyOf(known));
  }

  /** Has the next comparison read everything: necessary when rows may have been deleted. */
  public void forget() {
    known = null;
  }

  /**
   * Compares the put with a pinned state. Blocks.
   *
   * @param at no older than that of the call before
   * @param incoming sorted rows, the same in each call
   */
  public PutChanges diff(QueryEngine engine, CatalogueState at, VersionBatch incoming) {
    List<FoldedBatch> before = known;
    forget();
    var comparison = new Comparing(engine, at, incoming.rows());
    int[] putOf = new int[incoming.rows().rows()];
    try (FoldedCursor parts =
        before == null ? comparison.all() : comparison.since(commit, before)) {
      PutChanges result = PutDiff.diff(incoming, putOf, 1, parts, comparison::merged);
      known = comparison.kept;
      commit = at.commit();
      return result;
    }
  }

  /** Reads for one comparison, and keeps what it gives. */
  private static final class Comparing {
    private final QueryEngine engine;
    private final CatalogueState at;
    private final ObservationBatch put;
    private final List<Column> columns;

    /** Null once it is too much. */
    private @Nullable List<FoldedBatch> kept;

    private long keptRows;
    private long keptCells;

    Comparing(QueryEngine engine, CatalogueState at, ObservationBatch put) {
      this.engine = engine;
      this.at = at;
      this.put = put;
      this.columns = put.columns().stream().map(ColumnVector::column).toList();
      this.kept = put.rows() <= ROWS_MAX ? new ArrayList<>() : null;
    }

    FoldedCursor all() {
      return keeping(List.of(), engine.storedParts(at, new KeyFilter(put), columns));
    }

    /** What was found at a commit, but anew for the keys that may have been stored after it. */
    FoldedCursor since(long commit, List<FoldedBatch> before) {
      Set<RowKey> untouched = keys(put);
      List<Day> days = untouched.stream().map(key -> Day.of(key.timeMicros())).distinct().toList();
      for (Day day : days) {
        engine
            .storedReads()
            .keys()
            .forEach(
                at,
                day,
                commit,
                (station, time) -> {
                  untouched.remove(new RowKey(station, time));
                  return true;
                });
      }
      ObservationBatch touched = those(put, row -> !untouched.contains(RowKey.of(put, row)));
      return keeping(
          without(before, touched), engine.storedParts(at, new KeyFilter(touched), columns));
    }

    /** Whole rows of some keys, which take the place of their parts. */
    FoldedCursor merged(ObservationBatch keys) {
      if (kept != null) {
        kept = without(kept, keys);
        keptRows = kept.stream().mapToLong(batch -> batch.rows().rows()).sum();
        keptCells =
            kept.stream()
                .mapToLong(batch -> (long) batch.rows().rows() * batch.rows().columns().size())
                .sum();
      }
      return keeping(List.of(), engine.stored(at, new KeyFilter(keys), columns));
    }

    private FoldedCursor keeping(List<FoldedBatch> first, FoldedCursor then) {
      FoldedCursor all = FoldedCursor.of(first, then);
      return new FoldedCursor() {
        @Override
        public @Nullable FoldedBatch next() {
          FoldedBatch batch = all.next();
          if (batch != null && kept != null) {
            kept.add(batch);
            keptRows += batch.rows().rows();
            keptCells += (long) batch.rows().rows() * batch.rows().columns().size();
            kept = keptRows <= ROWS_MAX && keptCells <= CELLS_MAX ? kept : null;
          }
          return batch;
        }

        @Override
        public void close() {
          all.close();
        }
      };
    }
  }

  /** Flags are left out: no comparison looks at them. */
  static List<FoldedBatch> without(List<FoldedBatch> batches, ObservationBatch keys) {
    Set<RowKey> gone = keys(keys);
    var left = new ArrayList<FoldedBatch>();
    for (FoldedBatch batch : batches) {
      ObservationBatch rows =
          those(batch.rows(), row -> !gone.contains(RowKey.of(batch.rows(), row)));
      if (rows.rows() > 0) {
        left.add(new FoldedBatch(rows, null));
      }
    }
    return left;
  }

  private static ObservationBatch those(ObservationBatch rows, IntPredicate wanted) {
    int[] picks = IntStream.range(0, rows.rows()).filter(wanted).toArray();
    return picks.length == rows.rows() ? rows : Batches.gather(rows, picks, picks.length);
  }

  private static Set<RowKey> keys(ObservationBatch rows) {
    var keys = new HashSet<RowKey>();
    for (int row = 0; row < rows.rows(); row++) {
      keys.add(RowKey.of(rows, row));
    }
    return keys;
  }
}
