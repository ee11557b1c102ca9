package org.mesohub.federation.sync;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import java.util.List;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.Choice;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.ReplicationLoop;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.proto.v1.ReturnEditsRequest;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.Restorations;
import org.mesohub.support.hash.Sha256;

/**
 * Takes the edits that a restore has lost back from a peer's copy.
 *
 * <p>Only here does a peer speak for this cluster. So the leader asks it, and asks once, and takes
 * only edits that are stamped by this cluster, between a backup and its restore, and in networks
 * that are replicated to that peer.
 */
public final class EditReturn implements AutoCloseable {
  /** Prefix of the registers with a hash of the restores and filters that a peer was asked for. */
  private static final String ASKED = "edits-returned-by/";

  private static final long POLL_MS = 1_000;

  private final Vertx vertx;
  private final FederationSettings settings;
  private final LocalCommits commits;
  private final EditExchange exchange;
  private final Peer peer;
  private final PeerClient client;
  private final ReplicationLoop loop;

  public EditReturn(
      Vertx vertx,
      FederationSettings settings,
      LocalCommits commits,
      EditExchange exchange,
      Peer peer,
      PeerClient client) {
    this.vertx = vertx;
    this.settings = settings;
    this.commits = commits;
    this.exchange = exchange;
    this.peer = peer;
    this.client = client;
    this.loop = new ReplicationLoop(peer.cluster(), "edit-return", POLL_MS, this::round);
  }

  public void start() {
    loop.start();
  }

  private void round() throws InterruptedException {
    Restorations restorations = commits.now().restorations();
    if (restorations.list().isEmpty() || !commits.leads()) {
      return;
    }
    List<Choice> copied = exchange.copiedTo(peer);
    long restore = restorations.list().getLast().getCommit();
    ByteString question = ByteString.copyFrom(Sha256.of(restore + " " + copied));
    String register = ASKED + peer.cluster();
    Registers.Value asked = commits.now().registers().get(register);
    if (!copied.isEmpty() && (asked == null || !asked.bytes().equals(question))) {
      fetch(restorations, copied);
      commits.set(commits.now().registers().change(register, question));
    }
  }

  private void fetch(Restorations restorations, List<Choice> copied) throws InterruptedException {
    ReturnEditsRequest request =
        ReturnEditsRequest.newBuilder()
            .setCluster(settings.cluster())
            .setSinceUs(restorations.list().get(0).getBackupTimeUs())
            .build();
    try (var stream =
        new PullStream<>(vertx, client, FederationServiceGrpcClient.ReturnEdits, request)) {
      for (PassedRows part = stream.next(); part != null; part = stream.next()) {
        List<Edit> lost =
            PeerEditCodec.read(part.getEdits().getEditsList(), peer.cluster()).stream()
                .filter(edit -> edit.stamp().cluster().equals(settings.cluster()))
                .filter(edit -> restorations.hasLostTime(edit.stamp().timeMicros()))
                .map(this::own)
                .filter(edit -> copied.stream().anyMatch(one -> one.has(edit.station().network())))
                .toList();
        if (!commits.takeEdits(lost, peer.cluster())) {
          throw ApiException.unavailable(
              "a member of this cluster is down, or too old to store the edits: start or upgrade it");
        }
      }
    } catch (PeerFailure e) {
      if (!e.isUnimplemented()) {
        throw e;
      }
      throw ApiException.unavailable(
          "cluster %s is too old to return the edits made after this cluster's backup: upgrade it"
              .formatted(peer.cluster()));
    }
  }

  private Edit own(Edit copy) {
    String network = copy.station().network();
    return copy.stamped(copy.stamp().inCluster(""), copy.index())
        .of(
            new StationKey(
                settings.aliases().getOrDefault(network, network), copy.station().station()));
  }

  @Override
  public void close() {
    loop.close();
  }
}
