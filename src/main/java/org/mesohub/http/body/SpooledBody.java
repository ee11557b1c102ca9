package org.mesohub.http.body;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.ContextInternal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.http.Completeness;
import org.mesohub.http.PartialPolicy;
import org.mesohub.http.Responses;
import org.mesohub.http.spool.ByteRange;
import org.mesohub.http.spool.Spool;
import org.mesohub.http.spool.SpoolFile;

/**
 * A binary body that is written to the {@link Spool} first, so that it has a length, a strong ETag
 * and byte ranges.
 *
 * <p>Readers of Parquet fetch a file in several requests and send no validator, while rows may be
 * stored in between. A request that begins a read therefore pins the file for that client and URL;
 * the ranges that follow come from the same bytes, or fail. A body that does not fit into the spool
 * is streamed without a length. Confined to the request's event loop.
 */
final class SpooledBody implements BodySource {
  private static final Pattern TEXT =
      Pattern.compile("^text/|^application/[^;]*(json|javascript|\\bxml)");

  /** Smaller files are served from the result cache instead. */
  private static final long REUSED_BYTES_MIN = 4 << 20;

  private enum State {
    NEW,
    WRITING,
    SENDING,
    OVERFLOWED
  }

  /**
   * @param reader identifies the client and the URL
   * @param content identifies the bytes; empty when they may differ each time
   */
  record Keys(String caller, String reader, String content) {}

  private final Context context;
  private final HttpServerRequest request;
  private final Spool spool;
  private final Keys keys;
  private final BodySource source;
  private final boolean continuesRead;
  private final String pinned;
  private final Map<String, String> headers = new LinkedHashMap<>();
  private State state = State.NEW;
  private int status = 200;
  private @Nullable SpoolFile file;
  private @Nullable Buffer unspooled;
  private long offset;
  private long end;
  private boolean closed;

  /** The file is released only when this work on it has ended. */
  private Future<?> io = Future.succeededFuture();

  SpooledBody(
      Context context, HttpServerRequest request, Spool spool, Keys keys, BodySource source) {
    this.context = context;
    this.request = request;
    this.spool = spool;
    this.keys = keys;
    this.source = source;
    this.continuesRead = ByteRange.continuesRead(range());
    boolean validates =
        request.headers().contains("if-range") || request.headers().contains("if-match");
    this.pinned = continuesRead && !validates ? spool.tagOf(keys.reader) : "";
  }

  /** A client that asks for trailers gets a stream: HTTP/1.1 cannot send them after a length. */
  static boolean applies(HttpServerRequest request, String mediaType) {
    return !TEXT.matcher(mediaType).find()
        && (Responses.isHead(request)
            || request.headers().contains("range")
            || !PartialPolicy.readsTrailers(request));
  }

  private @Nullable String range() {
    return Responses.isHead(request) ? null : request.getHeader("range");
  }

  @Override
  public Future<@Nullable Buffer> next() {
    return switch (state) {
      case NEW -> start();
      case WRITING -> spoolNext();
      case SENDING -> offset < end ? read() : Future.succeededFuture(null);
      case OVERFLOWED -> offset < end ? read() : rest();
    };
  }

  private Future<@Nullable Buffer> start() {
    String current = spool.tagOf(keys.content);
    if (!current.isEmpty() && matches("if-none-match", current)) {
      pin(current);
      headers.put("etag", current);
      source.close();
      status = 304;
      state = State.SENDING;
      return next();
    }
    SpoolFile found = spool.open(pinned.isEmpty() ? current : pinned);
    if (found != null && (continuesRead || found.length() >= REUSED_BYTES_MIN)) {
      return send(found);
    }
    if (found != null) {
      spool.release(found);
    }
    state = State.WRITING;
    return next();
  }

  private Future<@Nullable Buffer> spoolNext() {
    Promise<@Nullable Buffer> pulled = ((ContextInternal) context).promise();
    source.next().onComplete(pulled);
    return pulled
        .future()
        .compose(
            bytes -> bytes == null ? seal(true) : write(bytes),
            failure -> failure instanceof Truncated ? seal(false) : Future.failedFuture(failure));
  }

  private Future<@Nullable Buffer> write(Buffer bytes) {
    if (closed || bytes.length() == 0) {
      return Future.succeededFuture(Buffer.buffer());
    }
    return blocking(
            () -> {
              if (file == null) {
                file = spool.create(keys.caller);
              }
              return file != null && spool.append(file, bytes.getBytes());
            })
        .map(written -> {
          if (!written) {
            overflow(bytes);
          }
          return Buffer.buffer();
        });
  }

  private void overflow(Buffer bytes) {
    end = file == null ? 0 : file.length();
    if (continuesRead) {
      throw end + bytes.length() > spool.fileBytesMax()
          ? new ApiException(
              ApiException.Reason.TOO_LARGE,
              "Range: this file has more than %,d bytes; download it without Range, request fewer rows, or raise http.spool"
                  .formatted(spool.fileBytesMax()))
          : ApiException.overloaded(
              "Range: no disk space for this file now; download it without Range or try again"
                  + " later");
    }
    state = State.OVERFLOWED;
    unspooled = bytes;
    headers.put("accept-ranges", "none");
    headers.put("trailer", ResponseMetadata.TRAILERS);
  }

  private Future<@Nullable Buffer> rest() {
    releaseFile();
    Buffer first = unspooled;
    unspooled = null;
    return first == null ? source.next() : Future.succeededFuture(first);
  }

  private Future<@Nullable Buffer> seal(boolean reusable) {
    SpoolFile written = file;
    if (closed || written == null) {
      return Future.succeededFuture(null);
    }
    SpoolFile sealed = spool.seal(written, source.trailers());
    if (reusable && !keys.content.isEmpty()) {
      spool.remember(keys.content, sealed.tag());
    }
    return send(sealed);
  }

  private Future<@Nullable Buffer> send(SpoolFile sealedFile) {
    file = sealedFile;
    source.close();
    state = State.SENDING;
    String tag = sealedFile.tag();
    if ((!pinned.isEmpty() && !pinned.equals(tag))
        || (request.headers().contains("if-match") && !matches("if-match", tag))) {
      // The reason that maps to 412.
      throw new ApiException(
          ApiException.Reason.TOKEN_EXPIRED,
          "this file has changed since the read began; open it again, or download it without"
              + " Range");
    }
    pin(tag);
    sealedFile
        .headers()
        .forEach((name, value) -> headers.put(name, ResponseMetadata.headerValue(value)));
    headers.put("etag", tag);
    headers.put("accept-ranges", "bytes");
    if (incomplete().isEmpty() && matches("if-none-match", tag)) {
      status = 304;
    } else {
      selectRange(sealedFile);
    }
    return next();
  }

  private void pin(String tag) {
    if (!continuesRead) {
      spool.remember(keys.reader, tag);
    }
  }

  private void selectRange(SpoolFile sealedFile) {
    String condition = request.getHeader("if-range");
    ByteRange range =
        condition == null || condition.equals(sealedFile.tag())
            ? ByteRange.parse(range(), sealedFile.length())
            : null;
    end = sealedFile.length();
    if (range != null) {
      status = range.isSatisfiable() ? 206 : 416;
      headers.put("content-range", range.contentRange(sealedFile.length()));
      end = range.to();
      offset = Math.min(range.from(), end);
    }
    headers.put("content-length", Long.toString(end - offset));
  }

  private boolean matches(String header, String tag) {
    String tags = request.getHeader(header);
    return tags != null && (tags.equals("*") || tags.contains(tag));
  }

  private Future<@Nullable Buffer> read() {
    SpoolFile from = Objects.requireNonNull(file);
    long at = offset;
    int count = (int) Math.min(PART_BYTES, end - at);
    offset += count;
    return blocking(() -> from.read(at, count)).map(Buffer::buffer);
  }

  private <T> Future<T> blocking(Callable<T> work) {
    Future<T> result = context.executeBlocking(work, false);
    io = result;
    return result;
  }

  /** Sets the status and headers. Call it after the first bytes or the end of the body. */
  void head() {
    headers.forEach(request.response().setStatusCode(status)::putHeader);
  }

  @Override
  public String warning() {
    return state == State.SENDING
        ? headers.getOrDefault(Completeness.WARNING, "")
        : source.warning();
  }

  @Override
  public String notices() {
    return source.notices();
  }

  @Override
  public String incomplete() {
    return state == State.SENDING
        ? headers.getOrDefault(ResponseMetadata.INCOMPLETE, "")
        : source.incomplete();
  }

  @Override
  public Map<String, String> trailers() {
    return state == State.SENDING ? Map.of() : source.trailers();
  }

  @Override
  public void close() {
    if (!closed && state != State.SENDING) {
      source.close();
    }
    closed = true;
    io.onComplete(done -> releaseFile());
  }

  private void releaseFile() {
    if (file != null) {
      spool.release(file);
      file = null;
    }
  }
}
