package org.mesohub.storage.scan.plan;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.result.ColumnList;
import org.mesohub.storage.scan.result.Projection;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkSummary;

/**
 * Leaves out of a result the columns without a cell in its selection, so that it does not depend on
 * which rows share a chunk. Manifests describe the chunks that are selected wholly, and block
 * headers most of the others. Thread-safe.
 *
 * <p>Replaced and deleted versions count for as long as they are kept. {@code ColumnProbe} finds
 * the exact columns for named stations and small limits.
 */
public final class ResultColumns {
  /** Entries of all cached sets together; each takes some 8 bytes besides its shared column. */
  private static final int CACHED_COLUMNS_MAX = 1 << 18;

  /** What an entry of the cache takes without its columns, in columns. */
  private static final int ENTRY_WEIGHT = 16;

  private record Part(ChunkId chunk, Set<String> networks) {}

  private final ChunkSource chunks;

  /** The columns of some networks in a chunk that also has others. */
  private final Cache<Part, List<Column>> ofNetworks =
      Caffeine.newBuilder()
          .maximumWeight(CACHED_COLUMNS_MAX)
          .weigher(
              (Part part, List<Column> used) -> ENTRY_WEIGHT + part.networks.size() + used.size())
          .executor(Runnable::run)
          .build();

  public ResultColumns(ChunkSource chunks) {
    this.chunks = chunks;
  }

  /**
   * The projection of a query.
   *
   * @param planned the columns of the chunks that it may read
   * @param empty finds those of some columns that have no cell in the selection
   * @throws InvalidQueryException when the selected rows have too many columns
   */
  public static Projection projection(
      Query query, Review review, List<Column> planned, UnaryOperator<Set<Column>> empty) {
    Set<Column> wanted = Projection.named(query.variables(), planned);
    // The columns of sums and extremes are chosen by their consumer.
    boolean isReduced =
        !(query.hint() instanceof ScanHint.Order) && wanted.size() <= CellLimits.RESULT_COLUMNS_MAX;
    Set<Column> dropped = isReduced || wanted.isEmpty() ? Set.of() : search(empty, wanted);
    int count = wanted.size() - dropped.size();
    // A single row is bounded by the plan; it is how callers list the columns of a selection.
    if (count > CellLimits.RESULT_COLUMNS_MAX && query.limit() != 1) {
      throw InvalidQueryException.tooLarge(
          String.format(
              Locale.ROOT,
              "the result has at least %,d columns, and the limit is %,d; select specific"
                  + " variables, or select fewer stations, networks or days",
              count,
              CellLimits.RESULT_COLUMNS_MAX));
    }
    return Projection.of(
        query,
        dropped.isEmpty()
            ? planned
            : ColumnList.of(planned.stream().filter(column -> !dropped.contains(column)).toList()),
        review);
  }

  private static Set<Column> search(UnaryOperator<Set<Column>> empty, Set<Column> wanted) {
    try {
      return empty.apply(wanted);
    } catch (RuntimeException unreadable) {
      // The query may not need that chunk. If it does, its scan reports the failure.
      if (wanted.size() > CellLimits.RESULT_COLUMNS_MAX) {
        throw unreadable;
      }
      return Set.of();
    }
  }

  /** Those of some columns in which no version of a key of the scope has a cell. */
  public Set<Column> empty(QueryPlan plan, KeyScope scope, Set<Column> columns) {
    var empty = new HashSet<>(columns);
    var partial = new ArrayList<ChunkSlice>();
    for (MergeGroup unit : plan.units()) {
      for (ChunkSlice slice : unit.slices()) {
        ChunkSummary summary = slice.part().summary();
        if (slice.isWhole() && scope.keys() == null && scope.hasAllStations(summary.networks())) {
          summary.columns().forEach(empty::remove);
        } else {
          partial.add(slice);
        }
        if (empty.isEmpty()) {
          return empty;
        }
      }
    }
    for (ChunkSlice slice : partial) {
      if (Collections.disjoint(empty, slice.part().summary().columns())) {
        continue;
      }
      if (slice.isWhole() && scope.keys() == null && scope.stations() == StationMatcher.EVERY) {
        ofNetworks(slice, scope).forEach(empty::remove);
      } else {
        removeUsed(slice, scope, empty);
      }
    }
    return empty;
  }

  private List<Column> ofNetworks(ChunkSlice slice, KeyScope scope) {
    ChunkSummary summary = slice.part().summary();
    var part = new Part(summary.id(), scope.networks());
    List<Column> used = ofNetworks.getIfPresent(part);
    if (used == null) {
      var empty = new HashSet<>(summary.columns());
      removeUsed(slice, scope, empty);
      used = summary.columns().stream().filter(column -> !empty.contains(column)).toList();
      ofNetworks.put(part, used);
    }
    return used;
  }

  private void removeUsed(ChunkSlice part, KeyScope scope, Set<Column> empty) {
    var slice = new OpenSlice(part, chunks, scope, false);
    List<Column> columns = slice.chunk().columns();
    for (int index = 0; index < slice.chunk().blocks(); index++) {
      Block block = slice.chunk().block(index);
      int[] open =
          IntStream.range(0, columns.size())
              .filter(c -> empty.contains(columns.get(c)) && !block.isAbsent(c))
              .toArray();
      BlockRows rows = open.length == 0 ? null : slice.rows(index);
      int[] picks = rows == null ? null : rows.picks();
      if (rows == null || (picks != null && picks.length == 0)) {
        continue;
      }
      for (int column : open) {
        if (hasCell(rows.block(), column, picks)) {
          empty.remove(columns.get(column));
        }
      }
    }
  }

  private static boolean hasCell(Block block, int column, int @Nullable [] picks) {
    if (picks == null) {
      return true;
    }
    byte[] states = block.column(column).states();
    return Arrays.stream(picks).anyMatch(row -> states[row] != CellState.ABSENT);
  }
}
