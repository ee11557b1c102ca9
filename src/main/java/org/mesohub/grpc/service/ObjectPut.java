package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Inbound;
import org.mesohub.grpc.wire.MessageBytes;
import org.mesohub.proto.v1.PutObjectCommit;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.proto.v1.PutObjectRequest;
import org.mesohub.proto.v1.PutObjectResponse;
import org.mesohub.storage.segment.object.TreeHash;

/** One {@code Put} of an object: a header, its bytes, a commit. */
final class ObjectPut {
  private final NodeApi node;
  private final Call call;
  private ObjectApi.@Nullable Upload upload;
  private boolean committed;

  private ObjectPut(NodeApi node, Call call) {
    this.node = node;
    this.call = call;
  }

  static void handle(NodeApi node, Call call) {
    var put = new ObjectPut(node, call);
    Inbound.feed(call, put::message, put::finish);
  }

  private Future<Void> message(MessageBytes bytes) {
    MessageBytes data = bytes.onlyField(PutObjectRequest.DATA_FIELD_NUMBER);
    if (data != null) {
      return data(data);
    }
    PutObjectRequest request = call.parse(PutObjectRequest.parser(), bytes);
    return switch (request.getPartCase()) {
      case HEADER -> header(request.getHeader());
      case DATA -> data(MessageBytes.of(request.getData().toByteArray()));
      case COMMIT -> commit(request.getCommit());
      case PART_NOT_SET -> throw invalid("a message must contain a header, data or a commit");
    };
  }

  private Future<Void> header(PutObjectHeader header) {
    if (upload != null) {
      throw invalid("header: sent twice; send it once, as the first message");
    }
    return node.objects()
        .put(ObjectResponses.uploadRequest(header, call.caller()))
        .map(this::opened);
  }

  private @Nullable Void opened(ObjectApi.Upload opened) {
    upload = opened;
    call.cleanup(opened::close);
    ObjectApi.Stored existing = opened.there();
    if (existing != null) {
      stored(existing);
      return null;
    }
    durable(opened.durable());
    opened.onDurable(this::durable);
    return null;
  }

  private void durable(long bytes) {
    call.write(PutObjectResponse.newBuilder().setDurable(bytes).build());
  }

  private void stored(ObjectApi.Stored stored) {
    committed = true;
    call.end(
        PutObjectResponse.newBuilder()
            .setDurable(stored.object().size())
            .setObject(ObjectResponses.info(stored.object()))
            .setUnchanged(stored.unchanged())
            .build());
  }

  private Future<Void> data(MessageBytes data) {
    if (data.length() > TreeHash.BLOCK_BYTES) {
      throw invalid(
          "data: " + data.length() + " bytes in one message, at most " + TreeHash.BLOCK_BYTES);
    }
    return open().bytes(data.array(), data.from(), data.length());
  }

  private ObjectApi.Upload open() {
    if (upload == null) {
      throw invalid("the first message of a put must be the header");
    }
    if (committed) {
      throw invalid("no message may follow the commit");
    }
    return upload;
  }

  private Future<Void> commit(PutObjectCommit commit) {
    ObjectApi.Upload open = open();
    committed = true;
    return open.commit(ObjectResponses.hash("commit.tree_hash", commit.getTreeHash()))
        .map(stored -> {
          stored(stored);
          return null;
        });
  }

  private void finish() {
    if (!committed) {
      throw invalid(
          "the stream ended without a commit, so the object was not stored; put again with the"
              + " same token to resume the upload");
    }
  }
}
