package org.mesohub.federation.peer;

import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ForeignText;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.observation.ObservationBatch;

/**
 * Detects whether a legacy (2018) peer supports station filters. One implementation responds to
 * every filter on {@code STN} with no rows and success, so an empty response counts only once the
 * peer has returned a row for some filter. Thread-safe.
 */
public final class LegacyFilterSupport {
  /** Bytes of a message searched for a row; this runs on an event loop. */
  private static final int SAMPLE_BYTES = 8 << 10;

  /** Requests one time range. */
  public interface Fetch {
    /**
     * @param stations empty for all
     * @param sample whether to stop after the first message with data
     */
    Future<List<byte[]>> messages(List<String> stations, boolean sample);
  }

  private enum Support {
    UNKNOWN,
    WORKS,
    BROKEN
  }

  private volatile Support support = Support.UNKNOWN;

  /** Messages with all rows of the stations, and possibly others. */
  public Future<List<byte[]>> fetch(List<String> stations, Fetch fetch) {
    if (stations.isEmpty() || support == Support.BROKEN) {
      return fetch.messages(List.of(), false);
    }
    return fetch
        .messages(stations, false)
        .compose(messages -> {
          if (support == Support.UNKNOWN && firstStation(messages) != null) {
            support = Support.WORKS;
          }
          return support == Support.WORKS || !messages.isEmpty()
              ? Future.succeededFuture(messages)
              : fetch.messages(List.of(), true).compose(sample -> verify(sample, fetch));
        });
  }

  /** Tests the filter with a station that is known to have a row in the range. */
  private Future<List<byte[]>> verify(List<byte[]> sample, Fetch fetch) {
    String station = firstStation(sample);
    if (station == null) {
      return sample.isEmpty() ? Future.succeededFuture(sample) : fetch.messages(List.of(), false);
    }
    return fetch
        .messages(List.of(station), true)
        .compose(found -> {
          support = found.isEmpty() ? Support.BROKEN : Support.WORKS;
          return found.isEmpty()
              ? fetch.messages(List.of(), false)
              : Future.succeededFuture(List.of());
        });
  }

  /** The station of a row at the start of the first message; null if there is none. */
  public static @Nullable String firstStation(List<byte[]> messages) {
    var sink =
        new RowSink() {
          @Nullable String station;

          @Override
          public void batch(ObservationBatch batch) {
            station = batch.stationAt(0).station();
          }

          @Override
          public void reject(Reject reject) {
            // Reported when the response is read in full.
          }
        };
    ForeignText.read(
        messages.stream()
            .limit(1)
            .map(m -> Arrays.copyOf(m, Math.min(m.length, SAMPLE_BYTES)))
            .toList(),
        sink);
    return sink.station;
  }
}
