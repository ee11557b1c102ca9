package org.mesohub.node;

import java.util.Objects;
import org.mesohub.config.NodeConfig;
import org.mesohub.format.ReaderOptions;
import org.mesohub.heap.HeapPlan;
import org.mesohub.ingest.IngestLimits;
import org.mesohub.ingest.NetworkRules;
import org.mesohub.query.TileSettings;
import org.mesohub.upkeep.Upkeep;

/** Converts the node's configuration to the settings of its components. */
final class ComponentSettings {
  private ComponentSettings() {}

  static NetworkRules networks(NodeConfig.Networks networks) {
    return new NetworkRules(
        Objects.requireNonNullElse(networks.defaultNetwork(), ReaderOptions.NETWORK_DEFAULT),
        networks.aliases(),
        networks.licences());
  }

  static IngestLimits ingest(NodeConfig.Limits limits) {
    return IngestLimits.of(
        HeapPlan.HEAP_BYTES, limits.putMemoryBytes(), limits.putBytesMax(), limits.putsMax());
  }

  static Upkeep.Settings upkeep(NodeConfig config) {
    return new Upkeep.Settings(
        config.compaction().enabled(),
        config.compaction().idle(),
        config.history().kept(),
        config.retention());
  }

  /** The configured size, capped by the heap plan. */
  static long cacheBytes(NodeConfig.Limits limits) {
    return Math.min(limits.cacheMemoryBytes(), HeapPlan.CHUNK_CACHE.bytes());
  }

  /** Without a release, so that the files survive upgrades that keep their format. */
  static TileSettings tiles(NodeConfig.Limits limits) {
    return TileSettings.of("", HeapPlan.HEAP_BYTES, cacheBytes(limits) / 3);
  }
}
