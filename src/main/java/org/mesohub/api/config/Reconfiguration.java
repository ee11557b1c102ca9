package org.mesohub.api.config;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.mesohub.api.Right;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * What a running node takes from a changed configuration: tokens, anonymous access, certificates,
 * the credentials of its peers, alerts, senders, and logging.
 *
 * @param effective the running configuration with those settings replaced
 * @param needRestart top-level keys with other changes
 */
public record Reconfiguration(NodeConfig effective, List<String> needRestart) {

  /** With a stored token that has the right admin, the file may drop all its tokens. */
  public static Reconfiguration of(NodeConfig running, NodeConfig next, boolean hasStoredAdmin) {
    check(running, next, hasStoredAdmin);
    NodeConfig effective = merge(running, next);
    Map<String, Object> applied = sections(effective);
    var differing = new LinkedHashSet<String>();
    sections(next)
        .forEach((key, value) -> {
          if (!Objects.equals(value, applied.get(key))) {
            differing.add(key);
          }
        });
    if (!Objects.equals(running.mongoUri(), next.mongoUri())) {
      differing.add("mongo"); // its password is not rendered
    }
    return new Reconfiguration(effective, List.copyOf(differing));
  }

  private static Map<String, Object> sections(NodeConfig config) {
    return new Yaml(new SafeConstructor(new LoaderOptions())).load(EffectiveConfig.render(config));
  }

  private static void check(NodeConfig running, NodeConfig next, boolean hasStoredAdmin) {
    if (next.isOpen() && !running.isOpen() && !hasStoredAdmin) {
      throw restartFor("security.tokens is empty, which would give everyone all rights");
    }
    if ((running.secure() == null) != (next.secure() == null)
        || (running.cluster().tls() == null) != (next.cluster().tls() == null)) {
      throw restartFor("tls is switched on or off");
    }
    Map<String, Set<String>> policies = next.federation().closed();
    if (!running.federation().closed().equals(policies)) {
      throw restartFor("federation.policies has changed, which a reload cannot apply");
    }
    if ((next.access().anonymousRead() || !policies.isEmpty())
        && !running.networks().aliases().equals(next.networks().aliases())) {
      throw restartFor(
          "networks.aliases has changed, and federation.policies would keep the old ones");
    }
  }

  private static IllegalStateException restartFor(String change) {
    return new IllegalStateException(change + "; restart the node if that is intended");
  }

  private static NodeConfig merge(NodeConfig old, NodeConfig next) {
    NodeConfig.Cluster cluster = old.cluster();
    return old.toBuilder()
        .cluster(
            new NodeConfig.Cluster(
                cluster.id(),
                // The data folder of an invited member follows the roster, as the running node
                // does.
                new MemberFolder(old.data()).tls().equals(cluster.tls())
                    ? next.cluster().members()
                    : cluster.members(),
                cluster.replication(),
                cluster.deadAfter(),
                next.cluster().tls(),
                cluster.bind(),
                cluster.followerReads(),
                cluster.repairBytesPerSecond()))
        .secure(next.secure())
        .tokens(next.tokens())
        .federation(withCredentials(old.federation(), next.federation().peers()))
        .access(next.access())
        .log(next.log())
        .alerts(next.alerts())
        .senders(next.senders())
        .mqtt(next.mqtt())
        .build();
  }

  private static NodeConfig.Federation withCredentials(
      NodeConfig.Federation old, List<NodeConfig.Peer> next) {
    return new NodeConfig.Federation(
        old.peers().stream().map(peer -> withCredentials(peer, next)).toList(),
        old.patience(),
        old.hops(),
        old.transit(),
        old.queriesPerSecond(),
        old.closed(),
        old.acceptDeletionsFrom(),
        old.maxCopyAge());
  }

  private static NodeConfig.Peer withCredentials(NodeConfig.Peer old, List<NodeConfig.Peer> next) {
    return next.stream()
        .filter(peer ->
            peer.cluster().equals(old.cluster())
                && peer.endpoints().equals(old.endpoints())
                && peer.dial() == old.dial())
        .findAny()
        .map(peer -> old.withCredentials(peer.token(), peer.tls()))
        .orElse(old);
  }

  /**
   * The running configuration without the tokens and console keys that a pending restart will
   * withdraw. New tokens wait for its policies, except those of administrators.
   */
  public static NodeConfig untilRestart(
      NodeConfig running, NodeConfig next, boolean hasStoredAdmin) {
    List<NodeConfig.Token> tokens =
        next.tokens().stream()
            .filter(one -> running.tokens().contains(one) || one.rights().contains(Right.ADMIN))
            .toList();
    return running.toBuilder()
        // Without any token, everyone would have all rights.
        .tokens(tokens.isEmpty() && !hasStoredAdmin ? running.tokens() : tokens)
        .senders(next.senders())
        .build();
  }
}
