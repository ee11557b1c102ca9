package org.mesohub.federation.legacy;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.federation.sync.PeerPush;
import org.mesohub.federation.sync.PeerPush.Receipt;
import org.mesohub.federation.sync.WithheldRows;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.EmptyRequest;
import org.mesohub.proto.contract.Response;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * Pushes rows to a legacy (2018) peer and verifies them by reading them back. Its response to a put
 * is unreliable, even a failure, so rows count as delivered only when a query returns them.
 *
 * <p>The peer is queried, sent what it lacks and queried again; if that did not help, the other
 * format is tried. Rows that fail in both go to the {@code RetryBacklog}: they are retried later,
 * and block others only when there are many. Used by one thread, which may block, except for {@link
 * #backlogStatus}.
 */
public final class LegacyPushTarget implements PeerPush.Target {
  /** Interval of polling the catalogue; long, because each push takes at least three calls. */
  public static final long POLL_MS = 1_000;

  /** No new rows are pushed while the backlog has this many. */
  static final int BACKLOG_MAX = 10_000;

  /** Maximum number of consecutive puts for one batch. */
  private static final int PUTS_MAX = 8;

  /** Delays before each read-back: some peers make rows visible only after a while. */
  private static final List<Long> READ_BACK_DELAYS_MS = List.of(0L, 500L, 2_000L);

  /** Initial backoff of backlog retries; it doubles after each retry without progress. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long RETRY_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  /** Maximum length of a peer's message that is quoted in the status. */
  private static final int MESSAGE_CHARS_MAX = 60;

  private final String self;
  private final SingleResponseCalls call;
  private final CurrentRowLookup currentRows;
  private final LegacyReader reader;
  private LegacyPutFormat preferredFormat = LegacyPutFormat.DEFAULT;
  private String lastResponse = "";

  private final RetryBacklog backlog = new RetryBacklog();
  private String example = "";
  private volatile String backlogStatus = "";
  private long pauseNanos;
  private long lastAttemptNanos;

  /**
   * @param self name of this cluster
   * @param aliases maps network aliases to stored names
   */
  public LegacyPushTarget(
      String self,
      LocalCommits commits,
      WithheldRows withheld,
      SingleResponseCalls call,
      PeerClient client,
      Map<String, String> aliases) {
    this.self = self;
    this.call = call;
    this.currentRows = new CurrentRowLookup(commits, withheld);
    this.reader = new LegacyReader(self, call, client, aliases);
  }

  @Override
  public String backlogStatus() {
    return backlogStatus;
  }

  @Override
  public Future<Receipt> send(AnswerBatch batch) throws InterruptedException {
    if (backlog.size() >= BACKLOG_MAX) {
      throw new PeerFailure(State.REFUSED, backlogStatus);
    }
    var check = new ReadBackCheck(currentRows.of(batch.rows()));
    Receipt receipt = deliver(check);
    if (check.missing() > 0) {
      if (backlog.size() == 0) {
        backOff(RETRY_NANOS);
      }
      backlog.add(check.missingRows());
      updateStatus(check);
    }
    return Future.succeededFuture(receipt);
  }

  private void backOff(long nanos) {
    lastAttemptNanos = System.nanoTime();
    pauseNanos = nanos;
  }

  private void updateStatus(ReadBackCheck check) {
    if (check.missing() > 0) {
      example = "%s (%s)".formatted(check.firstMissing(), lastResponse);
    }
    int count = backlog.size();
    backlogStatus =
        count == 0
            ? ""
            : "%d row%s not stored by the peer, such as %s; retried periodically"
                .formatted(count, count == 1 ? "" : "s", example);
  }

  @Override
  public Receipt retryBacklog() throws InterruptedException {
    if (backlog.size() == 0 || System.nanoTime() - lastAttemptNanos < pauseNanos) {
      return Receipt.NOTHING;
    }
    // Back off first: if the attempt throws, new rows are pushed before the next retry.
    backOff(Math.min(Math.max(2 * pauseNanos, RETRY_NANOS), RETRY_NANOS_MAX));
    ObservationBatch keys = backlog.next();
    var check = new ReadBackCheck(currentRows.of(keys));
    Receipt receipt = deliver(check);
    backlog.recordResult(keys, check.missingRows());
    backOff(check.missing() < keys.rows() ? 0 : pauseNanos);
    updateStatus(check);
    return receipt;
  }

  /** Puts the missing rows until all are stored, both formats fail, or the attempts run out. */
  private Receipt deliver(ReadBackCheck check) throws InterruptedException {
    int total = check.missing();
    reader.read(check);
    int initiallyMissing = check.missing();
    LegacyPutFormat next = preferredFormat;
    int putsWithoutProgress = 0;
    for (int puts = 0; check.missing() > 0 && putsWithoutProgress < 2 && puts < PUTS_MAX; puts++) {
      int before = check.missing();
      put(next, check.missingRows());
      readBack(check);
      if (check.missing() == before) {
        putsWithoutProgress++;
        next = next.other();
      } else {
        putsWithoutProgress = 0;
        preferredFormat = next;
        next = next.shorter();
      }
    }
    return new Receipt(total - check.missing(), initiallyMissing - check.missing(), 0);
  }

  private void put(LegacyPutFormat format, ObservationBatch rows) throws InterruptedException {
    var messages = format.messages(self, rows);
    if (messages.isEmpty()) {
      lastResponse = "the 2018 contract cannot represent it";
      return;
    }
    try {
      Response response =
          SingleResponseCalls.await(
              call.begin(CommunicationServiceGrpcClient.putHandler, messages));
      lastResponse = "code %d %s".formatted(response.getCodeValue(), response.getMsg()).strip();
    } catch (PeerFailure e) {
      lastResponse = String.valueOf(e.getMessage()); // the peer may still have stored some rows
    }
    lastResponse = lastResponse.substring(0, Math.min(MESSAGE_CHARS_MAX, lastResponse.length()));
  }

  /** Reads back the rows that were put. Some peers return them only after a filter update. */
  private void readBack(ReadBackCheck check) throws InterruptedException {
    for (long pause : READ_BACK_DELAYS_MS) {
      if (pause > 0) {
        Thread.sleep(pause);
      }
      reader.read(check);
      if (check.missing() == 0) {
        return;
      }
      try {
        SingleResponseCalls.await(
            call.begin(
                CommunicationServiceGrpcClient.updateBloomFilter,
                List.of(EmptyRequest.getDefaultInstance())));
      } catch (PeerFailure e) {
        // The peer need not implement this call.
      }
    }
  }
}
