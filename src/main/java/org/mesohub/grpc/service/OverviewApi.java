package org.mesohub.grpc.service;

import io.vertx.grpc.server.Service;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Right;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.http.WebGuard;
import org.mesohub.proto.v1.OverviewRequest;
import org.mesohub.proto.v1.OverviewServiceGrpcService;

/** SKELETON. */
public final class OverviewApi {
  private OverviewApi() {}

  public static Service of(ServiceContext context, NodeApi node, WebGuard guard) {
    return context
        .service(OverviewServiceGrpcService.SERVICE_DESCRIPTOR)
        .serverStream("List", Right.READ, OverviewRequest.parser(), (call, request) -> {})
        .build();
  }
}
