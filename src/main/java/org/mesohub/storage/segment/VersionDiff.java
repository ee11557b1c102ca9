package org.mesohub.storage.segment;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.vector.KeyGroups;

/**
 * What versions of other clusters change here: of each the cells that no better version of its key
 * and source has. One that is here already changes nothing. So it makes no difference in which
 * order versions come, on which ways, and how often: what readers see in the end is the same
 * everywhere.
 *
 * <p>An equal value with a later commit time is stored too; otherwise the winner among corrections
 * would depend on the order of arrival.
 */
public final class VersionDiff implements AutoCloseable {
  private final VersionCursor merged;

  /** Of a key's versions, only the last cells of each source are left. */
  private final HistoryTrim winners;

  /**
   * @param incoming in key order; commits are {@link Origin#OWN}
   * @param stored all versions that exist of the same keys, in key order, with the columns of
   *     {@code incoming} and those that supersede them; closed with this
   */
  public VersionDiff(VersionBatch incoming, VersionCursor stored, VersionRank rank) {
    Iterator<VersionBatch> only =
        Stream.of(incoming).filter(batch -> batch.rows().rows() > 0).iterator();
    this.merged = new Merge(List.of(() -> only.hasNext() ? only.next() : null, stored));
    this.winners = HistoryTrim.toLastStatements(rank);
  }

  /**
   * The next part: what changes, and the counts of all incoming rows with these keys; null: none.
   */
  public @Nullable PutChanges next() {
    VersionBatch all = merged.next();
    if (all == null) {
      return null;
    }
    long incoming = 0;
    for (int row = 0; row < all.rows().rows(); row++) {
      incoming += isIncoming(all, row) ? 1 : 0;
    }
    VersionBatch left = winners.apply(all);
    int rows = left.rows().rows();
    var picks = new int[rows];
    var created = new boolean[rows];
    KeyGroups groups = KeyGroups.of(all.rows());
    int group = 0;
    int lastGroup = -1;
    int count = 0;
    int keysCreated = 0;
    for (int row = 0; row < rows; row++) {
      if (!isIncoming(left, row)) {
        continue;
      }
      while (!hasKey(all.rows(), groups.start(group), left.rows(), row)) {
        group++;
      }
      // Versions of a key ascend by commit, so that stored ones stand last.
      created[count] = group != lastGroup && isIncoming(all, groups.end(group) - 1);
      keysCreated += created[count] ? 1 : 0;
      lastGroup = group;
      picks[count++] = row;
    }
    var counts = new PutCounts(keysCreated, incoming - count, count - keysCreated);
    VersionBatch changed = count == rows ? left : Batches.gather(left, picks, count);
    return new PutChanges(
        count == 0 ? null : Batches.withoutEmptyColumns(changed),
        Arrays.copyOf(created, count),
        List.of(counts));
  }

  private static boolean isIncoming(VersionBatch batch, int row) {
    return batch.originAt(row).commit() == Origin.OWN;
  }

  /** Whether two rows over the same stations have one key. */
  private static boolean hasKey(
      ObservationBatch rows, int row, ObservationBatch others, int other) {
    return rows.timeMicros()[row] == others.timeMicros()[other]
        && rows.station()[row] == others.station()[other];
  }

  @Override
  public void close() {
    merged.close();
  }
}
