package org.mesohub.forward.objects;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Listed;
import org.mesohub.api.ObjectApi.Filter;
import org.mesohub.api.ObjectApi.Item;
import org.mesohub.api.ObjectApi.Listing;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedObject;
import org.mesohub.api.RelayedObjects;
import org.mesohub.forward.FederationSettings;
import org.mesohub.forward.FederationSettings.Dial;
import org.mesohub.forward.peer.PeerClient;
import org.mesohub.forward.peer.PeerFailure;
import org.mesohub.forward.peer.PeerListClient;
import org.mesohub.forward.peer.PeerStream;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.forward.peer.RequestIds;
import org.mesohub.forward.peer.WaitBudget;
import org.mesohub.forward.query.Forwarder;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.ObjectCodec;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.ObjectPart;
import org.mesohub.routing.PeerView;
import org.mesohub.routing.Ticket;
import org.mesohub.segment.ChunkId;

/**
 * Locates objects in other clusters. Ids are in no Bloom filter, so a lookup goes in parallel to
 * every peer that may hold objects at all; the version stored last wins, and its blocks come from
 * any peer that has it. A list request goes to those that may hold some of its days.
 */
public final class ObjectLocator {
  /**
   * Who wants an object.
   *
   * @param patience longest wait for each message of another cluster
   * @param deadlineNanos of the client; Long.MAX_VALUE: none
   */
  public record Asker(Ticket ticket, Duration patience, long deadlineNanos) {}

  /** A peer that has an object, itself or behind it. */
  record Holder(PeerTracker book, Item object) {}

  /**
   * @param holders of equal bytes, none: nobody has it
   * @param peers what came of each that was asked
   */
  record Found(List<Holder> holders, List<PeerOutcome> peers) {
    /** Why there is no object: it may be where nobody answered. */
    ApiException missing(String id) {
      List<String> silent =
          peers.stream()
              .filter(PeerOutcome::isIncomplete)
              .map(peer -> peer.cluster() + " " + peer.state() + ": " + peer.text())
              .toList();
      return silent.isEmpty()
          ? new ApiException(Reason.NOT_FOUND, "there is no object " + id)
          : new ApiException(
              Reason.UNAVAILABLE,
              "object %s was not found in this cluster, and some peers could not be checked: %s"
                  .formatted(id, String.join("; ", silent)));
    }
  }

  private final Vertx vertx;
  private final FederationSettings settings;
  private final WorkerExecutor workers;
  private final List<PeerTracker> books;
  private final PeerListClient lists;

  public ObjectLocator(
      Vertx vertx,
      FederationSettings settings,
      WorkerExecutor workers,
      List<PeerTracker> books,
      PeerListClient lists) {
    this.vertx = vertx;
    this.settings = settings;
    this.workers = workers;
    this.books = books;
    this.lists = lists;
  }

  /** A client of this cluster, with a question of its own. */
  public Asker client(Reach reach) {
    return new Asker(
        Ticket.issue(RequestIds.random(), settings.cluster(), settings.hops(), reach.anonymous()),
        settings.patience(),
        reach.deadlineNanos());
  }

  /** Those that may hold objects of these times, and may be asked. */
  private List<PeerTracker> possible(Ticket ticket, TimeRange range) {
    if (ticket.fanOutMax() == 0 || range.isEmpty()) {
      return List.of();
    }
    List<PeerTracker> others =
        books.stream()
            .filter(book -> book.peer().dial() != Dial.CONTRACT) // it tells of none
            .filter(book -> ticket.mayAsk(book.cluster()))
            .toList();
    List<PeerView> views = Forwarder.views(others, ticket);
    var possible = new ArrayList<PeerTracker>();
    for (int i = 0; i < others.size() && possible.size() < ticket.fanOutMax(); i++) {
      if (views
          .get(i)
          .mayHoldObjects(
              range.firstDay().epochDay(), range.lastDay().epochDay(), System.nanoTime())) {
        possible.add(others.get(i));
      } else {
        others.get(i).avoided();
      }
    }
    return possible;
  }

  /** The ticket for all that are asked together. */
  private Ticket passedOn(Ticket ticket, List<PeerTracker> asked) {
    List<String> called =
        asked.stream().filter(book -> !book.breaker().isOpen()).map(PeerTracker::cluster).toList();
    return called.isEmpty() ? ticket : ticket.passedOn(settings.cluster(), called);
  }

  private WaitBudget waiting(Asker asker) {
    return new WaitBudget(vertx, asker.patience(), asker.deadlineNanos());
  }

  /**
   * Looks for an object. Never fails.
   *
   * @param hash tree hash of the one that is meant; null: of several the one that was stored last
   */
  Future<Found> find(Asker asker, String id, @Nullable ChunkId hash) {
    List<PeerTracker> possible = possible(asker.ticket(), TimeRange.ALL);
    Ticket ticket = passedOn(asker.ticket(), possible);
    var ask =
        ObjectCodec.write(new RelayedObject(ticket, id, hash, 0, 0, asker.patience().toMillis()));
    List<Future<Listed<Holder>>> asked =
        possible.stream()
            .map(
                book ->
                    lists.<Holder, org.mesohub.proto.v1.RelayedObject, ObjectPart>ask(
                        book,
                        FederationServiceGrpcClient.Object,
                        ask,
                        waiting(asker),
                        call -> {},
                        parts -> holders(book, id, hash, parts)))
            .toList();
    return (asked.isEmpty() ? Future.succeededFuture() : Future.join(asked))
        .map(all -> found(asked.stream().map(Future::result).toList()));
  }

  private static Listed<Holder> holders(
      PeerTracker book, String id, @Nullable ChunkId hash, List<ObjectPart> parts) {
    var holders = new ArrayList<Holder>();
    var peers = new ArrayList<PeerOutcome>();
    for (ObjectPart part : parts) {
      peers.addAll(FederationCodec.outcomes(part.getPeersList()));
      if (part.hasObject()) {
        Item object = ObjectCodec.read(book.cluster(), part.getObject());
        if (!holders.isEmpty()
            || !object.id().equals(id)
            || (hash != null && !hash.equals(object.hash()))) {
          throw new ApiException(Reason.INVALID, "object " + object.id() + " was not requested");
        }
        holders.add(new Holder(book, object));
      }
    }
    peers.add(0, new PeerOutcome(book.cluster(), State.OK, holders.size(), ""));
    return new Listed<>(holders, peers);
  }

  private static Found found(List<Listed<Holder>> answers) {
    List<Holder> all =
        answers.stream()
            .flatMap(answer -> answer.items().stream())
            .sorted(Comparator.comparing(Holder::object, MergedObjects.LAST_STORED_FIRST))
            .toList();
    return new Found(
        all.stream()
            .filter(holder -> holder.object().hash().equals(all.get(0).object().hash()))
            .toList(),
        answers.stream().flatMap(answer -> answer.peers().stream()).toList());
  }

  /** Blocks {@code [first, end)} of an object that was found. */
  PeerBlocks blocks(Asker asker, List<Holder> holders, long first, long end) {
    return new PeerBlocks(
        holders,
        first,
        end,
        workers,
        (holder, from, to) -> open(asker, holder, from, to),
        () -> waiting(asker));
  }

  private PeerStream<org.mesohub.proto.v1.RelayedObject, ObjectPart> open(
      Asker asker, Holder holder, long first, long end) {
    PeerClient client = lists.client(holder.book());
    if (client == null) {
      throw new PeerFailure(State.REFUSED, "it is no longer a peer");
    }
    Ticket ticket =
        asker
            .ticket()
            .renamed(RequestIds.random())
            .passedOn(settings.cluster(), List.of(holder.book().cluster()));
    var ask =
        new RelayedObject(
            ticket,
            holder.object().id(),
            holder.object().hash(),
            first,
            end,
            asker.patience().toMillis());
    return new PeerStream<>(
        client, FederationServiceGrpcClient.Object, ObjectCodec.write(ask), waiting(asker));
  }

  /** Objects of here and of all that may have some which are wanted. */
  Listing list(Asker asker, Filter filter, Listing here) {
    TimeRange range = filter.range() == null ? TimeRange.ALL : filter.range();
    List<PeerTracker> possible = possible(asker.ticket(), range);
    if (possible.isEmpty()) {
      return here;
    }
    Ticket ticket = passedOn(asker.ticket(), possible);
    var ask = ObjectCodec.write(new RelayedObjects(ticket, filter, asker.patience().toMillis()));
    return new MergedObjects(
        filter,
        here,
        possible.stream()
            .map(
                book ->
                    new PeerObjects(
                        vertx,
                        settings.cluster(),
                        book,
                        lists.client(book),
                        ask,
                        filter,
                        () -> waiting(asker)))
            .toList());
  }
}
