package org.mesohub.input.feed.follow;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.mesohub.input.feed.follow.FeedTarget.Outcome;
import org.mesohub.input.feed.follow.FeedTarget.Status;
import org.mesohub.input.feed.follow.FeedTarget.Upload;

/** Puts the next piece of a file, and advances its checkpoint after the node has stored it. */
record FileSender(
    FollowedPaths paths,
    CheckpointFolder store,
    FeedTarget destination,
    long settleNanos,
    Consumer<String> messages) {
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * Makes at most one step; returns whether it advanced.
   *
   * @param rotated what is stored of the files that this one may be a compressed copy of
   */
  boolean send(FollowedFile file, Supplier<List<Prefix>> rotated, long now) {
    try {
      return WholeFiles.isWhole(file.open(), file.position())
          ? sendWhole(file, rotated, now)
          : sendLines(file, now);
    } catch (IOException e) {
      failToRead(file, e, now);
      return false;
    }
  }

  void failToRead(FollowedFile file, IOException cause, long now) {
    if (!file.isLost()) {
      file.close();
    }
    if (!(cause instanceof NoSuchFileException)) { // the next poll looks for it
      String why =
          cause instanceof AccessDeniedException ? "permission denied" : cause.getMessage();
      fail(file, new Outcome(Status.FAILED, "cannot be read: " + why), now);
    }
  }

  private boolean sendWhole(FollowedFile file, Supplier<List<Prefix>> rotated, long now)
      throws IOException {
    if (file.isLost()) {
      file.rest();
      return false;
    }
    if (file.idleNanos(now) < settleNanos) {
      return false;
    }
    Prefix whole = Prefix.of(file.open(), file.stamp().size());
    if (!WholeFiles.isGzipOf(file.path(), rotated.get())) {
      Outcome outcome =
          destination.put(upload(file, () -> Files.newInputStream(file.path()), 0, 0));
      if (outcome.status() != Status.STORED) {
        fail(file, outcome, now);
        return false;
      }
    }
    advance(file, Position.after(whole));
    return true;
  }

  private boolean sendLines(FollowedFile file, long now) throws IOException {
    Position at = file.position();
    Optional<Piece> read = read(file, at, false);
    if (read.isEmpty()) {
      file.rest();
      return false;
    }
    Piece piece = read.get();
    Outcome outcome = put(file, piece);
    if (outcome.status() == Status.REFUSED || outcome.status() == Status.UNREADABLE) {
      Optional<Piece> other = alternative(file, at, piece);
      Outcome again = other.isPresent() ? put(file, other.get()) : outcome;
      if (again.status() == Status.STORED) {
        piece = other.orElseThrow();
        outcome = again;
      }
    }
    if (outcome.status() == Status.STORED) {
      file.keepEncoding(outcome.encoding());
    } else {
      if (outcome.status() != Status.UNREADABLE || !blocksReadableFile(at, piece)) {
        fail(file, outcome, now);
        return false;
      }
      messages.accept(paths.name(file.path()) + ": " + outcome.reason());
    }
    if (piece.next().inherited() && !at.inherited()) {
      messages.accept(
          paths.name(file.path())
              + ": warning: starts without a heading; read with that of the file it replaces");
    }
    advance(file, piece.next());
    return true;
  }

  private static Optional<Piece> read(FollowedFile file, Position at, boolean pastFirstHeading)
      throws IOException {
    FileChannel channel = file.open();
    boolean complete = file.isLost() || !file.path().equals(file.origin());
    Optional<Piece> piece = new PieceReader(channel, complete).read(at, pastFirstHeading);
    // The file may have been rewritten since the poll; the next one then notices.
    return at.stored().seemsToStart(channel) ? piece : Optional.empty();
  }

  /** Another way to send lines that the node could not read. */
  private static Optional<Piece> alternative(FollowedFile file, Position at, Piece failed)
      throws IOException {
    if (failed.shortContext()) {
      // What settles the date order may be far down in the file.
      return read(file, at.withLongContext(), false);
    }
    // A title with a date can pass for a table, and the true heading for a second one.
    boolean title = failed.beforeHeading() && at.offset() == 0;
    return title ? read(file, at, true) : Optional.empty();
  }

  /**
   * Unreadable lines are sent again with the lines that follow them, unless none can join their
   * piece. Then they are passed, provided that earlier lines of their table were readable.
   */
  private static boolean blocksReadableFile(Position at, Piece piece) {
    return (piece.full() || piece.beforeHeading()) && at.offset() > piece.next().tableStart();
  }

  private Outcome put(FollowedFile file, Piece piece) throws IOException {
    byte[] bytes = FileBytes.concat(piece.context(), piece.lines());
    return destination.put(
        upload(
            file,
            () -> new ByteArrayInputStream(bytes),
            piece.context().length,
            piece.lineShift()));
  }

  /** The stored part of a file as one put. */
  Upload storedPart(FollowedFile file) {
    return upload(file, () -> file.position().stored().read(file.open()), 0, 0);
  }

  private Upload upload(
      FollowedFile file, FeedTarget.Content content, int contextBytes, long lineShift) {
    return new Upload(
        paths.name(file.path()),
        file.checkpoint().source(),
        content,
        contextBytes,
        lineShift,
        file.checkpoint().encoding());
  }

  private void advance(FollowedFile file, Position next) {
    file.advance(next, destination.receipt());
    store.save(file.checkpoint());
  }

  private void fail(FollowedFile file, Outcome outcome, long now) {
    if (outcome.status() == Status.FAILED) {
      file.restUntil(now + RETRY_NANOS);
    } else {
      file.rest();
    }
    if (file.fail(outcome.reason())) {
      messages.accept(
          "%s: not stored from line %d on: %s"
              .formatted(paths.name(file.path()), file.position().lines() + 1, outcome.reason()));
    }
  }
}
