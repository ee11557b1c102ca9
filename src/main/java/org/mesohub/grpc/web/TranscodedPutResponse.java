package org.mesohub.grpc.web;

import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.grpc.common.GrpcStatus;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.grpc.StatusText;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.wire.GrpcDeframer;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.PutResponse;

/** Collects the response of a gRPC put, for a subclass to report over HTTP. */
abstract class TranscodedPutResponse extends TranscodedResponse {
  /** The setting that every reader names in its INVALID error for oversized input. */
  private static final String SIZE_LIMIT_KEY = "limits.putBytesMax";

  /** The one message of the response, with its prefix. */
  private final Buffer message = Buffer.buffer();

  TranscodedPutResponse(HttpServerRequest request) {
    super(request);
  }

  abstract void report(PutResponse done);

  abstract void fail(GrpcStatus status, String text, @Nullable Notice notice, boolean tooLarge);

  @Override
  final Future<Void> messages(Buffer bytes) {
    message.appendBuffer(bytes);
    return Future.succeededFuture();
  }

  /** The status depends on the report, so nothing is sent before the end. */
  @Override
  final void begin(HttpServerResponse response, @Nullable String status) {}

  @Override
  final Future<Void> end(HttpServerResponse response, MultiMap trailers, boolean trailersOnly) {
    GrpcStatus status = RawStatus.parse(trailers.get(RawStatus.STATUS));
    if (status == GrpcStatus.OK) {
      byte[] payload = message.getBytes(GrpcDeframer.PREFIX_BYTES, message.length());
      report(parse(payload));
    } else {
      String text = StatusText.decoded(trailers.get(RawStatus.MESSAGE));
      Notice notice = NoticeCodec.ofTrailer(trailers.get(NoticeCodec.TRAILER));
      fail(
          status, text, notice, trailers.contains(Call.TOO_LARGE) || text.contains(SIZE_LIMIT_KEY));
    }
    return Future.succeededFuture();
  }

  /** The put has been carried out, so the limits of requests must not withhold its report. */
  private static PutResponse parse(byte[] payload) {
    try {
      return PutResponse.parseFrom(payload);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the report of a put cannot be read", e);
    }
  }
}
