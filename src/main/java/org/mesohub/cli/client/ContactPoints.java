package org.mesohub.cli.client;

import io.netty.util.NetUtil;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.Security;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.HostPort;
import org.mesohub.proto.v1.ClusterStatusResponse;

/**
 * The nodes that a client may call, and the order in which it tries them and their IP addresses:
 * those that the user gave, and the members that it has learned. Thread-safe.
 */
final class ContactPoints {
  static {
    // Unlike Vert.x, the JDK returns all entries of a hosts file, but it caches them for 30 s.
    Security.setProperty("networkaddress.cache.ttl", "1");
  }

  private final List<HostPort> given;
  private final boolean plaintextToken;
  private final Function<String, Future<List<InetAddress>>> resolver;

  /** The first is the current one. */
  private final List<HostPort> nodes;

  private final Map<HostPort, Future<List<InetAddress>>> resolved = new HashMap<>();
  private final Map<HostPort, InetSocketAddress> dialled = new HashMap<>();

  /** In the order of their latest failures. */
  private final List<InetSocketAddress> failed = new ArrayList<>();

  private final Map<HostPort, String> memberIds = new HashMap<>();
  private String cluster = "";
  private boolean sourceIsLocal;

  /**
   * @param plaintextToken whether calls carry a token without TLS
   */
  ContactPoints(
      List<HostPort> given,
      boolean plaintextToken,
      Function<String, Future<List<InetAddress>>> resolver) {
    this.given = List.copyOf(given);
    this.nodes = new ArrayList<>(given);
    this.plaintextToken = plaintextToken;
    this.resolver = resolver;
  }

  /** All nodes, beginning with the current one. */
  synchronized List<HostPort> nodes() {
    return List.copyOf(nodes);
  }

  synchronized boolean hasSeveralMembers() {
    return memberIds.size() > 1;
  }

  boolean isGiven(HostPort node) {
    return given.contains(node);
  }

  /** The addresses at which a node may be called; the one that failed most recently is last. */
  synchronized Future<List<InetSocketAddress>> resolve(HostPort node) {
    return resolved
        .computeIfAbsent(node, key -> resolver.apply(key.host()))
        .map(found -> usable(node, found));
  }

  private synchronized List<InetSocketAddress> usable(HostPort node, List<InetAddress> found) {
    return found.stream()
        .filter(ip -> isGiven(node) || mayLearn(ip))
        .map(ip -> new InetSocketAddress(ip, node.port()))
        .sorted(Comparator.comparingInt(failed::indexOf))
        .toList();
  }

  /**
   * A remote cluster's loopback is not this machine's, and a token that has stayed on this machine
   * must not leave it unencrypted.
   */
  private boolean mayLearn(InetAddress ip) {
    return isLocal(ip) ? sourceIsLocal : !(sourceIsLocal && plaintextToken);
  }

  private static boolean isLocal(InetAddress ip) {
    return ip.isLoopbackAddress() || ip.isAnyLocalAddress();
  }

  /** Records an attempt, which implies that a previous one at another address has failed. */
  synchronized void dialling(HostPort node, InetSocketAddress address) {
    InetSocketAddress previous = dialled.put(node, address);
    if (!address.equals(previous)) {
      demote(previous);
    }
  }

  /** Leaves a node after a failure. Its name is resolved again when it is next tried. */
  synchronized void leave(HostPort node) {
    demote(dialled.remove(node));
    resolved.remove(node);
    if (nodes.get(0).equals(node)) {
      rotate();
    }
  }

  private void demote(@Nullable InetSocketAddress address) {
    if (address != null) {
      failed.remove(address);
      failed.add(address);
    }
  }

  synchronized void rotate() {
    Collections.rotate(nodes, -1);
  }

  /** Replaces the learned members with those that a node has reported from an address. */
  synchronized void learn(String sourceIp, ClusterStatusResponse status) {
    cluster = status.getCluster();
    sourceIsLocal = isLocal(NetUtil.createInetAddressFromIpAddressString(sourceIp));
    memberIds.clear();
    for (var member : status.getMembersList()) {
      HostPort.parse(member.getPublicAddress())
          .ifPresent(address -> memberIds.put(address, member.getId()));
    }
    nodes.removeIf(node -> !isGiven(node) && !memberIds.containsKey(node));
    memberIds.keySet().stream().filter(node -> !nodes.contains(node)).forEach(nodes::add);
  }

  /** Whether the node that responds at a learned address is the member that was reported there. */
  synchronized boolean isMember(HostPort node, ClusterStatusResponse status) {
    return status.getCluster().equals(cluster) && status.getNode().equals(memberIds.get(node));
  }
}
