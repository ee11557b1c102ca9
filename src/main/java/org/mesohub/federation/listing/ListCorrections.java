package org.mesohub.federation.listing;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.ResultDrain;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.SharedRows;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * Corrects merged lists by reading merged rows. Each cluster lists what it stores, so the sum
 * counts copies twice and includes copies of deleted rows.
 */
public record ListCorrections(
    NodeApi node, CatalogueState state, List<PeerTracker> peers, WorkerExecutor workers) {
  /** Keys that one list of days may read; earlier days keep their sums, and the outcomes say so. */
  private static final long RECOUNTED_ROWS_MAX = 10_000_000;

  /** Maximum number of stations that a query lists; beyond it, only their networks are listed. */
  private static final int NAMED_MAX = 5_000;

  /** Recounts the days of which several clusters may have the same network. */
  public Future<Listed<Map.Entry<Day, DayEntry>>> days(Listed<Map.Entry<Day, DayEntry>> list) {
    return isCorrectable(list)
        ? workers
            .executeBlocking(() -> overlapping(list), false)
            .compose(days -> days.isEmpty() ? Future.succeededFuture(list) : recount(list, days))
        : Future.succeededFuture(list);
  }

  private NavigableSet<Day> overlapping(Listed<Map.Entry<Day, DayEntry>> list) {
    List<String> clusters = list.peers().stream().map(PeerOutcome::cluster).distinct().toList();
    // A partner counts a network once for each route by which it shares it.
    var digests = new HashMap<List<String>, Digest>();
    for (PeerTracker peer : peers) {
      String route = peer.isSameByAnyRoute() ? "" : peer.cluster();
      peer.view().digests().stream()
          .filter(digest -> clusters.contains(digest.cluster()))
          .forEach(digest -> digests.put(List.of(route, digest.cluster()), digest));
    }
    long unknown =
        clusters.size() - digests.values().stream().map(Digest::cluster).distinct().count();
    var deleted = new NotedDays(SharedRows.deleted(state, TimeRange.ALL));
    var days = new TreeSet<Day>();
    for (Map.Entry<Day, DayEntry> day : list.items()) {
      int epochDay = day.getKey().epochDay();
      DayEntry own = state.days().get(day.getKey());
      for (String network : day.getValue().present()) {
        boolean local =
            (own != null && own.networks().contains(network)) || deleted.has(epochDay, network);
        long others =
            digests.values().stream()
                .filter(digest ->
                    digest.firstDay() <= epochDay
                        && epochDay <= digest.lastDay()
                        && digest.mayHold(epochDay, network))
                .count();
        if (unknown + others + (local ? 1 : 0) > 1) {
          days.add(day.getKey());
          break;
        }
      }
    }
    return days;
  }

  private Future<Listed<Map.Entry<Day, DayEntry>>> recount(
      Listed<Map.Entry<Day, DayEntry>> list, NavigableSet<Day> overlapping) {
    var days = new TreeMap<Day, DayEntry>();
    list.items().forEach(day -> days.put(day.getKey(), day.getValue()));
    Day last = overlapping.last();
    Day first = firstAffordable(days.subMap(overlapping.first(), true, last, true));
    String note =
        first.equals(overlapping.first())
            ? ""
            : "counts before " + first + " include copies; list fewer days for exact ones";
    var rows = new HashMap<Day, Long>();
    var networks = new HashMap<Day, SortedSet<String>>();
    var keys = Selection.ALL.withRange(new TimeRange(first.startMicros(), last.endMicros()));
    return node.query(keysOf(keys))
        .compose(result ->
            ResultDrain.into(
                result,
                batch -> {
                  for (int row = 0; row < batch.rows().rows(); row++) {
                    Day day = Day.of(batch.rows().timeMicros()[row]);
                    rows.merge(day, 1L, Long::sum);
                    networks
                        .computeIfAbsent(day, added -> new TreeSet<>())
                        .add(batch.rows().stationAt(row).network());
                  }
                }))
        .map(AnswerStream::peers)
        .map(outcomes -> {
          days.subMap(first, true, last, true).clear();
          networks.forEach((day, names) ->
              days.put(
                  day, DayListing.of(state.dayVersion(day), rows.getOrDefault(day, 0L), names)));
          return new Listed<>(List.copyOf(days.entrySet()), outcomes(list, outcomes, note));
        });
  }

  private static Day firstAffordable(NavigableMap<Day, DayEntry> days) {
    Day first = days.lastKey();
    long rows = 0;
    for (Map.Entry<Day, DayEntry> day : days.descendingMap().entrySet()) {
      rows += day.getValue().rows();
      if (rows > RECOUNTED_ROWS_MAX) {
        break;
      }
      first = day.getKey();
    }
    return first;
  }

  /** Corrects the stations whose last row is covered by a deletion that this cluster knows. */
  public Future<Listed<StationInfo>> stations(Listed<StationInfo> list) {
    if (!isCorrectable(list) || state.tombstones().isEmpty() || !SharedRows.exist(state)) {
      return Future.succeededFuture(list);
    }
    return workers
        .executeBlocking(
            () ->
                list.items().stream()
                    .filter(this::mayEndDeleted)
                    .map(StationInfo::key)
                    .collect(Collectors.toSet()),
            false)
        .compose(keys -> keys.isEmpty() ? Future.succeededFuture(list) : reread(list, keys));
  }

  private boolean mayEndDeleted(StationInfo station) {
    return station.rows() > 0
        && state.tombstones().stream()
            .anyMatch(t -> t.range().contains(station.lastMicros()) && t.covers(station.key()));
  }

  private Future<Listed<StationInfo>> reread(Listed<StationInfo> list, Set<StationKey> keys) {
    var selection =
        new Selection(
            TimeRange.ALL,
            keys.size() > NAMED_MAX
                ? List.of()
                : keys.stream()
                    .map(key -> new StationSelector(key.network(), key.station()))
                    .toList(),
            keys.stream().map(StationKey::network).collect(Collectors.toSet()),
            null,
            List.of());
    var last = new HashMap<StationKey, Long>();
    return node.latest(keysOf(selection))
        .compose(result ->
            ResultDrain.into(
                result,
                batch -> {
                  for (int row = 0; row < batch.rows().rows(); row++) {
                    last.put(batch.rows().stationAt(row), batch.rows().timeMicros()[row]);
                  }
                }))
        .map(AnswerStream::peers)
        .map(outcomes ->
            new Listed<>(
                list.items().stream()
                    .filter(station ->
                        !keys.contains(station.key())
                            || last.containsKey(station.key())
                            || !station.source().isEmpty())
                    .map(station ->
                        keys.contains(station.key())
                            ? endingAt(station, last.get(station.key()))
                            : station)
                    .toList(),
                outcomes(list, outcomes, "")));
  }

  /**
   * @param lastMicros the time of the station's last row; null if it has no rows
   */
  private static StationInfo endingAt(StationInfo station, @Nullable Long lastMicros) {
    return new StationInfo(
        station.key(),
        station.description(),
        lastMicros == null ? 0 : station.firstMicros(),
        lastMicros == null ? 0 : lastMicros,
        lastMicros == null ? 0 : station.rows(),
        station.source(),
        lastMicros == null ? List.of() : station.variables(),
        station.places(),
        station.listed(),
        station.history(),
        station.held());
  }

  private static boolean isCorrectable(Listed<?> list) {
    return !list.peers().isEmpty() && list.peers().stream().noneMatch(PeerOutcome::isIncomplete);
  }

  private static Query keysOf(Selection selection) {
    return Query.builder(selection).variables(Query.KEYS_ONLY).build();
  }

  private static List<PeerOutcome> outcomes(
      Listed<?> list, List<PeerOutcome> readOutcomes, String note) {
    return Stream.concat(
            list.peers().stream()
                .map(peer ->
                    note.isEmpty() || !peer.warnings().isEmpty()
                        ? peer
                        : new PeerOutcome(peer.cluster(), peer.state(), peer.rows(), note)),
            readOutcomes.stream().filter(PeerOutcome::isIncomplete))
        .toList();
  }
}
