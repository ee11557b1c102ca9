package org.mesohub.grpc.service;

import io.vertx.core.Future;
import io.vertx.grpc.server.Service;
import org.mesohub.api.Alerts;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Right;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.proto.v1.*;

/** SKELETON. */
public final class AlertApi {
  private AlertApi() {}

  public static Service of(ServiceContext context, NodeApi node, Alerts alerts) {
    return context
        .service(AlertServiceGrpcService.SERVICE_DESCRIPTOR)
        .unary(
            "List",
            Right.READ,
            ListAlertsRequest.parser(),
            (who, request) -> Future.succeededFuture(ListAlertsResponse.getDefaultInstance()))
        .unary(
            "Test",
            Right.ADMIN,
            TestAlertsRequest.parser(),
            (who, request) -> Future.succeededFuture(TestAlertsResponse.getDefaultInstance()))
        .build();
  }
}
