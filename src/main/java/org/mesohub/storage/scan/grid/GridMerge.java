package org.mesohub.storage.scan.grid;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerMerge;
import org.mesohub.storage.scan.RowMerge;
import org.mesohub.storage.scan.SumGrid;

/**
 * Merges the {@link SumGrid} rows of clusters that hold different days or networks. Inputs that
 * have single rows instead, such as this cluster's and those of the 2018 contract, are summed here.
 */
public final class GridMerge implements RowMerge {
  /** Two inputs had the same station and step, so that their rows may or may not be copies. */
  public static final class OverlapException extends RuntimeException {
    private static final long serialVersionUID = 1;

    OverlapException() {
      super("rows moved between clusters while they were being summed; send the query again");
    }
  }

  private static final class Input {
    /** Null if it has sums already. */
    final @Nullable GridSummer summer;

    @Nullable AnswerBatch pending;
    boolean ended;
    long rowsMerged;

    Input(@Nullable GridSummer summer) {
      this.summer = summer;
    }

    boolean isStarved() {
      return pending == null && !ended;
    }
  }

  private final AnswerMerge merge;
  private final List<Input> inputs = new ArrayList<>();

  /**
   * @param headers columns of each input
   * @param range of the query
   */
  public GridMerge(SumGrid grid, List<List<Column>> headers, TimeRange range) {
    List<Column> sums = grid.columns();
    for (List<Column> header : headers) {
      inputs.add(new Input(header.equals(sums) ? null : new GridSummer(grid, header, range)));
    }
    List<List<Column>> summed = Collections.nCopies(headers.size(), sums);
    this.merge = new AnswerMerge(AnswerMerge.Order.KEYS, summed, List.of(), Set.of(), 0);
  }

  @Override
  public List<Column> columns() {
    return merge.columns();
  }

  @Override
  public List<Integer> wants() {
    return merge.wants().stream().filter(source -> inputs.get(source).isStarved()).toList();
  }

  /** The batch is summed in {@link #next}, which runs off the event loop. */
  @Override
  public void give(int source, AnswerBatch batch) {
    inputs.get(source).pending = batch;
  }

  @Override
  public void end(int source) {
    inputs.get(source).ended = true;
  }

  /**
   * @throws OverlapException at the end, if a put or replication has outdated the plan
   */
  @Override
  public @Nullable AnswerBatch next() {
    while (true) {
      merge.wants().forEach(this::feed);
      AnswerBatch batch = merge.next();
      if (batch != null || !wants().isEmpty()) {
        return batch;
      }
      if (merge.wants().isEmpty()) {
        requireDisjoint();
        return null;
      }
    }
  }

  private void feed(int source) {
    Input input = inputs.get(source);
    GridSummer summer = input.summer;
    AnswerBatch rows = input.pending;
    input.pending = null;
    AnswerBatch sums = null;
    if (rows != null) {
      sums = summer == null ? rows : summer.add(rows);
    } else if (input.ended) {
      sums = summer == null ? null : summer.finish();
      if (sums == null) {
        merge.end(source);
      }
    }
    if (sums != null) {
      input.rowsMerged += sums.rows().rows();
      merge.give(source, sums);
    }
  }

  /** The merge drops all but one of the rows with equal keys. */
  private void requireDisjoint() {
    for (int source = 0; source < inputs.size(); source++) {
      if (merge.taken(source) != inputs.get(source).rowsMerged) {
        throw new OverlapException();
      }
    }
  }

  @Override
  public long taken(int source) {
    return merge.taken(source);
  }
}
