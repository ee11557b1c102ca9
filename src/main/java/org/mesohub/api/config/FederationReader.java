package org.mesohub.api.config;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig.Peer.Dial;
import org.mesohub.support.tls.ClusterTrust;

/**
 * The list {@code peers} and the section {@code federation}: other clusters, and how to ask them.
 *
 * @param secret reads {@code token} or {@code tokenFile} of a section
 */
record FederationReader(Function<Section, @Nullable String> secret, PublicTlsReader files) {
  private static final int PEERS_MAX = 200;
  private static final int ENDPOINTS_MAX = 16;
  private static final ValueSyntax<Integer> HOPS = ValueSyntax.integer(1, 16);
  private static final ValueSyntax<Integer> QUERIES_PER_SECOND = ValueSyntax.integer(1, 1_000_000);
  private static final ValueSyntax<Duration> PATIENCE =
      ValueSyntax.duration(Duration.ofMillis(100), Duration.ofMinutes(10));
  private static final ValueSyntax<HostPort> ENDPOINT =
      new ValueSyntax<>(
          "host:port of a public port, such as hub.example.org:8080",
          text -> HostPort.parse(text).filter(address -> address.port() > 0));

  private static final String PUBLIC = "public";
  private static final String PRIVATE = "private";
  private static final ValueSyntax<String> POLICY =
      new ValueSyntax<>(
          "public, private, members (all peers), or space-separated cluster names",
          text -> {
            List<String> names = names(text);
            boolean mixed = names.size() > 1 && (names.contains(PUBLIC) || names.contains(PRIVATE));
            return !mixed
                    && names.stream()
                        .allMatch(name -> ValueSyntax.ID.parse().apply(name).isPresent())
                ? Optional.of(text)
                : Optional.empty();
          });

  private static final ValueSyntax<Duration> EVERY =
      ValueSyntax.duration(Duration.ofSeconds(1), Duration.ofDays(30));

  private static final ValueSyntax<Integer> DAY =
      new ValueSyntax<>(
          "a UTC day such as 2024-01-31",
          text -> {
            try {
              return Optional.of((int) LocalDate.parse(text).toEpochDay());
            } catch (DateTimeException e) {
              return Optional.empty();
            }
          });

  private static final ValueSyntax<Dial> DIAL =
      new ValueSyntax<>(
          "in (the peer opens a reverse tunnel), out (this cluster opens one) or contract (the"
              + " peer supports only the 2018 contract)",
          text ->
              switch (text) {
                case "in" -> Optional.of(Dial.IN);
                case "out" -> Optional.of(Dial.OUT);
                case "contract" -> Optional.of(Dial.CONTRACT);
                default -> Optional.empty();
              });

  private static List<String> names(String text) {
    return List.of(text.strip().split("[ ,]+"));
  }

  private static Map<String, Set<String>> closed(Section section) {
    Map<String, Set<String>> closed = new TreeMap<>();
    if (section.hasEntry("policies", "*")) {
      section.problem(
          "policies",
          "has no default \"*\"; to share only named networks with a peer, run mesohub peer separate NAME --share NETWORK");
    }
    section
        .map("policies", ValueSyntax.NETWORK, POLICY)
        .forEach((network, policy) -> {
          if (!policy.equals(PUBLIC)) {
            closed.put(network, policy.equals(PRIVATE) ? Set.of() : Set.copyOf(names(policy)));
          }
        });
    return closed;
  }

  /** One that is named while others are; null when it is wrong. */
  NodeConfig.@Nullable Peer peer(Section item, String cluster, List<NodeConfig.Peer> others) {
    var names = new HashSet<String>();
    var trusts = new HashSet<String>();
    for (NodeConfig.Peer other : others) {
      names.add(other.cluster());
      trusts.add(known(other.tls()));
    }
    return peer(item, cluster, names, trusts);
  }

  /** By what a cluster's certificates are told from those of others. */
  private static String known(@Nullable ClusterTrust tls) {
    return tls == null ? "" : tls.fingerprint() + " " + tls.authority();
  }

  private NodeConfig.@Nullable Peer peer(
      Section item, @Nullable String cluster, Set<String> names, Set<String> trusts) {
    String name = item.optional("cluster", ValueSyntax.ID);
    Dial dial = item.value("dial", Dial.BOTH, DIAL);
    List<HostPort> endpoints = item.values("endpoints", ENDPOINT);
    String token = item.has("token") || item.has("tokenFile") ? secret.apply(item) : null;
    ClusterTrust tls = files.trust(item.section("tls"), name == null ? "" : name);
    NodeConfig.Chosen push = item.has("push") ? item.read("push", FederationReader::chosen) : null;
    NodeConfig.Pull pull = item.has("pull") ? item.read("pull", FederationReader::pull) : null;
    if (pull != null && dial == Dial.CONTRACT) {
      item.problem(
          "pull", "given, but that cluster supports only the 2018 contract; expected none");
    }
    boolean overflow = item.value("overflow", false, ValueSyntax.BOOL);
    if (overflow && dial == Dial.CONTRACT) {
      item.problem(
          "overflow", "true, but that cluster supports only the 2018 contract; expected false");
    }
    if (item.has("tls") && tls == null) {
      item.problem("tls", "has no trust anchor; expected authority or fingerprint");
    } else if (tls != null && tls.authority() == null && tls.fingerprint() == null) {
      if (dial == Dial.IN) {
        item.problem("tls", "authority: system, but that cluster dials in; expected its own CA");
      }
    } else if (tls != null && !trusts.add(known(tls))) {
      item.problem("tls", "already used for another cluster; expected distinct values");
    }
    item.require("cluster", "the name of another cluster");
    if (dial == Dial.IN && item.has("endpoints")) {
      item.problem("endpoints", "given, but that cluster dials in; expected none with dial: in");
    } else if (dial != Dial.IN && !item.has("endpoints")) {
      item.problem("endpoints", "absent; expected a list of " + ENDPOINT.expected());
    }
    if (endpoints.size() > ENDPOINTS_MAX) {
      item.problem("endpoints", endpoints.size() + " given; expected at most " + ENDPOINTS_MAX);
    }
    item.end();
    if (name != null && name.equals(cluster)) {
      item.problem("cluster", "'" + name + "' is this cluster; expected another cluster");
    } else if (name != null && !names.add(name)) {
      item.problem("cluster", "'" + name + "' is listed twice; expected distinct names");
    } else if (name != null && endpoints.isEmpty() == (dial == Dial.IN)) {
      return new NodeConfig.Peer(name, endpoints, dial, token, tls, push, pull, overflow);
    }
    return null;
  }

  private static NodeConfig.Chosen chosen(Section section) {
    int first = section.value("from", Integer.MIN_VALUE, DAY);
    int last = section.value("to", Integer.MAX_VALUE, DAY);
    if (last < first) {
      section.problem("to", "before from; expected a later day");
    }
    return new NodeConfig.Chosen(
        Set.copyOf(section.values("networks", ValueSyntax.NETWORK)), first, last);
  }

  private static NodeConfig.Pull pull(Section section) {
    return new NodeConfig.Pull(
        chosen(section), section.value("every", NodeConfig.Pull.EVERY, EVERY));
  }

  NodeConfig.Federation read(Section root, @Nullable String cluster) {
    List<NodeConfig.Peer> peers = new ArrayList<>();
    var names = new HashSet<String>();
    var trusts = new HashSet<String>();
    List<Section> items = root.sections("peers");
    for (Section item : items) {
      NodeConfig.Peer peer = peer(item, cluster, names, trusts);
      if (peer != null) {
        peers.add(peer);
      }
    }
    if (items.size() > PEERS_MAX) {
      root.problem("peers", items.size() + " given; expected at most " + PEERS_MAX);
    }
    if (!items.isEmpty() && cluster == null) {
      root.problem(
          "peers", "cluster.id is empty; expected a name by which others know this cluster");
    }
    Section section = root.section("federation");
    var federation =
        new NodeConfig.Federation(
            List.copyOf(peers),
            section.value("patience", NodeConfig.Federation.PATIENCE, PATIENCE),
            section.value("hops", NodeConfig.Federation.HOPS, HOPS),
            section.value("transit", false, ValueSyntax.BOOL),
            section.value(
                "queriesPerSecond", NodeConfig.Federation.QUERIES_PER_SECOND, QUERIES_PER_SECOND),
            closed(section),
            Set.copyOf(section.values("acceptDeletionsFrom", ValueSyntax.ID)),
            section.value(
                "maxCopyAge",
                Duration.ZERO,
                ValueSyntax.duration(Duration.ZERO, Duration.ofDays(3_650))));
    section.end();
    return federation;
  }
}
