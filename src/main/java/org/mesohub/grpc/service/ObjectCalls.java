package org.mesohub.grpc.service;

import io.vertx.grpc.server.Service;
import java.time.Duration;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.Right;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.ObjectReadLimiter;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ReadCalls;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.proto.v1.DeleteObjectRequest;
import org.mesohub.proto.v1.GetObjectRequest;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.Objects;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StatObjectRequest;

/** Serves {@code mesohub.v1.ObjectService}. */
public record ObjectCalls(NodeApi node, ObjectReadLimiter limiter) {

  public static Service of(ServiceContext context, NodeApi node, ObjectReadLimiter limiter) {
    var calls = new ObjectCalls(node, limiter);
    return context.service(Objects.getDescriptor().findServiceByName("ObjectService")).stream(
            "Put", Right.PUT, call -> ObjectPut.handle(node.calledBy(call.caller()), call))
        .serverStream("Get", Right.READ, GetObjectRequest.parser(), calls::get)
        .serverStream("Stat", Right.READ, StatObjectRequest.parser(), calls::stat)
        .serverStream("List", Right.READ, ListObjectsRequest.parser(), calls::list)
        .unary(
            "Delete",
            Right.DELETE,
            DeleteObjectRequest.parser(),
            (principal, request) ->
                node.calledBy(principal.caller())
                    .objects()
                    .delete(request.getId())
                    .map(ObjectResponses::info))
        .build();
  }

  /** Returns the object API for a read with a staleness bound and a federation scope. */
  private ObjectApi reading(Call call, long maxStalenessMillis, Scope scope) {
    Duration staleness = CallContexts.staleness(maxStalenessMillis);
    return (staleness.isZero() ? node : node.allowing(staleness))
        .calledBy(call.caller())
        .reaching(ReadCalls.reach(call, scope))
        .objects();
  }

  private void stat(Call call, StatObjectRequest request) {
    reading(call, request.getMaxStalenessMs(), request.getScope())
        .stat(request.getId())
        .map(ObjectResponses::info)
        .onComplete(call::end, call::fail);
  }

  private void get(Call call, GetObjectRequest request) {
    limiter.open(
        call,
        0,
        () ->
            reading(call, request.getMaxStalenessMs(), request.getScope())
                .get(request.getId(), request.getFrom(), request.getTo()),
        ObjectApi.Reading::close,
        reading -> {
          call.write(ObjectResponses.object(reading.object()));
          Outbound.pumpEach(call, reading::next, ObjectResponses::data);
        },
        call::fail);
  }

  private void list(Call call, ListObjectsRequest request) {
    reading(call, request.getMaxStalenessMs(), request.getScope())
        .list(ObjectResponses.filter(request))
        .onComplete(listing -> ObjectResponses.write(call, listing), call::fail);
  }
}
