package org.mesohub.cluster.bus;

import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A network that misbehaves between the endpoints of one local bus: cuts links, and by a seed
 * loses, delays, repeats and reorders frames. Answers go through it like questions.
 */
public final class BusFaults {
  private final Vertx vertx;
  private final Random random;
  private final Set<String> cut = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> sent = new ConcurrentHashMap<>();
  private volatile Set<String> starved = Set.of();
  private volatile double lost;
  private volatile double repeated;
  private volatile double delayed;
  private volatile int delayMillisMax = 1;

  public BusFaults(Vertx vertx, long seed) {
    this.vertx = vertx;
    this.random = new Random(seed);
    vertx.eventBus().addOutboundInterceptor(this::pass);
  }

  /** Nothing goes from one to the other; the way back stays open. */
  public void cut(String from, String to) {
    cut.add(from + ">" + to);
  }

  public void isolate(String node, Iterable<String> others) {
    for (String other : others) {
      cut(node, other);
      cut(other, node);
    }
  }

  /** Some nodes get no more entries, but all the rest. */
  public void starve(String... nodes) {
    starved = Set.of(nodes);
  }

  /** Restores the links that were cut. */
  public void reconnect() {
    cut.clear();
  }

  public void heal() {
    cut.clear();
    starved = Set.of();
  }

  /** Shares of the frames that are lost, sent twice, and late by up to so many milliseconds. */
  public void misbehave(double loss, double repetition, double delay, int delayMillis) {
    lost = loss;
    repeated = repetition;
    delayed = delay;
    delayMillisMax = delayMillis;
  }

  /** An endpoint whose elections survive a pause of the machine; no frame expires in transit. */
  public static BusEndpoint patientEndpoint(
      Vertx vertx, String clusterId, String selfId, Collection<String> peerIds) {
    return new BusEndpoint(
        vertx,
        clusterId,
        selfId,
        peerIds,
        () -> 0,
        kind -> kind.lane() == FrameKind.Lane.VOTES ? Duration.ofSeconds(10) : kind.timeout());
  }

  /** Requests of the join handshake that a node has sent, to all peers together. */
  public int greetings(String node) {
    return sent.getOrDefault(node + " " + FrameKind.GREETING, 0);
  }

  /** Requests for votes and pre-votes that a node has sent, to all peers together. */
  public int voteRequests(String node) {
    return sent.getOrDefault(node + " " + FrameKind.VOTE, 0);
  }

  /** Heartbeats that all nodes have sent. */
  public int heartbeats() {
    return sent.keySet().stream()
        .filter(key -> key.endsWith(" " + FrameKind.HEARTBEAT))
        .mapToInt(sent::get)
        .sum();
  }

  private void pass(DeliveryContext<Object> context) {
    if (!(context.body() instanceof Frame frame)) {
      context.next();
      return;
    }
    sent.merge(frame.sender() + " " + frame.kind(), 1, Integer::sum);
    String address = context.message().address();
    String to = address.startsWith("raft.") ? address.substring(address.lastIndexOf('.') + 1) : "";
    // An answer's address does not name the node; its way is cut where the question came from.
    if (to.isEmpty() ? cutsAnswersOf(frame.sender()) : cut.contains(frame.sender() + ">" + to)) {
      return;
    }
    if (starved.contains(to) && frame.kind().lane() == FrameKind.Lane.ENTRIES) {
      return;
    }
    boolean lose;
    boolean again;
    int delay;
    synchronized (random) {
      lose = random.nextDouble() < lost;
      again = random.nextDouble() < repeated;
      delay = random.nextDouble() < delayed ? 1 + random.nextInt(delayMillisMax) : 0;
    }
    if (lose) {
      return;
    }
    if (again && !to.isEmpty() && frame.kind() != FrameKind.PING) {
      vertx.setTimer(1 + delay, id -> vertx.eventBus().send(address, frame, codec()));
    }
    if (delay > 0) {
      vertx.setTimer(delay, id -> context.next());
    } else {
      context.next();
    }
  }

  /** A node that can reach nobody can answer nobody. */
  private boolean cutsAnswersOf(String node) {
    return cut.stream().filter(way -> way.startsWith(node + ">")).count() >= 2;
  }

  private static io.vertx.core.eventbus.DeliveryOptions codec() {
    return new io.vertx.core.eventbus.DeliveryOptions().setCodecName(FrameCodec.NAME);
  }
}
