package org.mesohub.grpc.call;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.wire.GrpcTimeout;
import org.mesohub.http.Web;

/**
 * The headers that mark a call as proxied and name its caller, as authenticated by the receiving
 * node. Trusted on the internal port only.
 */
public final class ProxyHeaders {
  /** Name of the caller, percent-encoded. */
  public static final String PRINCIPAL = "mesohub-principal";

  /** What the caller may do; see {@link GrantHeader}. */
  public static final String RIGHTS = "mesohub-rights";

  /** Id of the node that relayed the call; such a call is never relayed again. */
  public static final String RELAYED = "mesohub-relayed";

  /** Host of the caller. */
  public static final String HOST = Web.CALLER_HOST;

  /** Name of the cluster whose certificate a connection to the public port has shown. */
  public static final String CERTIFIED = "mesohub-certified";

  /** {@code true}: the client wants to be told the leader's address rather than be relayed. */
  public static final String REDIRECT = "mesohub-redirect";

  /** Its other value: the client wants to ask other clusters itself. */
  public static final String PEERS = "peers";

  /** Trailer with the leader's public address. */
  public static final String LEADER = "mesohub-leader";

  /** Trailer of a node that leads no more and has done nothing about the call. */
  public static final String MOVED = "mesohub-moved";

  /** What belongs to one connection, or is not for the leader to see. */
  private static final Set<String> OWN =
      Set.of("authorization", "host", "connection", "content-length", GrpcTimeout.HEADER);

  private static final List<String> INTERNAL = List.of(PRINCIPAL, RIGHTS, RELAYED, HOST, CERTIFIED);

  private ProxyHeaders() {}

  /** The header that only nodes may send among these; null when there is none. */
  public static @Nullable String forged(MultiMap headers) {
    for (String name : INTERNAL) {
      if (headers.contains(name)) {
        return name;
      }
    }
    return null;
  }

  /**
   * Says who calls.
   *
   * @param request as it came to this node
   */
  public static void set(
      MultiMap headers, Principal principal, String nodeId, HttpServerRequest request) {
    set(headers, principal, nodeId, host(request));
  }

  /** Names a caller at a host. */
  public static void set(MultiMap headers, Principal principal, String nodeId, String host) {
    headers.set(PRINCIPAL, URLEncoder.encode(principal.name(), StandardCharsets.UTF_8));
    headers.set(RIGHTS, GrantHeader.write(principal));
    headers.set(RELAYED, nodeId);
    headers.set(HOST, host);
  }

  /** Hands on what a request says, but for what is its own connection's, or not for others. */
  public static void pass(MultiMap from, MultiMap to) {
    from.forEach(
        (name, value) -> {
          if (!OWN.contains(name.toLowerCase(Locale.ROOT)) && !name.startsWith(":")) {
            to.add(name, value);
          }
        });
  }

  /** Who calls, as far as callers take turns. */
  public static String caller(HttpServerRequest request, Principal principal) {
    return principal.isAnonymous() ? host(request) : principal.name();
  }

  public static String host(HttpServerRequest request) {
    SocketAddress from = request.remoteAddress();
    return from == null ? "" : String.valueOf(from.hostAddress());
  }
}
