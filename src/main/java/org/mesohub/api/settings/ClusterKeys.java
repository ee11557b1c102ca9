package org.mesohub.api.settings;

import java.util.Optional;
import java.util.function.Supplier;
import org.mesohub.proto.internal.v1.ClusterKey;
import org.mesohub.support.tls.Certified;
import org.mesohub.support.tls.PinnedKey;

/** The key of this cluster, which all members share. Thread-safe. */
public final class ClusterKeys {
  public static final Settings.Kind<ClusterKey> KIND = kind("key", BackupPolicy.Part.ACCESS);

  /**
   * The key that a restore has brought back. It is not used yet, so that a trial restore does not
   * disturb the partners of the cluster that still runs.
   */
  public static final Settings.Kind<ClusterKey> PAUSED =
      kind("paused-key", BackupPolicy.Part.PAUSED);

  public static final String NAME = "cluster";

  private final Settings settings;
  private final Supplier<Optional<PinnedKey>> stored;

  public ClusterKeys(Settings settings) {
    this.settings = settings;
    this.stored =
        settings.view(KIND, all -> Optional.ofNullable(all.get(NAME)).map(ClusterKeys::read));
  }

  private static Settings.Kind<ClusterKey> kind(String name, BackupPolicy.Part part) {
    return new Settings.Kind<>(
        name,
        ClusterKey.parser(),
        BackupPolicy.<ClusterKey>of(
                part, "links to partners", (key, value) -> "the key of this cluster")
            .withSecrets(
                key -> null,
                "%s, by which partners know it: invite or join each again with --replace"));
  }

  /** Empty until this cluster invites or joins another. */
  public Optional<PinnedKey> stored() {
    return stored.get();
  }

  /** The key that {@link #getOrCreate} would return; a temporary one if it would create that. */
  public PinnedKey trial() {
    return stored().orElseGet(() -> read(pausedOrNew()));
  }

  /** The key; without one, the paused key or a new one is stored. Blocks; call it on the leader. */
  public PinnedKey getOrCreate() {
    ClusterKey value = pausedOrNew();
    ClusterKey former = settings.update(KIND, NAME, old -> old == null ? value : old);
    settings.update(PAUSED, NAME, old -> null);
    return read(former == null ? value : former);
  }

  private ClusterKey pausedOrNew() {
    ClusterKey paused = settings.all(PAUSED).get(NAME);
    if (paused != null) {
      return paused;
    }
    Certified created = PinnedKey.create().certified();
    return ClusterKey.newBuilder()
        .setCertificate(created.certificatePem())
        .setPrivateKey(created.keyPem())
        .build();
  }

  private static PinnedKey read(ClusterKey key) {
    return PinnedKey.read(key.getCertificate(), key.getPrivateKey());
  }
}
