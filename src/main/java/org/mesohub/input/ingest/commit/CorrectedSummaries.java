package org.mesohub.input.ingest.commit;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.RowHistory;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.SummaryCells;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Finds the {@link SummaryCells} of a commit, and adds them to its rows. Reads nothing unless a
 * daily column of a stored midnight row changes. Blocks.
 */
final class CorrectedSummaries {
  /** A put that corrects a summary has its own commit, since it writes a key that it lacks. */
  static final class SharedCommitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SharedCommitException() {
      super("a put that corrects a daily summary cannot share a commit", null, false, false);
    }
  }

  /** Bounds the histories that are held at once. */
  private static final int ROWS_MAX = 4_096;

  private final StoredVersions store;
  private final boolean isShared;
  private final SummaryCells cells = new SummaryCells();

  /**
   * @param isShared whether the commit has several puts
   */
  CorrectedSummaries(StoredVersions store, boolean isShared) {
    this.store = store;
    this.isShared = isShared;
  }

  boolean isEmpty() {
    return cells.isEmpty();
  }

  /**
   * Notes the summaries that the diff of some rows corrects.
   *
   * @param putOf per incoming row, the index of its put
   * @throws SharedCommitException if the puts must be committed one by one
   */
  void find(ObservationBatch incoming, int[] putOf, PutChanges diff) {
    VersionBatch changed = diff.changed();
    if (changed == null
        || changed.rows().columns().stream().noneMatch(c -> SummaryCells.isDaily(c.column()))) {
      return;
    }
    ObservationBatch rows = changed.rows();
    Renames renames = store.at().edits().ledger().renames();
    List<Integer> midnights =
        IntStream.range(0, rows.rows())
            .filter(row -> SummaryCells.isMidnight(rows.timeMicros()[row]))
            .filter(row -> !diff.created()[row] || renames.renamed().contains(rows.stationAt(row)))
            .filter(row -> !SummaryCells.dailyCells(rows, row).isEmpty())
            .boxed()
            .toList();
    if (midnights.isEmpty()) {
      return;
    }

    for (int from = 0; from < midnights.size(); from += ROWS_MAX) {
      examine(
          changed, midnights.subList(from, Math.min(from + ROWS_MAX, midnights.size())), incoming);
    }
    if (isShared
        && (!cells.isEmpty() || SummaryCells.followOtherPut(rows, midnights, incoming, putOf))) {
      throw new SharedCommitException();
    }
  }

  private void examine(VersionBatch changed, List<Integer> midnights, ObservationBatch incoming) {
    ObservationBatch rows = changed.rows();
    var reader = new RowHistories(store);
    Map<RowKey, RowHistory> histories =
        reader.of(midnights.stream().map(row -> summaryOf(rows, row)).toList());
    List<Integer> summarized =
        midnights.stream()
            .filter(row -> {
              RowHistory summary = Objects.requireNonNull(histories.get(summaryOf(rows, row)));
              return SummaryCells.dailyCells(rows, row).stream()
                  .anyMatch(daily -> SummaryCells.hasValue(summary, daily.column()));
            })
            .toList();
    Set<RowKey> neighbours = new HashSet<>();
    for (int row : summarized) {
      neighbours.add(RowKey.of(rows, row));
      neighbours.add(SummaryCells.minuteBefore(summaryOf(rows, row)));
    }
    histories.putAll(reader.of(neighbours));
    cells.examine(changed, summarized, incoming, key -> Objects.requireNonNull(histories.get(key)));
  }

  private static RowKey summaryOf(ObservationBatch rows, int row) {
    return SummaryCells.minuteBefore(RowKey.of(rows, row));
  }

  /** Returns the diff of the next rows, with the summaries that sort among or before them. */
  PutChanges addTo(PutChanges diff, ObservationBatch incoming) {
    SortedSet<RowKey> due = new TreeSet<>(cells.upTo(incoming));
    if (due.isEmpty()) {
      return diff;
    }
    // A summary may be stored under another id of its station.
    Set<RowKey> stored = new HashSet<>();
    try (VersionCursor versions = store.of(due)) {
      for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
        for (int row = 0; row < batch.rows().rows(); row++) {
          stored.add(RowKey.of(batch.rows(), row));
        }
      }
    }
    return cells.moveInto(diff, incoming, key -> !stored.contains(key));
  }
}
