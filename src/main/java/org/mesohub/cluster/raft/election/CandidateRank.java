package org.mesohub.cluster.raft.election;

import java.nio.ByteBuffer;
import java.util.Comparator;

/**
 * The rank of a voter as a candidate, chiefly by how up to date its log is. All voters of a set
 * would vote for the greatest among them.
 *
 * @param lastTerm term of the last entry; 0 when there is none
 * @param lastIndex index of the last entry
 * @param priority as in the configuration of the voters
 * @param startedMillis when its process began, by its own clock: the longest-running node wins a
 *     tie, as its code is compiled and its caches are full
 */
record CandidateRank(long lastTerm, long lastIndex, int priority, long startedMillis, String id)
    implements Comparable<CandidateRank> {
  static final int BYTES = 28;

  private static final Comparator<CandidateRank> ORDER =
      Comparator.comparingLong(CandidateRank::lastTerm)
          .thenComparingLong(CandidateRank::lastIndex)
          .thenComparingInt(CandidateRank::priority)
          .thenComparing(Comparator.comparingLong(CandidateRank::startedMillis).reversed())
          .thenComparing(CandidateRank::id);

  void write(ByteBuffer to) {
    to.putLong(lastTerm).putLong(lastIndex).putInt(priority).putLong(startedMillis);
  }

  static CandidateRank read(ByteBuffer from, String id) {
    return new CandidateRank(from.getLong(), from.getLong(), from.getInt(), from.getLong(), id);
  }

  @Override
  public int compareTo(CandidateRank other) {
    return ORDER.compare(this, other);
  }
}
