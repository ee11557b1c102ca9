package org.mesohub.grpc;

import com.google.protobuf.ByteString;
import io.vertx.core.MultiMap;
import java.security.MessageDigest;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Right;
import org.mesohub.api.access.AddressLimiter;
import org.mesohub.api.access.RefusalLog;
import org.mesohub.api.access.TrustedProxies;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.grpc.call.Authenticator;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.http.Credentials;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.notice.FailureCode;
import org.mesohub.proto.internal.v1.TokenSetting;
import org.mesohub.proto.v1.TokenInfo;
import org.mesohub.support.hash.Sha256;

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

  private final RefusalLog refusals = new RefusalLog(System::nanoTime);
  private final Supplier<@Nullable NetworkScope> visitorScope =
      () -> rules().visitor.scope().publicOnly() ? rules().visitor.scope() : null;
  private volatile boolean metricsProtected;
  private volatile boolean certificateAccess = true;
  private volatile boolean neverOpen;
  private volatile Supplier<StoredAccess> stored = () -> StoredAccess.NONE;
  private volatile Supplier<Map<String, String>> aliases = Map::of;
  private volatile BooleanSupplier caughtUp = () -> true;
  private volatile @Nullable AddressLimiter visitorLimit;
  private List<HashedToken> configured = List.of();

  /** Clusters that have had a peer token on this node, until the log records that. */
  private final Set<String> unrecordedHolders = ConcurrentHashMap.newKeySet();

  /**
   * Whether each credential that this node has known is still valid. One that was never configured
   * here may be valid at the member that proxies a call.
   */
  private final Map<String, Boolean> validity = new ConcurrentHashMap<>();

  private volatile Rules rules =
      new Rules(
          List.of(),
          null,
          new TrustedProxies(List.of()),
          StoredAccess.NONE,
          Map.of(),
          Principal.STRANGER,
          Map.of());

  private record Rules(
      List<HashedToken> hashedTokens,
      @Nullable AddressLimiter anonymous,
      TrustedProxies proxies,
      StoredAccess stored,
      Map<String, String> aliases,
      Principal visitor,
      Map<String, HashedToken> expiring) {}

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
   * Replaces the configured settings at once.
   *
   * @param anonymous the rate limit of readers without a token; null refuses them
   */
  public synchronized void replace(
      List<Token> tokens, @Nullable AddressLimiter anonymous, TrustedProxies proxies) {
    configured = tokens.stream().map(HashedToken::of).toList();
    rebuild(anonymous, proxies);
  }

  /**
   * Also applies the replicated log. The suppliers are called for every request, and return a new
   * instance only after a change.
   *
   * @param aliases the stored name of a network, by each of its other names
   * @param caughtUp whether this member has applied the recent entries
   */
  public void follow(
      Supplier<StoredAccess> stored,
      Supplier<Map<String, String>> aliases,
      BooleanSupplier caughtUp) {
    this.stored = stored;
    this.aliases = aliases;
    this.caughtUp = caughtUp;
  }

  /** Requires a token from now on, even while none is known. */
  public void neverOpen() {
    neverOpen = true;
  }

  /** Sets whether a trusted certificate gives a cluster without a token the right {@code peer}. */
  public void allowCertificates(boolean allowed) {
    certificateAccess = allowed;
  }

  @SuppressWarnings("ReferenceEquality")
  private Rules rules() {
    Rules last = rules;
    if (last.stored != stored.get() || last.aliases != aliases.get()) {
      synchronized (this) {
        rebuild(rules.anonymous, rules.proxies);
      }
    }
    return rules;
  }

  private void rebuild(@Nullable AddressLimiter anonymous, TrustedProxies proxies) {
    StoredAccess access = stored.get();
    Map<String, String> names = aliases.get();
    List<HashedToken> tokens = HashedToken.inForce(configured, access, names);
    var valid = new HashSet<String>();
    var expiring = new HashMap<String, HashedToken>();
    for (HashedToken token : tokens) {
      valid.add(token.principal().credential());
      if (token.origin().getExpiresUs() != 0) {
        expiring.put(token.principal().credential(), token);
      }
      if (token.principal().rights().contains(Right.PEER)) {
        unrecordedHolders.add(token.principal().name());
      }
    }
    access.invited().keySet().forEach(key -> valid.add(HashedToken.REPLICATED + key));
    Principal visitor = HashedToken.visitor(access, names, anonymous != null);
    if (visitor.isAnonymous()) {
      valid.add(visitor.credential());
    }
    valid.forEach(credential -> validity.put(credential, true));
    validity.replaceAll((credential, before) -> valid.contains(credential));
    if (!access.tokens().isEmpty()) {
      neverOpen();
    }
    unrecordedHolders.removeAll(access.tokenHolders());
    unrecordedHolders.removeAll(access.removed());
    rules = new Rules(tokens, anonymous, proxies, access, names, visitor, expiring);
  }

  private boolean isOpen(Rules current) {
    return !neverOpen && current.hashedTokens.isEmpty() && current.anonymous == null;
  }

  public boolean requiresTokens() {
    return !isOpen(rules());
  }

  /** Sets the rate limit for networks that were made public. */
  public void limitVisitors(AddressLimiter limiter) {
    visitorLimit = limiter;
  }

  /** A caller without a token. */
  public Principal visitor() {
    return authenticate(null);
  }

  /** The configured and stored tokens, with the rights that they have now. */
  public List<TokenInfo> tokens() {
    return rules().hashedTokens.stream().map(HashedToken::info).toList();
  }

  /** The tokens of the configuration file, in the form in which tokens are stored. */
  public List<TokenSetting> configuredTokens() {
    return rules().hashedTokens.stream()
        .filter(token -> token.origin().getConfigured())
        .map(token ->
            TokenSetting.newBuilder()
                .setInfo(token.info())
                .setHash(ByteString.copyFrom(token.hash()))
                .build())
        .toList();
  }

  public StoredAccess stored() {
    return rules().stored;
  }

  /** The clusters that are missing from {@link StoredAccess#tokenHolders}. */
  public synchronized Set<String> unrecordedHolders() {
    rules();
    return Set.copyOf(unrecordedHolders);
  }

  /** Why a cluster's trusted certificate gives it no access; null if it does. */
  public synchronized @Nullable String certificateRefusal(String cluster) {
    Rules current = rules();
    String refusal = current.stored.peerRefusal(cluster);
    if (refusal != null || isOpen(current)) {
      return refusal;
    }
    if (current.stored.tokenHolders().contains(cluster) || unrecordedHolders.contains(cluster)) {
      return cluster + " was given a token, so its certificate grants nothing: send a valid token";
    }
    return certificateAccess
        ? null
        : "certificates grant nothing here (security.certificateAccess): send a token";
  }

  /**
   * Identifies the sender of an authorization header. Fails as UNAUTHENTICATED for a malformed
   * header or an unknown token.
   */
  Principal authenticate(@Nullable String authorization) {
    Rules current = rules();
    if (isOpen(current)) {
      return Principal.ANONYMOUS;
    }
    if (authorization == null) {
      return current.visitor;
    }
    if (!authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
      throw unauthenticated("the authorization metadata must read: Bearer <token>");
    }
    String token = authorization.substring(SCHEME.length()).trim();
    byte[] hash = Sha256.of(token);
    HashedToken match = null;
    for (HashedToken one : current.hashedTokens) { // no early exit, against timing attacks
      if (MessageDigest.isEqual(one.hash(), hash)) {
        match = one;
      }
    }
    if (match != null && match.hasExpired()) {
      throw unauthenticated(
          "this token expired at %s: ask the operator of this node for a new one"
              .formatted(Timestamps.format(match.origin().getExpiresUs())));
    }
    Principal found = match == null ? null : match.principal();
    if (found != null && found.rights().isEmpty()) {
      throw unauthenticated(
          "this token is suspended, because "
              + Objects.requireNonNullElse(
                  current.stored.peerRefusal(found.name()),
                  "security.tokens gives its principal other rights or networks: use that token"));
    }
    if (found != null) {
      return found;
    }
    if (token.startsWith(StoredAccess.SECRET_PREFIX) && !caughtUp.getAsBoolean()) {
      throw lagging();
    }
    // For clients that insist on a token. A mistyped one must not yield a smaller result.
    if (current.visitor.isAnonymous()
        && (token.isEmpty() || token.equals(Principal.PUBLIC.name()))) {
      return current.visitor;
    }
    throw unauthenticated(
        "unknown token: ask the operator of this node for one"
            + (!current.visitor.isAnonymous()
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
    demand(authenticate(header(token)), right); // the token's own, not that of a visitor
    return principal.isAnonymous() ? "" : principal.name();
  }

  /** Whether a token is configured or stored. */
  @Internal
  public boolean knows(String token) {
    byte[] hash = Sha256.of(token);
    return rules().hashedTokens.stream()
            .filter(one -> MessageDigest.isEqual(one.hash(), hash))
            .count()
        > 0;
  }

  /** Sets whether the metrics need a token. */
  public void protectMetrics(boolean required) {
    metricsProtected = required;
  }

  /**
   * Returns the networks that the metrics may name to the sender of a token. Visitors get none,
   * because what they may read also depends on the sharing policies of other clusters. Protected
   * metrics need a token that may read all networks.
   */
  Predicate<String> authorizeScrape(@Nullable String token) {
    Principal principal = authenticate(header(token));
    NetworkScope scope = principal.scope();
    if (metricsProtected) {
      if (principal.isAnonymous() || principal.equals(Principal.STRANGER)) {
        throw unauthenticated(
            "the metrics need a token (metrics.requireToken): send Authorization: Bearer <token>");
      }
      demand(principal, Right.READ);
      if (!scope.isAll()) {
        throw scope.forbidden("the metrics of all networks");
      }
    }
    boolean reads =
        principal.rights().contains(Right.READ) && !scope.publicOnly() && !scope.isOfGroup();
    return network -> reads && scope.permits(network);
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
    if (right == Right.READ && !principal.rights().contains(right) && visitorScope.get() != null) {
      return rules().visitor; // a token never reads less than no token
    }
    if (principal.equals(Principal.STRANGER)
        || (principal.isAnonymous() && !principal.rights().contains(right))) {
      throw new ApiException(ApiException.Reason.UNAUTHENTICATED, FailureCode.NO_CREDENTIALS.of());
    }
    demand(principal, right);
    return right == Right.READ ? reader(principal) : principal;
  }

  @Internal
  @Override
  public Principal reader(Principal principal) {
    return new Principal(
        principal.name(),
        principal.rights(),
        principal.scope().orAs(visitorScope),
        principal.credential());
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
    String key = headers.get(ProxyHeaders.PARTNER);
    Rules current = rules();
    if (right != null && key != null) {
      return partner(current.stored, key, right);
    }
    if (right == null
        || authorization != null
        || cluster == null
        || (right == Right.READ && current.visitor.isAnonymous())) {
      return authorize(authorization, right);
    }
    String refusal = certificateRefusal(cluster);
    if (refusal != null) {
      throw unauthenticated(refusal);
    }
    var principal = new Principal(cluster, isOpen(current) ? ALL_RIGHTS : CLUSTER_RIGHTS);
    demand(principal, right);
    return principal;
  }

  private static Principal partner(StoredAccess access, String key, Right right) {
    String cluster = access.invited().get(key);
    if (cluster == null) {
      throw unauthenticated(
          "the caller is not a partner of this cluster: ask for a new invitation");
    }
    var principal =
        new Principal(cluster, CLUSTER_RIGHTS, NetworkScope.ALL, HashedToken.REPLICATED + key);
    demand(principal, right);
    return principal;
  }

  @Internal
  @Override
  public void confirm(Principal proxied) {
    if (isRevokedForAllMembers(proxied)) {
      throw lagging();
    }
  }

  private static ApiException lagging() {
    return ApiException.unavailable(
        "this member lacks recent changes of tokens or peers; nothing was done: try again, or use another member");
  }

  boolean trustsProxy(String connection) {
    return rules.proxies.isTrusted(connection);
  }

  /** The client of a connection, given its {@code X-Forwarded-For} headers. */
  public String address(String connection, List<String> forwardedFor) {
    return rules.proxies.client(connection, forwardedFor);
  }

  @Override
  public String address(String connection, MultiMap headers) {
    return headers.contains(TrustedProxies.HEADER)
        ? address(connection, headers.getAll(TrustedProxies.HEADER))
        : connection;
  }

  @Override
  public Caller enter(Principal principal, String address, long deadlineNanos) {
    AddressLimiter limiter = principal.scope().isPublishedOnly() ? visitorLimit : rules.anonymous;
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
    HashedToken expiring = rules().expiring.get(principal.credential());
    return isRevokedForAllMembers(principal)
        || (expiring != null && expiring.hasExpired())
        || (wasAdmittedOpenly(principal)
            ? requiresTokens()
            : !validity.getOrDefault(principal.credential(), true));
  }

  /** Disregards changes of configured tokens, which the members reload one after another. */
  private boolean isRevokedForAllMembers(Principal principal) {
    StoredAccess access = rules().stored;
    String credential = principal.credential();
    if (credential.startsWith(HashedToken.REPLICATED)) {
      return principal.scope().publicOnly()
          ? !principal.scope().equals(rules().visitor.scope())
          : !validity.getOrDefault(credential, false);
    }

    if (credential.isEmpty() && principal.rights().equals(CLUSTER_RIGHTS)) {
      return certificateRefusal(principal.name()) != null;
    }
    return (neverOpen && wasAdmittedOpenly(principal))
        || (principal.rights().contains(Right.PEER)
            && access.peerRefusal(principal.name()) != null);
  }

  private static boolean wasAdmittedOpenly(Principal principal) {
    return principal.credential().isEmpty() && principal.rights().equals(ALL_RIGHTS);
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

  /** Whether the limits of a cluster's peer tokens, if it has any, permit a network. */
  public boolean permitsPeer(String cluster, String network) {
    return rules().hashedTokens.stream()
        .map(HashedToken::principal)
        .filter(holder -> holder.name().equals(cluster) && holder.rights().contains(Right.PEER))
        .map(holder -> holder.scope().permits(network))
        .reduce(Boolean::logicalOr)
        .orElse(true);
  }

  /** The clusters that hold a token with the right {@code peer}, and some further rights. */
  public Set<String> peerTokenHolders(Right... further) {
    return rules().hashedTokens.stream()
        .map(HashedToken::principal)
        .filter(holder ->
            holder.rights().contains(Right.PEER) && holder.rights().containsAll(List.of(further)))
        .map(Principal::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * The clusters that can read here, although this cluster does not query them.
   *
   * @param subscribers those that subscribe to its digests now, which may need no token
   */
  public Set<String> readers(Set<String> subscribers) {
    Set<String> callers = peerTokenHolders();
    callers.addAll(subscribers);
    return stored().peers().readers(callers);
  }
}
