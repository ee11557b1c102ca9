package org.mesohub.http.metadata;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.ResultDrain;
import org.mesohub.api.routing.Scope;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.TextHash;
import org.mesohub.http.metadata.StationCache.Known;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * Corrects a station list for the {@link Horizon}, so that each station's last time is that of its
 * latest row. A station with only implausible rows gets none. Thread-safe.
 */
final class PlausibleTimes {
  /** Peers refuse a query that names more stations. */
  private static final int NAMED_MAX = 10_000;

  private record Corrected(AnswerName source, long horizonMicros, Known known) {}

  private volatile @Nullable Corrected last;

  /** Returns the list itself, without a read, unless a station has rows beyond the horizon. */
  Future<Known> of(Exchange exchange, Known known) {
    long horizon = Horizon.at(exchange.nowMicros());
    if (known.datasets().get(0).lastMicros() < horizon) {
      return Future.succeededFuture(known);
    }
    Corrected before = last;
    Known previous = before != null && before.source.equals(known.name()) ? before.known : null;
    if (before != null && previous != null && before.horizonMicros == horizon) {
      return Future.succeededFuture(previous);
    }
    return latestTimes(exchange, known, horizon)
        .compose(times -> exchange.onWorker(() -> corrected(known, horizon, times)))
        .map(fresh -> {
          Known result =
              previous != null && previous.name().equals(fresh.name()) ? previous : fresh;
          if (exchange.missing().isEmpty()) {
            last = new Corrected(known.name(), horizon, result);
          }
          return result;
        });
  }

  private static Future<Map<StationKey, Long>> latestTimes(
      Exchange exchange, Known known, long horizon) {
    List<StationSelector> ahead =
        known.sites().stream()
            .filter(site -> site.firstMicros() < horizon && site.lastMicros() >= horizon)
            .map(site -> new StationSelector(site.key().network(), site.key().station()))
            .toList();
    Map<StationKey, Long> times = new TreeMap<>();
    if (ahead.isEmpty()) {
      return Future.succeededFuture(times);
    }
    var range = new TimeRange(TimeRange.TIME_MIN_MICROS, horizon);
    var rows =
        new Selection(
            range, ahead.size() > NAMED_MAX ? List.of() : ahead, Set.of(), null, List.of());
    Query keys = Query.builder(rows).variables(Query.KEYS_ONLY).build();
    // A list of this cluster alone must not depend on the availability of peers.
    Scope scope = known.peers().isEmpty() ? Scope.LOCAL : exchange.scope();
    return exchange
        .context(scope)
        .latest(keys)
        .compose(result ->
            ResultDrain.into(
                result,
                batch -> {
                  for (int row = 0; row < batch.rows().rows(); row++) {
                    times.put(batch.rows().stationAt(row), batch.rows().timeMicros()[row]);
                  }
                }))
        .map(times);
  }

  private static Known corrected(Known known, long horizon, Map<StationKey, Long> times) {
    var name = new StringBuilder(known.name().text());
    var sites = new ArrayList<Site>();
    for (Site site : known.sites()) {
      if (site.lastMicros() < horizon) {
        sites.add(site);
        continue;
      }
      Long time = times.get(site.key());
      name.append(' ').append(sites.size()).append('=').append(time);
      sites.add(
          time == null
              ? new Site(
                  site.key(),
                  site.description(),
                  0,
                  0,
                  0,
                  site.variables(),
                  site.timeline(),
                  site.gauges(),
                  site.attributes())
              : new Site(
                  site.key(),
                  site.description(),
                  site.firstMicros(),
                  time,
                  site.rows(),
                  site.variables(),
                  site.timeline(),
                  site.gauges(),
                  site.attributes()));
    }
    return new Known(
        AnswerName.lasting(TextHash.of(Stream.of(name.toString()))),
        known.own(),
        known.peers(),
        List.copyOf(sites),
        StationCache.datasets(sites, known.readable()),
        known.places(),
        known.readable(),
        known.tracks());
  }
}
