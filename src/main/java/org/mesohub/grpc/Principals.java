package org.mesohub.grpc;

import io.vertx.core.MultiMap;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.access.AddressLimiter;
import org.mesohub.access.RefusalLog;
import org.mesohub.access.TrustedProxies;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Right;
import org.mesohub.grpc.call.Authenticator;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.hash.Sha256;
import org.mesohub.http.Credentials;

/**
 * Authenticates callers by {@code authorization: Bearer <token>} or, without one, by the
 * certificate of a cluster. Without tokens and anonymous access, everyone has all rights. Only the
 * tokens' SHA-256 stays in memory. Thread-safe.
 */
public final class Principals implements Authenticator {
  private static final String SCHEME = "Bearer ";
  private static final Set<Right> ALL_RIGHTS = Set.copyOf(EnumSet.allOf(Right.class));

  /** The rights of a cluster that is authenticated by its certificate. */
  private static final Set<Right> CLUSTER_RIGHTS = Set.of(Right.PEER);

  private static final int CREDENTIAL_BYTES = 8;

  private final RefusalLog refusals = new RefusalLog(System::nanoTime);
  private volatile boolean metricsProtected;
  private volatile Rules rules =
      new Rules(List.of(), null, new TrustedProxies(List.of()), Set.of());

  @SuppressWarnings("ArrayRecordComponent")
  private record HashedToken(Principal principal, byte[] hash) {}

  /**
   * @param revoked credentials that were removed from this node's configuration. A credential that
   *     was never configured here may be valid at the member that proxies a call.
   */
  private record Rules(
      List<HashedToken> hashedTokens,
      @Nullable AddressLimiter anonymous,
      TrustedProxies proxies,
      Set<String> revoked) {
    boolean isOpen() {
      return hashedTokens.isEmpty() && anonymous == null;
    }
  }

  /**
   * A token as configured.
   *
   * @param name the principal that holds it
   * @param token the secret
   * @param rights the permitted operations
   */
  public record Token(String name, String token, Set<Right> rights, NetworkScope scope) {
    /** Creates a token with access to all networks. */
    public Token(String name, String token, Set<Right> rights) {
      this(name, token, rights, NetworkScope.ALL);
    }

    /** Keeps the secret out of logs. */
    @Override
    public String toString() {
      return "Token[name=" + name + ", rights=" + rights + "]";
    }
  }

  private Principals() {}

  /** Creates an authenticator for the tokens; an empty list grants every caller all rights. */
  public static Principals of(List<Token> tokens) {
    var principals = new Principals();
    principals.replace(tokens, null, new TrustedProxies(List.of()));
    return principals;
  }

  /**
   * Replaces all settings at once, for calls that begin from now on.
   *
   * @param anonymous the rate limit of readers without a token; null refuses them
   */
  public synchronized void replace(
      List<Token> tokens, @Nullable AddressLimiter anonymous, TrustedProxies proxies) {
    List<HashedToken> hashedTokens = tokens.stream().map(Principals::hashed).toList();
    var revoked = new HashSet<>(rules.revoked);
    revoked.addAll(credentials(rules.hashedTokens, rules.anonymous != null));
    revoked.removeAll(credentials(hashedTokens, anonymous != null));
    rules = new Rules(hashedTokens, anonymous, proxies, revoked);
  }

  private static Set<String> credentials(List<HashedToken> hashedTokens, boolean anonymous) {
    return Stream.concat(
            hashedTokens.stream().map(HashedToken::principal),
            anonymous ? Stream.of(Principal.PUBLIC) : Stream.empty())
        .map(Principal::credential)
        .collect(Collectors.toSet());
  }

  private static HashedToken hashed(Token token) {
    byte[] grant =
        sha256(token.token() + " " + new TreeSet<>(token.rights()) + token.scope().networks());
    return new HashedToken(
        new Principal(
            token.name(),
            token.rights(),
            token.scope(),
            HexFormat.of().formatHex(grant, 0, CREDENTIAL_BYTES)),
        sha256(token.token()));
  }

  boolean requiresTokens() {
    return !rules.isOpen();
  }

  /**
   * Identifies the sender of an authorization header. Fails as UNAUTHENTICATED for a malformed
   * header or an unknown token.
   */
  Principal authenticate(@Nullable String authorization) {
    Rules current = rules;
    if (current.isOpen()) {
      return Principal.ANONYMOUS;
    }
    if (authorization == null) {
      return current.anonymous == null ? Principal.STRANGER : Principal.PUBLIC;
    }
    if (!authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
      throw unauthenticated("the authorization metadata must read: Bearer <token>");
    }
    String token = authorization.substring(SCHEME.length()).trim();
    byte[] hash = sha256(token);
    Principal found = null;
    for (HashedToken one : current.hashedTokens) { // no early exit, against timing attacks
      if (MessageDigest.isEqual(one.hash(), hash)) {
        found = one.principal();
      }
    }
    if (found != null) {
      return found;
    }
    // For clients that insist on a token. A mistyped one must not yield a smaller result.
    if (current.anonymous != null && (token.isEmpty() || token.equals(Principal.PUBLIC.name()))) {
      return Principal.PUBLIC;
    }
    throw unauthenticated(
        "unknown token: ask the operator of this node for one"
            + (current.anonymous == null
                ? ""
                : "; public data needs none, or the token 'anonymous'"));
  }

  /**
   * Authorizes a token and returns its principal's name, empty for an anonymous caller. Fails as
   * UNAUTHENTICATED or FORBIDDEN unless the principal has the right.
   *
   * @param token null when none was sent
   */
  public String demand(@Nullable String token, Right right) {
    Principal principal = authorize(header(token), right);
    return principal.isAnonymous() ? "" : principal.name();
  }

  /** Whether a token is one of those configured. */
  @Internal
  public boolean knows(String token) {
    byte[] hash = sha256(token);
    return rules.hashedTokens.stream()
            .filter(one -> MessageDigest.isEqual(one.hash(), hash))
            .count()
        > 0;
  }

  /** Sets whether the metrics need a token. */
  @Internal(shared = true)
  public void protectMetrics(boolean required) {
    metricsProtected = required;
  }

  /** Metrics name all networks, so protected ones need a token that may read all of them. */
  void authorizeScrape(@Nullable String token) {
    if (!metricsProtected) {
      return;
    }
    Principal principal = authenticate(header(token));
    if (principal.isAnonymous() || principal.equals(Principal.STRANGER)) {
      throw unauthenticated(
          "the metrics need a token (metrics.requireToken): send Authorization: Bearer <token>");
    }
    demand(principal, Right.READ);
    if (!principal.scope().isAll()) {
      throw principal.scope().forbidden("the metrics of all networks");
    }
  }

  static @Nullable String header(@Nullable String token) {
    return token == null ? null : SCHEME + token;
  }

  /**
   * Fails as UNAUTHENTICATED or FORBIDDEN unless the sender of this header has the right; a null
   * right admits every caller.
   */
  Principal authorize(@Nullable String authorization, @Nullable Right right) {
    if (right == null) {
      return Principal.ANONYMOUS;
    }
    Principal principal = authenticate(authorization);
    if (principal.equals(Principal.STRANGER)
        || (principal.isAnonymous() && !principal.rights().contains(right))) {
      throw unauthenticated("this node wants a token: send authorization metadata, Bearer <token>");
    }
    demand(principal, right);
    return principal;
  }

  /** Fails as FORBIDDEN unless the principal has a right. */
  @Internal
  public static void demand(Principal principal, Right right) {
    if (!principal.rights().contains(right)) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "the token of " + principal.name() + " lacks the right to " + right);
    }
  }

  @Override
  public Principal admit(MultiMap headers, @Nullable Right right) {
    String authorization = headers.get("authorization");
    String cluster = headers.get(ProxyHeaders.CERTIFIED);
    Rules current = rules;
    if (right == null
        || authorization != null
        || cluster == null
        || (right == Right.READ && current.anonymous != null)) {
      return authorize(authorization, right);
    }
    var principal = new Principal(cluster, current.isOpen() ? ALL_RIGHTS : CLUSTER_RIGHTS);
    demand(principal, right);
    return principal;
  }

  @Override
  public String address(String connection, MultiMap headers) {
    return headers.contains(TrustedProxies.HEADER)
        ? rules.proxies.client(connection, headers.getAll(TrustedProxies.HEADER))
        : connection;
  }

  @Override
  public Caller enter(Principal principal, String address, long deadlineNanos) {
    AddressLimiter limiter = rules.anonymous;
    if (limiter != null && principal.scope().publicOnly()) {
      limiter.admit(address, System.nanoTime());
    }
    return new Caller(
        principal.isAnonymous() ? address : principal.name(),
        deadlineNanos,
        principal.scope(),
        () -> isRevoked(principal));
  }

  private boolean isRevoked(Principal principal) {
    return principal.equals(Principal.ANONYMOUS)
        ? requiresTokens()
        : rules.revoked.contains(principal.credential());
  }

  @Override
  public String claimedName(MultiMap headers) {
    return nameOf(Credentials.token(headers.get("authorization")));
  }

  /** The holder of a token for the audit log, whatever its rights. */
  String nameOf(@Nullable String token) {
    try {
      return token == null ? Principal.PUBLIC.name() : authenticate(header(token)).name();
    } catch (ApiException e) {
      return "(unknown)";
    }
  }

  @Override
  public RefusalLog refusals() {
    return refusals;
  }

  private static ApiException unauthenticated(String message) {
    return new ApiException(ApiException.Reason.UNAUTHENTICATED, message);
  }

  private static byte[] sha256(String text) {
    return Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
  }
}
