package org.mesohub.federation.objects;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ObjectApi.Filter;
import org.mesohub.api.ObjectApi.Item;
import org.mesohub.api.ObjectApi.Listing;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.Day;

/**
 * Merges the sorted object lists of several clusters. Among entries with the same sort key the
 * local one wins, else the one stored last. Confined to one context.
 */
final class MergedObjects implements Listing {
  /** The precedence among remote objects with the same id: the first in this order wins. */
  static final Comparator<Item> LAST_STORED_FIRST =
      Comparator.comparingLong(Item::storedMicros).reversed().thenComparing(Item::cluster);

  private static final Comparator<Item> BY_ID = Comparator.comparing(Item::id);

  private static final Comparator<Item> BY_DAY =
      Comparator.<Item>comparingInt(item -> Day.of(item.timeMicros()).epochDay())
          .thenComparing(BY_ID);

  private static final int PAGE_ITEMS = 1_000;

  private static final class Source {
    final Listing listing;
    final Deque<Item> items = new ArrayDeque<>();
    boolean exhausted;

    Source(Listing listing) {
      this.listing = listing;
    }

    /** Fetches the next page if the buffer is empty. That page may be empty too. */
    Future<Void> fill() {
      return exhausted || !items.isEmpty()
          ? Future.succeededFuture()
          : listing
              .next()
              .map(page -> {
                exhausted = page == null;
                if (page != null) {
                  items.addAll(page);
                }
                return null;
              });
    }
  }

  private final Comparator<Item> order;
  private final List<Source> sources = new ArrayList<>();
  private final List<PeerObjects> peerLists;
  private final List<PeerOutcome> refused;

  MergedObjects(
      Filter filter, Listing local, List<PeerOutcome> refused, List<PeerObjects> peerLists) {
    this.refused = refused;
    this.order = order(filter);
    this.peerLists = peerLists;
    sources.add(new Source(local));
    peerLists.forEach(other -> sources.add(new Source(other)));
  }

  /** The order in which every cluster lists. */
  static Comparator<Item> order(Filter filter) {
    return filter.range() == null ? BY_ID : BY_DAY;
  }

  @Override
  public Future<@Nullable List<Item>> next() {
    return Future.join(sources.stream().map(Source::fill).toList()).map(filled -> mergePage());
  }

  /** Merges until the page is full or a source needs a refill; null at the end. */
  private @Nullable List<Item> mergePage() {
    var page = new ArrayList<Item>();
    while (page.size() < PAGE_ITEMS
        && sources.stream().allMatch(source -> source.exhausted || !source.items.isEmpty())) {
      Item first =
          sources.stream()
              .flatMap(source -> source.items.stream().limit(1))
              .min(order)
              .orElse(null);
      if (first == null) {
        return page.isEmpty() ? null : page;
      }
      page.add(pollWinner(first));
    }
    return page;
  }

  /** Removes the items with a sort key from the heads of all sources, and returns the winner. */
  private Item pollWinner(Item key) {
    Item winner = null;
    for (Source source : sources) {
      Item item = source.items.peek();
      if (item != null && order.compare(item, key) == 0) {
        source.items.remove();
        if (winner == null
            || (!winner.cluster().isEmpty() && LAST_STORED_FIRST.compare(item, winner) < 0)) {
          winner = item;
        }
      }
    }
    return winner == null ? key : winner;
  }

  @Override
  public List<PeerOutcome> peers() {
    return Stream.concat(
            peerLists.stream().flatMap(other -> other.peers().stream()), refused.stream())
        .toList();
  }

  @Override
  public void close() {
    sources.forEach(source -> source.listing.close());
  }
}
