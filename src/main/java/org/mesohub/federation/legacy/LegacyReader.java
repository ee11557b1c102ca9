package org.mesohub.federation.legacy;

import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.format.ForeignText;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;

/**
 * Queries a legacy (2018) peer to find which of a set of rows it stores. Used by one thread, which
 * blocks. Fails with {@code PeerFailure}.
 */
final class LegacyReader {
  private static final long CALL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Maximum time range of one query. It is halved as needed, down to {@link #RANGE_MICROS_MIN}. */
  private static final long RANGE_MICROS_MAX = 86_400_000_000L;

  private static final long RANGE_MICROS_MIN = 60_000_000L;

  /** After a successful query, the range limit grows by itself divided by this. */
  private static final int GROWTH_DIVISOR = 8;

  private final String self;
  private final SingleResponseCalls call;
  private final PeerClient client;
  private final Map<String, String> aliases;

  /** The adaptive limit of a query's time range; shrinks after oversized responses and timeouts. */
  private long rangeMicros = RANGE_MICROS_MAX;

  /**
   * @param self name of this cluster
   * @param aliases maps network aliases to stored names
   */
  LegacyReader(
      String self, SingleResponseCalls call, PeerClient client, Map<String, String> aliases) {
    this.self = self;
    this.call = call;
    this.client = client;
    this.aliases = aliases;
  }

  /** Queries the peer for all rows that are still missing, and passes the results to the check. */
  void read(ReadBackCheck check) throws InterruptedException {
    ObservationBatch missing = check.missingRows();
    long[] times = Arrays.stream(missing.timeMicros(), 0, missing.rows()).sorted().toArray();
    List<StationSelector> stations =
        Arrays.stream(missing.station(), 0, missing.rows())
            .distinct()
            .mapToObj(number -> new StationSelector("", missing.stations().get(number).station()))
            .distinct()
            .toList();
    int at = 0;
    while (at < times.length) {
      int end = at;
      while (end < times.length && times[end] - times[at] < rangeMicros) {
        end++;
      }
      if (read(check, stations, new TimeRange(times[at], times[end - 1] + 1))) {
        at = end;
      }
    }
  }

  /** Queries one range; false if it was too long and must be retried in shorter ones. */
  private boolean read(ReadBackCheck check, List<StationSelector> stations, TimeRange range)
      throws InterruptedException {
    Endpoint at = client.endpoint();
    var calls = new LegacyCalls(client, self, stations, System.nanoTime() + CALL_TIMEOUT_NANOS);
    try {
      ForeignText.read(
          SingleResponseCalls.await(call.onContext(() -> calls.rows(range))),
          new RowSink() {
            @Override
            public void batch(ObservationBatch batch) {
              check.accept(NetworkAliases.resolve(batch, aliases));
            }

            @Override
            public void reject(Reject reject) {
              // An unparsable line cannot match an expected row.
            }
          });
      rangeMicros = Math.min(RANGE_MICROS_MAX, rangeMicros + rangeMicros / GROWTH_DIVISOR);
      return true;
    } catch (PeerFailure e) {
      if (e.state() == State.TIMEOUT) {
        client.abandon(at);
      }
      long length = range.toMicros() - range.fromMicros();
      if (e.state() == State.PARTIAL || e.state() == State.TIMEOUT) {
        rangeMicros = Math.max(RANGE_MICROS_MIN, length / 2);
      }
      if (e.state() != State.PARTIAL || length <= RANGE_MICROS_MIN) {
        throw e;
      }
      return false;
    } finally {
      call.onContext(() -> {
        calls.close();
        return Future.succeededFuture();
      });
    }
  }
}
