package org.mesohub.grpc;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.vertx.core.Future;
import io.vertx.grpc.server.Service;
import java.util.List;
import java.util.function.BiFunction;
import org.mesohub.api.Right;
import org.mesohub.grpc.call.RawServiceBuilder;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.proto.v1.Settings;

/**
 * A method of {@code mesohub.v1.SettingsService}.
 *
 * @param handler gets the name of the administrator and the request
 */
public record SettingsCall<T>(
    String method, Parser<T> parser, BiFunction<String, T, Future<Message>> handler) {
  static Service service(ServiceContext context, List<SettingsCall<?>> calls) {
    RawServiceBuilder builder =
        context.service(Settings.getDescriptor().findServiceByName("SettingsService"));
    calls.forEach(call -> call.bind(builder));
    return builder.build();
  }

  private void bind(RawServiceBuilder builder) {
    builder.unary(
        method,
        Right.ADMIN,
        parser,
        (principal, request) -> handler.apply(principal.name(), request));
  }
}
