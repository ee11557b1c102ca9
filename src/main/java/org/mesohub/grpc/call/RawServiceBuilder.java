package org.mesohub.grpc.call;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.Service;
import io.vertx.grpc.server.StatusException;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.Right;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.Principal;
import org.mesohub.support.rpc.ServiceTable;

/**
 * Builds a gRPC service from methods that work on serialized messages. Vert.x's typed methods
 * decode and encode on the event loop, and turn an unreadable message into a reset.
 */
public final class RawServiceBuilder {
  private static final Set<String> ENCODINGS = Set.of("identity", "gzip", Inbound.ENCODING_UNNAMED);

  private final Vertx vertx;
  private final Authenticator authenticator;
  private final GrpcMetrics metrics;
  private final ServiceTable service;

  public RawServiceBuilder(
      Vertx vertx, Authenticator authenticator, GrpcMetrics metrics, ServiceDescriptor descriptor) {
    this.vertx = vertx;
    this.authenticator = authenticator;
    this.metrics = metrics;
    this.service = new ServiceTable(descriptor);
  }

  public Service build() {
    return service;
  }

  /** Adds a unary method. A null right admits every caller. */
  public <T> RawServiceBuilder unary(
      String method,
      @Nullable Right right,
      Parser<T> parser,
      BiFunction<Principal, T, Future<? extends MessageLite>> handler) {
    return serverStream(
        method,
        right,
        parser,
        (call, request) ->
            handler.apply(call.principal(), request).onComplete(call::end, call::fail));
  }

  /** Adds a method with one request message; the handler writes the response and ends the call. */
  public <T> RawServiceBuilder serverStream(
      String method, @Nullable Right right, Parser<T> parser, BiConsumer<Call, T> handler) {
    return stream(
        method,
        right,
        call ->
            Inbound.one(
                call,
                bytes -> {
                  T message = call.parse(parser, bytes);
                  call.audit().requested(message);
                  handler.accept(call, message);
                }));
  }

  /** Adds a streaming method; the handler reads the request messages and ends the call. */
  public RawServiceBuilder stream(String method, @Nullable Right right, Consumer<Call> handler) {
    ServiceMethod<Buffer, Buffer> bound =
        ServiceMethod.server(
            service.name(), method, GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY);
    service.bind(bound, request -> open(request, method, right, handler));
    return this;
  }

  private void open(
      GrpcServerRequest<Buffer, Buffer> request,
      String method,
      @Nullable Right right,
      Consumer<Call> handler) {
    Principal principal = Principal.STRANGER;
    SocketAddress from = request.connection().remoteAddress();
    String address =
        authenticator.address(
            from == null ? "" : String.valueOf(from.hostAddress()), request.headers());
    Caller caller = new Caller(address, Call.deadlineNanos(request.timeout()));
    String fullName = service.descriptor().getFullName() + "/" + method;
    RuntimeException refusal = null;
    try {
      principal = authenticator.admitCall("/" + fullName, request.headers(), right);
      caller = authenticator.enter(principal, address, caller.deadlineNanos());
      caller = BarrierMark.applyTo(caller, request.headers());
    } catch (RuntimeException e) {
      refusal = e;
    }
    if (refusal == null && request.encoding() != null && !ENCODINGS.contains(request.encoding())) {
      refusal =
          new StatusException(
              GrpcStatus.UNIMPLEMENTED,
              "grpc-encoding " + request.encoding() + " is not supported: use identity or gzip");
    }

    var audit =
        new CallAudit(
            authenticator.refusals(),
            fullName,
            right,
            refusal == null ? principal.name() : authenticator.claimedName(request.headers()),
            address);
    if (refusal instanceof ApiException refused) {
      audit.refused(refused);
    }
    var call = new Call(vertx, request, metrics, fullName, principal, caller, audit);
    call.open();
    if (refusal != null) {
      call.fail(refusal);
    } else if (!call.isDone()) {
      if (right != null) {
        call.recheck(caller::requireValid);
      }
      Inbound.guarded(call, () -> handler.accept(call));
    }
  }
}
