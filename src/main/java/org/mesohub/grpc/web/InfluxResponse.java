package org.mesohub.grpc.web;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.grpc.common.GrpcStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.StatusText;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.proto.v1.PutResponse;

/**
 * Transcodes the response of a gRPC put to that of InfluxDB's write API. Telegraf repeats a batch
 * after 401, 403, 429 and 5xx, halves it after 413, and drops it after any other error.
 */
final class InfluxResponse extends TranscodedResponse {
  private static final int PREFIX_BYTES = 5;
  private static final int REJECTS_SHOWN_MAX = 5;

  private final UploadBody body;
  private final InfluxReply reply;
  private final Buffer message = Buffer.buffer();

  InfluxResponse(HttpServerRequest request, UploadBody body, InfluxReply reply) {
    super(request);
    this.body = body;
    this.reply = reply;
  }

  @Override
  Future<Void> messages(Buffer bytes) {
    message.appendBuffer(bytes);
    return Future.succeededFuture();
  }

  /** The status depends on the report, so nothing is sent before the end. */
  @Override
  void begin(HttpServerResponse response, @Nullable String status) {}

  @Override
  Future<Void> end(HttpServerResponse response, MultiMap trailers, boolean trailersOnly) {
    GrpcStatus status = RawStatus.parse(trailers.get(RawStatus.STATUS));
    String text = StatusText.decoded(trailers.get(RawStatus.MESSAGE));
    switch (status) {
      case OK ->
          report(
              Messages.parse(
                  PutResponse.parser(), message.getBytes(PREFIX_BYTES, message.length())));
      case INVALID_ARGUMENT -> invalid(text, trailers.contains(Call.TOO_LARGE));
      case UNKNOWN ->
          reply.error(504, "the lines may or may not have been stored: send them again");
      default -> reply.error(JsonResponse.httpStatus(status), text);
    }
    return Future.succeededFuture();
  }

  private void invalid(String text, boolean tooLarge) {
    if (body.isEmpty()) {
      reply.noContent(""); // clients test their credentials with an empty write
    } else {
      reply.error(tooLarge || text.contains("limits.putBytesMax") ? 413 : 400, text);
    }
  }

  private void report(PutResponse done) {
    if (done.getRejected() + done.getRejectedCells() == 0) {
      List<String> warnings = new ArrayList<>(done.getWarningsList());
      if (done.getCorrected() > 0) {
        warnings.add("stored rows that were changed: " + done.getCorrected());
      }
      reply.noContent(String.join("; ", warnings));
      return;
    }
    String reasons =
        done.getFirstRejectsList().stream()
            .limit(REJECTS_SHOWN_MAX)
            .map(reject -> "unable to parse line " + reject.getLine() + ": " + reject.getReason())
            .collect(Collectors.joining("; "));
    if (done.getStored() + done.getUnchanged() + done.getCorrected() == 0) {
      reply.error(400, reasons);
    } else {
      reply.partial(
          "partial write: %s dropped=%d"
              .formatted(reasons, done.getRejected() + done.getRejectedCells()));
    }
  }
}
