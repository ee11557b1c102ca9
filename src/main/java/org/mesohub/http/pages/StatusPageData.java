package org.mesohub.http.pages;

import static org.mesohub.http.body.ResponseMetadata.array;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ClusterApi;
import org.mesohub.api.ClusterApi.ClusterStatus;
import org.mesohub.api.ClusterApi.MemberStatus;
import org.mesohub.api.Damage;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.PeerState;
import org.mesohub.api.NodeApi.NodeStatus;
import org.mesohub.api.ResultDrain;
import org.mesohub.http.Web;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.pages.FieldRequest;
import org.mesohub.http.wire.pages.Reporting;
import org.mesohub.observation.Day;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.store.RejectStore.Rejected;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.State;

/** Provides the data for the cluster status page. Thread-safe. */
record StatusPageData(Web web) {
  private static final int REJECTS_MAX = 50;
  private static final int SILENT_MAX = 200;

  /** The number of latest days that are listed: ten years. */
  private static final int DAYS_MAX = 3_660;

  private static final int DAMAGED_DAYS_MAX = 100;

  /** The status of this node, its cluster and its peers; cheap enough to poll. */
  Future<JsonObject> cluster(Exchange exchange) {
    ClusterApi cluster = web.cluster();
    Future<@Nullable ClusterStatus> clusterStatus =
        cluster == null ? Future.succeededFuture() : cluster.clusterStatus().map(status -> status);
    return Future.all(exchange.local().status(), clusterStatus)
        .map(both -> {
          NodeStatus status = both.resultAt(0);
          @Nullable ClusterStatus members = both.resultAt(1);
          var json = node(status).put("peers", peers(web.federation()));
          if (exchange.caller().scope().isAll()) {
            json.put("requests", requests());
            json.put("lastBackupMs", exchange.local().lastBackupMicros() / 1_000);
          }
          return members == null || cluster == null
              ? json
              : json.put("members", array(members.members(), StatusPageData::member))
                  .put("tolerated", cluster.health().failuresTolerated())
                  .put("underReplicated", members.underReplicatedChunks());
        });
  }

  /** Counts the requests for all networks, including those that some readers may not see. */
  private JsonObject requests() {
    FederationApi federation = web.federation();
    ResultCache results = web.results();
    return JsonObject.of("routed", federation == null ? Map.of() : federation.routedRequests())
        .put("cacheHits", results == null ? 0 : results.counts().hits());
  }

  private static JsonObject node(NodeStatus status) {
    return new JsonObject()
        .put("cluster", status.clusterId())
        .put("node", status.nodeId())
        .put("role", status.role())
        .put("leader", status.leaderId())
        .put("term", status.term())
        .put("commit", status.commit())
        .put("rows", status.rows())
        .put("days", status.days())
        .put("chunks", status.chunks())
        .put("chunkBytes", status.chunkBytes())
        .put("diskBytes", status.diskBytes())
        .put("version", status.version())
        .put("uptime", status.uptimeSeconds())
        .put("damage", damage(status.damage()));
  }

  private static JsonObject damage(Damage damage) {
    SortedMap<Day, Damage.OfDay> all = damage.days();
    var days = all.entrySet().stream().limit(DAMAGED_DAYS_MAX).toList();
    return new JsonObject()
        .put("checked", damage.checked())
        .put("missing", damage.missing())
        .put("corrupt", damage.corrupt())
        .put("affected", damage.isEmpty() ? "" : damage.affected())
        .put("dayCount", all.size())
        .put("days", array(days, day -> damagedDay(day.getKey(), day.getValue())));
  }

  private static JsonObject damagedDay(Day day, Damage.OfDay damage) {
    return JsonObject.of(
            "day", day.toString(), "networks", new JsonArray(List.copyOf(damage.networks())))
        .put("missing", damage.missing())
        .put("corrupt", damage.corrupt());
  }

  private static JsonObject member(MemberStatus member) {
    return new JsonObject()
        .put("id", member.id())
        .put("address", member.publicAddress())
        .put("role", member.role())
        .put("reachable", member.reachable())
        .put("lag", member.lag())
        .put("contactMillis", member.lastContactMillis())
        .put("chunks", member.chunks())
        .put("chunkBytes", member.chunkBytes())
        .put("freeBytes", member.freeBytes())
        .put("capacityBytes", member.capacityBytes())
        .put("version", member.version())
        .put("uptime", member.uptimeSeconds())
        .put("voter", member.voter())
        .put("leaving", member.leaving());
  }

  static JsonArray peers(@Nullable FederationApi federation) {
    var peers = new JsonArray();
    for (PeerState peer : federation == null ? List.<PeerState>of() : federation.peers()) {
      var json =
          new JsonObject()
              .put("cluster", peer.cluster())
              .put("endpoint", peer.endpoint())
              .put("endpoints", new JsonArray(peer.endpoints()))
              .put("current", peer.isInOrder())
              .put("trouble", peer.trouble())
              .put("paused", peer.seen().paused())
              .put("contactMillis", peer.lastContactMillis())
              .put("dial", peer.dial())
              .put("links", peer.links())
              .put("asked", peer.counts().asked())
              .put("avoided", peer.counts().avoided())
              .put("failed", peer.counts().failed())
              .put("rows", peer.counts().rows());
      var digest = peer.digest();
      if (digest != null) {
        json.put("version", digest.version())
            .put("completeTo", digest.completeToMicros() / 1_000_000)
            .put("firstDay", digest.firstDay())
            .put("lastDay", digest.lastDay())
            .put("networks", digest.networks().size());
      }
      peers.add(json);
    }
    return peers;
  }

  /** The stored days, reporting delays and rejects. Reads the latest row of every station. */
  Future<JsonObject> holdings(Exchange exchange, List<Site> sites, Future<String> warning) {
    ReadContext context = exchange.local();

    var reporting = new Reporting();
    var latest = Query.builder(Selection.ALL).variables(List.of("latitude")).stamped(true).build();
    Future<?> delays =
        context
            .latest(latest.within(Horizon.limit(TimeRange.ALL, exchange.nowMicros())))
            .compose(result -> ResultDrain.into(result, reporting::latest))
            .recover(failure -> Future.succeededFuture());

    Future<List<Rejected>> rejects =
        exchange.caller().scope().isAll()
            ? context.rejects(REJECTS_MAX)
            : Future.succeededFuture(List.of());
    Future<List<Health>> silent = context.health().map(all -> silent(all, exchange.nowMicros()));
    // Lost chunks make the silent stations unknown, and must not hide the rest.
    Future<?> settled = silent.otherwiseEmpty();
    return Future.all(context.countDays(TimeRange.ALL), rejects, delays, warning, settled)
        .map(all -> {
          long time = FieldRequest.latest(sites, web.clockMicros().getAsLong());
          List<Health> named =
              silent.failed() ? List.of() : silent.result().stream().limit(SILENT_MAX).toList();
          return new JsonObject()
              .put("time", time / 1_000_000)
              .put("days", days(all.resultAt(0)))
              .put("networks", array(reporting.networks(sites), StatusPageData::network))
              .put("stations", sites.stream().filter(site -> site.rows() > 0).count())
              .put("warning", warning.result())
              .put("peers", ResponseMetadata.peers(exchange.notices().reported()))
              .put("silentCount", silent.failed() ? null : silent.result().size())
              .put("silent", array(named, StatusPageData::silent))
              .put("rejects", array(rejects.result(), StatusPageData::reject));
        });
  }

  private static JsonArray days(List<Map.Entry<Day, DayEntry>> days) {
    return array(
        days.subList(Math.max(0, days.size() - DAYS_MAX), days.size()),
        day ->
            JsonArray.of(
                day.getKey().epochDay(), day.getValue().rows(), day.getValue().networks().size()));
  }

  private static JsonObject network(Reporting.Network network) {
    return JsonObject.of("id", network.id(), "name", network.name(), "stations", network.stations())
        .put("last", network.lastMicros() / 1_000_000)
        .put("median", network.medianSeconds())
        .put("slow", network.slowSeconds());
  }

  /** The most recent first. */
  private static List<Health> silent(List<Health> stations, long nowMicros) {
    return stations.stream()
        .filter(station -> station.stateAt(nowMicros) == State.SILENT)
        .sorted(Comparator.comparingLong(Health::lastMicros).reversed())
        .toList();
  }

  private static JsonObject silent(Health station) {
    return JsonObject.of("station", station.station().toString(), "name", station.name())
        .put("last", station.lastMicros() / 1_000_000);
  }

  private static JsonObject reject(Rejected reject) {
    return JsonObject.of("source", reject.source(), "line", reject.line())
        .put("reason", reject.reason())
        .put("text", reject.text())
        .put("time", reject.timeMicros() / 1_000_000);
  }
}
