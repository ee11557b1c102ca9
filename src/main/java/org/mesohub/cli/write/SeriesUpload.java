package org.mesohub.cli.write;

import io.vertx.grpc.client.GrpcClientResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.RequestStream;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.grpc.StatusText;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;

/** One {@code PutFiles} call, which sends files without waiting for their responses. Blocks. */
final class SeriesUpload {
  /** A file of the series. */
  interface Input {
    Path path();

    PutHeader header();

    /** Receives the response, in the order of the files and on the calling thread. */
    void stored(PutResponse response);
  }

  /**
   * How far a call came.
   *
   * @param stored leading files that have their response
   * @param inDoubt files after these that may have been stored
   */
  record Result(int stored, int inDoubt) {}

  private final NodeClient client;
  private final List<? extends Input> files;

  /** An empty one marks the end of the call. */
  private final LinkedBlockingQueue<Optional<PutResponse>> responses = new LinkedBlockingQueue<>();

  /** Completes when the call has ended, with whether the files without response are not stored. */
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private int sent;
  private int stored;

  private SeriesUpload(NodeClient client, List<? extends Input> files) {
    this.client = client;
    this.files = files;
  }

  /** Reports no failure: an ordinary put of the first file without a response does that. */
  static Result send(NodeClient client, List<? extends Input> files) {
    var upload = new SeriesUpload(client, files);
    boolean certain;
    try {
      certain = upload.run();
    } catch (CallException | IOException e) {
      certain = false;
    }
    upload.deliverArrived();
    return new Result(upload.stored, certain ? 0 : Math.max(0, upload.sent - upload.stored));
  }

  private boolean run() throws IOException {
    var request = client.begin(ObservationServiceGrpcClient.PutFiles);
    request.response().onComplete(this::listen, failure -> end(false));
    try (var stream = new RequestStream<>(client, request, ended, PutUpload.PIECES_IN_FLIGHT_MAX)) {
      for (Input file : files) {
        if (!send(file, stream)) {
          break;
        }
        deliverArrived();
      }
      stream.end();
      for (PutResponse next = await(); next != null; next = await()) {
        files.get(stored++).stored(next);
      }
      return ended.join();
    } finally {
      request.cancel(); // a call that the node has failed is still open on this side
    }
  }

  /** False if the call is over or the file cannot be opened. */
  private boolean send(Input file, RequestStream<PutRequest, Boolean> stream) throws IOException {
    PutRequest header;
    InputStream opened;
    try {
      header = PutRequest.newBuilder().setHeader(file.header()).build();
      opened = Files.newInputStream(file.path());
    } catch (IOException e) {
      return false;
    }
    try (InputStream in = opened) {
      sent++;
      return stream.send(header, () -> {}) && PutUpload.pump(in, stream, bytes -> {});
    }
  }

  private void listen(GrpcClientResponse<PutRequest, PutResponse> response) {
    response.handler(message -> responses.add(Optional.of(message)));
    response.exceptionHandler(e -> end(false));
    response.endHandler(last -> {
      CallException failure = client.failure(response);

      end(
          failure == null
              || failure.isCallerRefused()
              || response.headers().contains(StatusText.FAILED_FILE)
              || response.trailers().contains(StatusText.FAILED_FILE));
    });
  }

  private void end(boolean certain) {
    if (ended.complete(certain)) {
      responses.add(Optional.empty());
    }
  }

  private void deliverArrived() {
    while (Optional.ofNullable(responses.peek()).flatMap(next -> next).isPresent()) {
      files.get(stored++).stored(responses.remove().orElseThrow());
    }
  }

  /** The next response; null at the end of the call. */
  private @Nullable PutResponse await() {
    try {
      Optional<PutResponse> next =
          responses.poll(PutUpload.patience(client).toMillis(), TimeUnit.MILLISECONDS);
      if (next == null) {
        throw CallException.lost("no response from " + client.node());
      }
      return next.orElse(null);
    } catch (InterruptedException e) {
      throw CliException.interrupted();
    }
  }
}
