package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.admission.SendBudget;
import org.mesohub.admission.Shares;
import org.mesohub.analysis.DerivedReads;
import org.mesohub.analysis.LatestRange;
import org.mesohub.analysis.ResultSummary;
import org.mesohub.api.DayFingerprints;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.RangeCodec;
import org.mesohub.api.StationSearch;
import org.mesohub.cache.Form;
import org.mesohub.cache.Pages;
import org.mesohub.cache.ResultCache;
import org.mesohub.catalog.DayEntry;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.PeerFailures;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.ReadCalls;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.observation.Day;
import org.mesohub.proto.v1.DayInfo;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.DaysResponse;
import org.mesohub.proto.v1.FollowRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;

/** Serves the streaming reads of {@code mesohub.v1.ObservationService}. */
public final class ObservationReads {
  /** Trailer that names the commit read. */
  public static final String COMMIT_TRAILER = "mesohub-commit";

  /** Most stations of one message. */
  static final int STATIONS_MAX = 1_000;

  /** Estimated heap of a station in a list. */
  private static final long STATION_BYTES = 200;

  /** Length of a message from which no further day is added, in bytes. */
  static final int DAYS_BYTES = 1 << 20;

  /** Most days with fingerprints in one message. */
  private static final int FINGERPRINTS_MAX = 4_096;

  private final NodeApi node;
  private final ResultCache results;
  private final Shares followers;

  ObservationReads(NodeApi node, ResultCache results, Shares followers) {
    this.followers = followers;
    this.node = node;
    this.results = results;
  }

  /** Returns the node's API for a read with a staleness bound and a federation scope. */
  NodeApi reading(Call call, long maxStalenessMillis, Scope scope) {
    NodeApi reaching =
        allowing(node, maxStalenessMillis)
            .calledBy(call.reader())
            .reaching(ReadCalls.reach(call, scope));
    boolean redirects =
        ProxyHeaders.PEERS.equals(call.request().headers().get(ProxyHeaders.REDIRECT));
    return redirects ? reaching.redirecting() : reaching;
  }

  /** Returns the node's API for a read with a staleness bound; 0 is linearizable. */
  static NodeApi allowing(NodeApi node, long maxStalenessMillis) {
    if (maxStalenessMillis < 0) {
      throw invalid("max_staleness_ms: must not be negative; use 0 for a linearizable read");
    }
    return maxStalenessMillis == 0 ? node : node.allowing(Duration.ofMillis(maxStalenessMillis));
  }

  void query(Call call, QueryRequest request) {
    if (request.getArrow() && request.getCountOnly()) {
      throw invalid("arrow: count_only returns no rows; omit one of the two");
    }
    var requested = RequestCodec.inUnits(RequestCodec.query(request));
    NodeApi node = reading(call, request.getMaxStalenessMs(), request.getScope());
    boolean derive = request.getDerive();
    Explanation why =
        request.hasExplain()
            ? new Explanation(node, requested, derive, request.getExplain())
            : null;
    if (why != null && request.getExplain().hasReceived()) {
      node.checkAccess(requested.selection());
      why.of(request.getExplain().getReceived()).onComplete(end -> end(call, end), call::fail);
    } else if (request.getCountOnly()) {
      DerivedReads.count(node, requested, DerivedReads.derived(requested, derive))
          .onComplete(counted -> counted(call, counted, why), call::fail);
    } else {
      Form.Kind form = QueryResponseEncoder.kind(request.getArrow(), request.getHistory());
      respond(call, DerivedReads.prepareNamed(node, requested, false, derive), form, why);
    }
  }

  void latest(Call call, LatestRequest request) {
    var query =
        Query.builder(RequestCodec.selection(request.getSelection()))
            .variables(RequestCodec.variables(request.getVariablesList()))
            .units(RequestCodec.units(request.getUnits()))
            .quality(RequestCodec.quality(request.getQuality()))
            .asOfCommit(request.getAsOfCommit())
            .rules(RequestCodec.rules(request.getRaw()))
            .build();
    NodeApi node = reading(call, request.getMaxStalenessMs(), request.getScope());
    Query requested = RequestCodec.inUnits(query);
    boolean derive = request.getDerive();
    Explanation why =
        request.hasExplain()
            ? new Explanation(node, requested, derive, request.getExplain())
            : null;
    respond(
        call,
        LatestRange.limit(node, requested, System.currentTimeMillis() * 1_000)
            .compose(limited -> DerivedReads.prepareNamed(node, limited, true, derive)),
        QueryResponseEncoder.kind(request.getArrow(), false),
        why);
  }

  void follow(Call call, FollowRequest request) {
    FollowCall.serve(call, node, request, followers);
  }

  private static void counted(Call call, NodeApi.Counted counted, @Nullable Explanation why) {
    if (!call.isDone()) {
      call.trailers().set(COMMIT_TRAILER, Long.toString(counted.commit()));
      call.write(ResponseCodec.count(counted));
      QueryEnd end = ResponseCodec.end(counted.peers()).getEnd();
      if (why != null && counted.rows() == 0) {
        why.addTo(end, ResultSummary.empty("")).onComplete(full -> end(call, full), call::fail);
      } else if (!counted.peers().isEmpty()) {
        end(call, end);
      } else {
        call.end();
      }
    }
  }

  private static void end(Call call, QueryEnd end) {
    if (!call.isDone()) {
      ResponseCodec.peers(call.trailers(), end.getPeersList());
      call.write(QueryResponse.newBuilder().setEnd(end).build());
      call.end();
    }
  }

  private void respond(
      Call call, Future<PreparedRead> preparing, Form.Kind form, @Nullable Explanation why) {
    preparing.onComplete(
        read -> {
          Pages pages =
              new QueryResponseStream(call, read.commit(), ReadCalls.of(call, results, read, form));
          Outbound.pump(call, why == null ? pages : why.addToRows(pages), call::fail);
        },
        call::fail);
  }

  void stations(Call call, StationsRequest request) {
    Selection selection = RequestCodec.stationSelection(request);
    StationSearch search = RequestCodec.search(request);
    reading(call, request.getMaxStalenessMs(), request.getScope())
        .listStations(selection)
        .onComplete(found -> writeStations(call, found, search::matches), call::fail);
  }

  public static void writeStations(Call call, Listed<NodeApi.StationInfo> stations) {
    writeStations(call, stations, station -> true);
  }

  private static void writeStations(
      Call call, Listed<NodeApi.StationInfo> stations, Predicate<NodeApi.StationInfo> filter) {
    List<NodeApi.StationInfo> all = stations.items();
    // A list that fits in one message is not retained. Calls share the list of all stations.
    if (all.size() > STATIONS_MAX
        && !call.hold(SendBudget.Charge.shared(all, all.size() * STATION_BYTES))) {
      return;
    }
    if (reportsFailuresFirst(call, stations)) {
      call.write(
          StationsResponse.newBuilder().addAllPeers(PeerFailures.among(stations.peers())).build());
    }
    Iterator<NodeApi.StationInfo> remaining = all.stream().filter(filter).iterator();
    Outbound.pump(
        call,
        () -> remaining.hasNext() ? nextStations(remaining) : null,
        () ->
            stations.peers().isEmpty()
                ? null
                : StationsResponse.newBuilder().addAllPeers(outcomes(stations)).build());
  }

  static Buffer nextStations(Iterator<NodeApi.StationInfo> remaining) {
    var response = StationsResponse.newBuilder();
    while (remaining.hasNext() && response.getStationsCount() < STATIONS_MAX) {
      response.addStations(ResponseCodec.station(remaining.next()));
    }
    return Buffer.buffer(response.build().toByteArray());
  }

  private static List<org.mesohub.proto.v1.PeerOutcome> outcomes(Listed<?> list) {
    return list.peers().stream().map(FederationCodec::write).toList();
  }

  private static boolean reportsFailuresFirst(Call call, Listed<?> list) {
    return !call.isDone()
        && call.request().headers().contains(PeerFailures.FIRST)
        && !PeerFailures.among(list.peers()).isEmpty();
  }

  void days(Call call, DaysRequest request) {
    if (request.getFingerprints()) {
      allowing(node, request.getMaxStalenessMs())
          .calledBy(call.caller())
          .fingerprints(RangeCodec.read(request))
          .onComplete(snapshot -> writeFingerprints(call, snapshot), call::fail);
      return;
    }
    reading(call, request.getMaxStalenessMs(), request.getScope())
        .listDays(RangeCodec.read(request))
        .onComplete(days -> writeDays(call, days), call::fail);
  }

  private static void writeFingerprints(Call call, DayFingerprints snapshot) {
    var remaining = snapshot.days().iterator();
    Outbound.pump(
        call,
        () -> {
          if (!remaining.hasNext()) {
            return null;
          }
          var response = DaysResponse.newBuilder();
          while (remaining.hasNext() && response.getDaysCount() < FINGERPRINTS_MAX) {
            DayFingerprints.Entry day = remaining.next();
            response
                .addDaysBuilder()
                .setDay(day.day().toString())
                .setRows(day.rows())
                .setVersion(day.version())
                .setFingerprint(day.fingerprint());
          }
          return Buffer.buffer(response.build().toByteArray());
        },
        () ->
            DaysResponse.newBuilder()
                .setCluster(snapshot.cluster())
                .setCommit(snapshot.commit())
                .build());
  }

  public static void writeDays(Call call, Listed<Map.Entry<Day, DayEntry>> days) {
    if (reportsFailuresFirst(call, days)) {
      call.write(DaysResponse.newBuilder().addAllPeers(PeerFailures.among(days.peers())).build());
    }
    var remaining = days.items().iterator();
    Outbound.pump(
        call,
        () -> {
          if (!remaining.hasNext()) {
            return null;
          }
          var response = DaysResponse.newBuilder();
          int bytes = 0;
          while (remaining.hasNext() && bytes < DAYS_BYTES) {
            DayInfo day = ResponseCodec.day(remaining.next());
            bytes += day.getSerializedSize();
            response.addDays(day);
          }
          return Buffer.buffer(response.build().toByteArray());
        },
        () ->
            days.peers().isEmpty()
                ? null
                : DaysResponse.newBuilder().addAllPeers(outcomes(days)).build());
  }
}
