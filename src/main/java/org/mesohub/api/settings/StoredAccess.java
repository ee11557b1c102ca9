package org.mesohub.api.settings;

import java.security.SecureRandom;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.NameSetting;
import org.mesohub.proto.internal.v1.TokenSetting;
import org.mesohub.storage.catalog.Registers;

/**
 * What the replicated log says about credentials. The records of peers are plain registers.
 *
 * @param invited the names of invited partners, by the fingerprints of their keys
 * @param removed the peers that were removed, and have not been added or configured again
 * @param tokenHolders the clusters that have had a token with the right {@code peer}
 * @param published the public networks, by the names that they had when they were made so
 */
public record StoredAccess(
    List<TokenSetting> tokens,
    Map<String, String> invited,
    Set<String> removed,
    Set<String> tokenHolders,
    Set<String> published,
    PeerTable peers) {
  /** Creates credentials without a table of peers. */
  public StoredAccess(
      List<TokenSetting> tokens,
      Map<String, String> invited,
      Set<String> removed,
      Set<String> tokenHolders,
      Set<String> published) {
    this(tokens, invited, removed, tokenHolders, published, PeerTable.EMPTY);
  }

  public static final StoredAccess NONE =
      new StoredAccess(List.of(), Map.of(), Set.of(), Set.of(), Set.of());

  /** By token id. */
  public static final Settings.Kind<TokenSetting> TOKEN = tokens("token", BackupPolicy.Part.ACCESS);

  /** The tokens that a restore has brought back, and that are not valid yet. */
  public static final Settings.Kind<TokenSetting> PAUSED_TOKEN =
      tokens("paused-token", BackupPolicy.Part.PAUSED);

  /** The networks that an earlier release has made public with their indoor sensors. */
  public static final Settings.Kind<NameSetting> PUBLISHED =
      publications("public-network", BackupPolicy.Part.ACCESS);

  /** The publications that a restore has brought back, and that are not in force yet. */
  public static final Settings.Kind<NameSetting> PAUSED_PUBLISHED =
      publications("paused-public-network", BackupPolicy.Part.PAUSED);

  /** The public networks. {@link StoredDisclosures} says what they show. */
  public static final Settings.Kind<NameSetting> OUTDOOR =
      publications("outdoor-network", BackupPolicy.Part.ACCESS);

  /** As {@link #PAUSED_PUBLISHED}, for {@link #OUTDOOR}. */
  public static final Settings.Kind<NameSetting> PAUSED_OUTDOOR =
      publications("paused-outdoor-network", BackupPolicy.Part.PAUSED);

  /** Begins the secret of every stored token. */
  public static final String SECRET_PREFIX = "mht_";

  // Prefixes of registers, which a cluster's name follows.
  public static final String ADDED = "peer/";
  public static final String REMOVED = "peer-removed/";
  public static final String TOKEN_HOLDER = "peer-token/";

  private static final int SECRET_BYTES = 24;

  /** Returns the secret of a new token. */
  public static String newSecret() {
    var bytes = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(bytes);
    return SECRET_PREFIX + HexFormat.of().formatHex(bytes);
  }

  private static Settings.Kind<TokenSetting> tokens(String name, BackupPolicy.Part part) {
    return new Settings.Kind<>(
        name,
        TokenSetting.parser(),
        BackupPolicy.of(part, "tokens", (id, token) -> token.getInfo().getPrincipal()));
  }

  private static Settings.Kind<NameSetting> publications(String name, BackupPolicy.Part part) {
    return new Settings.Kind<>(
        name,
        NameSetting.parser(),
        BackupPolicy.of(part, "public networks", (network, value) -> network));
  }

  public static StoredAccess of(Registers registers, List<String> configuredPeers) {
    PeerTable peers = PeerTable.of(configuredPeers, registers);
    return new StoredAccess(
        List.copyOf(TOKEN.in(registers).values()),
        peers.invited(),
        peers.names(PeerTable.Entry::isRemoved),
        names(registers, TOKEN_HOLDER),
        networks(registers, PUBLISHED, OUTDOOR),
        peers);
  }

  private static Set<String> networks(
      Registers registers, Settings.Kind<NameSetting> one, Settings.Kind<NameSetting> other) {
    var networks = new HashSet<>(one.in(registers).keySet());
    networks.addAll(other.in(registers).keySet());
    return networks;
  }

  private static Set<String> names(Registers registers, String prefix) {
    return registers.startingWith(prefix).keySet().stream()
        .map(name -> name.substring(prefix.length()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Why no token or trusted certificate may act as a cluster; null if one may. */
  public @Nullable String peerRefusal(String cluster) {
    if (invited.containsValue(cluster)) {
      return cluster + " is an invited partner, which only its key identifies: it needs no token";
    }
    return removed.contains(cluster)
        ? cluster + " was removed as a peer: an administrator must add it again"
        : null;
  }
}
