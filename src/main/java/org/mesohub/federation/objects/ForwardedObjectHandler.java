package org.mesohub.federation.objects;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.FoundObject;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi.Item;
import org.mesohub.api.ObjectApi.Listing;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.RelayedObject;
import org.mesohub.api.RelayedObjects;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.objects.ObjectLocator.Requester;
import org.mesohub.federation.peer.InboundPeerGuard;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.SharingPolicies;

/** Serves object requests forwarded by other clusters, restricted to what they may read. */
public record ForwardedObjectHandler(
    FederationSettings settings, NodeApi local, InboundPeerGuard guard, SharingPolicies policies) {
  private static final FoundObject NOT_FOUND = new FoundObject(null, List.of());

  /**
   * Implements {@link org.mesohub.api.FederationApi#object}.
   *
   * @param peers locates the object in downstream clusters
   */
  public Future<FoundObject> object(
      RelayedObject request, @Nullable String caller, long deadlineNanos, ObjectLocator peers) {
    Requester requester = admit(request.ticket(), caller, request.patienceMillis(), deadlineNanos);
    if (!access(requester).allowsObject(request.id())) {
      return Future.succeededFuture(NOT_FOUND);
    }
    return local
        .objects()
        .blocks(request.id(), request.hash(), request.firstBlock(), request.endBlock())
        .map(blocks -> new FoundObject(blocks, List.of()))
        .recover(e ->
            !FederatedObjects.isMissing(e)
                ? Future.failedFuture(e)
                : forwards(requester)
                    ? findDownstream(request, requester, withoutPartners(peers))
                    : Future.succeededFuture(NOT_FOUND));
  }

  private static Future<FoundObject> findDownstream(
      RelayedObject request, Requester requester, ObjectLocator peers) {
    return peers
        .find(requester, request.id(), request.hash())
        .map(found ->
            found.holders().isEmpty()
                ? new FoundObject(null, found.peers())
                : new FoundObject(
                    peers.blocks(
                        requester, found.holders(), request.firstBlock(), request.endBlock()),
                    List.of()));
  }

  /** Implements {@link org.mesohub.api.FederationApi#objects}. */
  public Future<Listing> list(
      RelayedObjects request, @Nullable String caller, long deadlineNanos, ObjectLocator peers) {
    Requester requester = admit(request.ticket(), caller, request.patienceMillis(), deadlineNanos);
    NetworkAccess access = access(requester);
    return local
        .objects()
        .list(request.filter())
        .map(localList ->
            forwards(requester)
                ? withoutPartners(peers).list(requester, request.filter(), localList)
                : localList)
        .map(all -> access.allowsAll() ? all : new FilteredListing(all, access));
  }

  private Requester admit(
      Ticket received, @Nullable String caller, long timeoutMillis, long deadlineNanos) {
    Ticket ticket = guard.admit(received, caller);
    guard.deduplicate(ticket, List.of(), deadlineNanos);
    return new Requester(ticket, settings.patience(timeoutMillis), deadlineNanos);
  }

  private NetworkAccess access(Requester requester) {
    return policies.now().along(requester.ticket().path());
  }

  /** Objects are not passed on to partners. */
  private boolean forwards(Requester requester) {
    return settings.transit() && access(requester).only() == null;
  }

  /** Objects of partners are not passed on. */
  private static ObjectLocator withoutPartners(ObjectLocator all) {
    List<PeerTracker> peers =
        all.trackers().stream().filter(one -> one.peer().joint() == null).toList();
    return new ObjectLocator(all.vertx(), all.settings(), all.workers(), peers, all.lists());
  }

  private record FilteredListing(Listing all, NetworkAccess access) implements Listing {
    @Override
    public Future<@Nullable List<Item>> next() {
      return all.next()
          .map(page ->
              page == null
                  ? null
                  : page.stream().filter(item -> access.allowsObject(item.id())).toList());
    }

    @Override
    public List<PeerOutcome> peers() {
      return all.peers();
    }

    @Override
    public void close() {
      all.close();
    }
  }
}
