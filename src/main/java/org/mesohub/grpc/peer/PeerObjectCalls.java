package org.mesohub.grpc.peer;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.function.Supplier;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.FoundObject;
import org.mesohub.api.ObjectApi;
import org.mesohub.grpc.ObjectCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.ObjectReadLimiter;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.service.ObjectResponses;
import org.mesohub.proto.v1.RelayedObject;
import org.mesohub.proto.v1.RelayedObjects;

/** Serves other clusters' requests for objects and object lists. */
record PeerObjectCalls(FederationApi federation, ObjectReadLimiter turns) {
  void object(Call call, RelayedObject ask) {
    new PeerScope(call).requireAll("objects");
    org.mesohub.api.RelayedObject meant = ObjectCodec.read(ask);
    Supplier<Future<FoundObject>> find =
        () ->
            federation.object(
                meant,
                call.principal().authenticatedName(),
                Call.deadlineNanos(call.request().timeout()));
    if (meant.endBlock() > 0) {
      turns.open(
          call,
          meant.ticket().clusters(),
          find,
          PeerObjectCalls::close,
          found -> give(call, found),
          call::fail);
    } else { // what it is takes no room
      find.get()
          .onComplete(
              found -> {
                call.cleanup(() -> close(found));
                give(call, found);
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

  private static void give(Call call, FoundObject found) {
    ObjectApi.Blocks blocks = found.blocks();
    if (blocks == null) {
      call.write(ObjectCodec.none(found.peers()));
      call.end();
      return;
    }
    call.write(ObjectCodec.object(blocks.object()));
    Outbound.pumpLater(
        call,
        () ->
            blocks
                .next()
                .map(
                    part ->
                        part == null
                            ? null
                            : Buffer.buffer(ObjectCodec.write(part).toByteArray())));
  }

  void objects(Call call, RelayedObjects ask) {
    new PeerScope(call).requireAll("objects");
    federation
        .objects(
            ObjectCodec.read(ask),
            call.principal().authenticatedName(),
            Call.deadlineNanos(call.request().timeout()))
        .onComplete(listing -> ObjectResponses.write(call, listing), call::fail);
  }
}
