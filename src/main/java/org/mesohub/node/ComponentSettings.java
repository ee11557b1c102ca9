package org.mesohub.node;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.settings.Names;
import org.mesohub.format.ReaderOptions;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.node.upkeep.Upkeep;
import org.mesohub.storage.scan.TileSettings;
import org.mesohub.support.heap.HeapPlan;

/** Converts the node's configuration to the settings of its components. */
final class ComponentSettings {
  private ComponentSettings() {}

  static NetworkRules networks(NodeConfig.Networks networks, Supplier<Names> names) {
    return new NetworkRules(
        Objects.requireNonNullElse(networks.defaultNetwork(), ReaderOptions.NETWORK_DEFAULT),
        networks.aliases(),
        networks.licences(),
        () -> names.get().aliases());
  }

  /** The names as the configuration has them. */
  static Names names(NodeConfig config, String clusterId) {
    var closed = new HashMap<>(config.federation().closed());
    closed.replaceAll((network, clusters) ->
        clusters.stream()
            .map(name -> name.equals(NodeConfig.Federation.MEMBERS) ? Sharing.PEERS : name)
            .collect(Collectors.toSet()));
    return new Names(clusterId, config.networks().aliases(), Map.of(), closed, config.owned());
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
    return TileSettings.of(
        "", HeapPlan.HEAP_BYTES, Math.min(limits.cacheMemoryBytes(), HeapPlan.TILE_CACHE.bytes()));
  }
}
