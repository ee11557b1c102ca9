package org.mesohub.cli.client;

import io.vertx.core.Future;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.reflection.v1.ServerReflectionRequest;
import io.vertx.grpc.reflection.v1.ServerReflectionResponse;
import io.vertx.grpc.reflection.v1.ServiceResponse;
import java.util.List;
import org.mesohub.api.config.HostPort;

/**
 * Refuses a node older than 0.5.0, which would ignore fields of requests and so read or change
 * other rows. The node's list of services tells its release: reading it needs no right and no
 * leader.
 */
final class ReleaseCheck {
  static final ServiceMethod<ServerReflectionResponse, ServerReflectionRequest> METHOD =
      ServiceMethod.client(
          ServiceName.create("grpc.reflection.v1", "ServerReflection"),
          "ServerReflectionInfo",
          GrpcMessageEncoder.encoder(),
          GrpcMessageDecoder.decoder(ServerReflectionResponse.getDefaultInstance()));

  private static final String IN_EVERY_RELEASE = "mesohub.v1.ObservationService";
  private static final String SINCE_0_5_0 = "mesohub.v1.SensorService";

  private ReleaseCheck() {}

  static boolean appliesTo(ServiceMethod<?, ?> method) {
    return method.serviceName().packageName().equals("mesohub.v1");
  }

  /**
   * Gives true for a supported node, and false if it or a proxy declines to list the services; the
   * command's own call then reports what is wrong. Fails for an older node or a lost connection.
   */
  static Future<Boolean> run(
      NodeClient client,
      HostPort node,
      GrpcClientRequest<ServerReflectionRequest, ServerReflectionResponse> request) {
    Future<ServerReflectionResponse> response = client.answer(request);
    request.end(ServerReflectionRequest.newBuilder().setListServices("").build());
    return response.compose(
        list -> isOlder(list) ? Future.failedFuture(refusal(node)) : Future.succeededFuture(true),
        failure ->
            failure instanceof CallException call
                    && call.status().equals("LOST")
                    && !NodeClient.isNotGrpc(request.response().cause())
                ? Future.failedFuture(NodeClient.unreachable(String.valueOf(call.getMessage())))
                : Future.succeededFuture(false));
  }

  private static boolean isOlder(ServerReflectionResponse response) {
    List<String> services =
        response.getListServicesResponse().getServiceList().stream()
            .map(ServiceResponse::getName)
            .toList();
    return services.contains(IN_EVERY_RELEASE) && !services.contains(SINCE_0_5_0);
  }

  private static CallException refusal(HostPort node) {
    return CallException.of(
        GrpcStatus.UNIMPLEMENTED,
        "the node at %s runs a release older than 0.5.0, which these commands do not support; install 0.5.0 on it first, or use the commands of its release"
            .formatted(node));
  }
}
