package org.mesohub.support.rpc;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.vertx.core.Handler;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.Service;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A gRPC service with a handler for each method. It stands in for {@link Service#service}, whose
 * services list no methods in Vert.x 5.2.3, so that a server binds none.
 */
public final class ServiceTable implements Service {
  private final ServiceDescriptor descriptor;
  private final Map<ServiceMethod<?, ?>, Handler<?>> handlers = new LinkedHashMap<>();

  public ServiceTable(ServiceDescriptor descriptor) {
    this.descriptor = descriptor;
  }

  /**
   * The server's side of a generated client's method.
   *
   * @param request any message of the request's type
   */
  public static <Q extends Message, A extends Message> ServiceMethod<Q, A> served(
      ServiceMethod<A, Q> called, Q request) {
    return ServiceMethod.server(
        called.serviceName(),
        called.methodName(),
        GrpcMessageEncoder.encoder(),
        GrpcMessageDecoder.decoder(request));
  }

  /** Adds a method. A server binds those that the service has when it is added. */
  public <Q, A> ServiceTable bind(
      ServiceMethod<Q, A> method, Handler<GrpcServerRequest<Q, A>> handler) {
    handlers.put(method, handler);
    return this;
  }

  @Override
  public ServiceName name() {
    return ServiceName.create(descriptor.getFullName());
  }

  @Override
  public ServiceDescriptor descriptor() {
    return descriptor;
  }

  @Override
  public List<ServiceMethod<?, ?>> methods() {
    return List.copyOf(handlers.keySet());
  }

  @Override
  @SuppressWarnings("unchecked") // bind() pairs each method with a handler of its types
  public <Q, A> Handler<GrpcServerRequest<Q, A>> handler(ServiceMethod<Q, A> method) {
    return (Handler<GrpcServerRequest<Q, A>>) Objects.requireNonNull(handlers.get(method));
  }
}
