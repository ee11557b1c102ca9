package org.mesohub.storage.segment;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;

/**
 * Limits a tombstone to the versions that a revert takes back.
 *
 * @param commits commits of the tombstone's author whose versions are hidden; sorted here
 * @param source its versions are hidden too; empty for none
 * @param sourceUpTo the last commit in which the source is hidden
 * @param sinceMicros no hidden version was committed earlier; a restored cluster reuses numbers
 */
public record Retraction(List<Long> commits, String source, long sourceUpTo, long sinceMicros) {
  public Retraction {
    commits = commits.stream().distinct().sorted().toList();
  }

  /** Of whole commits. */
  public static Retraction of(Collection<Long> commits) {
    return new Retraction(List.copyOf(commits), "", 0, 0);
  }

  /** Whether it takes back a version in the author's own store. */
  public boolean hasStored(Origin origin) {
    return has(origin.commit(), origin.cluster().isEmpty() ? origin.source() : "");
  }

  /** Whether it takes back a copy of one of the author's versions. */
  boolean hasCopy(Origin origin) {
    return origin.originTimeMicros() >= sinceMicros && has(origin.originCommit(), origin.source());
  }

  /** Whether it takes back what a source wrote in a commit. */
  public boolean has(long commit, String ofSource) {
    return Collections.binarySearch(commits, commit) >= 0
        || (commit <= sourceUpTo && !source.isEmpty() && source.equals(ofSource));
  }

  /** A tombstone of this cluster that is not committed yet, and so later than every version. */
  public Tombstone within(
      TimeRange range, Set<String> networks, List<StationSelector> stations, long nowMicros) {
    var author = new Tombstone.Author("", Long.MAX_VALUE, nowMicros, this);
    return new Tombstone(Long.MAX_VALUE, range, networks, stations, author);
  }

  /** The same for all keys. */
  public Tombstone everywhere() {
    return within(TimeRange.ALL, Set.of(), List.of(), Tombstone.Author.UNKNOWN_TIME);
  }
}
