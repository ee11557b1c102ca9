package org.mesohub.federation;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import org.mesohub.api.CopyHolder;
import org.mesohub.api.CopyHolder.Effect;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Wanted;
import org.mesohub.federation.digest.LocalDigest;
import org.mesohub.federation.peer.ListCall;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.ReplicatedDays;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.federation.query.Forwarder;
import org.mesohub.federation.sync.DeletionExchange;
import org.mesohub.observation.QualifiedName;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.PassedDeletions;
import org.mesohub.proto.v1.TakenDeletions;
import org.mesohub.storage.catalog.SharedRows;
import org.mesohub.storage.scan.Selection;

/** Finds the clusters that may still store rows which are deleted here. */
record CopyHolders(
    Vertx vertx,
    String cluster,
    LocalCommits commits,
    DeletionExchange exchange,
    SharingPolicies policies,
    ReplicatedDays copies,
    PeerConnections peers) {
  /** Timeout of the request that checks whether a peer accepts deletions. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Finds the holders of a selection's rows; call it before they are deleted. Never fails. */
  Future<List<CopyHolder>> of(Selection selection) {
    Wanted wanted = Forwarder.wanted(selection, Scope.ALL);
    if (wanted == null || !SharedRows.exist(commits.now())) {
      return Future.succeededFuture(List.of());
    }
    NotedDays stored = LocalDigest.stored(commits.now(), wanted);
    var holders = new ArrayList<Future<CopyHolder>>();
    for (PeerTracker tracker : peers.trackers()) {
      Choice pushed = tracker.peer().push();
      if (pushed != null && includes(tracker.cluster(), pushed, stored)) {
        holders.add(effectOfPush(tracker).map(effect -> new CopyHolder(tracker.cluster(), effect)));
      }
      SortedSet<String> replicatedNetworks = policies.replicatedNetworks(tracker.cluster());
      // The originals of a partner's network are not this cluster's to delete.
      replicatedNetworks.removeIf(
          network -> QualifiedName.owner(network).equals(tracker.cluster()));
      if (copies.now().within(wanted).days().values().stream()
          .anyMatch(networks -> !Collections.disjoint(networks, replicatedNetworks))) {
        holders.add(
            Future.succeededFuture(new CopyHolder(tracker.cluster(), Effect.HAS_ORIGINALS)));
      }
    }
    for (DeletionExchange.Puller puller : exchange.pullers()) {
      if (includes(puller.cluster(), puller.choice(), stored)) {
        holders.add(
            Future.succeededFuture(
                new CopyHolder(
                    puller.cluster(), puller.accepts() ? Effect.DELETES : Effect.KEEPS)));
      }
    }
    return Future.all(holders).map(all -> holders.stream().map(Future::result).distinct().toList());
  }

  private boolean includes(String peer, Choice choice, NotedDays stored) {
    Choice allowed = policies.replicable(peer, choice);
    return stored.days().entrySet().stream()
        .anyMatch(day -> allowed.has(day.getKey(), day.getValue()));
  }

  private Future<Effect> effectOfPush(PeerTracker tracker) {
    PeerClient client = peers.clients().get(tracker.cluster());
    if (client == null || tracker.peer().dial() == FederationSettings.Dial.CONTRACT) {
      return Future.succeededFuture(Effect.KEEPS);
    }
    return ListCall.<PassedDeletions, TakenDeletions>unary(
            vertx,
            client,
            FederationServiceGrpcClient.TakeDeletions,
            PassedDeletions.newBuilder().setCluster(cluster).build(),
            TIMEOUT)
        .map(response -> response.getAccepted() ? Effect.DELETES : Effect.KEEPS)
        .otherwise(Effect.UNKNOWN);
  }
}
