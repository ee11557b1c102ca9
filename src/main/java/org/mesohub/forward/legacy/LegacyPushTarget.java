package org.mesohub.forward.legacy;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.forward.LocalCommits;
import org.mesohub.forward.peer.PeerClient;
import org.mesohub.forward.peer.PeerFailure;
import org.mesohub.forward.peer.SingleResponseCalls;
import org.mesohub.forward.sync.PeerPush;
import org.mesohub.forward.sync.PeerPush.Receipt;
import org.mesohub.forward.sync.WithheldRows;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.EmptyRequest;
import org.mesohub.proto.contract.Response;
import org.mesohub.query.AnswerBatch;

/**
 * Pushes rows to a legacy (2018) peer and verifies them by reading them back. Its response to a put
 * is unreliable, even a failure, so rows count as delivered only when a query returns them.
 *
 * <p>The peer is queried, sent what it lacks and queried again; if that did not help, the other
 * format is tried. Rows that fail in both go to the {@code RetryBacklog}: they are retried later,
 * and block others only when there are many. Used by one thread, which may block, except for {@link
 * #owed}.
 */
public final class LegacyPushTarget implements PeerPush.Way {
  /** Pause between two looks at the catalogue: each put of rows takes three calls at least. */
  public static final long LOOK_MS = 1_000;

  /** While so many rows are owed no others go. */
  static final int OWED_MAX = 10_000;

  /** Puts of the same rows one after the other. */
  private static final int PUTS_MAX = 8;

  /** Pauses before it is asked for what it was sent: some take a while to show it. */
  private static final List<Long> SETTLING_MS = List.of(0L, 500L, 2_000L);

  /** Pause before some that are owed are sent again, twice as long each time that none came. */
  private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long AGAIN_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  /** Most characters of its own words that are told. */
  private static final int WORDS_MAX = 60;

  private final String self;
  private final SingleResponseCalls call;
  private final CurrentRowLookup whole;
  private final LegacyReader reader;
  private LegacyPutFormat spelling = LegacyPutFormat.USUAL;
  private String words = "";

  private final RetryBacklog left = new RetryBacklog();
  private String example = "";
  private volatile String owed = "";
  private long pauseNanos;
  private long triedNanos;

  /**
   * @param self name of this cluster
   * @param aliases names that it may give networks → those that are stored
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
    this.whole = new CurrentRowLookup(commits, withheld);
    this.reader = new LegacyReader(self, call, client, aliases);
  }

  @Override
  public String owed() {
    return owed;
  }

  @Override
  public Future<Receipt> send(AnswerBatch passed) throws InterruptedException {
    if (left.size() >= OWED_MAX) {
      throw new PeerFailure(State.REFUSED, owed);
    }
    var back = new ReadBackCheck(whole.of(passed.rows()));
    Receipt receipt = bring(back);
    if (back.missing() > 0) {
      if (left.size() == 0) {
        pause(AGAIN_NANOS);
      }
      left.add(back.missingRows());
      tell(back);
    }
    return Future.succeededFuture(receipt);
  }

  private void pause(long nanos) {
    triedNanos = System.nanoTime();
    pauseNanos = nanos;
  }

  /** Says what is owed, after some rows were tried. */
  private void tell(ReadBackCheck back) {
    if (back.missing() > 0) {
      example = "%s (%s)".formatted(back.firstMissing(), words);
    }
    int count = left.size();
    owed =
        count == 0
            ? ""
            : "%d row%s not stored by the peer, such as %s; retried periodically"
                .formatted(count, count == 1 ? "" : "s", example);
  }

  @Override
  public Receipt again() throws InterruptedException {
    if (left.size() == 0 || System.nanoTime() - triedNanos < pauseNanos) {
      return Receipt.NOTHING;
    }
    // Before the try: should it fail, others have their turn first.
    pause(Math.min(Math.max(2 * pauseNanos, AGAIN_NANOS), AGAIN_NANOS_MAX));
    ObservationBatch keys = left.next();
    var back = new ReadBackCheck(whole.of(keys));
    Receipt receipt = bring(back);
    left.told(keys, back.missingRows());
    pause(back.missing() < keys.rows() ? 0 : pauseNanos);
    tell(back);
    return receipt;
  }

  /** Sends what is not there, until it is or nothing helps. */
  private Receipt bring(ReadBackCheck back) throws InterruptedException {
    int all = back.missing();
    reader.read(back);
    int lacking = back.missing();
    LegacyPutFormat next = spelling;
    int inVain = 0;
    for (int puts = 0; back.missing() > 0 && inVain < 2 && puts < PUTS_MAX; puts++) {
      int before = back.missing();
      put(next, back.missingRows());
      settle(back);
      if (back.missing() == before) {
        inVain++;
        next = next.other();
      } else {
        inVain = 0;
        spelling = next;
        next = next.shorter();
      }
    }
    return new Receipt(all - back.missing(), lacking - back.missing(), 0);
  }

  private void put(LegacyPutFormat as, ObservationBatch rows) throws InterruptedException {
    var messages = as.messages(self, rows);
    if (messages.isEmpty()) {
      words = "the 2018 contract cannot represent it";
      return;
    }
    try {
      Response answer =
          SingleResponseCalls.await(
              call.begin(CommunicationServiceGrpcClient.putHandler, messages));
      words = "code %d %s".formatted(answer.getCodeValue(), answer.getMsg()).strip();
    } catch (PeerFailure e) {
      words = String.valueOf(e.getMessage()); // it may have some all the same
    }
    words = words.substring(0, Math.min(WORDS_MAX, words.length()));
  }

  /** Asks for what was sent; some of them show it only when they are told to look. */
  private void settle(ReadBackCheck back) throws InterruptedException {
    for (long pause : SETTLING_MS) {
      if (pause > 0) {
        Thread.sleep(pause);
      }
      reader.read(back);
      if (back.missing() == 0) {
        return;
      }
      try {
        SingleResponseCalls.await(
            call.begin(
                CommunicationServiceGrpcClient.updateBloomFilter,
                List.of(EmptyRequest.getDefaultInstance())));
      } catch (PeerFailure e) {
        // It need not know that.
      }
    }
  }
}
