package org.mesohub.cluster.raft.join;

import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.PeerCalls;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.folder.Incarnation;
import org.mesohub.cluster.raft.folder.PeerIncarnations;
import org.mesohub.proto.internal.v1.Greeting;
import org.mesohub.proto.internal.v1.Greeting.Standing;
import org.mesohub.proto.internal.v1.Greeting.Step;
import org.mesohub.proto.internal.v1.GreetingAnswer;
import org.mesohub.storage.catalog.Rosters;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.placement.FeatureLevels;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Membership;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Broadcasts a request of the {@code JoinHandshake} to all other nodes, and records their
 * incarnations and the members that they know. Threading: any.
 */
final class JoinRound {
  private static final Logger LOG = LoggerFactory.getLogger(JoinRound.class);

  private final Vertx vertx;
  private final RaftConfig config;
  private final PeerCalls calls;
  private final Membership membership;
  private final PeerIncarnations incarnations;
  private final Consumer<String> onOlderCluster;
  private volatile String lastError = "";

  /**
   * @param onOlderCluster receives the refusal if a round finds that the cluster depends on members
   *     whose release is too old
   */
  JoinRound(
      Vertx vertx,
      RaftConfig config,
      RaftConfig.Peers peers,
      PeerIncarnations incarnations,
      Consumer<String> onOlderCluster) {
    this.vertx = vertx;
    this.config = config;
    this.calls = peers.calls();
    this.membership = peers.membership();
    this.incarnations = incarnations;
    this.onOlderCluster = onOlderCluster;
  }

  /**
   * Returns the error of the last failed request since the latest broadcast; empty if none failed.
   */
  String lastError() {
    return lastError;
  }

  /**
   * Sends a request to all other members. Every future succeeds, with an empty result if there was
   * no valid response.
   */
  Map<String, Future<Optional<GreetingAnswer>>> send(Step step, Incarnation self) {
    var request =
        Greeting.newBuilder()
            .setNode(config.nodeId())
            .setIncarnation(JoinHandshake.bytes(self.id()))
            .setStep(step)
            .setStanding(self.standing())
            .setLife(self.generation())
            .setFeatureLevel(Snapshots.FEATURE_LEVEL);
    if (self.standing() == Standing.NEW) {
      config.voters().forEach(voter -> request.addVoters(voter.id()));
    }
    byte[] message = request.build().toByteArray();
    lastError = "";
    Map<String, Future<Optional<GreetingAnswer>>> pending = new LinkedHashMap<>();
    for (Member peer : membership.now().others()) {
      CompletableFuture<Optional<GreetingAnswer>> response =
          calls.greet(peer.id(), message).handle(this::parse);
      pending.put(peer.id(), Future.fromCompletionStage(response, vertx.getOrCreateContext()));
    }
    return pending;
  }

  /** Returns the highest term among the other members; 0 if none reports one. */
  Future<Long> latestTerm() {
    List<Future<Long>> terms =
        membership.now().others().stream()
            .map(peer ->
                Future.fromCompletionStage(calls.term(peer.id()), vertx.getOrCreateContext())
                    .otherwise(0L))
            .toList();
    return Future.join(terms).map(all -> terms.stream().mapToLong(Future::result).max().orElse(0));
  }

  /** Waits for all requests to finish, then durably records and tallies the responses. */
  Future<JoinTally> awaitTally(
      Map<String, Future<Optional<GreetingAnswer>>> pending, Incarnation self) {
    return Future.join(new ArrayList<>(pending.values()))
        .compose(all -> tallyReceived(pending, self));
  }

  /** Durably records and tallies the responses received so far. */
  Future<JoinTally> tallyReceived(
      Map<String, Future<Optional<GreetingAnswer>>> pending, Incarnation self) {
    Map<String, GreetingAnswer> responses = new LinkedHashMap<>();
    pending.forEach((peer, future) -> {
      if (future.succeeded()) {
        future.result().ifPresent(response -> responses.put(peer, response));
      }
    });
    removeOlderMembers(responses);
    return vertx.executeBlocking(() -> recordResponses(responses, self));
  }

  /**
   * Records the responders' feature levels, and disregards those that are too low. The cluster
   * depends on such members if one has a leader, or if the rest are no majority. One that merely
   * returns to an upgraded cluster must not keep others from starting.
   */
  private void removeOlderMembers(Map<String, GreetingAnswer> responses) {
    FeatureLevels levels = membership.levels();
    responses.forEach((id, response) -> levels.told(id, response.getFeatureLevel()));
    List<String> older =
        responses.entrySet().stream()
            .filter(one -> one.getValue().getFeatureLevel() < FeatureLevels.MINIMUM)
            .map(Map.Entry::getKey)
            .toList();
    if (2 * older.size() >= membership.now().all().size()
        || older.stream().map(responses::get).anyMatch(GreetingAnswer::getCurrent)) {
      levels.refusal(older.get(0)).ifPresent(onOlderCluster);
    }
    older.forEach(responses::remove);
  }

  /**
   * Records the responders' incarnations and member lists. A NEW responder's incarnation is trusted
   * only while this node is NEW too, since it may otherwise have lost a log.
   */
  private JoinTally recordResponses(Map<String, GreetingAnswer> responses, Incarnation self)
      throws IOException {
    for (Map.Entry<String, GreetingAnswer> entry : responses.entrySet()) {
      GreetingAnswer response = entry.getValue();
      boolean reliable =
          response.getStanding() == Standing.MEMBER
              || response.getStanding() == Standing.ADDED
              || (response.getStanding() == Standing.NEW && self.standing() == Standing.NEW);
      if (reliable) {
        incarnations.putIfNewer(
            entry.getKey(), JoinHandshake.id(response.getIncarnation()), response.getLife());
      }
      if (response.getCurrent()) {
        updateMembership(response);
      }
    }
    return new JoinTally(config.nodeId(), responses);
  }

  private void updateMembership(GreetingAnswer response) {
    try {
      if (response.getMembersEpoch() > 0) {
        membership.heardOf(Rosters.of(response.getMembersEpoch(), response.getMembersList()));
      } else {
        membership.heardOf(response.getMembersList().stream().map(Rosters::fromProto).toList());
      }
    } catch (IllegalArgumentException e) {
      LOG.warn("ignoring the members reported by another node", e);
    }
  }

  private Optional<GreetingAnswer> parse(byte[] response, @Nullable Throwable failure) {
    if (failure != null) {
      lastError = String.valueOf(failure.getMessage());
      return Optional.empty();
    }
    try {
      GreetingAnswer parsed = GreetingAnswer.parseFrom(response);
      return parsed.getIncarnation().size() == 2 * Long.BYTES
          ? Optional.of(parsed)
          : Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }
}
