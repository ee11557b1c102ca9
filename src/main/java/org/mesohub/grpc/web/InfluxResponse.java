package org.mesohub.grpc.web;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.common.GrpcStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FieldNames;
import org.mesohub.grpc.InfluxState;
import org.mesohub.observation.ClockReading;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.Preview;
import org.mesohub.proto.v1.PutResponse;

/**
 * Transcodes the response of a gRPC put to that of InfluxDB's write API. Telegraf's output for
 * version 2 repeats a batch after 401, 403, 429 and 5xx, halves it after 413, and drops it after
 * any other error.
 */
final class InfluxResponse extends TranscodedPutResponse {
  private static final int REJECTS_SHOWN_MAX = 5;

  private final UploadBody body;
  private final InfluxReply reply;
  private final InfluxState state;
  private final String network;

  InfluxResponse(
      HttpServerRequest request,
      UploadBody body,
      InfluxReply reply,
      InfluxState state,
      String network) {
    super(request);
    this.body = body;
    this.reply = reply;
    this.state = state;
    this.network = network;
  }

  @Override
  void fail(GrpcStatus status, String text, @Nullable Notice notice, boolean tooLarge) {
    switch (status) {
      case INVALID_ARGUMENT -> invalid(text, tooLarge);
      case UNKNOWN ->
          reply.error(504, "the lines may or may not have been stored: send them again");
      case ABORTED -> reply.error(503, text);
      default -> reply.error(JsonResponse.httpStatus(status), text);
    }
  }

  private void invalid(String text, boolean tooLarge) {
    if (body.isEmpty()) {
      reply.noContent(""); // clients test their credentials with an empty write
    } else {
      reply.error(tooLarge ? 413 : 400, text);
    }
  }

  /** A sender has none of the options that the warning names for files. */
  private String asked(Preview.Question question) {
    return FieldNames.asked(
        network,
        question.getColumn(),
        question.getReason(),
        question.getProposal(),
        question.getChoicesList().stream().map(Preview.Choice::getValue).toList());
  }

  @Override
  void report(PutResponse done) {
    List<String> warnings = new ArrayList<>(done.getWarningsList());
    for (Preview.Question question : done.getQuestionsList()) {
      if (!question.getColumn().isEmpty()) {
        warnings.replaceAll(text -> text.startsWith(question.getReason()) ? asked(question) : text);
      }
    }
    warnings.forEach(text -> state.log(network, text));
    if (done.getRejected() + done.getRejectedCells() == 0) {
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
    if (done.getFirstRejectsList().stream()
        .anyMatch(reject -> reject.getReason().equals(ClockReading.NO_TIME))) {
      // The fault is the node's, so the sender must keep the lines. Resent ones store nothing new.
      reply.error(503, reasons);
    } else if (done.getStored() + done.getUnchanged() + done.getCorrected() == 0) {
      reply.error(400, reasons);
    } else {
      reply.partial(
          "partial write: %s dropped=%d"
              .formatted(reasons, done.getRejected() + done.getRejectedCells()));
    }
  }
}
