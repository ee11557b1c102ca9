package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.DayFingerprints;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.RangeCodec;
import org.mesohub.api.StationSearch;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.PeerFailures;
import org.mesohub.grpc.call.ReadCalls;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.observation.Day;
import org.mesohub.observation.notice.Notice;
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
import org.mesohub.query.cache.Form;
import org.mesohub.query.cache.Pages;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.ResultSummary;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Selection;

/** Serves the streaming reads of {@code mesohub.v1.ObservationService}. */
public final class ObservationReads {
  /** Trailer that names the commit read. */
  public static final String COMMIT_TRAILER = "mesohub-commit";

  /** Most stations of one message. */
  static final int STATIONS_MAX = 1_000;

  /** A message ends after so many bytes, since a station may have thousands of variables. */
  private static final int STATIONS_BYTES_MAX = 1 << 20;

  /** Estimated heap of a station in a list. */
  private static final long STATION_BYTES = 200;

  /** Length of a message from which no further day is added, in bytes. */
  static final int DAYS_BYTES = 1 << 20;

  /** Most days with fingerprints in one message. */
  private static final int FINGERPRINTS_MAX = 4_096;

  private final CallContexts contexts;
  private final ResultCache results;

  ObservationReads(CallContexts contexts, ResultCache results) {
    this.contexts = contexts;
    this.results = results;
  }

  void query(Call call, QueryRequest request) {
    if (request.getArrow() && request.getCountOnly()) {
      throw invalid("arrow: count_only returns no rows; omit one of the two");
    }
    var quality =
        RequestCodec.ofClient(request.getQuality(), request.getRaw() || request.getHistory());
    Question.Rows question = QuestionCodec.read(request.toBuilder().setQuality(quality).build());
    if (request.getOutside()) {
      call.readAsOutsider();
    }
    ReadContext context =
        contexts.redirectable(call, request.getMaxStalenessMs(), request.getScope());
    context.notices().addAll(RequestCodec.notices(request.getSelection()));
    Answerer answerer = contexts.answerer(context);
    Explanation why =
        request.hasExplain() ? new Explanation(answerer, question, request.getExplain()) : null;
    if (why != null && request.getExplain().hasReceived()) {
      context.checkAccess(question.selection());
      why.of(request.getExplain().getReceived()).onComplete(end -> end(call, end), call::fail);
    } else if (request.getCountOnly()) {
      answerer
          .count(new Question.Count(question.query(), question.derive()))
          .onComplete(counted -> counted(call, counted, context.notices(), why), call::fail);
    } else {
      Form.Kind form =
          QueryResponseEncoder.kind(request.getArrow(), question.query(), context.notices());
      respond(call, answerer.rows(question).map(context::shared), form, why);
    }
  }

  void latest(Call call, LatestRequest request) {
    var quality = RequestCodec.ofClient(request.getQuality(), request.getRaw());
    Question.Latest question =
        QuestionCodec.read(
            request.toBuilder().setQuality(quality).build(), System.currentTimeMillis() * 1_000);
    ReadContext context =
        contexts.redirectable(call, request.getMaxStalenessMs(), request.getScope());
    context.notices().addAll(RequestCodec.notices(request.getSelection()));
    Answerer answerer = contexts.answerer(context);
    var rows = new Question.Rows(question.query(), question.derive());
    // It may refuse the request, so it precedes the read, which pins a snapshot.
    Explanation why =
        request.hasExplain() ? new Explanation(answerer, rows, request.getExplain()) : null;
    Form.Kind form =
        QueryResponseEncoder.kind(request.getArrow(), question.query(), context.notices());
    respond(call, answerer.latest(question).map(context::shared), form, why);
  }

  void follow(Call call, FollowRequest request) {
    FollowCall.serve(call, contexts.endless(call), request, contexts.guard().followers());
  }

  private static void counted(
      Call call, NodeApi.Counted counted, Notices notices, @Nullable Explanation why) {
    if (!call.isDone()) {
      call.trailers().set(COMMIT_TRAILER, Long.toString(counted.commit()));
      call.write(ResponseCodec.count(counted));
      QueryEnd end = Ends.of(new AnswerSources(), counted.peers(), notices);
      if (why != null && counted.rows() == 0) {
        why.addTo(end, ResultSummary.empty("")).onComplete(full -> end(call, full), call::fail);
      } else if (!end.equals(QueryEnd.getDefaultInstance())) {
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
    ReadContext context =
        contexts.redirectable(call, request.getMaxStalenessMs(), request.getScope());
    context
        .select(selection, 0)
        .compose(selected -> context.listStations(selected.selection()))
        .onComplete(
            found -> writeStations(call, found, search::matches, context.notices().own()),
            call::fail);
  }

  public static void writeStations(Call call, Listed<NodeApi.StationInfo> stations) {
    writeStations(call, stations, station -> true, List.of());
  }

  private static void writeStations(
      Call call,
      Listed<NodeApi.StationInfo> stations,
      Predicate<NodeApi.StationInfo> filter,
      List<Notice> notices) {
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
            stations.peers().isEmpty() && notices.isEmpty()
                ? null
                : StationsResponse.newBuilder()
                    .addAllPeers(outcomes(stations))
                    .addAllTypedNotices(NoticeCodec.write(notices))
                    .build());
  }

  static Buffer nextStations(Iterator<NodeApi.StationInfo> remaining) {
    var response = StationsResponse.newBuilder();
    long bytes = 0;
    while (remaining.hasNext()
        && response.getStationsCount() < STATIONS_MAX
        && bytes < STATIONS_BYTES_MAX) {
      var station = ResponseCodec.station(remaining.next());
      bytes += station.getSerializedSize();
      response.addStations(station);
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
      contexts
          .open(call, request.getMaxStalenessMs(), Scope.SCOPE_LOCAL)
          .fingerprints(RangeCodec.read(request))
          .onComplete(snapshot -> writeFingerprints(call, snapshot), call::fail);
      return;
    }
    contexts
        .redirectable(call, request.getMaxStalenessMs(), request.getScope())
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
                .addAllRestorations(snapshot.restorations().list())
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
