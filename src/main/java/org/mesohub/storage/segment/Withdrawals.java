package org.mesohub.storage.segment;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.WholeReports;
import org.mesohub.storage.segment.diff.MovedCells;
import org.mesohub.storage.segment.diff.OutdatedCells;
import org.mesohub.storage.segment.diff.ReplacedReports;
import org.mesohub.storage.segment.diff.Revision;

/**
 * The stored cells that a put withdraws although its rows do not mention them. A withdrawn cell is
 * written as missing, like any other correction, so history and replication need know nothing of
 * this.
 *
 * @param moves per column that an earlier release stored values in, the columns that they have now
 * @param reports the rules by which rows replace each other wholly; null if they do not
 * @param replacesSource whether the put replaces all that its source stored before
 * @param hasNumberedCorrections whether its rows yield to rows with a higher correction number
 */
public record Withdrawals(
    Map<Column, Set<Column>> moves,
    @Nullable WholeReports reports,
    boolean replacesSource,
    @Internal boolean hasNumberedCorrections) {
  public static final Withdrawals NONE = new Withdrawals(Map.of(), null, false);

  public Withdrawals {
    moves =
        moves.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(Map.Entry::getKey, e -> Set.copyOf(e.getValue())));
  }

  /** For rows without correction numbers. */
  public Withdrawals(
      Map<Column, Set<Column>> moves, @Nullable WholeReports reports, boolean replacesSource) {
    this(moves, reports, replacesSource, false);
  }

  /**
   * The rows of a put with its withdrawals as missing cells, and without the cells of reports that
   * lose to others. Reads nothing if all keys are new.
   *
   * @param incoming sorted rows, those of a key of one origin
   * @param plain their comparison with the store, as they are
   * @param stored gives all existing versions of some keys, perhaps among others; closed
   * @return null if the rows need no change
   */
  public @Nullable VersionBatch revise(
      VersionBatch incoming,
      PutChanges plain,
      Function<SortedSet<RowKey>, VersionCursor> stored,
      VersionRank rank) {
    boolean hasReports = reports != null || hasNumberedCorrections;
    if ((moves.isEmpty() && !hasReports)
        || plain.counts().stream().allMatch(c -> c.unchanged() + c.corrected() == 0)) {
      return null;
    }
    SortedSet<RowKey> keys = movedKeys(plain);
    if (keys.isEmpty() && !hasReports) {
      return null;
    }
    var revision = new Revision(incoming.rows());
    ReplacedReports replaced =
        reports == null ? null : new ReplacedReports(reports, revision, replacesSource);
    if (replaced != null) {
      keys.addAll(replaced.chooseAmongIncoming());
      keys.removeAll(keysOf(plain, true, List.of()));
    }
    OutdatedCells outdated =
        hasNumberedCorrections ? new OutdatedCells(revision, replacesSource) : null;
    if (outdated != null) {
      outdated.reviseAmongIncoming();
      keys.addAll(keysOf(plain, false, List.of()));
    }
    if (!keys.isEmpty()) {
      var moved = new MovedCells(moves, revision);
      try (VersionCursor versions = stored.apply(keys)) {
        for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
          var shown = new ShownCells(batch, rank);
          for (int key = 0; key < shown.keys(); key++) {
            if (keys.contains(shown.key(key))) {
              int group = revision.group(shown.key(key));
              String source = incoming.originAt(revision.firstRow(group)).source();
              if (replaced != null) {
                replaced.revise(group, source, shown, key);
              }
              if (outdated != null) {
                outdated.revise(group, source, shown, key);
              }
              moved.revise(group, source, shown, key);
            }
          }
        }
      }
    }
    return revision.isEmpty()
        ? null
        : new VersionBatch(revision.rows(), incoming.origins(), incoming.origin());
  }

  /** The stored keys that get a value in a column that values have moved to. */
  private SortedSet<RowKey> movedKeys(PutChanges plain) {
    VersionBatch changed = plain.changed();
    List<ColumnVector> targets =
        changed == null
            ? List.of()
            : changed.rows().columns().stream()
                .filter(
                    cells -> moves.values().stream().anyMatch(to -> to.contains(cells.column())))
                .toList();
    return targets.isEmpty() ? new TreeSet<>() : keysOf(plain, false, targets);
  }

  /**
   * The new keys, or the corrected ones, with a cell in any of some columns, if those are given.
   */
  private static SortedSet<RowKey> keysOf(
      PutChanges plain, boolean created, List<ColumnVector> columns) {
    var keys = new TreeSet<RowKey>();
    VersionBatch changed = plain.changed();
    if (changed != null) {
      ObservationBatch rows = changed.rows();
      for (int i = 0; i < rows.rows(); i++) {
        int row = i;
        if (plain.created()[row] == created
            && (columns.isEmpty()
                || columns.stream().anyMatch(cells -> cells.states()[row] != CellState.ABSENT))) {
          keys.add(RowKey.of(rows, row));
        }
      }
    }
    return keys;
  }
}
