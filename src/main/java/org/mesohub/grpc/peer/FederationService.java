package org.mesohub.grpc.peer;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.Service;
import io.vertx.grpc.server.StatusException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.Overflowing;
import org.mesohub.api.FederationApi.Passed;
import org.mesohub.api.FederationApi.PeerState;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.Right;
import org.mesohub.api.SharedPeers;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Sharing;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.ObjectReadLimiter;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.grpc.service.ObservationReads;
import org.mesohub.http.WebGuard;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.AddPeerRequest;
import org.mesohub.proto.v1.ClusterBehind;
import org.mesohub.proto.v1.ConfirmedVersions;
import org.mesohub.proto.v1.DigestsRequest;
import org.mesohub.proto.v1.Federation;
import org.mesohub.proto.v1.GiveRequest;
import org.mesohub.proto.v1.GivenNetworks;
import org.mesohub.proto.v1.OverflowStatus;
import org.mesohub.proto.v1.PassStatus;
import org.mesohub.proto.v1.PassedDeletions;
import org.mesohub.proto.v1.PassedPolicies;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.proto.v1.PeerChange;
import org.mesohub.proto.v1.PeerStatus;
import org.mesohub.proto.v1.PeersRequest;
import org.mesohub.proto.v1.PeersResponse;
import org.mesohub.proto.v1.ReadableNetwork;
import org.mesohub.proto.v1.RelayedList;
import org.mesohub.proto.v1.RelayedQuestion;
import org.mesohub.proto.v1.RemovePeerRequest;
import org.mesohub.proto.v1.ReturnEditsRequest;
import org.mesohub.proto.v1.StateTag;
import org.mesohub.proto.v1.TakenDeletions;
import org.mesohub.proto.v1.TakenRows;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.support.hash.Sha256;

/** Serves {@code mesohub.v1.FederationService}. */
public final class FederationService {
  private final FederationApi federation;

  private final NodeApi node;

  private final WebGuard guard;

  private FederationService(FederationApi federation, NodeApi node, WebGuard guard) {
    this.guard = guard;
    this.node = node;
    this.federation = federation;
  }

  public static Service of(
      ServiceContext context,
      NodeApi node,
      FederationApi federation,
      SharedPeers list,
      String nodeId,
      ObjectReadLimiter limiter,
      Principals principals,
      WebGuard guard,
      BiConsumer<Call, RelayedQuestion> questions) {
    var service = new FederationService(federation, node, guard);
    var objects = new PeerObjectCalls(federation, limiter);
    return context
        .service(Federation.getDescriptor().findServiceByName("FederationService"))
        .serverStream("Digests", Right.PEER, DigestsRequest.parser(), service::digests)
        .serverStream(
            "Query", Right.PEER, org.mesohub.proto.v1.RelayedQuery.parser(), service::query)
        .serverStream(
            "Ask",
            Right.PEER,
            RelayedQuestion.parser(),
            (call, message) -> {
              service.endOnRevocation(call, message);
              questions.accept(call, message);
            })
        .serverStream("Stations", Right.PEER, RelayedList.parser(), service::stations)
        .serverStream("Days", Right.PEER, RelayedList.parser(), service::days)
        .serverStream(
            "Object", Right.PEER, org.mesohub.proto.v1.RelayedObject.parser(), objects::object)
        .serverStream(
            "Objects", Right.PEER, org.mesohub.proto.v1.RelayedObjects.parser(), objects::objects)
        .stream(
            "Link", Right.PEER, call -> TunnelCall.serve(context.vertx(), call, federation, nodeId))
        .serverStream(
            "Give",
            Right.PEER,
            GiveRequest.parser(),
            (call, request) -> PullCall.serve(call, federation, request))
        .serverStream("ReturnEdits", Right.PEER, ReturnEditsRequest.parser(), service::returnEdits)
        .serverStream("Take", Right.PEER, PassedRows.parser(), service::receiveRows)
        .serverStream(
            "TakeDeletions", Right.PEER, PassedDeletions.parser(), service::receiveDeletions)
        .unary("Confirm", Right.PEER, RelayedList.parser(), service::confirm)
        .serverStream("Validate", Right.PEER, RelayedList.parser(), service::validate)
        .serverStream("Policies", Right.PEER, PassedPolicies.parser(), service::policies)
        .unary(
            "Peers",
            Right.READ,
            PeersRequest.parser(),
            (principal, request) ->
                Future.succeededFuture(service.peers(principal, nodeId, principals)))
        .unary(
            "AddPeer",
            Right.ADMIN,
            AddPeerRequest.parser(),
            (principal, request) ->
                list.add(FederationCodec.read(request.getPeer())).map(FederationService::change))
        .unary(
            "RemovePeer",
            Right.ADMIN,
            RemovePeerRequest.parser(),
            (principal, request) ->
                list.removal(request.getCluster()).map(FederationService::removal))
        .build();
  }

  private static PeerChange removal(List<Notice> lines) {
    return PeerChange.newBuilder()
        .setText(Notice.lines(lines))
        .addAllTypedNotices(NoticeCodec.write(lines))
        .build();
  }

  /** Returns the highest protocol version that both clusters support; throws if there is none. */
  private static int negotiateProtocol(DigestsRequest request) {
    int from = request.getProtocolMin();
    int to = request.getProtocolMax();
    int highest = Math.min(to, FederationApi.PROTOCOL);
    if (highest < Math.max(from, FederationApi.PROTOCOL_MIN)) {
      String step =
          to < FederationApi.PROTOCOL_MIN
              ? "install release %s at %s first"
                  .formatted(FederationApi.RELEASE_MIN, request.getCluster())
              : "upgrade the older cluster";
      // Callers recognize the word "protocols".
      throw new StatusException(
          GrpcStatus.FAILED_PRECONDITION,
          "this cluster supports protocols %d to %d, not %d to %d: %s"
              .formatted(FederationApi.PROTOCOL_MIN, FederationApi.PROTOCOL, from, to, step));
    }
    return highest;
  }

  private static PeerChange change(String text) {
    return PeerChange.newBuilder().setText(text).build();
  }

  private void digests(Call call, DigestsRequest request) {
    int protocol = negotiateProtocol(request);
    if (request.getCluster().equals(federation.cluster())) {
      ByteString identity = FederationCodec.write(federation.about()).getIdentity();
      if (!identity.isEmpty() && identity.equals(request.getIdentity())) {
        call.refuse("cluster: that is this cluster itself; remove it from the list of peers");
        return;
      }
      call.refuse(
          "cluster: the caller and this cluster are both named "
              + federation.cluster()
              + "; rename one of them, or remove the cluster from its own list of peers");
      return;
    }
    requireName(call.principal(), request.getCluster());
    DigestCall.serve(call, federation, request, protocol);
  }

  private static void requireName(Principal principal, String claimed) {
    String caller = principal.authenticatedName();
    if (caller != null && !caller.equals(claimed)) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "%s claims to be %s: give that cluster a token whose principal is its name"
              .formatted(caller, claimed));
    }
  }

  private Future<ConfirmedVersions> confirm(Principal principal, RelayedList message) {
    var request = FederationCodec.read(message);
    requireName(principal, request.ticket().caller());
    return federation
        .confirm(request)
        .map(versions -> ConfirmedVersions.newBuilder().putAllVersions(versions).build());
  }

  private void validate(Call call, RelayedList request) {
    federation
        .state(FederationCodec.read(request), call.principal().authenticatedName(), reach(call))
        .map(state -> (state + call.principal().scope()).getBytes(StandardCharsets.UTF_8))
        .map(state -> HexFormat.of().formatHex(Sha256.newDigest().digest(state)))
        .onComplete(tag -> call.end(StateTag.newBuilder().setTag(tag).build()), call::fail);
  }

  private void receiveDeletions(Call call, PassedDeletions message) {
    Principals.demand(call.principal(), Right.PUT);
    String from = message.getCluster();
    requireName(call.principal(), from);
    List<Tombstone> deletions =
        message.getDeletionsList().stream()
            .map(deletion -> VersionCodec.read(deletion, from))
            .toList();
    deletions.forEach(new PeerScope(call)::require);
    if (!deletions.isEmpty()) {
      call.audit().include(message);
    }
    call.vertx()
        .executeBlocking(() -> federation.deletions().take(from, deletions), false)
        .map(accepted -> TakenDeletions.newBuilder().setAccepted(accepted).build())
        .onComplete(call::end, call::fail);
  }

  /**
   * Returns a read context that ends with the call; the routing header determines which peers are
   * queried.
   */
  private static Reach reach(Call call) {
    return new Reach(Scope.ALL, Call.deadlineNanos(call.request().timeout()), call::cleanup);
  }

  private void query(Call call, org.mesohub.proto.v1.RelayedQuery message) {
    RelayedQuery query =
        new PeerScope(call).query(FederationCodec.read(message), node.relayed(1)::canonical);
    PeerScope.endOnRevocation(
        call,
        federation,
        query.ticket().path(),
        node.relayed(1).canonical(query.query().selection()).namedNetworks());

    federation
        .answer(query, call.principal().authenticatedName(), reach(call))
        .onComplete(
            result ->
                ForwardedQueryResponse.write(
                    call, result, !query.alone(), message.getAcceptsPacked()),
            call::fail);
  }

  private void endOnRevocation(Call call, RelayedQuestion message) {
    List<String> networks =
        message.getReadableList().stream().map(ReadableNetwork::getNetwork).toList();
    PeerScope.endOnRevocation(call, federation, message.getTicket().getPathList(), networks);
  }

  private void stations(Call call, RelayedList request) {
    var relayed = FederationCodec.read(request);
    federation
        .stations(relayed, call.principal().authenticatedName(), reach(call))
        .map(all ->
            new PeerScope(call)
                .stations(all, federation.shares().disclosedAlong(relayed.ticket().path())))
        .onComplete(list -> ObservationReads.writeStations(call, list), call::fail);
  }

  private void days(Call call, RelayedList request) {
    federation
        .days(FederationCodec.read(request), call.principal().authenticatedName(), reach(call))
        .map(new PeerScope(call)::days)
        .onComplete(list -> ObservationReads.writeDays(call, list), call::fail);
  }

  private void returnEdits(Call call, ReturnEditsRequest request) {
    requireName(call.principal(), request.getCluster());
    NetworkScope scope = call.principal().scope();
    federation
        .editsOf(request.getCluster(), request.getSinceUs())
        .compose(edits ->
            call.vertx()
                .executeBlocking(
                    () ->
                        PeerEditCodec.messages(
                                federation.cluster(),
                                edits.stream()
                                    .filter(edit -> scope.permits(edit.station().network()))
                                    .toList(),
                                Sharing.OPEN)
                            .iterator(),
                    false))
        .onComplete(
            messages ->
                Outbound.pumpLater(
                    call,
                    () ->
                        Future.succeededFuture(
                            messages.hasNext()
                                ? Buffer.buffer(messages.next().toByteArray())
                                : null)),
            call::fail);
  }

  private void receiveEdits(Call call, PassedRows message) {
    String from = message.getCluster();
    requireName(call.principal(), from);
    call.vertx()
        .executeBlocking(
            () ->
                federation.takeEdits(
                    from,
                    new PeerScope(call)
                        .edits(PeerEditCodec.read(message.getEdits().getEditsList(), from)),
                    PassedCodec.sharing(message)),
            false)
        .map(accepted -> TakenRows.newBuilder().setEditsAccepted(accepted).build())
        .onComplete(call::end, call::fail);
  }

  private void receiveRows(Call call, PassedRows message) {
    Principals.demand(call.principal(), Right.PUT);
    if (message.hasEdits()) {
      receiveEdits(call, message);
      return;
    }
    call.vertx()
        .executeBlocking(() -> new PeerScope(call).require(PassedCodec.read(message)), false)
        .compose(rows ->
            federation.take(
                message.getCluster(),
                rows,
                PassedCodec.sharing(message),
                call.principal().authenticatedName()))
        .map(outcome ->
            TakenRows.newBuilder()
                .setStored(outcome.stored())
                .setUnchanged(outcome.unchanged())
                .setCorrected(outcome.corrected())
                .setCommit(outcome.commit())
                .build())
        .onComplete(call::end, call::fail);
  }

  private void policies(Call call, PassedPolicies message) {
    Principals.demand(call.principal(), Right.PUT);
    call.vertx()
        .executeBlocking(
            () ->
                federation
                    .policies()
                    .keep(
                        message.getCluster(),
                        message.getNetworksList(),
                        PassedCodec.sharing(message),
                        call.principal().authenticatedName()),
            false)
        .map(networks -> GivenNetworks.newBuilder().addAllNetworks(networks).build())
        .onComplete(call::end, call::fail);
  }

  private PeersResponse peers(Principal principal, String nodeId, Principals principals) {
    var response = PeersResponse.newBuilder().setCluster(federation.cluster()).setNode(nodeId);
    federation.peers().forEach(peer -> response.addPeers(peer(peer)));
    if (principal.scope().isAll()) {
      PeerScope.addShares(federation, principals, response);
    }
    // Notices may name networks.
    return response
        .addAllNotices(principal.scope().isAll() ? federation.notices() : List.of())
        .build();
  }

  private static PassStatus replicationStatus(Passed progress) {
    return PassStatus.newBuilder()
        .setCommit(progress.commit())
        .setBehind(progress.behind())
        .setRows(progress.rows())
        .setNews(progress.news())
        .setTrouble(progress.trouble())
        .build();
  }

  private static OverflowStatus overflow(Overflowing overflow) {
    var status =
        OverflowStatus.newBuilder()
            .setOn(overflow.on())
            .setPuts(overflow.puts())
            .setRows(overflow.rows())
            .setTrouble(overflow.trouble());
    SortedMap<Integer, SortedSet<String>> days = overflow.where().days();
    return days.isEmpty()
        ? status.build()
        : status
            .setDays(days.size())
            .setNetworks((int) days.values().stream().flatMap(Set::stream).distinct().count())
            .setFirstDay(LocalDate.ofEpochDay(days.firstKey()).toString())
            .setLastDay(LocalDate.ofEpochDay(days.lastKey()).toString())
            .build();
  }

  private static PeerStatus peer(PeerState peer) {
    var status =
        PeerStatus.newBuilder()
            .setCluster(peer.cluster())
            .addAllEndpoints(peer.endpoints())
            .setEndpoint(peer.endpoint())
            .setCurrent(peer.isInOrder())
            .setTrouble(peer.trouble())
            .setHasRemovedThisCluster(peer.hasRemovedThisCluster())
            .setDial(peer.dial())
            .setAdded(peer.added())
            .setLinks(peer.links())
            .setLastContactMs(peer.lastContactMillis())
            .setAsked(peer.counts().asked())
            .setAvoided(peer.counts().avoided())
            .setInVain(peer.counts().inVain())
            .setFailed(peer.counts().failed())
            .setRows(peer.counts().rows())
            .setRepeated(peer.counts().repeated())
            .setHedged(peer.counts().hedged());
    if (peer.push() != null) {
      status.setPush(replicationStatus(peer.push()));
    }
    if (peer.pull() != null) {
      status.setPull(replicationStatus(peer.pull()));
    }
    Overflowing overflow = peer.overflow();
    if (overflow != null) {
      status.setOverflow(overflow(overflow));
    }
    Digest digest = peer.digest();
    if (digest != null) {
      status
          .setVersion(digest.version())
          .setGeneration(digest.generation())
          .setNetworks(digest.networks().size())
          .setFill(digest.filter().fill())
          .setFilterBytes(digest.filter().words().length);
      status.setFirstDay(day(digest, digest.firstDay())).setLastDay(day(digest, digest.lastDay()));
    }
    FederationApi.Seen seen = peer.seen();
    status
        .setPaused(seen.paused())
        .setQuiet(seen.quiet().contains(peer.cluster()))
        .setConfirmedMs(seen.confirmedMillis())
        .setClockAheadMs(seen.clockAheadMillis());
    seen.behind()
        .forEach(other -> status.addBehind(behind(other, seen.quiet().contains(other.cluster()))));
    return status.build();
  }

  private static ClusterBehind behind(FederationApi.Reachable other, boolean quiet) {
    var behind =
        ClusterBehind.newBuilder()
            .setCluster(other.cluster())
            .setHops(other.hops())
            .setConfirmedMs(other.ageMillis())
            .setQuiet(quiet);
    Digest digest = other.digest();
    return digest == null
        ? behind.build()
        : behind
            .setNetworks(digest.networks().size())
            .setFirstDay(day(digest, digest.firstDay()))
            .setLastDay(day(digest, digest.lastDay()))
            .build();
  }

  private static String day(Digest digest, int epochDay) {
    return digest.lastDay() < digest.firstDay() ? "" : LocalDate.ofEpochDay(epochDay).toString();
  }
}
