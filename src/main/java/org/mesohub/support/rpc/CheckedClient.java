package org.mesohub.support.rpc;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.internal.ContextInternal;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.impl.GrpcClientImpl;
import io.vertx.grpc.client.impl.GrpcClientInvoker;
import io.vertx.grpc.client.impl.Http2GrpcClientInvoker;
import io.vertx.grpc.client.impl.Http2GrpcInboundStream;
import io.vertx.grpc.common.GrpcError;
import io.vertx.grpc.common.GrpcHeaderNames;
import io.vertx.grpc.common.GrpcMediaType;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceName;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC client for addresses that people enter. It fails a call whose response is not gRPC, as
 * from a web server. The client of Vert.x 5.2.3 never completes such a call if its status is 200,
 * and reports a 404 as if a node lacked the method.
 */
public final class CheckedClient extends GrpcClientImpl {
  private static final String GRPC = GrpcMediaType.GRPC.toString();

  /** The failure of a call whose response is not gRPC. */
  public static final class NotGrpcException extends VertxException {
    private static final long serialVersionUID = 1;

    NotGrpcException(int httpStatus) {
      super("the response has HTTP status " + httpStatus + " and is not gRPC", true);
    }
  }

  private final HttpClient http;
  private final long messageBytesMax;

  /** Closing this client closes {@code http}, which must use HTTP/2. */
  public CheckedClient(Vertx vertx, GrpcClientOptions options, HttpClient http) {
    super(vertx, options, http, true);
    this.http = http;
    this.messageBytesMax = options.getMaxMessageSize();
  }

  @Override
  public Future<GrpcClientInvoker> connect(RequestOptions options) {
    return http.request(options)
        .map(request ->
            new Http2GrpcClientInvoker(request, messageBytesMax) {
              @Override
              public Http2GrpcInboundStream invoke(
                  ServiceName service, String method, @Nullable Duration idleMax) {
                return new CheckedStream(context(), request, service, method, idleMax);
              }
            });
  }

  private static boolean isGrpc(HttpClientResponse response) {
    String type = response.getHeader(HttpHeaders.CONTENT_TYPE);
    return response.statusCode() == 200
        && type != null
        && GrpcMediaType.parseContentType(type, GRPC) != null;
  }

  private final class CheckedStream extends Http2GrpcInboundStream {
    private @Nullable Handler<Throwable> onFailure;

    CheckedStream(
        ContextInternal context,
        HttpClientRequest request,
        ServiceName service,
        String method,
        @Nullable Duration idleMax) {
      super(context, request, service, method, messageBytesMax, idleMax);
      // Runs before the listener that the superclass adds at its first write.
      request.response().onSuccess(this::check);
    }

    @Override
    public Http2GrpcInboundStream exceptionHandler(@Nullable Handler<Throwable> handler) {
      onFailure = handler;
      return super.exceptionHandler(handler);
    }

    private void check(HttpClientResponse response) {
      if (isGrpc(response)) {
        return;
      }
      if (!response.headers().contains(GrpcHeaderNames.GRPC_STATUS)) {
        if (onFailure != null) {
          onFailure.handle(new NotGrpcException(response.statusCode()));
        }
        httpRequest.reset(GrpcError.CANCELLED.http2ResetCode);
        response.headers().set(GrpcHeaderNames.GRPC_STATUS, GrpcStatus.UNKNOWN.toString());
      }
      // With another type, the superclass would throw.
      response.headers().set(HttpHeaders.CONTENT_TYPE, GRPC);
    }
  }
}
