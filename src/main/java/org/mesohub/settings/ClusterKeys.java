package org.mesohub.settings;

import java.util.Optional;
import java.util.function.Supplier;
import org.mesohub.Internal;
import org.mesohub.proto.internal.v1.ClusterKey;
import org.mesohub.tls.Certified;
import org.mesohub.tls.PinnedKey;

/** The key of this cluster, which all members share. Thread-safe. */
@Internal(shared = true)
public final class ClusterKeys {
  private static final Settings.Kind<ClusterKey> KIND =
      new Settings.Kind<>("key", ClusterKey.parser());
  private static final String NAME = "cluster";

  private final Settings settings;
  private final Supplier<Optional<PinnedKey>> stored;

  public ClusterKeys(Settings settings) {
    this.settings = settings;
    this.stored =
        settings.view(KIND, all -> Optional.ofNullable(all.get(NAME)).map(ClusterKeys::read));
  }

  /** Empty until this cluster invites or joins another. */
  public Optional<PinnedKey> stored() {
    return stored.get();
  }

  /** The key, which is created if there is none. Blocks; call it on the leader. */
  public PinnedKey getOrCreate() {
    Certified created = PinnedKey.create().certified();
    ClusterKey value =
        ClusterKey.newBuilder()
            .setCertificate(created.certificatePem())
            .setPrivateKey(created.keyPem())
            .build();
    ClusterKey former = settings.update(KIND, NAME, old -> old == null ? value : old);
    return read(former == null ? value : former);
  }

  private static PinnedKey read(ClusterKey key) {
    return PinnedKey.read(key.getCertificate(), key.getPrivateKey());
  }
}
