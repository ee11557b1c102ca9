package org.mesohub.storage.segment;

import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.RepeatRule.Verdict;
import org.mesohub.storage.segment.diff.StatedCell;
import org.mesohub.storage.segment.merge.SupersedingColumns;

/**
 * Takes out of incoming rows the cells that would undo a correction or a deletion, although their
 * source only repeats itself; see {@link RepeatRule}. For one thread.
 */
public final class SourceRepeats {
  /**
   * What the rule has found in one put.
   *
   * @param corrected cells that are left out because another source has corrected them
   * @param deleted rows that stay deleted, wholly or in part
   * @param returned deleted rows that are stored again
   * @param undone cells that go back to a value which another source had corrected
   * @param dropped rows that have no cell left
   */
  public record Counts(long corrected, long deleted, long returned, long undone, long dropped) {
    public static final Counts NONE = new Counts(0, 0, 0, 0, 0);

    public Counts plus(Counts more) {
      return new Counts(
          corrected + more.corrected,
          deleted + more.deleted,
          returned + more.returned,
          undone + more.undone,
          dropped + more.dropped);
    }
  }

  /** What a put may undo by repeating itself. */
  public enum Undoes {
    NOTHING,
    DELETIONS,
    /** Also the meanings that curators have given to its values. */
    READINGS
  }

  private static final Set<Verdict> NEWS = EnumSet.of(Verdict.NEW, Verdict.UNDOES_CORRECTION);

  private final VersionBatch incoming;
  private final int[] putOf;
  private final IntFunction<Undoes> undoes;
  private final UnaryOperator<String> names;
  private final List<ColumnVector> columns;
  private final int[][] superseding;
  private final Map<Column, BitSet> omitted = new HashMap<>();
  private final BitSet dropped = new BitSet();
  private final Map<Integer, Counts> counts = new HashMap<>();

  /**
   * @param incoming sorted rows; those of a key in the order of their puts
   * @param putOf per row, the index of its put
   * @param undoes by the index of a put
   * @param names gives a source the name that its sender gave it
   */
  public SourceRepeats(
      VersionBatch incoming, int[] putOf, IntFunction<Undoes> undoes, UnaryOperator<String> names) {
    this.incoming = incoming;
    this.putOf = putOf;
    this.undoes = undoes;
    this.names = names;
    this.columns = incoming.rows().columns();
    this.superseding = SupersedingColumns.of(columns);
  }

  /** Revises the rows {@code [from, to)}, which are all rows of one key. */
  public void revise(int from, int to, RowHistory history) {
    var rule = new RepeatRule(history, names);
    Set<List<Object>> changed = new HashSet<>();
    for (int start = from, end = from; start < to; start = end) {
      while (end < to && putOf[end] == putOf[start]) {
        end++;
      }
      // A copy follows its owner.
      if (incoming.originAt(start).cluster().isEmpty()) {
        apply(start, end, verdicts(start, end, rule, changed), history);
      }
    }
  }

  /**
   * Per column, the verdict on the last cell of one put; null if it has none.
   *
   * @param changed the sources and columns for which an earlier put had another value
   */
  private Verdict[] verdicts(int from, int to, RepeatRule rule, Set<List<Object>> changed) {
    var verdicts = new Verdict[columns.size()];
    for (int c = 0; c < verdicts.length; c++) {
      int row = lastCell(c, from, to);
      if (row >= from) {
        var cell = new StatedCell(incoming.originAt(row), columns.get(c), row, false);
        List<Object> subject = List.of(cell.origin().source(), c);
        verdicts[c] =
            changed.contains(subject)
                ? Verdict.NEW
                : rule.judge(cell, undoes.apply(putOf[from]) == Undoes.READINGS);
        if (verdicts[c] == Verdict.SHOWN || NEWS.contains(verdicts[c])) {
          changed.add(subject);
        }
      }
    }
    return verdicts;
  }

  private int lastCell(int column, int from, int to) {
    int row = to - 1;
    while (row >= from && columns.get(column).states()[row] == CellState.ABSENT) {
      row--;
    }
    return row;
  }

  private void apply(int from, int to, Verdict[] verdicts, RowHistory history) {
    boolean keeps = undoes.apply(putOf[from]) == Undoes.NOTHING;
    boolean repeatsDeleted = Arrays.asList(verdicts).contains(Verdict.DELETED);
    var omits = new BitSet();
    boolean hasNews = false;
    for (int c = 0; c < verdicts.length; c++) {
      omits.set(c, verdicts[c] == Verdict.CORRECTED || (keeps && verdicts[c] == Verdict.DELETED));
      hasNews |= NEWS.contains(verdicts[c]) && columns.get(c).isPresent(lastCell(c, from, to));
    }
    boolean isRepetition = !omits.isEmpty() && !hasNews;
    for (int c = 0; c < verdicts.length; c++) {
      // A repeated row withdraws nothing, even if it has gained an empty column.
      omits.set(c, omits.get(c) || (isRepetition && NEWS.contains(verdicts[c])));
    }
    followValues(verdicts, omits);
    omits.stream().forEach(c -> omit(c, from, to));
    boolean isEmptied =
        !omits.isEmpty()
            && IntStream.range(0, verdicts.length)
                .allMatch(c -> verdicts[c] == null || omits.get(c));
    dropped.set(from, to, isEmptied);
    counts.merge(
        putOf[from],
        new Counts(
            omits.stream().filter(c -> verdicts[c] == Verdict.CORRECTED).count(),
            keeps && repeatsDeleted ? 1 : 0,
            !keeps && repeatsDeleted && (history.isDeleted() || !hasNews) ? 1 : 0,
            Arrays.stream(verdicts).filter(one -> one == Verdict.UNDOES_CORRECTION).count(),
            isEmptied ? to - from : 0),
        Counts::plus);
  }

  /** Quality flags are left out with their value, and stored with it. */
  private void followValues(Verdict[] verdicts, BitSet omits) {
    for (int c = 0; c < verdicts.length; c++) {
      if (verdicts[c] != null && columns.get(c).column().kind() == ValueKind.TEXT) {
        for (int value : superseding[c]) {
          if (verdicts[value] != null && verdicts[value] != Verdict.SHOWN) {
            omits.set(c, omits.get(value));
          }
        }
      }
    }
  }

  private void omit(int column, int from, int to) {
    omitted.computeIfAbsent(columns.get(column).column(), added -> new BitSet()).set(from, to);
  }

  /** By the index of a put. */
  public Map<Integer, Counts> counts() {
    return counts;
  }

  public boolean omitsAny() {
    return !omitted.isEmpty();
  }

  /** The positions of the incoming rows that have a cell left. */
  public int[] keptRows() {
    return IntStream.range(0, putOf.length).filter(row -> !dropped.get(row)).toArray();
  }

  /** The rows of {@link #keptRows}, without the cells that are left out. */
  public VersionBatch rows() {
    var none = new BitSet();
    var all =
        new VersionBatch(
            Batches.withoutCells(
                incoming.rows(), column -> omitted.getOrDefault(column, none)::get),
            incoming.origins(),
            incoming.origin());
    int[] kept = keptRows();
    return Batches.gather(all, kept, kept.length);
  }
}
