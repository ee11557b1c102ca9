package org.mesohub.federation;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.settings.Names;
import org.mesohub.api.settings.Partner;
import org.mesohub.support.tls.ClusterTrust;
import org.mesohub.support.tls.PublicTls;

/**
 * The federation settings of this cluster.
 *
 * @param names supplies the current name of this cluster, and its policies and owners
 * @param node the id of this node
 * @param own the address at which this node reaches its own public port
 * @param identity the client certificate presented to peers; null for none
 * @param peers the peers known at start-up
 * @param patience the peer timeout, cumulative over all waits of one read
 * @param hops the hop limit of forwarded queries
 * @param transit whether this cluster is a hub, which forwards the queries of other clusters
 * @param queriesPerSecond the rate limit for each calling cluster
 * @param aliases the configured aliases of networks; former names do not apply to other clusters
 * @param notices supplies warnings about these settings, one sentence each
 * @param acceptDeletionsFrom clusters whose deletions remove copies stored here
 * @param partners supplies the current partners, by cluster name
 */
public record FederationSettings(
    Supplier<Names> names,
    String node,
    Endpoint own,
    @Nullable PublicTls identity,
    List<Peer> peers,
    Duration patience,
    int hops,
    boolean transit,
    int queriesPerSecond,
    Map<String, String> aliases,
    Supplier<List<String>> notices,
    Set<String> acceptDeletionsFrom,
    Supplier<Map<String, Partner>> partners) {
  public FederationSettings {}

  /** The current name of this cluster. */
  public String cluster() {
    return names.get().cluster();
  }

  /** The restricted networks with their readers; {@link Sharing#PEERS} stands for all peers. */
  public Map<String, Set<String>> closed() {
    return names.get().closed();
  }

  /** (network, cluster) pairs written {@code network + "\t" + cluster}. */
  public Set<String> owned() {
    return names.get().owned();
  }

  /** The stored names of the networks that this cluster is configured to own. */
  @Internal
  public SortedSet<String> claimed() {
    String suffix = "\t" + cluster();
    var claimed = new TreeSet<String>();
    for (String pair : owned()) {
      if (pair.endsWith(suffix)) {
        String network = pair.substring(0, pair.length() - suffix.length());
        claimed.add(aliases.getOrDefault(network, network));
      }
    }
    return Collections.unmodifiableSortedSet(claimed);
  }

  /** The configured access policy, with its wildcard expanded to the given peers. */
  @Internal
  public Sharing sharing(Collection<String> peers) {
    List<String> joint = peers.stream().filter(peer -> !partners.get().containsKey(peer)).toList();
    return new Sharing(names.get().closedWith(joint)).among(peers);
  }

  /**
   * The settings of a peer cluster.
   *
   * @param endpoints the addresses of its nodes; at least one unless it dials in
   * @param dial which side opens connections
   * @param token the bearer token sent to the peer; null for none
   * @param tls how the peer's certificates are verified; null for plaintext
   * @param added whether the peer was added at run time, through the replicated log
   * @param push the filter of push replication to the peer; null for no push
   * @param pull the settings of pull replication from the peer; null for no pull
   * @param overflow whether puts are redirected to the peer while this cluster is full
   * @param joint the networks held jointly with a partner; null for any other peer, with which all
   *     are
   * @param link null unless the peer is a partner by invitation
   */
  public record Peer(
      String cluster,
      List<Endpoint> endpoints,
      Dial dial,
      @Nullable String token,
      @Nullable ClusterTrust tls,
      boolean added,
      @Nullable Choice push,
      @Nullable Pull pull,
      boolean overflow,
      @Nullable Set<String> joint,
      @Nullable LinkRoute link) {
    public Peer {}

    /** The addresses to which clients may be redirected; a link is for this cluster alone. */
    @Internal
    public List<Endpoint> publicEndpoints() {
      return link == null ? endpoints : List.of();
    }

    /** Returns a copy with the given endpoint as its only one. */
    Peer at(Endpoint endpoint) {
      return new Peer(
          cluster, List.of(endpoint), dial, token, tls, added, push, pull, overflow, joint, link);
    }

    /** Omits the token, which is secret. */
    @Override
    public String toString() {
      return "Peer[cluster=" + cluster + ", endpoints=" + endpoints + "]";
    }
  }

  /**
   * The settings of pull replication.
   *
   * @param every the pause between pulls
   */
  public record Pull(Choice choice, Duration every) {}

  /** How this cluster and a peer connect. */
  public enum Dial {
    /** Each cluster connects directly to the other. */
    BOTH(""),
    /** The peer accepts no inbound connections, and opens a reverse tunnel to this cluster. */
    IN("in"),
    /** This cluster accepts no inbound connections, and opens a reverse tunnel to the peer. */
    OUT("out"),
    /** This cluster connects to a legacy peer, which supports only the 2018 contract. */
    CONTRACT("contract");

    private final String word;

    Dial(String word) {
      this.word = word;
    }

    @Internal
    public String word() {
      return word;
    }
  }

  /** The peer timeout for a forwarded request: shorter than the caller's, to respond in time. */
  @Internal
  public Duration patience(long callersMillis) {
    long limitMillis = callersMillis * 3 / 4;
    return limitMillis == 0 || limitMillis > patience.toMillis()
        ? patience
        : Duration.ofMillis(limitMillis);
  }

  /** Address of a public port. */
  public record Endpoint(String host, int port) {
    @Override
    public String toString() {
      return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
  }
}
