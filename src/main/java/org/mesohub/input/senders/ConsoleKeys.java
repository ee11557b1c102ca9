package org.mesohub.input.senders;

import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.SenderSettings;
import org.mesohub.api.settings.StoredConsoles.Writer;
import org.mesohub.observation.StationKey;
import org.mesohub.support.hash.Sha256;

/** Finds the station of a configured key, in a time that does not depend on the keys. Immutable. */
final class ConsoleKeys {
  @SuppressWarnings("ArrayRecordComponent")
  private record Known(StationKey station, byte[] hash) {}

  private final List<Known> known;

  /**
   * @param aliases by other name, a network's id
   */
  ConsoleKeys(List<SenderSettings.Console> consoles, Map<String, String> aliases) {
    this.known =
        consoles.stream()
            .map(console ->
                new Known(resolved(console.station(), aliases), Sha256.of(console.key())))
            .toList();
  }

  private static StationKey resolved(StationKey key, Map<String, String> aliases) {
    return new StationKey(aliases.getOrDefault(key.network(), key.network()), key.station());
  }

  @Nullable Writer writer(String key) {
    byte[] hash = Sha256.of(key);
    StationKey found = null;
    for (Known one : known) {
      if (MessageDigest.isEqual(one.hash, hash)) {
        found = one.station;
      }
    }
    return found == null ? null : new Writer(found, "console:" + found);
  }
}
