package org.mesohub.grpc.web;

import static org.mesohub.grpc.wire.GrpcDeframer.PREFIX_BYTES;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.Refusal;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.api.admission.SendBudget.Charge;
import org.mesohub.grpc.StatusText;
import org.mesohub.grpc.call.JsonResponseHandler;
import org.mesohub.grpc.call.LeaderMethod;
import org.mesohub.grpc.call.PeerFailures;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.wire.GrpcDeframer;
import org.mesohub.http.Completeness;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.QueryResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transcodes a gRPC response to JSON lines: one for each message and each row, or one for a
 * failure. Lines are encoded on workers, no faster than the client reads them. The conversion is
 * charged to the send budget from the first byte of a message until its last line is sent.
 */
public final class JsonResponse extends TranscodedResponse implements JsonResponseHandler {
  static final JsonFormat.Printer PRINTER = JsonFormat.printer().omittingInsignificantWhitespace();

  /** Estimated memory for each byte of a message: its copies and its decoded form. */
  private static final int DECODED_FACTOR = 6;

  /** Estimated heap and direct memory of the JSON lines in flight, for each byte of a message. */
  private static final int TEXT_FACTOR = 16;

  private static final long TEXT_BYTES_MAX = 2L * RowLines.PIECE_BYTES;

  /** Methods that send a header, and rows or their end right after it. */
  private static final Set<String> METHODS_WITH_HEADER =
      Set.of("mesohub.v1.ObservationService.Query", "mesohub.v1.ObservationService.Latest");

  private static final Logger LOG = LoggerFactory.getLogger(JsonResponse.class);

  private final WorkerExecutor workers;
  private final MethodDescriptor method;
  private final Completeness completeness;
  private final GrpcDeframer deframer = new GrpcDeframer(Integer.MAX_VALUE);
  private final RowLines rows = new RowLines();
  private final SendBudget.Account account;

  /** The charges of the partially received message. */
  private final List<Charge> partial = new ArrayList<>();

  private long partialBytes;

  /** Whether something may have been stored, so that the response must not be rejected. */
  private final boolean reportsChange;

  private boolean headerNext;

  /**
   * The header message, held back until the first rows are admitted, so that their rejection can be
   * a status 429.
   */
  private byte @Nullable [] header;

  /** The next lines of a message, and the iterator over its remaining lines. */
  private record Piece(Buffer text, Iterator<Buffer> remaining) {
    static Piece of(Iterator<Buffer> lines) {
      return new Piece(lines.hasNext() ? lines.next() : Buffer.buffer(), lines);
    }
  }

  /**
   * @param account to be closed by the caller when the request ends
   */
  JsonResponse(
      HttpServerRequest request,
      MethodDescriptor method,
      SendBudget.Account account,
      WorkerExecutor workers,
      Completeness completeness) {
    super(request);
    this.completeness = completeness;
    this.account = account;
    this.reportsChange = LeaderMethod.changes(request.path());
    this.headerNext = METHODS_WITH_HEADER.contains(method.getFullName());
    this.workers = workers;
    this.method = method;
  }

  @Override
  Future<Void> messages(Buffer bytes) {
    var complete = new ArrayList<byte[]>(1);
    deframer.feed(bytes, message -> complete.add(message.getBytes(PREFIX_BYTES, message.length())));
    long longest = complete.stream().mapToLong(message -> message.length).max().orElse(0);
    long cost =
        (long) DECODED_FACTOR * bytes.length() + Math.min(TEXT_BYTES_MAX, TEXT_FACTOR * longest);
    if (!charge(cost)) {
      return reject(SendBudget.exhausted());
    }
    if (complete.isEmpty()) {
      return Future.succeededFuture();
    }
    List<Charge> charges = List.copyOf(partial);
    partial.clear();
    partialBytes = 0;
    Future<Void> sent = Future.succeededFuture();
    for (byte[] message : complete) {
      sent = sent.compose(before -> send(message));
    }
    return sent.andThen(done -> charges.forEach(account::remove));
  }

  private boolean charge(long bytes) {
    Charge charge = Charge.of(bytes);
    partial.add(charge);
    partialBytes += bytes;
    if (partialBytes <= SendBudget.EXEMPT_BYTES || reportsChange) {
      account.add(charge);
      return true;
    }
    return account.tryAdd(List.of(charge), hasBegun());
  }

  private Future<Void> reject(Exception failure) {
    Refusal refusal = Refusal.of(failure);
    deframer.close();
    account.close();
    abort(
        failure,
        response ->
            marked(response)
                .setStatusCode(refusal.httpStatus())
                .putHeader("content-type", "application/json")
                .putHeader("cache-control", "no-store")
                .putHeader("retry-after", "1")
                .end(error(refusal.text(), refusal.notice())));
    return Future.failedFuture(failure);
  }

  private HttpServerResponse marked(HttpServerResponse response) {
    if (!completeness.warning().isEmpty()) {
      response.putHeader(Completeness.WARNING, completeness.warning());
    }
    String missing = completeness.header();
    return missing.isEmpty() ? response : response.putHeader(Completeness.HEADER, missing);
  }

  private Future<Void> send(byte[] message) {
    try {
      completeness.check(PeerFailures.in(method, message));
    } catch (ApiException | InvalidProtocolBufferException e) {
      return reject(e);
    }
    if (headerNext) {
      headerNext = false;
      header = message;
      return Future.succeededFuture();
    }
    return flush(false).compose(before -> send(() -> Piece.of(lines(message))));
  }

  @Override
  Future<Void> flush(boolean failed) {
    byte[] held = header;
    header = null;
    return held == null || failed ? Future.succeededFuture() : send(() -> Piece.of(lines(held)));
  }

  private Future<Void> send(Callable<Piece> work) {
    return workers
        .executeBlocking(work, false)
        .onFailure(this::failed)
        .compose(piece ->
            send(piece.text)
                .compose(ignored ->
                    piece.remaining.hasNext()
                        ? send(() -> Piece.of(piece.remaining))
                        : Future.succeededFuture()));
  }

  private void failed(Throwable failure) {
    LOG.error("{} cannot be encoded as JSON", method.getFullName(), failure);
    reset();
  }

  private Iterator<Buffer> lines(byte[] message) throws InvalidProtocolBufferException {
    if (method.getOutputType().getFullName().equals(QueryResponse.getDescriptor().getFullName())) {
      return rows.of(message);
    }
    var read = DynamicMessage.parseFrom(method.getOutputType(), message);
    return List.of(Buffer.buffer(PRINTER.print(read) + "\n")).iterator();
  }

  @Override
  void begin(HttpServerResponse response, @Nullable String status) {
    boolean lines = method.isServerStreaming() && (status == null || status.equals("0"));
    marked(response)
        .setChunked(true)
        .setStatusCode(status == null ? 200 : httpStatus(RawStatus.parse(status)))
        .putHeader("content-type", lines ? "application/x-ndjson" : "application/json")
        .putHeader("cache-control", "no-store");
  }

  @Override
  Future<Void> end(HttpServerResponse response, MultiMap trailers, boolean trailersOnly) {
    if ("0".equals(trailers.get(RawStatus.STATUS))) {
      if (!completeness.header().isEmpty()) {
        response.putTrailer(Completeness.HEADER, completeness.header());
      }
      return response.end();
    }
    if (!trailersOnly) {
      reset();
      return Future.succeededFuture();
    }
    String text = StatusText.decoded(trailers.get(RawStatus.MESSAGE));
    return response.end(error(text, NoticeCodec.ofTrailer(trailers.get(NoticeCodec.TRAILER))));
  }

  public static Buffer error(String text) {
    return error(text, null);
  }

  static Buffer error(String text, @Nullable Notice notice) {
    var body = new JsonObject().put("error", text);
    if (notice != null) {
      body.put("notice", new JsonObject(NoticeCodec.json(notice)));
    }
    return body.toBuffer().appendString("\n");
  }

  /**
   * Maps a gRPC status to the HTTP status of the same failure on plain routes, as far as gRPC
   * distinguishes them.
   */
  static int httpStatus(GrpcStatus status) {
    return switch (status) {
      case OK -> 200;
      case INVALID_ARGUMENT, OUT_OF_RANGE -> 400;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND -> 404;
      case ALREADY_EXISTS, ABORTED -> 409;
      case FAILED_PRECONDITION -> 412;
      case RESOURCE_EXHAUSTED -> 429;
      case UNIMPLEMENTED -> 501;
      case UNAVAILABLE -> 503;
      case DEADLINE_EXCEEDED -> 504;
      default -> 500;
    };
  }
}
