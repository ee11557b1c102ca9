package org.mesohub.storage.catalog;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.v1.Restoration;

/**
 * The restores and recoveries in the history of a catalogue. Each skips the numbers of the commits
 * that it may have lost. Immutable.
 *
 * @param list oldest first
 */
public record Restorations(List<Restoration> list) {
  public static final Restorations NONE = new Restorations(List.of());

  public Restorations {
    list = List.copyOf(list);
  }

  /**
   * What was salvaged of a catalogue, with the commit of its recovery.
   *
   * @param knownCommit the highest commit of which there is any trace
   */
  public static CatalogueState recover(CatalogueState salvaged, long knownCommit, long nowMicros) {
    var entry = Entry.newBuilder().setCommitRows(CommitRows.getDefaultInstance());
    entry.getRecordBuilder().setKind(CommitRecord.Kind.RESTORE);
    return record(salvaged, skip(salvaged, knownCommit, nowMicros), entry.build());
  }

  /**
   * Begins the commit that follows an earlier state. The number of lost commits is unknown, so this
   * one is numbered by the time in milliseconds. That exceeds every lost number as long as a
   * cluster averages fewer than 1,000 commits a second.
   */
  static CatalogueState skip(CatalogueState earlier, long knownCommit, long nowMicros) {
    long micros = Math.max(nowMicros, earlier.timeMicros());
    long unused = Math.max(knownCommit, earlier.commit()) + 1;
    return earlier.at(micros).committedAs(Math.max(TimeUnit.MICROSECONDS.toMillis(micros), unused));
  }

  /** Ends the commit that {@link #skip} began. */
  static CatalogueState record(CatalogueState earlier, CatalogueState next, Entry entry) {
    Restoration restoration =
        Restoration.newBuilder()
            .setCluster(earlier.clusterId())
            .setBackupCommit(earlier.commit())
            .setBackupTimeUs(earlier.timeMicros())
            .setCommit(next.commit())
            .setTimeUs(next.timeMicros())
            .build();
    CommitRecord record = CommitRecords.of(entry, next.commit(), next.timeMicros());
    return next.withRetention(next.retention().recorded(record).restored(restoration));
  }

  Restorations plus(Restoration next) {
    return new Restorations(Stream.concat(list.stream(), Stream.of(next)).toList());
  }

  /** Whether a restore has skipped a commit number. */
  public boolean hasLost(long commit) {
    return loss(commit).isPresent();
  }

  /** Says that a restore has lost a commit, and which ones there are; empty if none has. */
  public Optional<String> loss(long commit) {
    return list.stream()
        .filter(one -> one.getBackupCommit() < commit && commit < one.getCommit())
        .findFirst()
        .map(Restorations::describe);
  }

  /** As {@link #loss}, for the state at a time after a backup and before its restore. */
  public Optional<String> lossAt(long micros) {
    return list.stream()
        .filter(one -> one.getBackupTimeUs() < micros && micros < one.getTimeUs())
        .findFirst()
        .map(Restorations::describe);
  }

  private static String describe(Restoration one) {
    return "it was lost when the cluster was restored to commit %d; the next commit is %d"
        .formatted(one.getBackupCommit(), one.getCommit());
  }

  /** Whether a time lies between a backup and its restore, so that its changes were lost. */
  public boolean hasLostTime(long micros) {
    return list.stream()
        .anyMatch(one -> one.getBackupTimeUs() <= micros && micros <= one.getTimeUs());
  }

  /**
   * The id of the cluster that made a commit.
   *
   * @param current the id of the cluster that has the catalogue now
   */
  public String clusterOf(long commit, String current) {
    return list.stream()
        .filter(one -> commit < one.getCommit())
        .findFirst()
        .map(Restoration::getCluster)
        .orElse(current);
  }

  /** The commit before another, which is that of the backup for a restore. */
  public long previous(long commit) {
    return list.stream()
        .filter(one -> one.getCommit() == commit)
        .mapToLong(Restoration::getBackupCommit)
        .findAny()
        .orElse(commit - 1);
  }

  /** How many numbers were skipped. */
  public long skipped() {
    return list.stream().mapToLong(one -> one.getCommit() - one.getBackupCommit() - 1).sum();
  }

  /** The number of commits in {@code (after, upTo]}. */
  public long count(long after, long upTo) {
    long count = upTo - after;
    for (Restoration one : list) {
      count -=
          Math.max(0, Math.min(upTo, one.getCommit() - 1) - Math.max(after, one.getBackupCommit()));
    }
    return count;
  }
}
