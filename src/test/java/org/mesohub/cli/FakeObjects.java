package org.mesohub.cli;

import static org.mesohub.support.rpc.ServiceTable.served;

import com.google.protobuf.ByteString;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServerResponse;
import io.vertx.grpc.server.Service;
import io.vertx.grpc.server.StatusException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.mesohub.proto.v1.DeleteObjectRequest;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.Objects;
import org.mesohub.proto.v1.PutObjectRequest;
import org.mesohub.proto.v1.PutObjectResponse;
import org.mesohub.support.rpc.ServiceTable;

/** Objects of a node that answers what a test tells it to. */
public final class FakeObjects {
  public final Map<String, ByteString> stored = new ConcurrentHashMap<>();

  /** Run when all bytes of an object have come and it is not there yet. */
  public volatile Runnable beforeCommit = () -> {};

  Service service() {
    return new ServiceTable(Objects.getDescriptor().findServiceByName("ObjectService"))
        .bind(
            served(ObjectServiceGrpcClient.Put, PutObjectRequest.getDefaultInstance()),
            call -> put(call, call.response()))
        .bind(
            served(ObjectServiceGrpcClient.Delete, DeleteObjectRequest.getDefaultInstance()),
            call -> call.handler(request -> call.response().end(delete(request))));
  }

  private void put(ReadStream<PutObjectRequest> in, WriteStream<PutObjectResponse> out) {
    var id = new String[1];
    var bytes = new ByteString[] {ByteString.EMPTY};
    in.exceptionHandler(gone -> {});
    in.handler(part -> {
      if (part.hasHeader()) {
        id[0] = part.getHeader().getId();
        out.write(PutObjectResponse.getDefaultInstance());
      } else if (part.hasData()) {
        bytes[0] = bytes[0].concat(part.getData());
      } else {
        commit(id[0], bytes[0], out);
      }
    });
  }

  private void commit(String id, ByteString bytes, WriteStream<PutObjectResponse> out) {
    beforeCommit.run();
    if (stored.putIfAbsent(id, bytes) != null) {
      ((GrpcServerResponse<?, ?>) out)
          .fail(new StatusException(GrpcStatus.ALREADY_EXISTS, "exists with different content"));
      return;
    }
    var object = ObjectInfo.newBuilder().setId(id).setSize(bytes.size());
    out.end(PutObjectResponse.newBuilder().setObject(object).build());
  }

  private ObjectInfo delete(DeleteObjectRequest request) {
    stored.remove(request.getId());
    return ObjectInfo.newBuilder().setId(request.getId()).build();
  }
}
