package org.mesohub.cli.write;

import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.RequestStream;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;

/**
 * One attempt at sending one file as one put. Runs on a thread that may block.
 *
 * @param sent told the size of each piece once it is on the wire
 */
public record PutUpload(NodeClient client, LongConsumer sent) {
  /** Big enough to make per-message costs vanish, small enough to share the connection fairly. */
  private static final int PIECE_BYTES = 256 << 10;

  private static final long FILL_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  /**
   * Pieces handed to the connection but not yet on the wire: 4 MiB, the size of the stream's
   * window.
   */
  static final int PIECES_IN_FLIGHT_MAX = 16;

  /**
   * The node commits a long put after its last byte; that may take this many times the usual
   * silence: a quarter of an hour for 10 GB on a busy machine. A node that dies is noticed by its
   * connection.
   */
  private static final int ANSWER_PATIENCE_FACTOR = 60;

  /**
   * Sends the header and the stream, gives the node's answer.
   *
   * @throws CliException when the stream cannot be read; the put is cancelled
   */
  public PutResponse send(PutHeader header, InputStream in) {
    var request = client.begin(ObservationServiceGrpcClient.Put);
    CompletableFuture<PutResponse> answer =
        client.answer(request).toCompletionStage().toCompletableFuture();
    try (var pieces = new RequestStream<>(client, request, answer, PIECES_IN_FLIGHT_MAX)) {
      request.write(PutRequest.newBuilder().setHeader(header).build());
      if (pump(in, pieces, sent)) {
        pieces.end();
      }
      return pieces.answer(patience(client));
    } catch (IOException e) {
      throw CliException.usage("cannot be read: " + e.getMessage());
    }
  }

  /** The longest wait for a response after the last byte. */
  static Duration patience(NodeClient client) {
    return client.silenceMax().multipliedBy(ANSWER_PATIENCE_FACTOR);
  }

  /** A full piece, or less from a slow stream so that the node does not find the put idle. */
  private static byte[] nextPiece(InputStream in) throws IOException {
    byte[] piece = new byte[PIECE_BYTES];
    int length = 0;
    long start = System.nanoTime();
    do {
      int n = in.read(piece, length, PIECE_BYTES - length);
      if (n < 0) {
        break;
      }
      length += n;
    } while (length < PIECE_BYTES && System.nanoTime() - start < FILL_NANOS_MAX);
    return length == PIECE_BYTES ? piece : Arrays.copyOf(piece, length);
  }

  /** Sends all pieces; false if the call has ended before. */
  static boolean pump(InputStream in, RequestStream<PutRequest, ?> pieces, LongConsumer sent)
      throws IOException {
    while (true) {
      byte[] piece = nextPiece(in);
      if (piece.length == 0) {
        return true;
      }
      PutRequest message =
          PutRequest.newBuilder().setData(UnsafeByteOperations.unsafeWrap(piece)).build();
      if (!pieces.send(message, () -> sent.accept(piece.length))) {
        return false;
      }
    }
  }
}
