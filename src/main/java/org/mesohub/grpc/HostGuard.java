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
import org.mesohub.grpc.web.CrossOrigin;
import org.mesohub.grpc.web.JsonResponse;
import org.mesohub.http.PublicUrl;
import org.mesohub.http.Responses;

/**
 * Protects a node without tokens from web pages and proxies. Such a node trusts any client that can
 * reach its loopback port, and both can. A page whose own name is made to resolve to 127.0.0.1 (DNS
 * rebinding) even counts as same-origin. The browser still sends that name as the host, so requests
 * for unknown names are rejected. Thread-safe, immutable.
 */
public final class HostGuard {
  /**
   * Paths exempt from the checks: they reveal no data, and load balancers send them with names of
   * their own.
   */
  private static final Set<String> PROBES = Set.of("/health/live", "/health/ready");

  /** The call of an invited partner, whose key authenticates it. */
  private static final String LINK = "/mesohub.v1.LinkService/Connect";

  private static final Set<String> NAVIGATIONS = Set.of("document", "iframe");
  private static final String FORWARDED_PREFIX = "x-forwarded-";
  private static final String CREATE_TOKEN = "run 'mesohub token create' at the node";

  static final String NO_TOKENS =
      "a node without tokens refuses requests that a proxy has forwarded: " + CREATE_TOKEN;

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
   * Whether a request to the public port may proceed; if not, it has been rejected with 403. A node
   * without tokens gives its callers all rights, so it serves nobody for whom a browser or a proxy
   * only passes a request on.
   */
  boolean admitsClient(HttpServerRequest request, Principals principals) {
    if (principals.requiresTokens() || isProbe(request)) {
      return true;
    }
    if (!admits(request)) {
      return false;
    }
    if (isForwarded(request)
        && !principals.trustsProxy(ProxyHeaders.host(request))
        && !(isNativeGrpc(request) && LINK.equals(request.path()))) {
      reject(request, NO_TOKENS);
      return false;
    }
    String page = CrossOrigin.of(request.headers(), PublicUrl.host(request));
    if (page != null && !isNavigation(request)) {
      reject(
          request,
          "a node without tokens gives nothing to a page of another origin (%s): %s, and let the page read with a token"
              .formatted(page, CREATE_TOKEN));
      return false;
    }
    return true;
  }

  private static boolean isForwarded(HttpServerRequest request) {
    for (Map.Entry<String, String> header : request.headers()) {
      String name = header.getKey();
      if (name.equalsIgnoreCase("forwarded")
          || name.regionMatches(true, 0, FORWARDED_PREFIX, 0, FORWARDED_PREFIX.length())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a browser follows a link or fills a frame. It then shows the response to its user, and
   * not to the page. Without TLS, it names the destination only to loopback hosts.
   */
  private static boolean isNavigation(HttpServerRequest request) {
    if (!request.method().equals(HttpMethod.GET)
        || request.headers().contains(HttpHeaders.ORIGIN)) {
      return false;
    }
    String destination = request.getHeader("sec-fetch-dest");
    return destination == null
        ? String.valueOf(request.getHeader(HttpHeaders.ACCEPT)).startsWith("text/html")
        : NAVIGATIONS.contains(destination);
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
