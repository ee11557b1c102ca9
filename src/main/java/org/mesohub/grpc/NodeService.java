package org.mesohub.grpc;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.Service;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.mesohub.grpc.call.ProxiedCallers;
import org.mesohub.grpc.call.RawServiceBuilder;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.proto.internal.v1.ConfigurationProposal;
import org.mesohub.proto.internal.v1.Member;
import org.mesohub.proto.internal.v1.Node;
import org.mesohub.proto.internal.v1.NodeInfoRequest;
import org.mesohub.proto.internal.v1.NodeInfoResponse;
import org.mesohub.proto.internal.v1.PinsRequest;
import org.mesohub.proto.internal.v1.PinsResponse;
import org.mesohub.proto.internal.v1.PrepareRequest;
import org.mesohub.proto.internal.v1.PrepareResponse;
import org.mesohub.proto.internal.v1.ProbeRequest;
import org.mesohub.proto.internal.v1.ProposalOutcome;
import org.mesohub.proto.internal.v1.ReadIndexRequest;
import org.mesohub.proto.internal.v1.ReadIndexResponse;
import org.mesohub.proto.internal.v1.RejectsAfterRequest;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.proto.v1.RejectsRequest;
import org.mesohub.proto.v1.RejectsResponse;

/**
 * Serves {@code mesohub.internal.v1.NodeService} to the other members, on the internal port only.
 */
public final class NodeService {
  private NodeService() {}

  public static Service of(Vertx vertx, GrpcMetrics metrics, PeerNode node) {
    return new RawServiceBuilder(
            vertx,
            new ProxiedCallers(Principals.of(List.of())),
            metrics,
            Node.getDescriptor().findServiceByName("NodeService"))
        .unary("Info", null, NodeInfoRequest.parser(), (principal, request) -> node.report())
        .unary("Probe", null, ProbeRequest.parser(), (principal, to) -> node.probe(to.getNode()))
        .unary("Pins", null, PinsRequest.parser(), (principal, request) -> pins(node, request))
        .unary("ReadIndex", null, ReadIndexRequest.parser(), (principal, none) -> readIndex(node))
        .unary(
            "Rejects",
            null,
            RejectsRequest.parser(),
            (principal, request) -> rejects(node, request))
        .unary(
            "RejectsAfter",
            null,
            RejectsAfterRequest.parser(),
            (principal, request) -> node.rejectsAfter(request.getKey()).map(ResponseCodec::rejects))
        .unary(
            "Prepare",
            null,
            PrepareRequest.parser(),
            (principal, request) ->
                node.prepare().map(ready -> PrepareResponse.getDefaultInstance()))
        .build();
  }

  /** Serves {@code mesohub.internal.v1.MemberService}. */
  public static Service configuration(
      Vertx vertx,
      GrpcMetrics metrics,
      UnaryOperator<SharedConfiguration> shared,
      Function<ConfigurationProposal, Future<ProposalOutcome>> propose) {
    return new RawServiceBuilder(
            vertx,
            new ProxiedCallers(Principals.of(List.of())),
            metrics,
            Member.getDescriptor().findServiceByName("MemberService"))
        .unary(
            "Configuration",
            null,
            SharedConfiguration.parser(),
            (principal, known) -> Future.succeededFuture(shared.apply(known)))
        .unary(
            "Propose",
            null,
            ConfigurationProposal.parser(),
            (principal, proposal) -> propose.apply(proposal))
        .build();
  }

  private static Future<RejectsResponse> rejects(PeerNode node, RejectsRequest request) {
    return node.rejects(
            request.getPutId().isEmpty() ? null : request.getPutId(), request.getLimit())
        .map(ResponseCodec::rejects);
  }

  private static Future<ReadIndexResponse> readIndex(PeerNode node) {
    return node.readIndex().map(at -> ReadIndexResponse.newBuilder().setCommitIndex(at).build());
  }

  private static Future<PinsResponse> pins(PeerNode node, PinsRequest request) {
    return node.clearBefore(request.getRunsEpoch())
        .map(clear -> PinsResponse.newBuilder().setClear(clear).build());
  }

  static NodeInfoResponse toProto(PeerNode.Info info) {
    return NodeInfoResponse.newBuilder()
        .setNode(info.nodeId())
        .setCluster(info.clusterId())
        .setRole(info.role())
        .setTerm(info.term())
        .setLeader(info.leaderId())
        .setCommitIndex(info.commitIndex())
        .setAppliedIndex(info.appliedIndex())
        .setChunks(info.chunks())
        .setChunkBytes(info.chunkBytes())
        .setFreeBytes(info.freeBytes())
        .setCapacityBytes(info.capacityBytes())
        .setVersion(info.version())
        .setUptimeS(info.uptimeSeconds())
        .setTimeUs(info.timeMicros())
        .setFeatureLevel(info.featureLevel())
        .setUnderReplicatedChunks(info.underReplicated())
        .build();
  }

  public static PeerNode.Info info(NodeInfoResponse response) {
    return new PeerNode.Info(
        response.getNode(),
        response.getCluster(),
        response.getRole(),
        response.getTerm(),
        response.getLeader(),
        response.getCommitIndex(),
        response.getAppliedIndex(),
        response.getChunks(),
        response.getChunkBytes(),
        response.getFreeBytes(),
        response.getCapacityBytes(),
        response.getVersion(),
        response.getUptimeS(),
        response.getTimeUs(),
        response.getFeatureLevel(),
        response.hasUnderReplicatedChunks() ? response.getUnderReplicatedChunks() : -1);
  }
}
