package org.mesohub.storage.segment.merge;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;

/**
 * MVCC visibility: a read as of a commit sees the versions that were committed and not deleted by
 * then.
 */
public final class Visibility {
  private final long asOfCommit;
  private final List<Tombstone> tombstones;

  public Visibility(long asOfCommit, List<Tombstone> tombstones) {
    this.asOfCommit = asOfCommit;
    this.tombstones = tombstones.stream().filter(t -> t.commit() <= asOfCommit).toList();
  }

  /** Rows of the versions that exist, ascending; null when all do. */
  public int @Nullable [] rows(VersionBatch versions) {
    if (asOfCommit == Long.MAX_VALUE && tombstones.isEmpty()) {
      return null;
    }
    List<Origin> origins = versions.origins();
    int[] origin = versions.origin();
    int all = versions.rows().rows();
    boolean fewRows = all < origins.size();
    long commitMin = Long.MAX_VALUE;
    long commitMax = Long.MIN_VALUE;
    for (int i = 0; i < (fewRows ? all : origins.size()); i++) {
      long commit = origins.get(fewRows ? origin[i] : i).commit();
      commitMin = Math.min(commitMin, commit);
      commitMax = Math.max(commitMax, commit);
    }
    List<Deletion> deletions = deletions(versions.rows(), commitMin);
    if (!deletions.isEmpty()) {
      // A revert may cover all times and stations, but hides few origins.
      List<Origin> used = usedOrigins(versions);
      deletions.removeIf(one -> used.stream().noneMatch(one.tombstone::hides));
    }
    if (commitMax <= asOfCommit && deletions.isEmpty()) {
      return null;
    }
    var rows = new int[all];
    int count = 0;
    for (int row = 0; row < all; row++) {
      Origin from = origins.get(origin[row]);
      if (from.commit() <= asOfCommit && !isDeleted(deletions, row, from)) {
        rows[count++] = row;
      }
    }
    return count == all ? null : Arrays.copyOf(rows, count);
  }

  private static List<Origin> usedOrigins(VersionBatch versions) {
    var used = new BitSet();
    for (int row = 0; row < versions.rows().rows(); row++) {
      used.set(versions.origin()[row]);
    }
    return used.stream().mapToObj(versions.origins()::get).toList();
  }

  private static boolean isDeleted(List<Deletion> deletions, int row, Origin origin) {
    for (Deletion deletion : deletions) {
      if (deletion.applies(row, origin)) {
        return true;
      }
    }
    return false;
  }

  /** The tombstones that may apply to some row. */
  private List<Deletion> deletions(ObservationBatch rows, long commitMin) {
    if (tombstones.isEmpty() || rows.rows() == 0) {
      return List.of();
    }
    long[] times = rows.timeMicros();
    long first = Arrays.stream(times, 0, rows.rows()).min().orElseThrow();
    long last = Arrays.stream(times, 0, rows.rows()).max().orElseThrow();
    var deletions = new ArrayList<Deletion>();
    for (Tombstone tombstone : tombstones) {
      if (tombstone.commit() > commitMin && tombstone.range().overlapsClosed(first, last)) {
        deletions.add(new Deletion(tombstone, rows));
      }
    }
    return deletions;
  }

  /** A tombstone laid over a batch; remembers which stations it covers. */
  private static final class Deletion {
    private static final byte COVERED = 1;
    private static final byte NOT_COVERED = 2;

    private final Tombstone tombstone;
    private final ObservationBatch rows;

    /** Per station; 0 while not known. */
    private final byte[] covered;

    Deletion(Tombstone tombstone, ObservationBatch rows) {
      this.tombstone = tombstone;
      this.rows = rows;
      this.covered = new byte[rows.stations().size()];
    }

    boolean applies(int row, Origin origin) {
      return tombstone.hides(origin)
          && tombstone.range().contains(rows.timeMicros()[row])
          && covers(rows.station()[row]);
    }

    private boolean covers(int station) {
      if (covered[station] == 0) {
        covered[station] = tombstone.covers(rows.stations().get(station)) ? COVERED : NOT_COVERED;
      }
      return covered[station] == COVERED;
    }
  }
}
