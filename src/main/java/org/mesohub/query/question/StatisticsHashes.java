package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.SplitRead;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.derived.Elevations;
import org.mesohub.weather.statistics.StationFacts;
import org.mesohub.weather.statistics.StatisticsRequest;

/**
 * Hashes of all that statistics depend on beside their rows. A cluster computes a part of another's
 * statistics only if it arrives at the same hashes from its own dictionary, columns and records.
 */
final class StatisticsHashes {

  private StatisticsHashes() {}

  /**
   * @param resolved from {@link StatisticsReads#resolve}
   */
  static String ofRequest(StatisticsRequest request, Query resolved) {
    Selection rows = resolved.selection();
    return DependentRead.hash(
        Stream.of(request.cacheKey(), resolved.variables(), rows.range(), rows.where()));
  }

  /**
   * By network, the zones, longitudes and elevations of the stations that may be in the result.
   * Fails if the list of stations is incomplete.
   *
   * @param listsEmpty whether the result has stations without rows in its range
   */
  static Future<Map<String, String>> ofStations(
      StatisticsReads plan, Selection rows, boolean listsEmpty) {
    Future<List<SelectedStations.Entry>> elevated =
        plan.request().derived().stream().anyMatch(Derived::needsElevation)
            ? SelectedStations.of(plan.context(), rows, 0)
            : Future.succeededFuture(List.of());
    return elevated.map(
        listed -> {
          if (!plan.context().notices().isCertain()) {
            throw SplitRead.declined("the list of stations is incomplete");
          }
          return byNetwork(plan.stations(), listed, rows.range(), listsEmpty);
        });
  }

  private static Map<String, String> byNetwork(
      List<StationFacts> facts,
      List<SelectedStations.Entry> elevated,
      TimeRange range,
      boolean listsEmpty) {
    var parts = new HashMap<String, List<Object>>();
    Function<StationKey, List<Object>> of =
        key -> parts.computeIfAbsent(key.network(), absent -> new ArrayList<>());
    for (StationFacts one : facts) {
      if (listsEmpty || range.overlapsClosed(one.firstMicros(), one.lastMicros())) {
        var variables = new TreeSet<>(listsEmpty ? one.variables() : List.<String>of());
        of.apply(one.key())
            .add(
                List.of(
                    unqualified(one.key()),
                    one.zone(),
                    one.longitude(),
                    one.zoneChanged(),
                    one.intervals(),
                    one.gauges(),
                    variables));
      }
    }
    for (SelectedStations.Entry one : elevated) {
      NodeApi.StationInfo info = one.info();
      if (info.rows() > 0 && range.overlapsClosed(info.firstMicros(), info.lastMicros())) {
        of.apply(info.key())
            .add(new Elevations(Map.of()).add(unqualified(info.key()), one.timeline()));
      }
    }
    var hashes = new HashMap<String, String>();
    parts.forEach((network, all) -> hashes.put(network, DependentRead.hash(all.stream())));
    return hashes;
  }

  /** The part of a key that is the same in every cluster. */
  private static StationKey unqualified(StationKey key) {
    return QualifiedName.owner(key.network()).isEmpty()
        ? key
        : unqualified(new StationKey(QualifiedName.bare(key.network()), key.station()));
  }
}
