package org.mesohub.input.feed.follow;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Follows files by polling. Each poll puts at most one piece of each file, so that a backlog delays
 * the other files by one piece only. Delivery is at least once: after a crash the last piece may be
 * put again, which changes nothing.
 */
public final class Follower implements AutoCloseable {
  /** How long a rotated file may be idle before its writer is taken to have left it. */
  static final long GRACE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final int OPEN_FILES_MAX = 256;

  /** What a poll leaves to do. */
  public enum Work {
    /** More can be put at once. */
    BACKLOG,
    /** A file has yet to settle. */
    WAITING,
    NONE
  }

  private final FollowedPaths paths;
  private final CheckpointFolder store;
  private final FileTracker tracker;
  private final FileSender sender;
  private final LongSupplier nanos;
  private final Consumer<String> messages;
  private boolean unlisted;

  /**
   * @param settle how long a file that is put whole must stay unchanged first
   */
  public Follower(
      FollowedPaths paths,
      CheckpointFolder store,
      FeedTarget destination,
      Duration settle,
      LongSupplier nanos,
      Consumer<String> messages)
      throws IOException {
    this.paths = paths;
    this.store = store;
    this.tracker = new FileTracker(paths, store, messages, nanos.getAsLong());
    this.sender = new FileSender(paths, store, destination, settle.toNanos(), messages);
    this.nanos = nanos;
    this.messages = messages;
  }

  public Work poll() {
    long now = nanos.getAsLong();
    try {
      tracker.poll(now, (file, cause) -> sender.failToRead(file, cause, now));
      unlisted = false;
    } catch (IOException e) {
      if (!unlisted) {
        messages.accept("a followed folder cannot be listed (" + e + "); trying again");
      }
      unlisted = true;
      return Work.NONE;
    }
    List<FollowedFile> files = tracker.files();
    // Rotations of one file are put oldest first, so that later corrections win.
    var unfinished = new HashSet<String>();
    long open = files.stream().filter(FollowedFile::isOpen).count();
    boolean backlog = false;
    for (FollowedFile file : files) {
      if (file.isDue(now) && !unfinished.contains(FollowedPaths.series(file.origin()))) {
        boolean wasOpen = file.isOpen();
        boolean advanced = sender.send(file, () -> storedBeside(file, files), now);
        backlog |= advanced && file.isDue(now);
        if (!wasOpen && ++open > 2 * OPEN_FILES_MAX) {
          open = closeIdle(files, now);
        }
      }
      if (file.isDue(now)) {
        unfinished.add(FollowedPaths.series(file.origin()));
      } else if (file.idleNanos(now) > GRACE_NANOS) {
        retire(file);
      }
    }
    closeIdle(files, now);
    return backlog ? Work.BACKLOG : unfinished.isEmpty() ? Work.NONE : Work.WAITING;
  }

  /** Moves each file back to the last position that a {@link FeedTarget#receipt} covers. */
  public void rewind(long receipt) {
    for (FollowedFile file : tracker.files()) {
      if (file.rewind(receipt)) {
        store.save(file.checkpoint());
        messages.accept(
            (file.isLost() && !file.isOpen()
                    ? "%s: warning: cannot be sent again from line %d on: it was removed or"
                        + " overwritten"
                    : "%s: sending again from line %d on")
                .formatted(paths.name(file.path()), file.position().lines() + 1));
      }
    }
  }

  /** What an earlier release stored, without receipts, of the files that are still there. */
  public List<FeedTarget.Upload> withoutReceipt() {
    return tracker.files().stream()
        .filter(file -> file.checkpoint().lacksReceipt() && !file.isLost())
        .map(sender::storedPart)
        .toList();
  }

  /** Records that a receipt covers the positions that have none. */
  public void cover(long receipt) {
    for (FollowedFile file : tracker.files()) {
      if (file.checkpoint().lacksReceipt()) {
        file.cover(receipt);
        store.save(file.checkpoint());
      }
    }
  }

  private static List<Prefix> storedBeside(FollowedFile file, List<FollowedFile> files) {
    return files.stream()
        .filter(other -> other != file && FollowedPaths.isRelated(other.origin(), file.path()))
        .map(other -> other.position().stored())
        .toList();
  }

  /**
   * Keeps the latest files open and returns their number. Without inodes, as on Windows, none stays
   * open, because that could keep a writer from renaming it.
   */
  private static long closeIdle(List<FollowedFile> files, long now) {
    files.stream().filter(file -> file.stamp().key().isEmpty()).forEach(FollowedFile::close);
    List<FollowedFile> open =
        files.stream()
            .filter(file -> file.isOpen() && !file.isLost())
            .sorted(Comparator.comparingLong(file -> file.idleNanos(now)))
            .toList();
    open.stream().skip(OPEN_FILES_MAX).forEach(FollowedFile::close);
    return Math.min(open.size(), OPEN_FILES_MAX);
  }

  /** Reports what an idle file has left over, and forgets a file that was rotated away. */
  private void retire(FollowedFile file) {
    if (file.hasUnstored() && !file.hasFailed() && file.shouldReportUnfinished()) {
      reportUnfinished(file);
    }
    if (!tracker.isListed(file) && (file.isLost() || !file.hasFailed())) {
      tracker.forget(file);
    }
  }

  private void reportUnfinished(FollowedFile file) {
    boolean gone = file.isLost() && !file.isOpen();
    try {
      if (!gone && PieceReader.isBlankFrom(file.open(), file.position().offset())) {
        return;
      }
    } catch (IOException e) {
      gone = true;
    }
    messages.accept(
        "%s: warning: the text from line %d on is not stored, because %s"
            .formatted(
                paths.name(file.path()),
                file.position().lines() + 1,
                gone
                    ? "the file was removed or overwritten first"
                    : "it has no line end, an open quote or no row yet; if the file is complete,"
                        + " use mesohub put"));
  }

  /** Ends a single pass over the files; returns whether all of them could be read. */
  public boolean finish() {
    List<FollowedFile> files = tracker.files();
    files.forEach(this::retire);
    return !unlisted && !paths.skippedAny() && files.stream().noneMatch(FollowedFile::hasFailed);
  }

  @Override
  public void close() {
    tracker.files().forEach(FollowedFile::close);
  }
}
