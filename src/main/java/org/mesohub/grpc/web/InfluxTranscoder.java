package org.mesohub.grpc.web;

import static org.mesohub.api.ApiException.invalid;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.InfluxState;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.call.ConnectionTracker;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.http.Credentials;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.support.net.WebAddress;

/**
 * Serves InfluxDB's write API, versions 1 and 2. Like an upload, a write is transcoded to a native
 * gRPC put. Messages never quote the URL, which may hold a token.
 *
 * @param grpc serves native calls
 */
public record InfluxTranscoder(
    Principals principals,
    GrpcMetrics metrics,
    InfluxState state,
    Handler<HttpServerRequest> grpc) {
  private static final String PING = "/ping";
  private static final String HEALTH = "/health";
  private static final String QUERY = "/query";
  private static final Set<String> WRITES = Set.of("/write", "/api/v2/write");
  private static final Set<String> ENCODINGS = Set.of("", "identity", "gzip", "x-gzip");

  private static final String FORMAT = "influx";
  private static final String SCHEME = "Token ";

  /** Stands for a password that no header can carry; it is too short to be a token. */
  private static final String NO_TOKEN = "?";

  private static final int FORM_BYTES_MAX = 16 << 10;

  /** Whether a path, with or without its query, is one of these routes. */
  public static boolean handles(@Nullable String uri) {
    int query = uri == null ? -1 : uri.indexOf('?');
    String path = uri == null || query < 0 ? String.valueOf(uri) : uri.substring(0, query);
    return WRITES.contains(path) || path.equals(QUERY) || path.equals(PING) || path.equals(HEALTH);
  }

  public void handle(HttpServerRequest request) {
    boolean isWrite = WRITES.contains(request.path());
    var reply = new InfluxReply(request, isWrite ? metrics : null);
    String origin = CrossOrigin.of(request.headers(), String.valueOf(request.authority()));
    if (HEALTH.equals(request.path())) {
      reply.healthy();
    } else if (PING.equals(request.path())) {
      guarded(request, reply, () -> ping(request, reply));
    } else if (!request.method().equals(HttpMethod.POST)
        && (isWrite || !request.method().equals(HttpMethod.GET))) {
      // Without CORS headers, so this also fails a browser's preflight.
      request.response().putHeader(HttpHeaders.ALLOW, isWrite ? "POST" : "GET, POST");
      reply.error(405, request.path() + " takes POST, as in curl --data-binary @FILE URL");
    } else if (origin != null) {
      reply.error(403, "a page of another origin (" + origin + ") may not store observations");
    } else {
      guarded(request, reply, () -> serve(request, reply, isWrite));
    }
  }

  private static void ping(HttpServerRequest request, InfluxReply reply) {
    if (Set.of("", "0", "false").contains(Parameters.of(request.query()).get("verbose"))) {
      reply.noContent("");
    } else {
      reply.healthy();
    }
  }

  private void guarded(HttpServerRequest request, InfluxReply reply, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      if (e instanceof ApiException refused && refused.isDenial()) {
        principals.refused(request, refused);
      }
      Refusal refusal = Refusal.of(e);
      reply.error(refusal.httpStatus(), refusal.text());
    }
  }

  private void serve(HttpServerRequest request, InfluxReply reply, boolean isWrite) {
    var given = Parameters.of(request.query());
    String token = token(request.getHeader(HttpHeaders.AUTHORIZATION), given);
    if (token != null) {
      request.headers().set(HttpHeaders.AUTHORIZATION, "Bearer " + token); // for the audit log
    }
    Principal principal = admit(token);
    if (isWrite) {
      write(request, reply, given, principal.isAnonymous() ? null : token, principal);
    } else {
      query(request, reply, given, principal);
    }
    if (!reply.isSent()) {
      ConnectionTracker.sendContinue(request);
    }
  }

  /**
   * Extracts a request's token; null for none. Clients of version 2 send {@code Token
   * USER:PASSWORD} to a server of version 1.
   */
  private @Nullable String token(@Nullable String header, Parameters given) {
    String token = Credentials.token(header);
    if (header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
      String credential = header.substring(SCHEME.length()).strip();
      token =
          principals.knows(credential)
              ? credential
              : credential.substring(credential.indexOf(':') + 1);
    } else if (token == null || token.isEmpty()) {
      token = given.get("p");
    }
    if (token.isEmpty()) {
      return null;
    }
    return token.matches("[!-~]+") ? token : NO_TOKEN;
  }

  private Principal admit(@Nullable String token) {
    MultiMap headers = MultiMap.caseInsensitiveMultiMap();
    try {
      return principals.admit(
          token == null ? headers : headers.set("authorization", "Bearer " + token), Right.PUT);
    } catch (ApiException e) {
      throw token != null
          ? e
          : new ApiException(
              e.reason(),
              "this node requires a token: send it as InfluxDB's token, or as the password of any user");
    }
  }

  private void write(
      HttpServerRequest request,
      InfluxReply reply,
      Parameters given,
      @Nullable String token,
      Principal principal) {
    String encoding = String.join(", ", request.headers().getAll(HttpHeaders.CONTENT_ENCODING));
    if (!ENCODINGS.contains(encoding.toLowerCase(Locale.ROOT))) {
      reply.error(415, "Content-Encoding '" + encoding + "' is not supported: use gzip or none");
      return;
    }
    PutHeader header = header(given);
    RequestCodec.options(header, principal.name());
    state.remember(header.getDefaultNetwork());
    var body = new UploadBody(header, "");
    var response = new InfluxResponse(request, body, reply, state, header.getDefaultNetwork());
    grpc.handle(new UploadRequest(request, token, body, response.response()));
  }

  private PutHeader header(Parameters given) {
    // A retention policy may follow, as in db/autogen.
    String network = given.get(given.get("db").isEmpty() ? "bucket" : "db").split("/", 2)[0];
    if (network.isBlank()) {
      throw invalid("database is required: name the network with db=NETWORK or bucket=NETWORK");
    }
    // In a URL, a plus sign arrives as a blank.
    String tags = given.get("stationTag").strip().replaceAll("(?<![+| ]) +(?![+| ])", "+");
    return PutHeader.newBuilder()
        .setSource(FORMAT)
        .setFormat(FORMAT)
        .setDefaultNetwork(network)
        .setStation(given.get("station"))
        .setTimeFormat(given.get("precision"))
        .setMapping("station = " + (tags.isEmpty() ? state.stationTag() : tags))
        .build();
  }

  private void query(
      HttpServerRequest request, InfluxReply reply, Parameters given, Principal principal) {
    Buffer form = Buffer.buffer();
    Runnable respond =
        () -> {
          String query =
              given.get("q").isEmpty() ? Parameters.of(form.toString()).get("q") : given.get("q");
          if (query.isBlank()) {
            throw invalid("missing required parameter \"q\"");
          }
          reply.results(InfluxStatements.results(query, principal.scope(), state));
        };
    request.handler(bytes -> {
      if (form.appendBuffer(bytes).length() > FORM_BYTES_MAX) {
        reply.error(413, "the statements are longer than " + FORM_BYTES_MAX + " bytes");
      }
    });
    request.endHandler(end -> guarded(request, reply, respond));
  }

  /** The parameters of a query string or a form. */
  private record Parameters(Map<String, List<String>> values) {
    static Parameters of(@Nullable String text) {
      try {
        return new Parameters(
            QueryStringDecoder.builder()
                .hasPath(false)
                .semicolonIsNormalChar(true)
                .build(WebAddress.escapeBytes(Objects.requireNonNullElse(text, "")))
                .parameters());
      } catch (IllegalArgumentException e) {
        throw invalid("a parameter is not percent-encoded: write a percent sign as %25");
      }
    }

    /** Returns a parameter's first value; empty if absent. */
    String get(String name) {
      return values.getOrDefault(name, List.of("")).get(0);
    }
  }
}
