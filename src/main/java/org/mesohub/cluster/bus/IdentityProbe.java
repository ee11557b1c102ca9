package org.mesohub.cluster.bus;

import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.placement.Roster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes which node is at the address of an unresponsive peer. Bus messages and replies are routed
 * by cluster and node name: a node with another name receives nothing, and of two nodes with one id
 * only the one whose address (place) the others know receives replies. Probes are therefore routed
 * by host and port, in both directions.
 *
 * <pre>
 * {cluster, node, place}         request: the sender and its address
 * {cluster, node, place, known}  reply: also the requester's address on record, or ""
 * </pre>
 *
 * <p>Both carry the sender's {@linkplain Roster#generation generation}. A node that receives a
 * later one from a member that does not know it has been left behind by a recovery, and is fenced.
 */
final class IdentityProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(IdentityProbe.class);
  private static final String PREFIX = "at.";

  private final BusEndpoint endpoint;
  private final Membership membership;
  private final EventBus bus;
  private final MessageConsumer<JsonObject> consumer;

  private volatile Consumer<String> fence = reason -> {};

  IdentityProbe(BusEndpoint endpoint, Membership membership) {
    this.endpoint = endpoint;
    this.membership = membership;
    this.bus = endpoint.vertx().eventBus();
    this.consumer = bus.consumer(PREFIX + location(membership.now().self()), this::receive);
  }

  /** Probes all peers, and calls the listener on an event loop whenever this node is fenced. */
  void onFenced(Consumer<String> listener) {
    fence = listener;
    membership.now().others().forEach(peer -> probe(peer.id()));
  }

  /** Whether a bus address names a host and port instead of a node. */
  static boolean isProbeAddress(String address) {
    return address.startsWith(PREFIX);
  }

  static NodeInfo location(String address) {
    int colon = address.lastIndexOf(':');
    return new NodeInfo(
        address.substring(PREFIX.length(), colon),
        Integer.parseInt(address.substring(colon + 1)),
        null);
  }

  private static String location(Member member) {
    return member.host() + ":" + member.busPort();
  }

  /** Probes a peer's address; a reply updates {@link BusEndpoint#setDiagnosis}. */
  void probe(String peerId) {
    membership.now().member(peerId).ifPresent(peer -> send(location(peer), self()));
  }

  private void send(String location, JsonObject message) {
    endpoint.loop().run(() -> bus.send(PREFIX + location, message));
  }

  private JsonObject self() {
    return new JsonObject()
        .put("cluster", endpoint.clusterId())
        .put("node", endpoint.selfId())
        .put("place", location(membership.now().self()))
        .put("generation", Roster.generation(membership.epoch()));
  }

  private void receive(Message<JsonObject> message) {
    try {
      JsonObject other = message.body();
      String knownLocation = other.getString("known");
      if (knownLocation == null) {
        String location =
            membership
                .now()
                .member(other.getString("node"))
                .map(IdentityProbe::location)
                .orElse("");
        send(other.getString("place"), self().put("known", location));
        return;
      }
      for (Member peer : membership.now().others()) {
        if (location(peer).equals(other.getString("place"))) {
          endpoint.setDiagnosis(peer.id(), diagnose(peer, other, knownLocation));
          if (knownLocation.isEmpty() && isRecovered(other)) {
            fence.accept(
                "node %s was recovered as a new cluster without this node, which is fenced; add it again with 'mesohub node add'"
                    .formatted(other.getString("node")));
          }
        }
      }
    } catch (RuntimeException e) { // sent by another program or a newer release
      LOG.debug("cannot parse an identity probe", e);
    }
  }

  private boolean isRecovered(JsonObject other) {
    return endpoint.clusterId().equals(other.getString("cluster"))
        && other.getLong("generation", 0L) > Roster.generation(membership.epoch());
  }

  /** Describes the misconfiguration that a probe's reply reveals; null if there is none. */
  private @Nullable String diagnose(Member peer, JsonObject other, String knownLocation) {
    Members members = membership.now();
    String cluster = other.getString("cluster");
    String node = other.getString("node");
    if (!endpoint.clusterId().equals(cluster)) {
      return "%s is node %s of cluster %s, not of %s: correct cluster.id or cluster.members"
          .formatted(location(peer), node, cluster, endpoint.clusterId());
    }
    if (!peer.id().equals(node)) {
      return "%s is node %s: correct cluster.members".formatted(location(peer), node);
    }
    if (knownLocation.isEmpty()) {
      return "it does not know node %s: run 'mesohub node add' with that node's configuration"
          .formatted(members.selfId());
    }
    return knownLocation.equals(location(members.self()))
        ? null
        : ("it knows node %s at %s, not at %s: give this node a unique id, or, if it has moved,"
                + " run 'mesohub node add' with its configuration")
            .formatted(members.selfId(), knownLocation, location(members.self()));
  }

  @Override
  public void close() {
    consumer.unregister();
  }
}
