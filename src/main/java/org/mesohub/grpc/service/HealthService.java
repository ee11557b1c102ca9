package org.mesohub.grpc.service;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.health.v1.HealthCheckRequest;
import io.vertx.grpc.health.v1.HealthCheckResponse;
import io.vertx.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.vertx.grpc.health.v1.HealthListRequest;
import io.vertx.grpc.health.v1.HealthListResponse;
import io.vertx.grpc.health.v1.HealthProto;
import io.vertx.grpc.server.Service;
import java.util.Set;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.http.Readiness;

/**
 * {@code grpc.health.v1.Health} over the node's readiness, without authentication. The messages are
 * those of vertx-grpc-health; its own service always reports the server as a whole as serving and
 * does not notice watchers that disconnected.
 */
public record HealthService(Vertx vertx, Readiness readiness, Set<String> services) {

  private static final long WATCH_MS = 1_000;

  /** The empty name stands for the server as a whole. */
  public static Service of(ServiceContext context, Readiness readiness, Set<String> services) {
    var health = new HealthService(context.vertx(), readiness, services);
    return context
        .service(HealthProto.getDescriptor().findServiceByName("Health"))
        .unary(
            "Check",
            null,
            HealthCheckRequest.parser(),
            (principal, request) -> health.check(request))
        .unary("List", null, HealthListRequest.parser(), (principal, request) -> health.list())
        .serverStream("Watch", null, HealthCheckRequest.parser(), health::watch)
        .build();
  }

  private boolean isKnown(String service) {
    return service.isEmpty() || services.contains(service);
  }

  private Future<ServingStatus> status() {
    return readiness
        .check()
        .map(result -> result.ready() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
  }

  private static HealthCheckResponse response(ServingStatus status) {
    return HealthCheckResponse.newBuilder().setStatus(status).build();
  }

  private Future<HealthCheckResponse> check(HealthCheckRequest request) {
    if (!isKnown(request.getService())) {
      throw new ApiException(
          ApiException.Reason.NOT_FOUND, "unknown service \"" + request.getService() + "\"");
    }
    return status().map(HealthService::response);
  }

  private Future<HealthListResponse> list() {
    return status()
        .map(status -> {
          var list = HealthListResponse.newBuilder();
          list.putStatuses("", response(status));
          services.forEach(service -> list.putStatuses(service, response(status)));
          return list.build();
        });
  }

  /** Sends the current status and every change, until the client disconnects. */
  private void watch(Call call, HealthCheckRequest request) {
    if (!isKnown(request.getService())) {
      call.write(response(ServingStatus.SERVICE_UNKNOWN));
      return;
    }
    var watch = new Watch(call);
    watch.poll();
    long timer = vertx.setPeriodic(WATCH_MS, id -> watch.poll());
    call.cleanup(() -> vertx.cancelTimer(timer));
  }

  private final class Watch {
    private final Call call;
    private ServingStatus lastSent = ServingStatus.UNKNOWN;

    Watch(Call call) {
      this.call = call;
    }

    void poll() {
      if (readiness.isStopping()) {
        call.fail(ApiException.unavailable("the node is stopping"));
        return;
      }
      status()
          .onSuccess(current -> {
            if (current != lastSent) {
              lastSent = current;
              call.write(response(current));
            }
          });
    }
  }
}
