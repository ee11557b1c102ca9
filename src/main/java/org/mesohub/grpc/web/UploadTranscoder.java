package org.mesohub.grpc.web;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.call.ConnectionTracker;
import org.mesohub.http.Credentials;

/**
 * Serves {@code POST} and {@code PUT /observations} by transcoding each to a native gRPC put, so
 * that rights, limits, atomicity and proxying to the leader are the same. A request with
 * unacceptable headers is refused before the body is requested.
 *
 * @param grpc serves native calls
 */
public record UploadTranscoder(
    Principals principals, GrpcMetrics metrics, Handler<HttpServerRequest> grpc) {
  public static final String PATH = "/observations";

  /** Readers detect gzip by content, and limit what it decompresses to. */
  private static final Set<String> ENCODINGS = Set.of("", "identity", "gzip", "x-gzip");

  private static final String CURL = "curl --data-binary @FILE URL, or curl -T FILE URL/";

  public static boolean handles(HttpServerRequest request) {
    String path = request.path();
    return path != null && (path.equals(PATH) || path.startsWith(PATH + "/"));
  }

  public void handle(HttpServerRequest request) {
    var reply = new UploadReply(request, metrics);
    HttpMethod method = request.method();
    String origin = CrossOrigin.of(request.headers(), authority(request));
    if (!method.equals(HttpMethod.POST) && !method.equals(HttpMethod.PUT)) {
      // Without CORS headers, so this also fails a browser's preflight.
      request.response().putHeader(HttpHeaders.ALLOW, "POST, PUT");
      reply.error(405, PATH + " stores a file: use POST or PUT, as in " + CURL);
    } else if (origin != null) {
      reply.error(403, "a page of another origin (" + origin + ") may not store observations");
    } else {
      try {
        put(request, reply);
      } catch (RuntimeException e) {
        if (e instanceof ApiException refused && refused.isDenial()) {
          principals.refused(request, refused);
        }
        Refusal refusal = Refusal.of(e);
        reply.error(refusal.httpStatus(), refusal.text(), refusal.notice());
      }
    }
  }

  private void put(HttpServerRequest request, UploadReply reply) {
    String token = Credentials.token(request.getHeader(HttpHeaders.AUTHORIZATION));
    String principal = principal(token);
    if (!acceptsBody(request, reply)) {
      return;
    }
    UploadOptions options =
        UploadOptions.parse(
            request.path(),
            request.query(),
            request.headers().getAll(UploadOptions.KEY_HEADER),
            principal,
            TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()));
    if (options.isIgnored()) {
      var report = new JsonObject();
      report.put("ignored", "only the event 'up' has observations; nothing was stored");
      reply.send(200, report);
      return;
    }
    var body = new UploadBody(options.header(), mediaType(request));
    var response = new UploadResponse(request, options, body, reply);
    grpc.handle(
        new UploadRequest(request, principal.isEmpty() ? null : token, body, response.response()));
    if (!reply.isSent()) {
      ConnectionTracker.sendContinue(request);
    }
  }

  private String principal(@Nullable String token) {
    try {
      return principals.demand(token, Right.PUT);
    } catch (ApiException e) {
      throw token != null
          ? e
          : new ApiException(
              e.reason(),
              "this node requires a token: send the header 'Authorization: Bearer TOKEN', or the"
                  + " token as the password of HTTP Basic");
    }
  }

  /** Whether the body may be a raw file; if not, the request has been refused. */
  private static boolean acceptsBody(HttpServerRequest request, UploadReply reply) {
    String encoding = String.join(", ", request.headers().getAll(HttpHeaders.CONTENT_ENCODING));
    if (mediaType(request).startsWith("multipart/")) {
      reply.error(415, "a multipart body is not read: send the file as the body, with " + CURL);
    } else if (!ENCODINGS.contains(encoding.toLowerCase(Locale.ROOT))) {
      request.response().putHeader(HttpHeaders.ACCEPT_ENCODING, "gzip");
      reply.error(415, "Content-Encoding '" + encoding + "' is not supported: use gzip or none");
    } else if (request.headers().contains(HttpHeaders.CONTENT_RANGE)) {
      reply.error(400, "Content-Range is not supported, as a put is atomic: send the whole file");
    } else if (request.version() != HttpVersion.HTTP_2
        && !request.headers().contains(HttpHeaders.CONTENT_LENGTH)
        && !request.headers().contains(HttpHeaders.TRANSFER_ENCODING)) {
      reply.error(
          411, "the request has no Content-Length and is not chunked: send it with " + CURL);
    }
    return !reply.isSent();
  }

  static String mediaType(HttpServerRequest request) {
    String header = request.getHeader(HttpHeaders.CONTENT_TYPE);
    return header == null ? "" : header.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
  }

  private static String authority(HttpServerRequest request) {
    return request.authority() == null ? "" : request.authority().toString();
  }
}
