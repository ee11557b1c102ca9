package org.mesohub.grpc;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.Service;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.mesohub.api.Right;
import org.mesohub.api.settings.StoredConsoles;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.proto.v1.ConsolePorts;
import org.mesohub.proto.v1.ConsolePortsRequest;
import org.mesohub.proto.v1.Consoles;
import org.mesohub.proto.v1.CreateConsoleRequest;
import org.mesohub.proto.v1.CreateConsoleResponse;
import org.mesohub.proto.v1.ListConsolesRequest;
import org.mesohub.proto.v1.ListConsolesResponse;
import org.mesohub.proto.v1.RevokeConsoleRequest;
import org.mesohub.proto.v1.SettingChange;
import org.mesohub.query.local.ApiErrors;

/** Serves {@code mesohub.v1.ConsoleService}. */
public record ConsoleApi(Vertx vertx, StoredConsoles keys, Supplier<ConsolePorts> ports) {
  Service service(ServiceContext context) {
    return context
        .service(Consoles.getDescriptor().findServiceByName("ConsoleService"))
        .unary("Create", Right.PUT, CreateConsoleRequest.parser(), this::create)
        .unary("List", Right.PUT, ListConsolesRequest.parser(), this::list)
        .unary("Revoke", Right.PUT, RevokeConsoleRequest.parser(), this::revoke)
        .unary("Ports", Right.PUT, ConsolePortsRequest.parser(), (by, none) -> onWorker(ports::get))
        .build();
  }

  private Future<CreateConsoleResponse> create(Principal by, CreateConsoleRequest request) {
    return onWorker(
        () -> keys.create(by.name(), by.scope(), request.getNetwork(), request.getStation()));
  }

  private Future<ListConsolesResponse> list(Principal by, ListConsolesRequest request) {
    return onWorker(() -> keys.list(by.scope(), request.getNetwork(), request.getStation()))
        .map(found -> ListConsolesResponse.newBuilder().addAllConsoles(found).build());
  }

  private Future<SettingChange> revoke(Principal by, RevokeConsoleRequest request) {
    return onWorker(() -> keys.revoke(by.scope(), request.getId()))
        .map(text -> SettingChange.newBuilder().setText(text).build());
  }

  private <T> Future<T> onWorker(Callable<T> work) {
    return ApiErrors.translated(vertx.executeBlocking(work, false));
  }
}
