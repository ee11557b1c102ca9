package org.mesohub.grpc.call;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.vertx.core.Vertx;
import org.mesohub.grpc.GrpcMetrics;

/** The dependencies that the services of one port share. */
public record ServiceContext(Vertx vertx, Authenticator authenticator, GrpcMetrics metrics) {
  public RawServiceBuilder service(ServiceDescriptor descriptor) {
    return new RawServiceBuilder(vertx, authenticator, metrics, descriptor);
  }
}
