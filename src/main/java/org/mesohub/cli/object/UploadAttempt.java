package org.mesohub.cli.object;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.vertx.grpc.client.GrpcClientResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.RequestStream;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.PutObjectCommit;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.proto.v1.PutObjectRequest;
import org.mesohub.proto.v1.PutObjectResponse;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.TreeHash;

/**
 * One attempt at a resumable object upload: requests the offset to resume from, hashes the bytes
 * before it and sends the rest. Runs on a thread that may block.
 */
public final class UploadAttempt {
  private static final int PIECE_BYTES = 256 << 10;

  /** Pieces handed to the connection but not yet on the wire: the size of the stream's window. */
  private static final int PIECES_IN_FLIGHT_MAX = 16;

  /** The last blocks may wait for a slow disk; as many times the usual silence. */
  private static final int ANSWER_PATIENCE_FACTOR = 5;

  private final NodeClient client;
  private final LongConsumer done;

  /** The answer to the header, and the last one. */
  private final CompletableFuture<PutObjectResponse> begun = new CompletableFuture<>();

  private final CompletableFuture<PutObjectResponse> stored = new CompletableFuture<>();

  /** Bytes that the node has said to be durable. */
  private volatile long durable;

  /**
   * @param done told how many bytes more need not be sent any more
   */
  public UploadAttempt(NodeClient client, LongConsumer done) {
    this.client = client;
    this.done = done;
  }

  /** Bytes that need not be sent again, whatever becomes of this attempt. */
  long durable() {
    return durable;
  }

  /**
   * Sends the header and what is lacking of the stream; gives the node's last answer.
   *
   * @throws CliException when the stream cannot be read; the upload is left as it is
   */
  public PutObjectResponse send(PutObjectHeader header, InputStream in) {
    var request = client.begin(ObjectServiceGrpcClient.Put);
    request.response().onComplete(this::answered, this::failed);
    try (var pieces = new RequestStream<>(client, request, stored, PIECES_IN_FLIGHT_MAX)) {
      request.write(PutObjectRequest.newBuilder().setHeader(header).build());
      PutObjectResponse first =
          NodeClient.await(begun, client.silenceMax(), () -> client.node().toString());
      if (first.hasObject()) {
        done.accept(first.getObject().getSize());
        return first;
      }
      pump(in, pieces, first.getDurable());
      return pieces.answer(client.silenceMax().multipliedBy(ANSWER_PATIENCE_FACTOR));
    } catch (IOException e) {
      throw CliException.usage("cannot be read: " + e.getMessage());
    }
  }

  private void answered(GrpcClientResponse<PutObjectRequest, PutObjectResponse> response) {
    response.handler(message -> {
      durable = message.getDurable();
      begun.complete(message);
      if (message.hasObject()) {
        stored.complete(message);
      }
    });
    response.exceptionHandler(this::failed);
    response.endHandler(end -> {
      CallException failure = client.failure(response);
      failed(
          failure == null
              ? CallException.lost("the node ended the call without a response")
              : failure);
    });
  }

  private void failed(Throwable why) {
    CallException failure = client.lost(why);
    begun.completeExceptionally(failure);
    stored.completeExceptionally(failure);
  }

  /** Sends what follows the bytes that are durable, or what fits before the answer came. */
  private void pump(
      InputStream in, RequestStream<PutObjectRequest, PutObjectResponse> pieces, long durable)
      throws IOException {
    var hash = new TreeHash();
    long at = 0;
    byte[] block;
    do {
      block = in.readNBytes(TreeHash.BLOCK_BYTES);
      if (block.length > 0 || at == 0) {
        hash.add(ChunkId.of(block));
      }
      if (at < durable) {
        done.accept(block.length);
      } else if (!send(block, pieces)) {
        return;
      }
      at += block.length;
    } while (block.length == TreeHash.BLOCK_BYTES);
    var commit = PutObjectCommit.newBuilder().setTreeHash(ByteString.copyFrom(hash.hash().hash()));
    pieces.send(PutObjectRequest.newBuilder().setCommit(commit).build(), () -> {});
    pieces.end();
  }

  private boolean send(byte[] block, RequestStream<PutObjectRequest, PutObjectResponse> pieces) {
    for (int from = 0; from < block.length; from += PIECE_BYTES) {
      int length = Math.min(PIECE_BYTES, block.length - from);
      var message =
          PutObjectRequest.newBuilder()
              .setData(UnsafeByteOperations.unsafeWrap(block, from, length));
      if (!pieces.send(message.build(), () -> done.accept(length))) {
        return false;
      }
    }
    return true;
  }
}
