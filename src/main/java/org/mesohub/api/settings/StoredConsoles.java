package org.mesohub.api.settings;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NetworkScope;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Renames;
import org.mesohub.proto.v1.ConsoleInfo;
import org.mesohub.proto.v1.CreateConsoleResponse;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.support.hash.Sha256;

/** The replicated keys of consoles. Thread-safe; changes block, and are made on the leader. */
public final class StoredConsoles {
  /** By the hash of the key, with the ids that the station had at its creation. */
  public static final Settings.Kind<ConsoleInfo> KIND =
      new Settings.Kind<>(
          "console",
          ConsoleInfo.parser(),
          BackupPolicy.of(
              BackupPolicy.Part.ACCESS,
              "console keys",
              (hash, console) -> console.getNetwork() + "/" + console.getStation()));

  /** On one keyboard of a phone, and unlike any digit. A key has 72 bits. */
  private static final String KEY_LETTERS = "abcdefghjkmnpqrstuvwxyz";

  private static final int KEY_LENGTH = 16;
  private static final int ID_LENGTH = 10;

  /** Leaves most of the registers to other settings. One network may have half. */
  private static final int KEYS_MAX = 4_000;

  /** The id under which a console's reports are stored, and the principal of their commits. */
  public record Writer(StationKey station, String principal) {}

  private final Settings settings;
  private final Supplier<CatalogueState> state;
  private final UnaryOperator<String> canonical;
  private final LongSupplier clockMicros;
  private final Supplier<Map<String, ConsoleInfo>> byHash;

  /**
   * @param canonical resolves the aliases and former names of networks
   */
  public StoredConsoles(
      Settings settings,
      Supplier<CatalogueState> state,
      UnaryOperator<String> canonical,
      LongSupplier clockMicros) {
    this.settings = settings;
    this.state = state;
    this.canonical = canonical;
    this.clockMicros = clockMicros;
    this.byHash = settings.view(KIND, stored -> stored);
  }

  /** Null for an unknown key. */
  public @Nullable Writer writer(String key) {
    ConsoleInfo console = byHash.get().get(hash(key));
    return console == null ? null : new Writer(storedId(console), console.getPrincipal());
  }

  public synchronized CreateConsoleResponse create(
      String creator, NetworkScope scope, String network, String station) {
    if (!isId(network) || !isId(station)) {
      throw ApiException.invalid(
          "a console needs a network and a station: give ids of 1 to %d bytes, as in garden/SHED"
              .formatted(StationKey.ID_BYTES_MAX));
    }
    if (!QualifiedName.owner(network).isEmpty()) {
      throw ApiException.invalid(
          "network '" + network + "' is a partner's: connect the console there");
    }
    if (list(scope, network, "").size() >= KEYS_MAX / 2 || byHash.get().size() >= KEYS_MAX) {
      throw ApiException.invalid(
          "a network may have %d console keys, and the cluster %d: revoke unused ones"
              .formatted(KEYS_MAX / 2, KEYS_MAX));
    }
    String key = random(KEY_LETTERS, KEY_LENGTH);
    String id = random("0123456789abcdef", ID_LENGTH);
    StationKey target = renames().current(new StationKey(canonical.apply(network), station));
    ConsoleInfo console =
        ConsoleInfo.newBuilder()
            .setId(id)
            .setNetwork(target.network())
            .setStation(target.station())
            .setCreatedUs(clockMicros.getAsLong())
            .setCreatedBy(creator)
            .setAfterCommit(state.get().commit())
            .setPrincipal("console:" + target + "#" + id)
            .build();
    settings.update(KIND, hash(key), none -> console);
    return CreateConsoleResponse.newBuilder().setToken(key).setConsole(console).build();
  }

  /** The keys within a scope, under their stations' current ids; an empty id selects all. */
  public List<ConsoleInfo> list(NetworkScope scope, String network, String station) {
    if (!network.isEmpty() && !permits(scope, network)) {
      throw scope.forbidden("network '" + network + "'");
    }
    var found = new ArrayList<ConsoleInfo>();
    for (ConsoleInfo console : byHash.get().values()) {
      StationKey now = renames().current(storedId(console));
      var wanted =
          new StationKey(
              network.isEmpty() ? now.network() : canonical.apply(network),
              station.isEmpty() ? now.station() : station);
      if (permits(scope, now.network())
          && wanted.forms().stream().map(renames()::current).anyMatch(now::equals)) {
        found.add(console.toBuilder().setNetwork(now.network()).setStation(now.station()).build());
      }
    }
    found.sort(Comparator.comparingLong(ConsoleInfo::getCreatedUs));
    return found;
  }

  /** Removes a key, and describes the change. */
  public String revoke(NetworkScope scope, String id) {
    for (var stored : byHash.get().entrySet()) {
      ConsoleInfo console = stored.getValue();
      if (console.getId().equals(id) && permits(scope, console.getNetwork())) {
        settings.update(KIND, stored.getKey(), old -> null);
        return "revoked key %s of %s; its reports stay stored"
            .formatted(id, renames().current(storedId(console)));
      }
    }
    throw new ApiException(
        ApiException.Reason.NOT_FOUND, "no console key has that id: list the keys again");
  }

  /** The original id, so that a rename or join can be undone, unless another station has it now. */
  private StationKey storedId(ConsoleInfo console) {
    var original = new StationKey(canonical.apply(console.getNetwork()), console.getStation());
    Renames renames = renames();
    StationKey current = renames.namedAt(original, console.getAfterCommit());
    return renames.current(original).equals(current) ? original : current;
  }

  private Renames renames() {
    return state.get().edits().ledger().renames();
  }

  private boolean permits(NetworkScope scope, String network) {
    return scope.isAll()
        || scope.networks().stream().map(canonical).anyMatch(canonical.apply(network)::equals);
  }

  private static boolean isId(String id) {
    return id.matches("\\P{Cc}+") && id.equals(id.strip()) && !StationKey.isTooLong(id);
  }

  /** Ignores case, because phones capitalize the first letter. */
  private static String hash(String key) {
    return HexFormat.of().formatHex(Sha256.of(key.toLowerCase(Locale.ROOT)));
  }

  private static String random(String alphabet, int length) {
    return new SecureRandom()
        .ints(length, 0, alphabet.length())
        .mapToObj(at -> alphabet.substring(at, at + 1))
        .collect(Collectors.joining());
  }
}
