package org.mesohub.grpc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Right;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.proto.internal.v1.TokenSetting;
import org.mesohub.proto.v1.TokenInfo;
import org.mesohub.storage.scan.Groups;
import org.mesohub.support.hash.Sha256;

/**
 * A configured or stored token, without its secret.
 *
 * @param principal has no rights while the token is suspended
 * @param origin where the token is defined
 */
@SuppressWarnings("ArrayRecordComponent")
record HashedToken(Principal principal, byte[] hash, TokenInfo origin) {
  /** Begins the credentials that the replicated log defines, which the leader always knows. */
  static final String REPLICATED = "log:";

  private static final int CREDENTIAL_BYTES = 8;

  /** The stored hash of a limited token is longer; see {@code TokenSetting}. */
  private static final int HASH_BYTES = 32;

  static HashedToken of(Principals.Token token) {
    String credential = credential(token.token(), token.rights(), token.scope());
    return new HashedToken(
        new Principal(token.name(), token.rights(), token.scope(), credential),
        Sha256.of(token.token()),
        TokenInfo.newBuilder().setConfigured(true).build());
  }

  static HashedToken of(TokenSetting stored) {
    TokenInfo info = stored.getInfo();
    var rights = EnumSet.allOf(Right.class);
    rights.removeIf(right -> !info.getRightsList().contains(right.toString()));
    var scope =
        NetworkScope.of(Set.copyOf(info.getNetworksList()))
            .inGroups(Groups.parse(info.getGroupsList()));
    return new HashedToken(
        new Principal(info.getPrincipal(), rights, scope, REPLICATED + info.getId()),
        Arrays.copyOf(stored.getHash().toByteArray(), HASH_BYTES),
        info);
  }

  /** The tokens with the current names of their networks, and the rights that they have now. */
  static List<HashedToken> inForce(
      List<HashedToken> configured, StoredAccess stored, Map<String, String> aliases) {
    var all = new ArrayList<>(configured);
    stored.tokens().forEach(token -> all.add(of(token)));
    var grants = new HashMap<String, List<Set<?>>>();
    all.replaceAll(token -> {
      Principal holder = token.principal;
      Set<String> networks = current(holder.scope().networks(), aliases);
      Groups groups = holder.scope().groups();
      List<Set<?>> grant = List.of(holder.rights(), networks, groups.wanted().entrySet());
      boolean overridden =
          !grants.computeIfAbsent(holder.name(), first -> grant).equals(grant)
              && !token.origin.getConfigured();
      var rights = new HashSet<>(holder.rights());
      boolean refusedPeer = stored.peerRefusal(holder.name()) != null && rights.remove(Right.PEER);
      // Removing a peer must not lock out an administrator of the same name.
      if (overridden || (refusedPeer && !rights.contains(Right.ADMIN))) {
        rights.clear();
      }
      return token.granting(
          rights, new NetworkScope(networks, holder.scope().publicOnly()).inGroups(groups));
    });
    return all;
  }

  /**
   * A caller without a token. Its credential changes with its networks, so that its open requests
   * end.
   *
   * @param readsAll whether the configuration allows it more than the networks that were published
   */
  static Principal visitor(StoredAccess stored, Map<String, String> aliases, boolean readsAll) {
    if (readsAll) {
      return Principal.PUBLIC;
    }
    Set<String> networks = current(stored.published(), aliases);
    if (networks.isEmpty()) { // an empty scope would permit all
      return Principal.STRANGER;
    }
    var scope = new NetworkScope(networks, true);
    Set<Right> rights = Principal.PUBLIC.rights();
    return new Principal(
        Principal.PUBLIC.name(), rights, scope, REPLICATED + credential("", rights, scope));
  }

  private static Set<String> current(Set<String> networks, Map<String, String> aliases) {
    return networks.stream()
        .map(name -> aliases.getOrDefault(name, name))
        .collect(Collectors.toSet());
  }

  /** Another grant is another credential, so that the calls under the former one end. */
  private HashedToken granting(Set<Right> rights, NetworkScope scope) {
    if (rights.equals(principal.rights()) && scope.equals(principal.scope())) {
      return this;
    }
    String credential = principal.credential() + credential("", rights, scope);
    return new HashedToken(
        new Principal(principal.name(), rights, scope, credential), hash, origin);
  }

  private static String credential(String secret, Set<Right> rights, NetworkScope scope) {

    byte[] grant = Sha256.of(secret + " " + new TreeSet<>(rights) + scope.networks());
    return HexFormat.of().formatHex(grant, 0, CREDENTIAL_BYTES);
  }

  boolean hasExpired() {
    return origin.getExpiresUs() != 0
        && origin.getExpiresUs() <= System.currentTimeMillis() * 1_000;
  }

  TokenInfo info() {
    return origin.toBuilder()
        .setPrincipal(principal.name())
        .clearRights()
        .addAllRights(principal.rights().stream().sorted().map(Right::toString).toList())
        .clearNetworks()
        .addAllNetworks(principal.scope().networks())
        .build();
  }
}
