package org.mesohub.grpc;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.ServiceMethod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.call.KeepAlive;
import org.mesohub.proto.internal.v1.ConfigurationProposal;
import org.mesohub.proto.internal.v1.MemberServiceGrpcClient;
import org.mesohub.proto.internal.v1.NodeInfoRequest;
import org.mesohub.proto.internal.v1.NodeInfoResponse;
import org.mesohub.proto.internal.v1.NodeServiceGrpcClient;
import org.mesohub.proto.internal.v1.PinsRequest;
import org.mesohub.proto.internal.v1.PinsResponse;
import org.mesohub.proto.internal.v1.PrepareRequest;
import org.mesohub.proto.internal.v1.ProbeRequest;
import org.mesohub.proto.internal.v1.ProbeResponse;
import org.mesohub.proto.internal.v1.ProposalOutcome;
import org.mesohub.proto.internal.v1.ReadIndexRequest;
import org.mesohub.proto.internal.v1.ReadIndexResponse;
import org.mesohub.proto.internal.v1.RejectsAfterRequest;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.proto.v1.Reject;
import org.mesohub.proto.v1.RejectsRequest;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.store.RejectStore.Rejected;
import org.mesohub.support.tls.PeerTls;

/**
 * The client for the internal ports of the other members. Every request has a timeout. Thread-safe.
 */
public final class NodePeers implements AutoCloseable {
  /** Fits the largest response of rejects with its envelope. */
  private static final long MESSAGE_BYTES_MAX = 5 << 20;

  /** A longer timeout, since a response may carry many rejects. */
  private static final long REJECTS_TIMEOUT_MS = 10_000;

  /** Longest wait for a node to warm up before a leadership transfer. */
  private static final long PREPARE_TIMEOUT_MS = 5_000;

  private final GrpcClient client;
  private final KeepAlive keepAlive;
  private final PortProbe ports;
  private final long timeoutMillis;
  private final Membership membership;

  /**
   * @param tls this node's TLS credentials; null for plaintext
   * @param timeoutMillis the default request timeout
   */
  public NodePeers(Vertx vertx, Membership membership, @Nullable PeerTls tls, long timeoutMillis) {
    this.membership = membership;
    this.timeoutMillis = timeoutMillis;
    this.keepAlive = new KeepAlive(vertx);
    this.ports = new PortProbe(vertx, tls);
    var http =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setConnectTimeout((int) timeoutMillis)
            .setSslHandshakeTimeout(timeoutMillis)
            .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
    if (tls != null) {
      tls.secure(http);
    }
    this.client =
        GrpcClient.client(
            vertx, new GrpcClientOptions().setMaxMessageSize(MESSAGE_BYTES_MAX), http);
  }

  /** Returns a client for each other current member, by id, in member order. */
  public Map<String, PeerNode> all() {
    Map<String, PeerNode> peers = new LinkedHashMap<>();
    for (Member member : membership.now().others()) {
      peers.put(member.id(), new Peer(member));
    }
    return peers;
  }

  /** Connects from this node to every port of another member. */
  public Future<ProbeResponse> probe(String id) {
    return ports.probe(membership.now(), id);
  }

  /** Requests the shared configuration of a member. */
  public Future<SharedConfiguration> configuration(Member member, SharedConfiguration known) {
    return new Peer(member).call(REJECTS_TIMEOUT_MS, MemberServiceGrpcClient.Configuration, known);
  }

  /** Asks the leader to store a shared configuration. */
  public Future<ProposalOutcome> propose(Member leader, ConfigurationProposal proposal) {
    return new Peer(leader).call(REJECTS_TIMEOUT_MS, MemberServiceGrpcClient.Propose, proposal);
  }

  private static Rejected rejected(Reject reject) {
    return new Rejected(
        reject.getPutId(),
        reject.getSource(),
        reject.getLine(),
        reject.getReason(),
        reject.getText(),
        reject.getTimeUs());
  }

  @Override
  public void close() {
    client.close();
  }

  private final class Peer implements PeerNode {
    private final SocketAddress address;

    Peer(Member member) {
      this.address = SocketAddress.inetSocketAddress(member.internalPort(), member.host());
    }

    @Override
    public Future<Info> info() {
      return report().map(NodeService::info);
    }

    @Override
    public Future<NodeInfoResponse> report() {
      return call(NodeServiceGrpcClient.Info, NodeInfoRequest.getDefaultInstance());
    }

    @Override
    public Future<ProbeResponse> probe(String id) {
      var request = ProbeRequest.newBuilder().setNode(id).build();
      return call(PortProbe.TOTAL_MS, NodeServiceGrpcClient.Probe, request);
    }

    @Override
    public Future<Boolean> clearBefore(long runsEpoch) {
      return call(
              NodeServiceGrpcClient.Pins, PinsRequest.newBuilder().setRunsEpoch(runsEpoch).build())
          .map(PinsResponse::getClear);
    }

    @Override
    public Future<List<Rejected>> rejects(@Nullable String putId, int limit) {
      return call(
              REJECTS_TIMEOUT_MS,
              NodeServiceGrpcClient.Rejects,
              RejectsRequest.newBuilder()
                  .setPutId(putId == null ? "" : putId)
                  .setLimit(limit)
                  .build())
          .map(reply -> reply.getRejectsList().stream().map(NodePeers::rejected).toList());
    }

    @Override
    public Future<List<Rejected>> rejectsAfter(String key) {
      return call(
              REJECTS_TIMEOUT_MS,
              NodeServiceGrpcClient.RejectsAfter,
              RejectsAfterRequest.newBuilder().setKey(key).build())
          .map(reply -> reply.getRejectsList().stream().map(NodePeers::rejected).toList());
    }

    @Override
    public Future<Long> readIndex() {
      return call(NodeServiceGrpcClient.ReadIndex, ReadIndexRequest.getDefaultInstance())
          .map(ReadIndexResponse::getCommitIndex);
    }

    @Override
    public Future<Void> prepare() {
      return call(
              PREPARE_TIMEOUT_MS,
              NodeServiceGrpcClient.Prepare,
              PrepareRequest.getDefaultInstance())
          .mapEmpty();
    }

    private <Q, A> Future<A> call(ServiceMethod<A, Q> method, Q message) {
      return call(timeoutMillis, method, message);
    }

    private <Q, A> Future<A> call(long timeoutMillis, ServiceMethod<A, Q> method, Q message) {
      Future<GrpcClientRequest<Q, A>> opened;
      try {
        opened = client.request(address, method);
      } catch (IllegalStateException e) { // the client is closed during shutdown
        return Future.failedFuture(e);
      }
      return opened
          .compose(request -> {
            keepAlive.watch(request.connection());
            request.timeout(timeoutMillis, TimeUnit.MILLISECONDS);
            Future<A> reply = request.response().compose(response -> response.last());
            request.end(message);
            return reply;
          })
          .timeout(2 * timeoutMillis, TimeUnit.MILLISECONDS);
    }
  }
}
