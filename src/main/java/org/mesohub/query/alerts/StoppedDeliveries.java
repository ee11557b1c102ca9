package org.mesohub.query.alerts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.AlertStation;
import org.mesohub.proto.internal.v1.DeliverySetting;

/** The alerts of the rule {@code undelivered}. Pure; times are microseconds. */
final class StoppedDeliveries {
  /** The network of the key that stands for a delivery in a ledger. No real network can have it. */
  static final String NETWORK = "(delivery)";

  /** Without {@code for}. A shorter failure is a restart of the recipient. */
  private static final Duration DELAY = Duration.ofMinutes(5);

  private StoppedDeliveries() {}

  /**
   * Resolves and fires alerts, with one message for those that change together.
   *
   * @param stopped as {@code StoredDeliveries.stopped} returns them
   */
  static AlertLedger step(
      String cluster,
      Rule rule,
      AlertLedger ledger,
      Map<String, DeliverySetting> stopped,
      long now) {
    var firing = new TreeMap<>(ledger.firing());
    var changed = new ArrayList<AlertStation>();
    for (StationKey key : ledger.firing().keySet()) {
      boolean isDelivery = key.network().equals(NETWORK);
      if (!isDelivery || !stopped.containsKey(key.station())) {
        firing.remove(key);
        String detail = isDelivery ? "works again, or was removed" : "the rule was changed";
        changed.add(
            AlertLedger.entry(key, 0)
                .setCluster(PeerOutages.isPeer(key) ? key.station() : "")
                .setDetail(detail)
                .build());
      }
    }
    boolean fires = changed.isEmpty();
    long delay = TimeUnit.MICROSECONDS.convert(rule.lasting().isZero() ? DELAY : rule.lasting());
    stopped.forEach((name, one) -> {
      var key = new StationKey(NETWORK, name);
      if (fires && now - one.getFailingSinceUs() >= delay && firing.putIfAbsent(key, now) == null) {
        changed.add(AlertLedger.entry(key, 0).setDetail(one.getFailure()).build());
      }
    });
    if (changed.isEmpty()) {
      return ledger;
    }
    var message = RuleMachine.message(rule, fires ? RuleMachine.FIRING : RuleMachine.RESOLVED, now);
    return new AlertLedger(
            rule.when(), ledger.sequence(), firing, ledger.outbox(), ledger.progress())
        .adding(cluster, message, changed);
  }
}
