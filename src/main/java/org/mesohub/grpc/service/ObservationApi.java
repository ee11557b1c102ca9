package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import io.vertx.grpc.server.Service;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PutOptions;
import org.mesohub.api.Right;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.grpc.wire.CommitCodec;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.proto.v1.CommitsRequest;
import org.mesohub.proto.v1.CommitsResponse;
import org.mesohub.proto.v1.CompactRequest;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.DeleteResponse;
import org.mesohub.proto.v1.FindCommitRequest;
import org.mesohub.proto.v1.FindCommitResponse;
import org.mesohub.proto.v1.FindPutResponse;
import org.mesohub.proto.v1.FollowRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.Observations;
import org.mesohub.proto.v1.PutToken;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.RejectsRequest;
import org.mesohub.proto.v1.RejectsResponse;
import org.mesohub.proto.v1.RevertRequest;
import org.mesohub.proto.v1.RevertResponse;
import org.mesohub.proto.v1.ScrubRequest;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatusRequest;
import org.mesohub.proto.v1.TokenInfo;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.PastState;
import org.mesohub.storage.scan.Selection;

/** Serves {@code mesohub.v1.ObservationService}. */
public final class ObservationApi {

  static final int REJECTS_DEFAULT = 1_000;

  /** Most rejects per response, so that it stays below the 4 MiB that clients accept. */
  static final int REJECTS_MAX = 4_000;

  private final NodeApi node;
  private final Principals principals;

  private ObservationApi(NodeApi node, Principals principals) {
    this.node = node;
    this.principals = principals;
  }

  public static Service of(
      ServiceContext context,
      CallContexts contexts,
      Principals principals,
      ResultCache results,
      AlertApi alerts,
      Supplier<List<String>> mqtt,
      Supplier<List<String>> problems) {
    NodeApi node = contexts.node();
    var stats = new StatsCall(contexts, results);
    var api = new ObservationApi(node, principals);
    var reads = new ObservationReads(contexts, results);
    return context
        .service(Observations.getDescriptor().findServiceByName("ObservationService"))
        .stream("Put", Right.PUT, call -> ObservationPut.handle(node.calledBy(call.caller()), call))
        .stream(
            "PutFiles", Right.PUT, call -> PutFilesCall.handle(node.calledBy(call.caller()), call))
        .unary("FindPut", Right.PUT, PutToken.parser(), api::findPut)
        .unary("Delete", Right.DELETE, DeleteRequest.parser(), api::delete)
        .unary("Commits", Right.READ, CommitsRequest.parser(), api::commits)
        .unary("FindCommit", Right.READ, FindCommitRequest.parser(), api::findCommit)
        .unary("Revert", Right.DELETE, RevertRequest.parser(), api::revert)
        .serverStream("Query", Right.READ, QueryRequest.parser(), reads::query)
        .serverStream("Latest", Right.READ, LatestRequest.parser(), reads::latest)
        .serverStream("Stats", Right.READ, StatsRequest.parser(), stats::serve)
        .serverStream("Follow", Right.READ, FollowRequest.parser(), reads::follow)
        .serverStream(
            "Stations",
            Right.READ,
            StationsRequest.parser(),
            (call, request) -> {
              if (request.getSkipDamaged()) {
                ReadableStationsCall.handle(node.calledBy(call.caller()), call, request);
              } else {
                reads.stations(call, request);
              }
            })
        .serverStream("Days", Right.READ, DaysRequest.parser(), reads::days)
        .unary("Rejects", Right.READ, RejectsRequest.parser(), api::rejects)
        .unary(
            "Status",
            Right.READ,
            StatusRequest.parser(),
            (principal, request) ->
                node.calledBy(principal.caller())
                    .status()
                    .map(status -> ResponseCodec.status(status, results.counts()))
                    .map(status ->
                        status.toBuilder()
                            .putAllProfiles(node.profiles())
                            .setAlerts(alerts.summary(principal))
                            .addAllMqtt(principal.scope().isAll() ? mqtt.get() : List.of())
                            .addAllProblems(principal.scope().isAll() ? problems.get() : List.of())
                            .mergeFrom(BackupApi.status(node, principal))
                            .build()))
        .unary(
            "Compact",
            Right.ADMIN,
            CompactRequest.parser(),
            (principal, request) ->
                node.calledBy(principal.caller()).compact().map(ResponseCodec::compact))
        .unary(
            "Scrub",
            Right.ADMIN,
            ScrubRequest.parser(),
            (principal, request) ->
                node.calledBy(principal.caller())
                    .scrub(request.getStart())
                    .map(ResponseCodec::scrub))
        .build();
  }

  private Future<FindPutResponse> findPut(Principal principal, PutToken token) {
    List<String> holders = principals.tokens().stream().map(TokenInfo::getPrincipal).toList();
    return node.calledBy(principal.caller())
        .hasPut(Objects.requireNonNull(RequestCodec.token("token", token)), holders)
        .map(found -> FindPutResponse.newBuilder().setCommitted(found).build());
  }

  private Future<DeleteResponse> delete(Principal principal, DeleteRequest request) {
    if (request.hasPurge() && request.hasSelection()) {
      throw invalid("purge: it replaces selection; set only one of them");
    }
    var requested = request.hasPurge() ? request.getPurge() : request.getSelection();
    if (requested.getSerializedSize() == 0) {
      throw invalid(
          "selection: specify times, stations or networks; to select all rows, give a range"
              + " [from_us, to_us) that covers all times");
    }
    Selection selection = RequestCodec.deletion(requested);
    if (selection.hasFilter() || !selection.groups().isEmpty()) {
      throw invalid("selection: rows are deleted by times, stations and networks only");
    }
    PutOptions.@Nullable Token token =
        request.hasToken() ? RequestCodec.token("token", request.getToken()) : null;
    if (request.hasPurge()) {
      Principals.demand(principal, Right.ADMIN);
    }
    NodeApi view = node.calledBy(principal.caller());
    Future<DeleteResponse> deleted =
        view.delete(selection, token, request.getDryRun(), principal.name())
            .map(ResponseCodec::delete);
    return request.hasPurge()
        ? deleted.compose(response ->
            view.erase(selection, request.getDryRun())
                .map(erased ->
                    response.toBuilder()
                        .setErasedVersions(erased.versions())
                        .addAllArchivedSources(erased.archivedSources())
                        .build()))
        : deleted;
  }

  private Future<CommitsResponse> commits(Principal principal, CommitsRequest request) {
    return node.calledBy(principal.caller())
        .commits()
        .list(CommitCodec.filter(request))
        .map(CommitCodec::page);
  }

  private Future<FindCommitResponse> findCommit(Principal principal, FindCommitRequest request) {
    if (request.getAsOf().isEmpty()) {
      throw invalid("as_of: name a time such as 2025-07-01T12:00:00Z");
    }
    Notices notices = Notices.acceptingFailures();
    ReadContext context = ReadContext.of(node, null, principal.caller(), Duration.ZERO, notices);
    return PastState.find(
            context, request.getAsOf(), request.getZone(), System.currentTimeMillis() * 1_000)
        .map(found ->
            FindCommitResponse.newBuilder()
                .setCommit(found.commit())
                .addAllTypedNotices(NoticeCodec.write(notices.all()))
                .build());
  }

  private Future<RevertResponse> revert(Principal principal, RevertRequest request) {
    Principals.demand(principal, Right.PUT);
    return node.calledBy(principal.caller())
        .commits()
        .revert(
            CommitCodec.revert(
                request, principal.name(), principal.rights().contains(Right.CURATE)))
        .map(CommitCodec::reverted);
  }

  private Future<RejectsResponse> rejects(Principal principal, RejectsRequest request) {
    int limit = request.getLimit() == 0 ? REJECTS_DEFAULT : request.getLimit();
    if (limit < 0 || limit > REJECTS_MAX) {
      throw invalid("limit: " + limit + " is not in 1.." + REJECTS_MAX + "; filter by put_id");
    }
    String put = request.getPutId().isEmpty() ? null : request.getPutId();
    return node.calledBy(principal.caller()).rejects(put, limit).map(ResponseCodec::rejects);
  }
}
