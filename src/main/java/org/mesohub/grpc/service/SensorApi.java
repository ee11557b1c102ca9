package org.mesohub.grpc.service;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.Service;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Right;
import org.mesohub.api.Sensors;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.grpc.wire.VariableChoices;
import org.mesohub.proto.v1.ForgetSensorsRequest;
import org.mesohub.proto.v1.ForgetSensorsResponse;
import org.mesohub.proto.v1.ListSensorsRequest;
import org.mesohub.proto.v1.ListSensorsResponse;
import org.mesohub.proto.v1.SetSensorsRequest;
import org.mesohub.proto.v1.SetSensorsResponse;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.query.local.IdleThreads;

/** Serves {@code mesohub.v1.SensorService}. */
@Internal
public record SensorApi(Vertx vertx, Sensors sensors) {
  /** A call may read years of rows, which is too long for a worker of Vert.x. */
  private static final Executor THREADS = IdleThreads.pool(4, "mesohub-sensors");

  public Service service(ServiceContext context) {
    return context
        .service(org.mesohub.proto.v1.Sensors.getDescriptor().findServiceByName("SensorService"))
        .unary("List", Right.READ, ListSensorsRequest.parser(), this::list)
        .unary("Set", Right.CURATE, SetSensorsRequest.parser(), this::set)
        .unary("Forget", Right.CURATE, ForgetSensorsRequest.parser(), this::forget)
        .build();
  }

  private Future<ListSensorsResponse> list(Principal by, ListSensorsRequest request) {
    return onWorker(() ->
        sensors.list(scope(by), request).toBuilder()
            .addAllVariables(VariableChoices.all())
            .build());
  }

  private Future<SetSensorsResponse> set(Principal by, SetSensorsRequest request) {
    if (request.getApply() && !by.rights().contains(Right.DELETE)) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "correcting stored values needs the right 'delete'; nothing was changed: use a token that has it, or change only the record");
    }
    return onWorker(() -> sensors.set(scope(by), by.name(), curates(by), request));
  }

  private Future<ForgetSensorsResponse> forget(Principal by, ForgetSensorsRequest request) {
    return onWorker(() ->
        ForgetSensorsResponse.newBuilder()
            .setForgotten(sensors.forget(scope(by), curates(by), request))
            .build());
  }

  private static boolean curates(Principal by) {
    return by.rights().contains(Right.CURATE);
  }

  private static NetworkScope scope(Principal by) {
    NetworkScope scope = by.caller().scope();
    if (scope.publicOnly()
        || (by.rights().contains(Right.PEER) && !by.rights().contains(Right.ADMIN))) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "peers and anonymous readers have no access to sensor records; send a user's token");
    }
    return scope;
  }

  private <T> Future<T> onWorker(Supplier<T> work) {
    return ApiErrors.translated(
        Future.fromCompletionStage(
            CompletableFuture.supplyAsync(work, THREADS), vertx.getOrCreateContext()));
  }
}
