package org.mesohub.grpc.peer;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.FoundObject;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.routing.Digest;
import org.mesohub.grpc.ObjectCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.ObjectReadLimiter;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.service.ObjectResponses;
import org.mesohub.proto.v1.RelayedObject;
import org.mesohub.proto.v1.RelayedObjects;

/** Serves other clusters' requests for objects and object lists. */
record PeerObjectCalls(FederationApi federation, ObjectReadLimiter limiter) {
  void object(Call call, RelayedObject request) {
    new PeerScope(call).requireAll("objects");
    org.mesohub.api.RelayedObject decoded = ObjectCodec.read(request);
    PeerScope.endOnRevocation(call, federation, decoded.ticket().path(), List.of(Digest.OBJECTS));
    Supplier<Future<FoundObject>> find =
        () ->
            federation.object(
                decoded,
                call.principal().authenticatedName(),
                Call.deadlineNanos(call.request().timeout()));
    if (decoded.endBlock() > 0) {
      limiter.open(
          call,
          decoded.ticket().clusters(),
          find,
          PeerObjectCalls::close,
          found -> respond(call, found),
          call::fail);
    } else { // metadata alone needs no download slot
      find.get()
          .onComplete(
              found -> {
                call.cleanup(() -> close(found));
                respond(call, found);
              },
              call::fail);
    }
  }

  private static void close(FoundObject found) {
    ObjectApi.Blocks blocks = found.blocks();
    if (blocks != null) {
      blocks.close();
    }
  }

  private static void respond(Call call, FoundObject found) {
    ObjectApi.Blocks blocks = found.blocks();
    if (blocks == null) {
      call.write(ObjectCodec.none(found.peers()));
      call.end();
      return;
    }
    call.write(ObjectCodec.object(blocks.object()));
    Outbound.pumpEach(call, blocks::next, ObjectCodec::write);
  }

  void objects(Call call, RelayedObjects request) {
    new PeerScope(call).requireAll("objects");
    federation
        .objects(
            ObjectCodec.read(request),
            call.principal().authenticatedName(),
            Call.deadlineNanos(call.request().timeout()))
        .onComplete(listing -> ObjectResponses.write(call, listing), call::fail);
  }
}
