package org.mesohub.query.alerts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.AlertStation;
import org.mesohub.weather.overview.Health;

/**
 * The outages of peers as one rule has seen them, and their alerts. Pure; times are microseconds.
 */
final class PeerOutages {
  /** A shorter outage is a restart or an election. */
  private static final long DELAY = TimeUnit.SECONDS.toMicros(30);

  /** The last outage of each cluster, by the clock. */
  private final Map<String, TimeRange> outages = new HashMap<>();

  /** The elapsed time at which each cluster that is down was first seen so. */
  private final Map<String, Long> noticed = new HashMap<>();

  /** The key that stands for a peer in a ledger. */
  static StationKey key(String cluster) {
    return new StationKey("", cluster);
  }

  static boolean isPeer(StationKey key) {
    return key.network().isEmpty();
  }

  /** Fires and resolves the alerts of peers, with one message for those that change together. */
  AlertLedger step(String self, Rule rule, AlertLedger ledger, RuleMachine.Facts facts) {
    long now = facts.now();
    var firing = new TreeMap<>(ledger.firing());
    var changed = new ArrayList<AlertStation>();
    ledger
        .firing()
        .forEach((key, since) -> {
          if (isPeer(key) && !facts.down().contains(key.station())) {
            outages.put(key.station(), new TimeRange(since, now));
            firing.remove(key);
            changed.add(entry(key.station(), "responds again, or is no longer watched"));
          }
        });
    boolean fires = changed.isEmpty();
    noticed.keySet().retainAll(facts.down());
    for (String cluster : facts.down()) {
      long length = facts.elapsed() - noticed.computeIfAbsent(cluster, key -> facts.elapsed());
      outages.put(cluster, new TimeRange(now - length, now));
      if (facts.announces().test(cluster)
          && fires
          && length >= DELAY
          && firing.putIfAbsent(key(cluster), now - length) == null) {
        changed.add(entry(cluster, "does not respond, so its stations are not watched"));
      }
    }
    var message = RuleMachine.message(rule, fires ? RuleMachine.FIRING : RuleMachine.RESOLVED, now);
    return changed.isEmpty()
        ? ledger
        : ledger.withFiring(firing).adding(self, message.setWhen(MessageText.UNREACHABLE), changed);
  }

  private static AlertStation entry(String cluster, String detail) {
    return AlertStation.newBuilder().setCluster(cluster).setDetail(detail).build();
  }

  /** The last period in which the peer of a station may have accepted no rows. */
  Judge.Outage last(Health station, RuleMachine.Facts facts) {
    TimeRange outage = outages.get(station.cluster());
    long now = facts.now();
    boolean isCarried = facts.down().contains(station.cluster()) && !station.unreadable();
    return outage == null || isCarried
        ? Judge.Outage.NONE
        : new Judge.Outage(outage.toMicros() - outage.fromMicros(), now - outage.toMicros());
  }
}
