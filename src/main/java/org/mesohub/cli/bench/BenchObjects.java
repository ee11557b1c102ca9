package org.mesohub.cli.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.proto.v1.GetObjectRequest;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.ListObjectsResponse;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.PutObjectCommit;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.proto.v1.PutObjectRequest;
import org.mesohub.proto.v1.PutObjectResponse;
import org.mesohub.proto.v1.Scope;
import org.mesohub.storage.segment.object.TreeHash;

/** Objects that a load test puts, all different, and those that it reads. */
final class BenchObjects {
  /** More only costs time at the start. */
  private static final int KNOWN_MAX = 20_000;

  private final int bytes;
  private final Random random;
  private final String folder;
  private final List<String> ids = new ArrayList<>();
  private long sequence;

  /**
   * @param bytes of each object that is put
   * @param folder beginning of their ids
   */
  BenchObjects(int bytes, long seed, String folder) {
    this.bytes = bytes;
    this.random = new Random(seed);
    this.folder = folder;
  }

  /** Finds out which objects there are to read; blocks. */
  void look(NodeClient client) {
    var all = ListObjectsRequest.newBuilder().setScope(Scope.SCOPE_LOCAL).build();
    try (var answer = ResponseReader.open(client, ObjectServiceGrpcClient.List, all)) {
      for (ListObjectsResponse some = answer.next();
          some != null && ids.size() < KNOWN_MAX;
          some = answer.next()) {
        some.getObjectsList().forEach(object -> ids.add(object.getId()));
      }
    }
  }

  boolean isEmpty() {
    return ids.isEmpty();
  }

  /** Puts another object; gives its bytes. */
  Future<Long> put(BenchCall call) {
    var content = new byte[bytes];
    random.nextBytes(content);
    String id = folder + "/" + sequence++;
    return call.<PutObjectRequest, PutObjectResponse>open(ObjectServiceGrpcClient.Put)
        .compose(request -> {
          Future<PutObjectResponse> stored = call.answer(request);
          request.write(
              PutObjectRequest.newBuilder()
                  .setHeader(PutObjectHeader.newBuilder().setId(id).setSize(bytes))
                  .build());
          for (int from = 0; from < bytes; from += TreeHash.BLOCK_BYTES) {
            ByteString piece =
                UnsafeByteOperations.unsafeWrap(
                    content, from, Math.min(TreeHash.BLOCK_BYTES, bytes - from));
            request.write(PutObjectRequest.newBuilder().setData(piece).build());
          }
          request.end(
              PutObjectRequest.newBuilder()
                  .setCommit(PutObjectCommit.getDefaultInstance())
                  .build());
          return stored;
        })
        .map(answer -> answer.getObject().getSize());
  }

  /** Reads an object to its end; gives its bytes. */
  Future<Long> get(BenchCall call, Random choice) {
    var request =
        GetObjectRequest.newBuilder()
            .setId(ids.get(choice.nextInt(ids.size())))
            .setScope(Scope.SCOPE_LOCAL)
            .build();
    return call.stream(ObjectServiceGrpcClient.Get, request, part -> (long) part.getData().size());
  }
}
