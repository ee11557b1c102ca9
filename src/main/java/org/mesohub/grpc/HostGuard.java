package org.mesohub.grpc;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.HostAndPort;
import io.vertx.grpc.common.GrpcStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.web.JsonResponse;
import org.mesohub.http.Responses;

/**
 * Protects a node without tokens from web pages. Such a node trusts any client that can reach its
 * loopback port, and a browser on the same machine can: a page whose own name is made to resolve to
 * 127.0.0.1 (DNS rebinding) counts as same-origin. The browser still sends that name as the host,
 * so requests for unknown names are rejected. Thread-safe, immutable.
 */
public final class HostGuard {
  /**
   * Paths exempt from the host check: they reveal no data, and load balancers send them with names
   * of their own.
   */
  private static final Set<String> PROBES = Set.of("/health/live", "/health/ready");

  private static final String REMEDY =
      "add the name to security.allowedHosts in the node's configuration, or configure"
          + " security.tokens";

  private final AllowedHosts allowed;

  /**
   * @param allowed the hosts that requests may name
   */
  public HostGuard(AllowedHosts allowed) {
    this.allowed = allowed;
  }

  /** Whether a request may proceed; if not, it has been rejected with 403. */
  public boolean admits(HttpServerRequest request) {
    if (allowed.isAny() || isNativeGrpc(request) || isProbe(request)) {
      return true;
    }
    for (String host : hosts(request)) {
      if (!allowed.acceptsHost(host)) {
        reject(
            request,
            "host '%s' is not allowed: a node without tokens serves only loopback names and known hosts. Use localhost, %s"
                .formatted(host, REMEDY));
        return false;
      }
    }
    return true;
  }

  /**
   * Whether the page that makes a call other than a read may do so; if not, the request has been
   * rejected with 403. A browser's preflight rejects such calls too; this does not rely on it.
   */
  boolean admitsOrigin(HttpServerRequest request) {
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    if (origin == null || allowed.acceptsOrigin(origin, hosts(request))) {
      return true;
    }
    reject(
        request,
        "pages of origin '%s' may only read from a node without tokens: %s"
            .formatted(origin, REMEDY));
    return false;
  }

  /**
   * Whether a request is gRPC from outside a browser. Tunnels and proxies send any authority, and
   * no page can imitate them: a browser adds {@code Origin} to every POST, and {@code
   * Sec-Fetch-Mode} to every HTTP/2 request.
   */
  private static boolean isNativeGrpc(HttpServerRequest request) {
    return GrpcHandler.isGrpc(request)
        && !request.headers().contains(HttpHeaders.ORIGIN)
        && !request.headers().contains("sec-fetch-mode");
  }

  private static boolean isProbe(HttpServerRequest request) {
    return PROBES.contains(String.valueOf(request.path()))
        && (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD));
  }

  /**
   * Every host that a request names; none for some HTTP/1.0 clients. The header is taken as sent,
   * because the parsed authority is null for names that Vert.x finds malformed and browsers accept.
   */
  private static List<String> hosts(HttpServerRequest request) {
    List<String> hosts = new ArrayList<>(request.headers().getAll(HttpHeaders.HOST));
    HostAndPort authority = request.authority();
    if (authority != null) {
      hosts.add(authority.host());
    }
    return hosts;
  }

  static final String NO_TOKENS =
      "this address publishes only nodes with tokens: run 'mesohub token create' at the node, or configure security.tokens";

  /** Whether a proxy relies on tokens that this node does not require. */
  static boolean lacksTokens(HttpServerRequest request, Principals principals) {
    return request.headers().contains(ProxyHeaders.REQUIRE_TOKENS) && !principals.requiresTokens();
  }

  static void reject(HttpServerRequest request, String message) {
    if (GrpcHandler.isGrpc(request) && !request.headers().contains(HttpHeaders.ORIGIN)) {
      RawStatus.end(request, GrpcStatus.PERMISSION_DENIED, message, Map.of());
      return;
    }
    HttpServerResponse response =
        request.response().setStatusCode(403).putHeader("content-type", "application/json");
    String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
    if (type != null && type.startsWith("application/grpc")) {
      response
          .putHeader("grpc-status", Integer.toString(GrpcStatus.PERMISSION_DENIED.code))
          .putHeader("grpc-message", RawStatus.encoded(message));
    }
    RawStatus.closeIfBodyWithheld(request);
    Responses.end(request, JsonResponse.error(message));
    RawStatus.drain(request);
  }
}
