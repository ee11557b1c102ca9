package org.mesohub.federation.legacy;

import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.mesohub.api.Listed;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerDirectory;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.observation.Day;

/** Lists the days of legacy (2018) peers. */
public final class LegacyDays {
  private LegacyDays() {}

  /** One list per peer. Never fails: a peer's failure is its outcome. */
  public static Future<List<Listed<Day>>> list(PeerDirectory peers, FederationSettings settings) {
    List<Future<Listed<Day>>> lists =
        peers.trackers().stream()
            .filter(tracker -> tracker.peer().dial() == Dial.CONTRACT)
            .map(PeerTracker::cluster)
            .map(peer -> list(peer, Objects.requireNonNull(peers.clients().get(peer)), settings))
            .toList();
    return Future.all(lists).map(all -> lists.stream().map(Future::result).toList());
  }

  private static Future<Listed<Day>> list(
      String peer, PeerClient client, FederationSettings settings) {
    var calls = new LegacyCalls(client, settings.cluster(), List.of(), Long.MAX_VALUE);
    return calls
        .listedDays()
        .timeout(settings.patience().toMillis(), TimeUnit.MILLISECONDS)
        .map(days ->
            new Listed<>(
                days.stream().map(Day::new).toList(),
                List.of(new PeerOutcome(peer, State.OK, days.size(), ""))))
        .otherwise(e -> {
          calls.close();
          PeerFailure failure =
              e instanceof TimeoutException
                  ? new PeerFailure(State.TIMEOUT, "it did not list its days in time")
                  : PeerClient.failure(e);
          return new Listed<>(
              List.of(),
              List.of(
                  new PeerOutcome(peer, failure.state(), 0, String.valueOf(failure.getMessage()))));
        });
  }
}
