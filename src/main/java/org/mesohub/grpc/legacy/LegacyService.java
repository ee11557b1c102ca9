package org.mesohub.grpc.legacy;

import io.vertx.core.Future;
import io.vertx.grpc.server.Service;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Right;
import org.mesohub.grpc.ContractDays;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.call.ObjectReadLimiter;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.proto.contract.BoolResponse;
import org.mesohub.proto.contract.ClientResponse;
import org.mesohub.proto.contract.ContractProto;
import org.mesohub.proto.contract.EmptyRequest;
import org.mesohub.proto.contract.ReplicationRequest;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.query.cache.ResultCache;

/** Implements {@code grpcComm.CommunicationService}, the legacy (2018) protocol. */
public record LegacyService(NodeApi node) {

  public static Service of(
      ServiceContext context,
      NodeApi node,
      @Nullable FederationApi federation,
      ResultCache results,
      LegacyAccessPolicy policy,
      ObjectReadLimiter limiter) {
    var service = new LegacyService(node);
    var days = new ContractDays(node, policy);
    return context
        .service(ContractProto.getDescriptor().findServiceByName("CommunicationService"))
        .stream(
            "putHandler", Right.PUT, call -> LegacyPut.handle(node.calledBy(call.caller()), call))
        .serverStream(
            "getHandler",
            Right.READ,
            Request.parser(),
            new LegacyGet(node, federation, results, policy, limiter)::handle)
        .unary("ping", null, Request.parser(), (principal, request) -> ping())
        .unary(
            "updateBloomFilter",
            Right.READ,
            EmptyRequest.parser(),
            (principal, request) -> updateBloomFilter())
        .unary(
            "getLeaderNode",
            Right.READ,
            ReplicationRequest.parser(),
            (principal, request) -> service.leader(principal))
        .serverStream(
            "getUniqueDateIds",
            Right.READ,
            EmptyRequest.parser(),
            (call, request) -> days.handle(call))
        .unary(
            "getClientStatus",
            Right.READ,
            ReplicationRequest.parser(),
            (principal, request) -> service.self(principal))
        .build();
  }

  private static Future<Response> ping() {
    return Future.succeededFuture(
        Response.newBuilder().setCode(StatusCode.Ok).setMsg("pong").build());
  }

  /** Does nothing, since every commit already updates the filter. */
  private static Future<BoolResponse> updateBloomFilter() {
    return Future.succeededFuture(BoolResponse.newBuilder().setResult(true).build());
  }

  private Future<ReplicationRequest> leader(Principal principal) {
    return node.calledBy(principal.caller())
        .status()
        .map(status -> ReplicationRequest.newBuilder().setId(status.leaderNumber()).build());
  }

  private Future<ClientResponse> self(Principal principal) {
    return node.calledBy(principal.caller())
        .status()
        .map(status ->
            ClientResponse.newBuilder()
                .setId(status.nodeNumber())
                .setIsLeader(status.nodeId().equals(status.leaderId()))
                .setLeaderId(status.leaderNumber())
                .build());
  }
}
