package org.mesohub.grpc.web;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.MessageJson;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.PutResponse;

/** Transcodes the response of a gRPC put to the status and the JSON report of an upload. */
final class UploadResponse extends TranscodedPutResponse {
  private static final String CURL_HINT =
      "the body has no line break, and curl -d removes them: use curl --data-binary @FILE";

  private final UploadOptions options;
  private final UploadBody body;
  private final UploadReply reply;

  UploadResponse(
      HttpServerRequest request, UploadOptions options, UploadBody body, UploadReply reply) {
    super(request);
    this.options = options;
    this.body = body;
    this.reply = reply;
  }

  @Override
  void report(PutResponse done) {
    JsonObject report = MessageJson.object(done);
    if (done.hasPreview() && !options.header().getPreview()) {
      var refusal = new JsonObject();
      refusal.put("error", withHint(done.getPreview().getRefusal()));
      refusal.put("questions", report.getValue("questions"));
      reply.send(400, refusal);
      return;
    }
    report.put("file", options.file());
    String error = error(done);
    if (error != null) {
      report.put("error", error);
    }
    reply.send(error == null ? 200 : 422, report);
  }

  /** Why a put that was carried out counts as failed; null if it does not. */
  private @Nullable String error(PutResponse done) {
    if (!done.getPreview().getRefusal().isEmpty()) {
      return done.getPreview().getRefusal();
    }
    long read = done.getStored() + done.getUnchanged() + done.getCorrected();
    if (read == 0 && body.isSingleLineForm()) {
      return "no row could be read; " + CURL_HINT;
    }
    if (read == 0 && done.getRejected() > 0) {
      return "no row could be read; firstRejects gives the causes";
    }
    if (options.strict() && done.getRejected() + done.getRejectedCells() > 0) {
      return "strict: rows or cells were rejected, and firstRejects gives the causes"
          + (options.header().getDryRun() ? "" : "; the others were stored");
    }
    return null;
  }

  @Override
  void fail(GrpcStatus status, String text, @Nullable Notice notice, boolean tooLarge) {
    switch (status) {
      case INVALID_ARGUMENT -> invalid(text, notice, tooLarge);
      case ALREADY_EXISTS ->
          reply.error(
              409,
              "this Idempotency-Key was used with another body; nothing was stored, use a new key");
      case FAILED_PRECONDITION ->
          reply.error(
              412,
              "this Idempotency-Key was used before and its outcome has expired; nothing was"
                  + " stored now: check what is stored, then use a new key");
      case UNKNOWN ->
          reply.error(
              504, text.replace("the same token", "the same body and the same Idempotency-Key"));
      default -> reply.error(JsonResponse.httpStatus(status), text, notice);
    }
  }

  private void invalid(String text, @Nullable Notice notice, boolean tooLarge) {
    if (tooLarge) {
      reply.error(413, text, notice);
    } else if (body.isEmpty()) {
      reply.error(400, "the body is empty: send the file, as in curl --data-binary @FILE URL");
    } else {
      reply.error(400, withHint(text), notice);
    }
  }

  private String withHint(String text) {
    return body.isSingleLineForm() ? CURL_HINT + "\n" + text : text;
  }
}
