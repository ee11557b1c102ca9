package org.mesohub.input.feed.follow;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A file that is being followed: its checkpoint, and whether its path still holds what was stored.
 * It stays open while it is active, so that it can be finished after it was moved or deleted.
 */
final class FollowedFile {
  /** Timestamps of some file systems are this coarse, so a second change may not show in them. */
  private static final long RACY_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Reading all of a prefix again is limited to about 4 MB/s for each file. */
  private static final long VERIFY_NANOS_PER_BYTE = 250;

  private Checkpoint checkpoint;
  private FileStat stamp;
  private @Nullable FileChannel channel;
  private boolean lost;
  private boolean unverified;
  private long changedNanos;
  private long verifyNanos;

  /** The state at the last attempt that failed or found nothing new. */
  private FileStat handled = FileStat.NONE;

  private boolean retries;
  private long retryNanos;
  private String failure = "";
  private long reportedUnfinished = -1;

  FollowedFile(Checkpoint checkpoint, long now) {
    this.checkpoint = checkpoint;
    this.stamp = checkpoint.stamp();
    this.changedNanos = now;
    this.verifyNanos = now;
  }

  Checkpoint checkpoint() {
    return checkpoint;
  }

  Position position() {
    return checkpoint.position();
  }

  Path path() {
    return Path.of(checkpoint.path());
  }

  Path origin() {
    return Path.of(checkpoint.origin());
  }

  FileStat stamp() {
    return stamp;
  }

  /** Whether no path is known to hold the file. */
  boolean isLost() {
    return lost;
  }

  boolean isOpen() {
    return channel != null;
  }

  long idleNanos(long now) {
    return now - changedNanos;
  }

  FileChannel open() throws IOException {
    if (channel == null) {
      channel = FileChannel.open(path());
    }
    return channel;
  }

  void close() {
    FileChannel open = channel;
    channel = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      // Nothing was written to it.
    }
  }

  /** Takes the current stamp of its path; returns whether that is still this file. */
  boolean isStillAt(FileStat current, long now) throws IOException {
    if (!current.key().equals(stamp.key())) {
      return false;
    }
    boolean changed = !current.equals(stamp);
    boolean verify = (changed && current.size() <= stamp.size()) || now - verifyNanos >= 0;
    Prefix stored = position().stored();
    if (stored.length() > 0 && (changed || (unverified && verify))) {
      if (!(verify ? stored.starts(open()) : stored.seemsToStart(open()))) {
        return false;
      }
      if (verify) {
        verifyNanos = now + stored.length() * VERIFY_NANOS_PER_BYTE;
        unverified = idleNanos(now) < RACY_NANOS;
      }
    }
    changeTo(current, now);
    return true;
  }

  private void changeTo(FileStat current, long now) {
    if (!current.equals(stamp)) {
      stamp = current;
      changedNanos = now;
      unverified = true;
    }
  }

  /** Notes that its path holds something else, or nothing. */
  void lose(long now) {
    lost = true;
    changedNanos = now;
    handled = FileStat.NONE;
    pollOpenFile(now);
  }

  /** Looks at a lost file through its descriptor, and closes that if the content is gone. */
  void pollOpenFile(long now) {
    FileChannel open = channel;
    try {
      if (open != null && (handled.equals(FileStat.NONE) || open.size() != stamp.size())) {
        if (position().stored().starts(open)) {
          changeTo(new FileStat(open.size(), stamp.modifiedMicros(), stamp.key()), now);
        } else {
          close();
        }
      }
    } catch (IOException e) {
      close();
    }
  }

  /** Goes on at the place where a lost file was found. */
  void relocate(Checkpoint found, long now) {
    close();
    lost = false;
    checkpoint = found;
    handled = FileStat.NONE;
    changeTo(found.stamp(), now);
  }

  void advance(Position next, long receipt) {
    checkpoint = checkpoint.with(stamp, next, receipt);
    failure = "";
    retries = false;
    unverified = true;
  }

  /** Has all further lines read in the encoding of those that were just stored. */
  void keepEncoding(String name) {
    checkpoint = checkpoint.withEncoding(name);
  }

  /** Records that a receipt covers the current position. */
  void cover(long receipt) {
    checkpoint = checkpoint.with(checkpoint.stamp(), position(), receipt);
  }

  /** Goes back to the last position that a receipt covers; returns whether that is another. */
  boolean rewind(long receipt) {
    long before = position().offset();
    checkpoint = checkpoint.rewound(receipt);
    handled = FileStat.NONE;
    return position().offset() < before;
  }

  /** Whether the file was seen with bytes that are not stored. */
  boolean hasUnstored() {
    return stamp.size() > position().offset();
  }

  /** Whether to read from it now. */
  boolean isDue(long now) {
    return (!lost || isOpen())
        && hasUnstored()
        && (!stamp.equals(handled) || (retries && now - retryNanos >= 0));
  }

  /** Leaves the file alone until it changes. */
  void rest() {
    handled = stamp;
    retries = false;
  }

  /** Leaves the file alone until it changes or a time has come. */
  void restUntil(long nanos) {
    handled = stamp;
    retries = true;
    retryNanos = nanos;
  }

  boolean hasFailed() {
    return !failure.isEmpty();
  }

  /** Records a failure; returns whether it differs from the last in more than its numbers. */
  boolean fail(String reason) {
    String before = failure;
    failure = "!" + reason.lines().findFirst().orElse("").replaceAll("[0-9]+", "");
    return !failure.equals(before);
  }

  /** True once for each offset. */
  boolean shouldReportUnfinished() {
    boolean first = reportedUnfinished != position().offset();
    reportedUnfinished = position().offset();
    return first;
  }
}
