package org.mesohub.federation;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.FederationApi.Given;
import org.mesohub.api.FederationApi.PulledCopy;
import org.mesohub.api.FederationApi.Taken;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.PutOptions;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.settings.Partner;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.federation.sync.EditExchange;
import org.mesohub.federation.sync.PartnerCopies;
import org.mesohub.federation.sync.ReplicationSink;
import org.mesohub.federation.sync.ReplicationSource;
import org.mesohub.federation.sync.ReplicationSource.Curation;
import org.mesohub.federation.sync.SentAheadTracker;
import org.mesohub.federation.sync.SentCopies;
import org.mesohub.federation.sync.WithheldRows;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.DisclosedVersions;
import org.mesohub.storage.segment.VersionBatch;

/**
 * Serves the pushes, pulls and overflowed puts of other clusters. Thread-safe.
 *
 * @param confirmed a linearizable read of the catalogue
 */
record InboundReplication(
    FederationSettings settings,
    LocalCommits commits,
    Supplier<Future<CatalogueState>> confirmed,
    Supplier<List<PeerTracker>> trackers,
    SharingPolicies policies,
    EditExchange edits,
    SentCopies copies,
    ReplicationSink sink,
    SentAheadTracker sentAhead,
    WorkerExecutor workers) {

  Future<Taken> take(String from, VersionBatch rows, Sharing sharing, @Nullable String caller) {
    PartnerCopies.requireJoint(
        settings, from, rows.rows().stations().stream().map(StationKey::network).toList());
    return sink.take(from, rows, sharing, caller);
  }

  boolean takeEdits(String from, List<Edit> passed, Sharing sharing) {
    passed.forEach(
        edit -> PartnerCopies.requireJoint(settings, from, List.of(edit.station().network())));
    return edits.take(from, passed, sharing);
  }

  Future<List<Edit>> editsOf(String author, long sinceMicros) {
    return confirmed
        .get()
        .compose(state -> workers.executeBlocking(() -> edits.madeBy(author, sinceMicros), false));
  }

  /** Limits a put that has overflowed from a partner to the joint networks. */
  PutOptions withinJoint(PutOptions put) {
    Partner partner = settings.partners().get().get(put.principal());
    if (partner == null) {
      return put;
    }
    Set<String> joint =
        partner.granted(Grant.JOINT).stream()
            .filter(put.scope()::permits)
            .collect(Collectors.toSet());
    PartnerCopies.requireJoint(settings, put.principal(), joint);
    return put.toBuilder().scope(NetworkScope.of(joint)).build();
  }

  /**
   * A warning for each cluster that has copies of rows which some edits change, and cannot store
   * edits.
   */
  Stream<String> olderCopyHolders(List<Edit> changes) {
    SortedMap<String, Choice> older = edits.olderPullers();
    for (PeerTracker peer : trackers.get()) {
      Choice pushed = peer.peer().push();
      if (pushed != null && peer.isLegacy()) {
        older.put(peer.cluster(), policies.replicable(peer.cluster(), pushed));
      }
    }
    return older.entrySet().stream()
        .filter(holder ->
            changes.stream().anyMatch(edit -> EditExchange.changesCopies(edit, holder.getValue())))
        .map(holder -> EditExchange.tooOld(holder.getKey()));
  }

  Future<Given> give(
      String to, PassCursor cursor, Choice choice, @Nullable String caller, PulledCopy copy) {
    if (caller != null && !caller.equals(to)) {
      return Future.failedFuture(
          new ApiException(Reason.FORBIDDEN, caller + " cannot pull rows on behalf of " + to));
    }

    return confirmed
        .get()
        .compose(state ->
            workers.executeBlocking(
                () ->
                    openPullRound(to, cursor, policies.pullable(to, choice), state.commit(), copy),
                false));
  }

  /** Opens the round that a pulling cluster has requested. Blocks. */
  private Given openPullRound(
      String to, PassCursor cursor, Choice allowed, long commit, PulledCopy copy) {
    OptionalLong editsAfter = copy.editsAfter();
    Disclosures terms = copies.terms(to, allowed, copy.keptUnread());
    DisclosedVersions disclosed = copies.sending(to, terms);
    edits.pulledBy(to, editsAfter.isPresent());
    var withheld = WithheldRows.ofPull(commits, to);
    if (!cursor.isBegun()) {
      withheld.clear();
      copies.emptied(to, copy.withoutRows());
    }
    boolean valid =
        policies.isCursorValid(to, cursor, allowed, terms)
            && !withheld.areDue(allowed, editsAfter.isPresent());
    Supplier<Set<String>> presentOnly =
        () -> copies.presentOnly(to).stream().filter(allowed::has).collect(Collectors.toSet());
    var curation =
        editsAfter.isPresent()
            ? new Curation(
                valid ? edits.outgoing(to, allowed, terms, editsAfter.getAsLong()) : List.of(),
                List.of(),
                null,
                disclosed,
                presentOnly)
            : new Curation(List.of(), edits.gaps(allowed), withheld, disclosed, presentOnly);
    // A round below its cursor makes the caller start over.
    return new ReplicationSource(
        commits,
        workers,
        settings.cluster(),
        to,
        allowed,
        cursor,
        valid ? commit : 0,
        sentAhead,
        curation);
  }
}
