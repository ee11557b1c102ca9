package org.mesohub.node.delivery;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.settings.StoredDeliveries;
import org.mesohub.federation.ReplicationLoop;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.DeliverySetting;
import org.mesohub.proto.v1.Delivery;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.query.alerts.Transport.Result;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.storage.scan.Selection;

/**
 * Runs one delivery while this node leads. Its position moves only after the recipient has accepted
 * a file, so a file may be sent twice, and none is skipped. Thread-safe.
 */
final class DeliveryRun implements AutoCloseable {
  static final int ROWS_MAX = 20_000;

  /**
   * A file that a recipient refuses may be too large for it, so the next is halved down to this.
   */
  private static final int ROWS_MIN = 100;

  private static final int DAYS_MAX = 1_000;

  /** A backlog is counted up to so many rows or reports, or until a file would have more days. */
  private static final int COUNTED_MAX = 100_000;

  private static final int COUNTED_DAYS_MAX = 50;

  /** Before the first round on this node, when the last success tells which slot is done. */
  private static final long NO_SLOT = Long.MIN_VALUE;

  private static final long POLL_MS = 500;
  private static final long CLOSE_WAIT_MS = 3_000;
  private static final int FAILURE_CHARS_MAX = 500;
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * The rows or reports that a recipient lacks.
   *
   * @param warnings name the stations that are not sent
   */
  record Backlog(long count, boolean isLarger, List<Notice> warnings) {}

  /** A position, and the stored setting that it continues. */
  private record Progress(DeliverySetting stored, Position position) {}

  private final DeliveryParts parts;
  private final DeliverySetting first;
  private final Supplier<@Nullable DeliverySetting> setting;
  private final ReplicationLoop loop;
  private final ReentrantLock sending = new ReentrantLock(true);
  private volatile @Nullable Progress progress;
  private volatile long waiting;
  private volatile boolean closed;

  // Guarded by the lock.
  private @Nullable Feed feed;
  private long doneSlot = NO_SLOT;
  private long pausedUntilNanos = System.nanoTime();
  private long lastStampMillis;
  private int rowsMax = ROWS_MAX;

  /**
   * @param setting supplies the stored setting of that name
   */
  DeliveryRun(
      DeliveryParts parts, DeliverySetting first, Supplier<@Nullable DeliverySetting> setting) {
    this.parts = parts;
    this.first = first;
    this.setting = setting;
    this.loop =
        new ReplicationLoop("delivery " + name(), "delivery-" + name(), this::poll, POLL_MS);
  }

  void start() {
    loop.start();
  }

  private String name() {
    return first.getDelivery().getName();
  }

  /** Whether a setting is of the delivery that it runs, and not of a later one with that name. */
  boolean runs(@Nullable DeliverySetting other) {
    return other != null
        && other.getSetUs() == first.getSetUs()
        && other.getDelivery().equals(first.getDelivery());
  }

  private boolean isActive() {
    return !closed && parts.commits().leads() && runs(setting.get());
  }

  /** The backlog at the last failure; 0 after a success, and on a follower. */
  long waiting() {
    return parts.commits().leads() ? waiting : 0;
  }

  private void poll() throws InterruptedException {
    boolean more = true;
    while (more && isActive()) {
      sending.lockInterruptibly();
      try {
        more = isDue() && attempt(this::sendNext).more();
      } finally {
        sending.unlock();
      }
    }
  }

  private boolean isDue() {
    DeliverySetting stored = progress().stored;
    if (System.nanoTime() - pausedUntilNanos < 0) {
      throw ApiException.unavailable(stored.getFailure());
    }
    if (!stored.getFailure().isEmpty()) {
      return true;
    }
    Feed current = attempt(this::feed);
    long slot = current.slot(parts.now());
    Position position = progress().position;
    boolean isInRound = position.begun() != null || !position.cursor().isBetweenRounds();
    return isInRound
        || slot != (doneSlot == NO_SLOT ? current.slot(stored.getLastSuccessUs()) : doneSlot);
  }

  private Feed feed() {
    if (feed == null) {
      feed = Feed.of(parts, first.getDelivery());
    }
    return feed;
  }

  /** The position in memory, unless another leader has stored one since. */
  private Progress progress() {
    DeliverySetting stored = Objects.requireNonNullElse(setting.get(), first);
    Progress known = progress;
    return known != null && known.stored.equals(stored)
        ? known
        : new Progress(stored, Position.of(stored, parts.commits().now().commit()));
  }

  private record Sent(@Nullable Parcel file, boolean more) {}

  private Sent sendNext() {
    Recipient recipient = Recipient.of(first.getDelivery().getDestination());
    Progress before = progress();
    long slot = feed().slot(parts.now());
    String fileName = fileName();
    Feed.Piece piece;
    Parcel file;
    try (OutsideReader reader = reader(parts, first.getDelivery())) {
      piece = feed().next(reader, before.position, rowsMax, DAYS_MAX);
      file = piece.content().apply(fileName);
    }
    if (file != null) {
      send(recipient, file, piece.count());
    }
    if (before.position.begun() == null && before.position.cursor().isBetweenRounds()) {
      doneSlot = slot;
    }
    waiting = 0;
    if (file != null
        || !piece.after().equals(before.position)
        || !before.stored.getFailure().isEmpty()) {
      long success = file == null ? before.stored.getLastSuccessUs() : parts.now();
      store(
          piece.after(),
          next -> next.setLastSuccessUs(success).clearFailure().clearFailingSinceUs());
    }
    return new Sent(file, piece.more());
  }

  /** Fails as INVALID. */
  static Selection selection(Delivery delivery) {
    var rows = QueryRequest.newBuilder().setSelection(delivery.getSelection());
    return QuestionCodec.read(rows.build()).selection();
  }

  static OutsideReader reader(DeliveryParts parts, Delivery delivery) {
    return new OutsideReader(parts, selection(delivery));
  }

  /** Has the time before the read, so that the order of names is that of the values. */
  private String fileName() {
    lastStampMillis = Math.max(lastStampMillis + 1, TimeUnit.MICROSECONDS.toMillis(parts.now()));
    return name() + "_" + STAMP.format(Instant.ofEpochMilli(lastStampMillis));
  }

  private void send(Recipient recipient, Parcel file, int rows) {
    Result result = recipient.send(file, parts);
    pausedUntilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(result.pauseS());
    if (result.refused()) {
      rowsMax = Math.clamp(rows / 2, ROWS_MIN, rowsMax);
    }
    if (!result.failure().isEmpty()) {
      throw ApiException.invalid(recipient + ": " + result.failure());
    }
  }

  /** Stores the cause of a failure before it is thrown. */
  private <T> T attempt(Supplier<T> step) {
    try {
      return step.get();
    } catch (RuntimeException e) {
      ApiException failure = ApiErrors.toApi(e);
      if (isActive()) {
        String line = String.valueOf(failure.getMessage()).replaceAll("\\p{C}+", " ");
        String cause = line.substring(0, Math.min(line.length(), FAILURE_CHARS_MAX));
        store(
            progress().position,
            next ->
                next.setFailingSinceUs(
                        next.getFailure().isEmpty() ? parts.now() : next.getFailingSinceUs())
                    .setFailure(cause));
        waiting = backlog().count;
      }
      throw failure;
    }
  }

  private void store(Position position, UnaryOperator<DeliverySetting.Builder> change) {
    var written = new AtomicReference<@Nullable DeliverySetting>();
    parts
        .settings()
        .update(
            StoredDeliveries.KIND,
            name(),
            old -> {
              written.set(
                  old != null && runs(old)
                      ? change.apply(position.storeIn(old.toBuilder())).build()
                      : null);
              return written.get() == null ? old : written.get();
            });
    DeliverySetting stored = written.get();
    progress = stored == null ? null : new Progress(stored, position);
  }

  Backlog backlog() {
    return backlog(parts, first.getDelivery(), progress().position);
  }

  /** Counts only in part if the rows cannot be read; the delivery's failure then says why. */
  static Backlog backlog(DeliveryParts parts, Delivery delivery, Position from) {
    long count = 0;
    try (OutsideReader reader = reader(parts, delivery)) {
      Feed feed = Feed.of(parts, delivery);
      Position at = from;
      // The round in progress, then one with the commits that have followed it.
      int rounds = at.cursor().isBetweenRounds() ? 1 : 2;
      boolean isCut = false;
      while (rounds > 0 && !isCut) {
        Feed.Piece piece = feed.next(reader, at, ROWS_MAX, COUNTED_DAYS_MAX);
        count += piece.count();
        at = piece.after();
        rounds -= piece.more() ? 0 : 1;
        isCut = piece.more() && (at.begun() == null || count >= COUNTED_MAX);
      }
      var warnings = new ArrayList<Notice>();
      feed.check(reader, warnings::add);
      return new Backlog(count, isCut, warnings);
    } catch (RuntimeException unreadable) {
      return new Backlog(count, true, List.of());
    }
  }

  /** Sends the next file now, or else a sample, and describes that. Fails with the cause. */
  List<Notice> test() {
    sending.lock();
    try {
      var lines = new ArrayList<Notice>();
      Parcel file = attempt(this::sendNext).file;
      Recipient recipient = Recipient.of(first.getDelivery().getDestination());
      String reason = "";
      if (file == null) {
        try (OutsideReader reader = reader(parts, first.getDelivery())) {
          file = feed().sample(reader, fileName(), lines::add);
        }
        if (file == null) {
          throw ApiException.invalid(
              "delivery " + name() + " has no report to try; put rows of its stations first");
        }
        send(recipient, file, 2 * rowsMax);
        reason = "; nothing was waiting, so these are the latest data";
      }
      lines.add(
          Notice.note(
              "sent %s with %s to %s%s".formatted(file.name(), file.summary(), recipient, reason)));
      return lines;
    } finally {
      pausedUntilNanos = System.nanoTime();
      sending.unlock();
    }
  }

  /** Waits briefly for a file on its way, so that a restart does not repeat it. Blocks. */
  @Override
  public void close() {
    closed = true;
    try {
      if (sending.tryLock(CLOSE_WAIT_MS, TimeUnit.MILLISECONDS)) {
        sending.unlock();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      loop.close();
    }
  }
}
