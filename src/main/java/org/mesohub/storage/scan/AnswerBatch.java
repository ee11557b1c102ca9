package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.EmptyVectors;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.result.ColumnList;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.scan.result.StationSubset;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Origin;

/**
 * A batch of result rows in key order; its columns match the header's by position.
 *
 * @param flags as in {@link org.mesohub.storage.segment.FoldedBatch}, null when all are 0
 * @param origins in history answers the origins of the versions, in stamped ones those of the
 *     newest versions, else empty
 * @param origin per row an index into {@code origins}; null when that is empty, or not known
 * @param sources of each row; null when not known
 * @param removed the cells whose values failed quality control
 */
@SuppressWarnings("ArrayRecordComponent")
public record AnswerBatch(
    ObservationBatch rows,
    byte @Nullable [] flags,
    List<Origin> origins,
    int @Nullable [] origin,
    @Nullable RowSources sources,
    RemovedCells removed) {
  /** Rows without removed values. */
  public AnswerBatch(
      ObservationBatch rows,
      byte @Nullable [] flags,
      List<Origin> origins,
      int @Nullable [] origin,
      @Nullable RowSources sources) {
    this(rows, flags, origins, origin, sources, new RemovedCells());
  }

  /** Rows whose sources are not known. */
  public AnswerBatch(
      ObservationBatch rows,
      byte @Nullable [] flags,
      List<Origin> origins,
      int @Nullable [] origin) {
    this(rows, flags, origins, origin, null);
  }

  /** The same rows with other cells or ids. */
  public AnswerBatch withRows(ObservationBatch others) {
    return new AnswerBatch(others, flags, origins, origin, sources, removed);
  }

  /** How many of its cells are missing because their values failed quality control. */
  public long removedValues() {
    return removed.count(rows);
  }

  public AnswerBatch withoutOrigins() {
    return new AnswerBatch(rows, flags, List.of(), null, sources, removed);
  }

  /** The same without origins that no row has. */
  public AnswerBatch compact() {
    int[] numbers = origin;
    if (numbers == null || hasAll(numbers)) {
      return this;
    }
    var position = new int[origins.size()];
    var used = new ArrayList<Origin>();
    var renumbered = new int[rows.rows()];
    for (int row = 0; row < renumbered.length; row++) {
      int number = numbers[row];
      if (position[number] == 0) {
        used.add(origins.get(number));
        position[number] = used.size();
      }
      renumbered[row] = position[number] - 1;
    }
    return new AnswerBatch(rows, flags, used, renumbered, sources, removed);
  }

  /** The same without telling which row is of which origin. */
  public AnswerBatch unstamped() {
    return new AnswerBatch(rows, flags, compact().origins, null, sources, removed);
  }

  /** Whether each origin has a row; the first rows tell as a rule. */
  private boolean hasAll(int[] numbers) {
    var seen = new boolean[origins.size()];
    int left = seen.length;
    for (int row = 0; row < rows.rows() && left > 0; row++) {
      if (!seen[numbers[row]]) {
        seen[numbers[row]] = true;
        left--;
      }
    }
    return left == 0;
  }

  /**
   * The rows whose origins have commits after one and up to another; null when there are none, as
   * in batches without origins.
   */
  public @Nullable AnswerBatch committed(long after, long upTo) {
    int[] numbers = origin;
    if (numbers == null) {
      return null;
    }
    var keep = new boolean[numbers.length];
    for (int row = 0; row < keep.length; row++) {
      long commit = origins.get(numbers[row]).commit();
      keep[row] = commit > after && commit <= upTo;
    }
    int[] picks = SelectionVector.of(keep, keep.length);
    if (picks == null) {
      return this;
    }
    return picks.length == 0 ? null : gather(picks).compact();
  }

  /** The rows after some first ones, of which there are more. */
  public AnswerBatch after(int count) {
    return part(count, rows.rows());
  }

  /** Some rows from the first on; all when there are no more. */
  public AnswerBatch first(int count) {
    return part(0, Math.min(count, rows.rows()));
  }

  /** The same rows with some columns, which include its own. */
  public AnswerBatch alignedWith(List<Column> columns) {
    List<Column> own = rows.columns().stream().map(ColumnVector::column).toList();
    return own.equals(columns) ? this : align(columns, positions(columns, own));
  }

  /** Some rows; the whole batch when these are all. */
  public AnswerBatch part(int from, int to) {
    if (from == 0 && to == rows.rows()) {
      return this;
    }
    var picks = new int[to - from];
    for (int i = 0; i < picks.length; i++) {
      picks[i] = from + i;
    }
    return gather(picks);
  }

  /** The rows at some positions, in the order given. */
  public AnswerBatch gather(int[] picks) {
    return new AnswerBatch(
        StationSubset.reduced(Batches.gather(rows, picks, picks.length)),
        flags == null ? null : SelectionVector.gather(flags, picks),
        origins,
        origin == null ? null : SelectionVector.gather(origin, picks),
        sources == null ? null : sources.gather(picks),
        removed.gather(picks));
  }

  /** Per column its position in a header, -1 when it is not there. */
  public static int[] positions(List<Column> columns, List<Column> header) {
    return columns.stream().mapToInt(ColumnList.of(header)::indexOf).toArray();
  }

  /** The same rows under other columns, of which some may be absent; see {@link #positions}. */
  public AnswerBatch align(List<Column> columns, int[] positions) {
    if (isSame(positions, rows.columns().size())) {
      return this;
    }
    var vectors = new ArrayList<ColumnVector>(columns.size());
    for (int i = 0; i < positions.length; i++) {
      vectors.add(
          positions[i] < 0
              ? EmptyVectors.absent(columns.get(i), rows.rows())
              : rows.columns().get(positions[i]));
    }
    return withRows(rows.withColumns(vectors));
  }

  private static boolean isSame(int[] positions, int columns) {
    boolean same = positions.length == columns;
    for (int i = 0; i < positions.length; i++) {
      same &= positions[i] == i;
    }
    return same;
  }
}
