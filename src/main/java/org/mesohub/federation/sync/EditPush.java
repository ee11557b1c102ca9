package org.mesohub.federation.sync;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Sharing;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.proto.v1.TakenRows;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RestoreOverlay;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * Pushes the records and rules of stations to a peer. They are idempotent, so the cursor is in
 * memory and a new leader sends them all again. Used by one thread, except for {@link #gaps} and
 * {@link #lastError}.
 */
public final class EditPush {
  private static final long RETRY_NANOS = 3_000_000_000L;
  private static final List<DaysPart> ALL_DAYS =
      List.of(DaysPart.days(Integer.MIN_VALUE, Integer.MAX_VALUE));

  private final String cluster;
  private final LocalCommits commits;
  private final EditExchange exchange;
  private final PeerTracker peer;
  private final SingleResponseCalls call;
  private final Supplier<Sharing> sharing;
  private final WithheldRows withheld;

  /** The peer has all edits up to this commit. */
  private volatile long applied;

  /** Whether the peer cannot store edits. */
  private volatile boolean refused;

  private long retryNanos = System.nanoTime();

  /** {@link PeerTracker#connects} at the last push. */
  private long connects;

  public EditPush(
      String cluster,
      LocalCommits commits,
      EditExchange exchange,
      PeerTracker peer,
      SingleResponseCalls call,
      Supplier<Sharing> sharing) {
    this.cluster = cluster;
    this.commits = commits;
    this.exchange = exchange;
    this.peer = peer;
    this.call = call;
    this.sharing = sharing;
    this.withheld = WithheldRows.ofPush(commits, peer.cluster());
  }

  /** Returns when the peer has the edits of a state, or is known not to store any. */
  void push(CatalogueState state, Choice choice, Disclosures disclosed)
      throws InterruptedException {
    if (connects != peer.connects()) {
      connects = peer.connects();
      reset(); // after a restart, it may accept edits that it has ignored
    }
    long commit = state.edits().commit();
    if (commit == applied || (refused && !isUpgraded())) {
      return;
    }
    long after = RestoreOverlay.mayFollow(state, applied) ? 0 : applied;
    boolean accepted = !peer.isLegacy();
    List<Edit> edits =
        accepted ? exchange.outgoing(peer.cluster(), choice, disclosed, after) : List.of();
    for (PassedRows message : PeerEditCodec.messages(cluster, edits, sharing.get())) {
      accepted = accepted && send(message);
    }
    refused = !accepted;
    applied = accepted ? commit : 0;
  }

  private boolean isUpgraded() throws InterruptedException {
    if (peer.isLegacy() || System.nanoTime() - retryNanos < 0) {
      return false;
    }
    retryNanos = System.nanoTime() + RETRY_NANOS;
    return send(PeerEditCodec.probe(cluster));
  }

  /** Returns whether the edits were accepted, which takes a feature level of the peer's members. */
  private boolean send(PassedRows message) throws InterruptedException {
    return SingleResponseCalls.<TakenRows>await(
            call.begin(FederationServiceGrpcClient.Take, message))
        .getEditsAccepted();
  }

  /** The rows that the peer may get; null for none. */
  @Nullable AnswerBatch permitted(AnswerBatch rows) {
    return refused ? withheld.remove(rows) : rows;
  }

  /** Whether the rows have to be pushed from the start; if so, {@link #restarted} follows. */
  boolean needsRestart(Choice choice) {
    return withheld.areDue(choice, !refused);
  }

  void restarted() {
    withheld.clear();
  }

  /** Starts over, for a peer that has lost commits or is to get other rows. */
  void reset() {
    applied = 0;
  }

  /** Days on which the peer's copies may give other results than this cluster. */
  List<DaysPart> gaps(Choice choice) {
    if (refused) {
      return exchange.gaps(choice);
    }
    return applied == commits.now().edits().commit() && !withheld.exist() ? List.of() : ALL_DAYS;
  }

  /** Why the peer's copies are incomplete; empty if they are not. */
  String lastError(Choice choice) {
    return refused && commits.leads() && !exchange.gaps(choice).isEmpty()
        ? EditExchange.tooOld(peer.cluster())
        : "";
  }
}
