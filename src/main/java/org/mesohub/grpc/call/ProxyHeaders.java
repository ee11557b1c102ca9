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
import org.mesohub.Internal;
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

  /** The caller's rights and scope; see {@link GrantHeader}. */
  public static final String RIGHTS = "mesohub-rights";

  /** Id of the node that proxied the call; a call is proxied at most once. */
  public static final String PROXIED_BY = "mesohub-relayed";

  /** Host of the caller. */
  public static final String HOST = Web.CALLER_HOST;

  /** Name of the cluster whose certificate a connection to the public port has presented. */
  public static final String CERTIFIED = "mesohub-certified";

  /** Fingerprint of the certificate that a connection to the partners' listener has presented. */
  @Internal public static final String PARTNER = "mesohub-partner";

  /** With the value {@code true}, requests the leader's address instead of proxying. */
  public static final String REDIRECT = "mesohub-redirect";

  /** The value of {@link #REDIRECT} with which a client chooses to query other clusters itself. */
  public static final String PEERS = "peers";

  /** From a proxy or a follower that must not publish a node without tokens. */
  @Internal public static final String REQUIRE_TOKENS = "mesohub-require-tokens";

  /** The {@link Principal#credential} with which the leader admitted a delegated HTTP read. */
  public static final String CREDENTIAL = "mesohub-credential";

  /** Trailer with the leader's public address. */
  public static final String LEADER = "mesohub-leader";

  /** Trailer of a node that is not the leader and has not processed the call. */
  public static final String MOVED = "mesohub-moved";

  /** Headers that are specific to one hop, or must not reach the leader. */
  private static final Set<String> NOT_FORWARDED =
      Set.of("authorization", "host", "connection", "content-length", GrpcTimeout.HEADER);

  private static final List<String> INTERNAL =
      List.of(PRINCIPAL, RIGHTS, PROXIED_BY, HOST, CERTIFIED, PARTNER);

  private ProxyHeaders() {}

  /** Returns the name of a cluster-internal header among the given ones; null if there is none. */
  public static @Nullable String forged(MultiMap headers) {
    for (String name : INTERNAL) {
      if (headers.contains(name)) {
        return name;
      }
    }
    return null;
  }

  /** Sets the headers that identify the caller of a request that this node received. */
  public static void set(MultiMap headers, Principal principal, String nodeId, String host) {
    headers.set(PRINCIPAL, URLEncoder.encode(principal.name(), StandardCharsets.UTF_8));
    headers.set(RIGHTS, GrantHeader.write(principal));
    headers.set(PROXIED_BY, nodeId);
    headers.set(HOST, host);
  }

  /** Copies a request's headers, except pseudo-headers and those in {@link #NOT_FORWARDED}. */
  public static void copyForwardable(MultiMap from, MultiMap to) {
    from.forEach((name, value) -> {
      if (!NOT_FORWARDED.contains(name.toLowerCase(Locale.ROOT)) && !name.startsWith(":")) {
        to.add(name, value);
      }
    });
  }

  /** Returns the identity for fair queueing: the principal's name or, if anonymous, the host. */
  public static String caller(HttpServerRequest request, Principal principal) {
    return principal.isAnonymous() ? host(request) : principal.name();
  }

  public static String host(HttpServerRequest request) {
    SocketAddress from = request.remoteAddress();
    return from == null ? "" : String.valueOf(from.hostAddress());
  }
}
