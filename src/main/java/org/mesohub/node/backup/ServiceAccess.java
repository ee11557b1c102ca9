package org.mesohub.node.backup;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.TokenSetting;
import org.mesohub.storage.store.RejectStore;

/** What a backup or a restore must know of a cluster beyond its catalogue. */
public interface ServiceAccess {
  /** Of a cluster without a name and without tokens in its configuration. */
  ServiceAccess NONE = new ServiceAccess() {};

  /** The time of the node's clock. */
  default long nowMicros() {
    return TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
  }

  /** Empty while the cluster is known by a generated id. */
  default String clusterName() {
    return "";
  }

  /** The tokens of the configuration file, as hashes. */
  default List<TokenSetting> configuredTokens() {
    return List.of();
  }

  /** False if the members do not authenticate each other, so that tokens would protect nothing. */
  default boolean canStoreTokens() {
    return true;
  }

  /** The rejected rows of the cluster; null if it keeps none. */
  default @Nullable RejectStore rejects() {
    return null;
  }

  /** Blocks until new tokens are in force on the members that respond. */
  default void awaitTokens() {}
}
