package org.mesohub.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.proto.v1.DeleteObjectRequest;
import org.mesohub.proto.v1.GetObjectRequest;
import org.mesohub.proto.v1.GetObjectResponse;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.PutObjectCommit;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.proto.v1.PutObjectRequest;
import org.mesohub.proto.v1.PutObjectResponse;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.TreeHash;

/** Objects through the port of a node in tests. */
public record ObjectClient(NodeFixture node) {
  private static final int PIECE = 300_000;

  public static PutObjectRequest header(String id, String token) {
    return PutObjectRequest.newBuilder()
        .setHeader(PutObjectHeader.newBuilder().setId(id).setToken(token).setTimeUs(0))
        .build();
  }

  public static PutObjectRequest data(byte[] bytes, int from, int to) {
    return PutObjectRequest.newBuilder()
        .setData(UnsafeByteOperations.unsafeWrap(bytes, from, to - from))
        .build();
  }

  public static PutObjectRequest commit(byte[] bytes) {
    return PutObjectRequest.newBuilder()
        .setCommit(
            PutObjectCommit.newBuilder().setTreeHash(ByteString.copyFrom(hash(bytes).hash())))
        .build();
  }

  public static ChunkId hash(byte[] bytes) {
    var hash = new TreeHash();
    for (int at = 0; at < Math.max(1, bytes.length); at += TreeHash.BLOCK_BYTES) {
      int to = Math.min(bytes.length, at + TreeHash.BLOCK_BYTES);
      hash.add(ChunkId.of(java.util.Arrays.copyOfRange(bytes, at, to)));
    }
    return hash.hash();
  }

  /** Puts from where the node says. */
  public PutObjectResponse put(String id, String token, byte[] bytes) {
    var talk = node.talk(ObjectServiceGrpcClient.Put);
    talk.send(header(id, token));
    PutObjectResponse answer = talk.next();
    if (answer.hasObject()) {
      return answer;
    }
    for (int at = (int) answer.getDurable(); at < bytes.length; at += PIECE) {
      talk.send(data(bytes, at, Math.min(bytes.length, at + PIECE)));
    }
    talk.send(commit(bytes));
    do {
      answer = talk.next();
    } while (!answer.hasObject());
    return answer;
  }

  /**
   * Puts some of the bytes and breaks off, once the node has told that so many are durable.
   *
   * @return what it told last
   */
  public long putPart(String id, String token, byte[] bytes, int count, long durable) {
    var talk = node.talk(ObjectServiceGrpcClient.Put);
    talk.send(header(id, token));
    long told = talk.next().getDurable();
    for (int at = (int) told; at < count; at += PIECE) {
      talk.send(data(bytes, at, Math.min(count, at + PIECE)));
    }
    while (told < durable) {
      // A node reports a failed save, as after an election, only in response to another message.
      told = talk.next(() -> talk.send(data(bytes, 0, 0))).getDurable();
    }
    talk.cancel();
    return told;
  }

  public byte[] get(String id, long from, long to) {
    var bytes = new ByteArrayOutputStream();
    GetObjectRequest request =
        GetObjectRequest.newBuilder().setId(id).setFrom(from).setTo(to).build();
    for (GetObjectResponse part :
        NodeFixture.await(node.call(ObjectServiceGrpcClient.Get, List.of(request)))) {
      bytes.writeBytes(part.getData().toByteArray());
    }
    return bytes.toByteArray();
  }

  public List<String> list(ListObjectsRequest.Builder request) {
    List<String> ids = new ArrayList<>();
    NodeFixture.await(node.call(ObjectServiceGrpcClient.List, List.of(request.build())))
        .forEach(some -> some.getObjectsList().forEach(object -> ids.add(object.getId())));
    return ids;
  }

  public ObjectInfo delete(String id) {
    return NodeFixture.await(
            node.call(
                ObjectServiceGrpcClient.Delete,
                List.of(DeleteObjectRequest.newBuilder().setId(id).build())))
        .get(0);
  }
}
