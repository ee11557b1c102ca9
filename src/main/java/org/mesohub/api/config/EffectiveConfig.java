package org.mesohub.api.config;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.tls.ClusterTrust;
import org.mesohub.support.tls.PeerTls;
import org.mesohub.support.tls.PublicTls;

/**
 * Shows a configuration as it is in effect, as YAML with every key; secrets and passwords are left
 * out.
 */
public final class EffectiveConfig {
  private EffectiveConfig() {}

  public static String render(NodeConfig config) {
    var out = new StringBuilder();
    out.append("node:\n");
    line(out, 1, "id", quoted(config.nodeId()));
    line(out, 1, "number", config.nodeNumber());
    out.append("cluster:\n");
    cluster(out, config);
    line(out, 0, "data", quoted(config.data().toString()));
    line(out, 0, "profiles", quotedOr(config.profiles(), "# only the shipped ones"));
    line(out, 0, "listen", quoted(config.listen().toString()));
    line(out, 0, "plain", quotedOr(config.plain(), "# none"));
    String mongo = config.mongoUri();
    line(
        out,
        0,
        "mongo",
        quotedOr(mongo == null ? null : UriSecrets.redact(mongo), "# the embedded engine"));
    String from = config.mongoFrom();
    line(out, 0, "mongoFrom", quotedOr(from == null ? null : UriSecrets.redact(from), "# none"));
    out.append("security:\n  tokens:").append(config.tokens().isEmpty() ? " []\n" : "\n");
    for (NodeConfig.Token token : config.tokens()) {
      out.append("    - principal: ").append(quoted(token.principal())).append('\n');
      line(out, 3, "token", "# not shown");
      line(out, 3, "rights", new TreeSet<>(token.rights()));
      if (!token.networks().isEmpty()) {
        line(out, 3, "networks", list(new TreeSet<>(token.networks())));
      }
    }
    line(out, 1, "allowedHosts", list(config.allowedHosts()));
    access(out, config.access());
    line(out, 0, "history", config.history());
    long capacity = config.capacityBytes();
    line(
        out,
        0,
        "capacity",
        capacity == Long.MAX_VALUE ? "# the whole disk" : Units.formatSize(capacity));
    Duration retention = config.retention();
    line(out, 0, "retention", retention == null ? "# forever" : Units.formatDuration(retention));
    NetworkReader.render(out, config.networks());
    map(out, 0, "owner", config.owner());
    NodeConfig.Limits limits = config.limits();
    out.append("limits:\n");
    line(out, 1, "putBytesMax", Units.formatSize(limits.putBytesMax()));
    line(out, 1, "putsMax", limits.putsMax());
    line(out, 1, "queriesMax", limits.queriesMax());
    line(out, 1, "putMemory", Units.formatSize(limits.putMemoryBytes()));
    line(out, 1, "cacheMemory", Units.formatSize(limits.cacheMemoryBytes()));
    out.append("objects:\n");
    line(out, 1, "keepSources", config.objects().keepSources());
    line(out, 1, "uploadGrace", Units.formatDuration(config.objects().uploadGrace()));
    NodeConfig.Cache cache = config.cache();
    out.append("cache:\n");
    line(out, 1, "enabled", cache.enabled());
    line(out, 1, "memcached", list(cache.memcached()));
    line(out, 1, "memory", Units.formatSize(cache.memoryBytes()));
    line(out, 1, "answerMax", Units.formatSize(cache.answerBytesMax()));
    line(out, 1, "tiles", Units.formatSize(cache.tileBytes()));
    out.append("compaction:\n");
    line(out, 1, "enabled", config.compaction().enabled());
    line(out, 1, "idle", Units.formatDuration(config.compaction().idle()));
    out.append("tuning:\n");
    line(out, 1, "warmUp", config.tuning().warmUp());
    line(out, 1, "commitPacing", config.tuning().commitPacing());
    federation(out, config.federation());
    AlertReader.render(out, config.alerts());
    SenderReader.render(out, config.senders());
    MqttReader.render(out, config.mqtt());
    out.append("http:\n");
    line(out, 1, "allowPartial", config.http().allowPartial());
    line(out, 1, "spool", Units.formatSize(config.http().spoolBytes()));
    stated(out, 1, "mapTiles", config.http().mapTiles());
    stated(out, 1, "mapAttribution", config.http().mapAttribution());
    out.append("metrics:\n");
    line(out, 1, "enabled", config.metrics().enabled());
    line(out, 1, "requireToken", config.metrics().requireToken());
    log(out, config.log());
    return out.toString();
  }

  private static void federation(StringBuilder out, NodeConfig.Federation federation) {
    out.append("peers:").append(federation.peers().isEmpty() ? " []\n" : "\n");
    for (NodeConfig.Peer peer : federation.peers()) {
      out.append("  - cluster: ").append(quoted(peer.cluster())).append('\n');
      if (peer.dial() != NodeConfig.Peer.Dial.BOTH) {
        line(out, 2, "dial", peer.dial().name().toLowerCase(Locale.ROOT));
      }
      if (!peer.endpoints().isEmpty()) {
        line(out, 2, "endpoints", list(peer.endpoints()));
      }
      ClusterTrust trust = peer.tls();
      if (trust != null) {
        out.append("    tls: ").append(trusted(trust)).append('\n');
      }
      NodeConfig.Chosen push = peer.push();
      if (push != null) {
        out.append("    push: {").append(chosen(push)).append("}\n");
      }
      NodeConfig.Pull pull = peer.pull();
      if (pull != null) {
        String chosen = chosen(pull.chosen());
        out.append("    pull: {")
            .append(chosen.isEmpty() ? "" : chosen + ", ")
            .append("every: ")
            .append(Units.formatDuration(pull.every()))
            .append("}\n");
      }
      if (peer.overflow()) {
        line(out, 2, "overflow", true);
      }
      line(out, 2, "token", peer.token() == null ? "# none" : "# not shown");
    }
    out.append("federation:\n");
    line(out, 1, "patience", Units.formatDuration(federation.patience()));
    line(out, 1, "hops", federation.hops());
    line(out, 1, "transit", federation.transit());
    line(out, 1, "queriesPerSecond", federation.queriesPerSecond());
    line(out, 1, "acceptDeletionsFrom", new TreeSet<>(federation.acceptDeletionsFrom()));
    line(out, 1, "maxCopyAge", Units.formatDuration(federation.maxCopyAge()));
    Map<String, String> policies = new TreeMap<>();
    federation
        .closed()
        .forEach((network, clusters) ->
            policies.put(
                network,
                clusters.isEmpty()
                    ? "private"
                    : clusters.stream().sorted().collect(Collectors.joining(" "))));
    map(out, 1, "policies", policies);
  }

  private static String chosen(NodeConfig.Chosen chosen) {
    List<String> parts = new ArrayList<>();
    if (!chosen.networks().isEmpty()) {
      parts.add("networks: " + list(new TreeSet<>(chosen.networks())));
    }
    if (chosen.firstDay() != Integer.MIN_VALUE) {
      parts.add("from: " + LocalDate.ofEpochDay(chosen.firstDay()));
    }
    if (chosen.lastDay() != Integer.MAX_VALUE) {
      parts.add("to: " + LocalDate.ofEpochDay(chosen.lastDay()));
    }
    return parts.stream().collect(Collectors.joining(", "));
  }

  private static String trusted(ClusterTrust trust) {
    String pinned = trust.fingerprint();
    String authority = trust.authority();
    return pinned != null
        ? "{fingerprint: " + quoted(pinned) + "}"
        : "{authority: " + (authority == null ? "system" : quoted(authority)) + "}";
  }

  private static void cluster(StringBuilder out, NodeConfig config) {
    NodeConfig.Cluster cluster = config.cluster();
    line(out, 1, "id", quotedOr(cluster.id(), "# generated at the first start"));
    Members members = cluster.members();
    if (members == null) {
      line(out, 1, "members", "[] # standalone");
    } else {
      out.append("  members:\n");
      members.all().forEach(member -> out.append("    - ").append(member(member)).append('\n'));
    }
    line(out, 1, "bind", quotedOr(cluster.bind(), "# derived from the host of this member"));
    line(out, 1, "replication", cluster.replication());
    line(out, 1, "deadAfter", Units.formatDuration(cluster.deadAfter()));
    line(out, 1, "followerReads", cluster.followerReads());
    line(out, 1, "repairRate", Units.formatSize(cluster.repairBytesPerSecond()));
    PeerTls tls = cluster.tls();
    out.append("tls:\n");
    line(out, 1, "certificate", tls == null ? "# none" : quoted(tls.certificate().toString()));
    line(out, 1, "key", tls == null ? "# none" : quoted(tls.key().toString()));
    line(out, 1, "authority", tls == null ? "# none" : quoted(tls.authority().toString()));
    line(out, 1, "plaintext", members != null && tls == null);
    PublicTls shown = config.secure();
    out.append("  public:\n");
    line(out, 2, "certificate", shown == null ? "# none" : quoted(shown.certificate().toString()));
    line(out, 2, "key", shown == null ? "# none" : quoted(shown.key().toString()));
  }

  static String member(Member one) {
    return "{id: %s, number: %s, host: %s, discoveryPort: %s, busPort: %s, internalPort: %s, public: %s, contact: %s}"
        .formatted(
            quoted(one.id()),
            one.number(),
            quoted(one.host()),
            one.discoveryPort(),
            one.busPort(),
            one.internalPort(),
            quoted(one.publicAddress()),
            one.contact());
  }

  private static void access(StringBuilder out, NodeConfig.Access access) {
    line(out, 1, "anonymous", access.anonymousRead() ? "[read]" : "[]");
    out.append("  rateLimit:\n");
    line(out, 2, "requestsPerMinute", access.requestsPerMinute());
    line(out, 2, "burst", access.burst());
    line(out, 1, "trustedProxies", list(access.trustedProxies()));
    line(out, 1, "certificateAccess", access.certificateAccess());
  }

  private static void log(StringBuilder out, NodeConfig.Log log) {
    out.append("log:\n");
    line(out, 1, "level", log.level());
    line(out, 1, "format", log.json() ? "json" : "text");
    line(out, 1, "audit", quotedOr(log.audit(), "# only in the node's log"));
  }

  static String list(Collection<?> values) {
    return values.stream()
        .map(value -> quoted(value.toString()))
        .collect(Collectors.joining(", ", "[", "]"));
  }

  static void map(StringBuilder out, int depth, String key, Map<String, String> map) {
    if (map.isEmpty()) {
      line(out, depth, key, "{}");
      return;
    }
    out.append("  ".repeat(depth)).append(key).append(":\n");
    map.forEach((name, value) -> line(out, depth + 1, quoted(name), quoted(value)));
  }

  static void line(StringBuilder out, int depth, String key, Object value) {
    out.append("  ".repeat(depth)).append(key).append(": ").append(value).append('\n');
  }

  static String quotedOr(@Nullable Object value, String otherwise) {
    return value == null ? otherwise : quoted(value.toString());
  }

  /** Plain when that is unmistakable in YAML, else in double quotes. */
  static String quoted(String text) {
    return text.matches("[A-Za-z/.][A-Za-z0-9._:/@+?=&,*-]*")
            && !text.matches("(?i)null|true|false|yes|no|on|off|y|n|~|\\..*|.*:")
        ? text
        : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }

  /** Writes the line unless the value is empty. */
  static void stated(StringBuilder out, int depth, String key, String value) {
    if (!value.isEmpty()) {
      line(out, depth, key, quoted(value));
    }
  }
}
