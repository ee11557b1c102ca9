package org.mesohub.grpc.service;

import io.vertx.grpc.server.Service;
import java.util.List;
import java.util.Map;
import org.mesohub.api.ApiException;
import org.mesohub.api.ClusterApi;
import org.mesohub.api.ClusterApi.ClusterStatus;
import org.mesohub.api.ClusterApi.Health;
import org.mesohub.api.ClusterApi.MemberStatus;
import org.mesohub.api.ClusterApi.Reign;
import org.mesohub.api.Right;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.proto.v1.AddNodeRequest;
import org.mesohub.proto.v1.Cluster;
import org.mesohub.proto.v1.ClusterStatusRequest;
import org.mesohub.proto.v1.ClusterStatusResponse;
import org.mesohub.proto.v1.LeaderChange;
import org.mesohub.proto.v1.NodeAddresses;
import org.mesohub.proto.v1.NodeChange;
import org.mesohub.proto.v1.RemoveNodeRequest;
import org.mesohub.proto.v1.TransferLeadershipRequest;
import org.mesohub.proto.v1.TransferLeadershipResponse;
import org.mesohub.storage.placement.Member;

/** Serves {@code mesohub.v1.ClusterService}. */
public final class ClusterService {
  private ClusterService() {}

  public static Service of(ServiceContext context, ClusterApi cluster) {
    return context
        .service(Cluster.getDescriptor().findServiceByName("ClusterService"))
        .unary(
            "Status",
            Right.READ,
            ClusterStatusRequest.parser(),
            (principal, request) ->
                cluster.clusterStatus().map(s -> status(s, cluster.health(), principal)))
        .unary(
            "Contacts",
            Right.PUT,
            ClusterStatusRequest.parser(),
            (principal, request) -> cluster.clusterStatus().map(ClusterService::contacts))
        .unary(
            "TransferLeadership",
            Right.ADMIN,
            TransferLeadershipRequest.parser(),
            (principal, request) ->
                cluster.transferLeadership(request.getNode()).map(ClusterService::transferred))
        .unary(
            "AddNode",
            Right.ADMIN,
            AddNodeRequest.parser(),
            (principal, request) ->
                cluster.addNode(node(request.getNode())).map(ClusterService::change))
        .unary(
            "RemoveNode",
            Right.ADMIN,
            RemoveNodeRequest.parser(),
            (principal, request) ->
                cluster
                    .removeNode(request.getNode(), request.getForce())
                    .map(ClusterService::change))
        .build();
  }

  private static Member node(NodeAddresses node) {
    try {
      return new Member(
          node.getId(),
          node.getNumber(),
          node.getHost(),
          node.getDiscoveryPort(),
          node.getBusPort(),
          node.getInternalPort(),
          node.getPublicAddress(),
          node.getContact());
    } catch (IllegalArgumentException e) {
      throw new ApiException(ApiException.Reason.INVALID, String.valueOf(e.getMessage()), e);
    }
  }

  private static NodeChange change(ClusterApi.Change change) {
    return NodeChange.newBuilder().setDone(change.done()).setText(change.text()).build();
  }

  private static ClusterStatusResponse contacts(ClusterStatus status) {
    var response =
        ClusterStatusResponse.newBuilder().setCluster(status.clusterId()).setNode(status.nodeId());
    for (MemberStatus member : status.members()) {
      if (member.contact()) {
        response.addMembersBuilder().setId(member.id()).setPublicAddress(member.publicAddress());
      }
    }
    return response.build();
  }

  private static ClusterStatusResponse status(
      ClusterStatus status, Health health, Principal caller) {
    Map<String, List<String>> problems = caller.scope().isAll() ? health.problems() : Map.of();
    return ClusterStatusResponse.newBuilder()
        .setCluster(status.clusterId())
        .setNode(status.nodeId())
        .setTerm(status.term())
        .setLeader(status.leaderId())
        .setCommitIndex(status.commitIndex())
        .setAppliedIndex(status.appliedIndex())
        .addAllMembers(status.members().stream().map(one -> member(one, problems)).toList())
        .addAllLeaders(status.leaders().stream().map(ClusterService::change).toList())
        .setUnderReplicatedChunks(status.underReplicatedChunks())
        .setFailuresTolerated(health.failuresTolerated())
        .setToleranceReason(health.reason())
        .build();
  }

  private static org.mesohub.proto.v1.MemberStatus member(
      MemberStatus member, Map<String, List<String>> problems) {
    return org.mesohub.proto.v1.MemberStatus.newBuilder()
        .setId(member.id())
        .setNumber(member.number())
        .setPublicAddress(member.publicAddress())
        .setRole(member.role())
        .setReachable(member.reachable())
        .setAppliedIndex(member.appliedIndex())
        .setLag(member.lag())
        .setLastContactMs(member.lastContactMillis())
        .setChunks(member.chunks())
        .setChunkBytes(member.chunkBytes())
        .setFreeBytes(member.freeBytes())
        .setCapacityBytes(member.capacityBytes())
        .setVersion(member.version())
        .setContact(member.contact())
        .setUptimeS(member.uptimeSeconds())
        .setVoter(member.voter())
        .setLeaving(member.leaving())
        .addAllProblems(problems.getOrDefault(member.id(), List.of()))
        .build();
  }

  private static LeaderChange change(Reign leaderTerm) {
    return LeaderChange.newBuilder()
        .setTerm(leaderTerm.term())
        .setNode(leaderTerm.nodeId())
        .setTimeUs(leaderTerm.sinceMicros())
        .build();
  }

  private static TransferLeadershipResponse transferred(Reign leaderTerm) {
    return TransferLeadershipResponse.newBuilder()
        .setLeader(leaderTerm.nodeId())
        .setTerm(leaderTerm.term())
        .build();
  }
}
