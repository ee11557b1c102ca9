package org.mesohub.grpc;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.grpc.server.GrpcProtocol;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import io.vertx.grpc.server.Service;
import java.util.List;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.FramedRequest;
import org.mesohub.grpc.call.Inbound;
import org.mesohub.grpc.web.GrpcWebResponse;
import org.mesohub.grpc.wire.Messages;

/** Dispatches the requests of an HTTP server to gRPC services. */
final class GrpcHandler implements Handler<HttpServerRequest> {
  private final GrpcServer grpc;
  private final PortGuard guard;

  GrpcHandler(Vertx vertx, List<Service> services, PortGuard guard) {
    this.guard = guard;
    this.grpc =
        GrpcServer.server(
            vertx,
            new GrpcServerOptions()
                .setMaxMessageSize(Messages.MESSAGE_BYTES_MAX)
                .removeEnabledProtocol(GrpcProtocol.TRANSCODING)
                .removeEnabledProtocol(GrpcProtocol.WEB)
                .removeEnabledProtocol(GrpcProtocol.WEB_TEXT)
                // Calls schedule their deadlines themselves, to clean up and to say what to do
                // next.
                .setScheduleDeadlineAutomatically(false));
    services.forEach(grpc::addService);
  }

  static boolean isGrpc(HttpServerRequest request) {
    String type = request.getHeader("content-type");
    return type != null
        && type.startsWith("application/grpc")
        && !type.startsWith(GrpcWebResponse.TYPE)
        && request.version() == HttpVersion.HTTP_2;
  }

  @Override
  public void handle(HttpServerRequest request) {
    ensureEncodingHeader(request);
    Call.dispatch(new FramedRequest(request, guard), grpc);
  }

  /**
   * Sets a placeholder if {@code grpc-encoding} is absent. Otherwise the decoder would throw on a
   * message marked as compressed, and the call would hang.
   */
  private static void ensureEncodingHeader(HttpServerRequest request) {
    if (!request.headers().contains(Inbound.ENCODING_HEADER)) {
      request.headers().set(Inbound.ENCODING_HEADER, Inbound.ENCODING_UNNAMED);
    }
  }
}
