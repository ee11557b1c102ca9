package org.mesohub.api.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.DayFingerprints;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Selection;

/**
 * Describes days for callers who see only some networks: the catalogue has one total and one
 * version per day. Thread-safe.
 */
final class VisibleDays {
  private static final int COUNTS_MAX = 100_000;

  /**
   * @param context the view, and the versions of the peers that were counted
   */
  private record Key(Day day, long version, String context) {}

  private final Cache<Key, Long> counts =
      Caffeine.newBuilder().maximumSize(COUNTS_MAX).executor(Runnable::run).build();

  private final Cache<Key, DayContent> contents =
      Caffeine.newBuilder().maximumSize(COUNTS_MAX).executor(Runnable::run).build();

  /**
   * The days with visible rows, and the numbers of those rows.
   *
   * @param versioned whether a day with hidden networks gets the version of its visible rows, which
   *     reads all their keys; otherwise its version is 0
   */
  Future<Listed<Map.Entry<Day, DayEntry>>> list(
      NodeApi node, NetworkView view, Listed<Map.Entry<Day, DayEntry>> all, boolean versioned) {
    var days = new ArrayList<Map.Entry<Day, DayEntry>>();
    var peers = new ArrayList<>(all.peers());
    Future<String> versions =
        peers.isEmpty() ? Future.succeededFuture("") : node.peerVersions(false);
    return versions
        .map(text -> "list " + view.key() + text)
        .compose(context ->
            sequentially(
                all.items(),
                whole ->
                    visible(node, view, view.day(whole), context, peers, versioned)
                        .map(entry ->
                            entry.rows() > 0 && days.add(Map.entry(whole.getKey(), entry)))))
        .map(done -> new Listed<>(days, peers));
  }

  private Future<DayEntry> visible(
      NodeApi node,
      NetworkView view,
      Map.Entry<Day, DayEntry> day,
      String context,
      List<PeerOutcome> peers,
      boolean versioned) {
    DayEntry entry = day.getValue();
    if (entry.rows() > 0 || entry.networks().isEmpty()) {
      return Future.succeededFuture(entry);
    }
    var key = new Key(day.getKey(), entry.version(), context);
    Selection rows = view.select(Selection.ALL.withRange(day.getKey().range()), entry.networks());
    // Versions are of this cluster alone, so they outlive changes at peers.
    var ownKey = new Key(day.getKey(), entry.version(), "list " + view.key());
    return count(key, () -> node.count(rows, 0), peers)
        .compose(count -> {
          Future<Long> version =
              versioned && count > 0
                  ? content(ownKey, () -> DayContent.read(node, rows, 0)).map(DayContent::version)
                  : Future.succeededFuture(0L);
          return version.map(own -> new DayEntry(own, entry.runs(), count, entry.present()));
        });
  }

  /**
   * The days with visible rows, described by those rows alone.
   *
   * @param scoped reads only visible rows
   */
  Future<DayFingerprints> fingerprints(NodeApi scoped, NetworkView view, DayFingerprints all) {
    var days = new ArrayList<DayFingerprints.Entry>();
    String context = view.key();
    return sequentially(
            all.days(),
            day -> {
              var key = new Key(day.day(), day.version(), context + day.fingerprint());
              Selection rows = Selection.ALL.withRange(day.day().range());
              return count(key, () -> scoped.count(rows, all.commit()), new ArrayList<>())
                  .compose(count ->
                      count == 0
                          ? Future.succeededFuture()
                          : content(key, () -> DayContent.read(scoped, rows, all.commit()))
                              .map(own ->
                                  days.add(
                                      new DayFingerprints.Entry(
                                          day.day(), count, own.version(), own.fingerprint()))));
            })
        .map(done -> new DayFingerprints(all.cluster(), all.commit(), days, all.restorations()));
  }

  private Future<DayContent> content(Key key, Supplier<Future<DayContent>> read) {
    DayContent known = contents.getIfPresent(key);
    return known != null
        ? Future.succeededFuture(known)
        : read.get().onSuccess(content -> contents.put(key, content));
  }

  /**
   * @param peers receives the failures of peers
   */
  private Future<Long> count(
      Key key, Supplier<Future<NodeApi.Counted>> read, List<PeerOutcome> peers) {
    Long known = counts.getIfPresent(key);
    return known != null
        ? Future.succeededFuture(known)
        : read.get()
            .map(counted -> {
              List<PeerOutcome> failed =
                  counted.peers().stream().filter(PeerOutcome::isIncomplete).toList();
              if (failed.isEmpty()) {
                counts.put(key, counted.rows());
              }
              for (PeerOutcome peer : failed) {
                peers.removeIf(earlier -> earlier.cluster().equals(peer.cluster()));
                peers.add(peer);
              }
              return counted.rows();
            });
  }

  private static <T> Future<Void> sequentially(List<T> items, Function<T, Future<?>> step) {
    return Future.future(done -> proceed(items.iterator(), step, done));
  }

  /** A loop rather than a chain of futures, which would overflow the stack on decades of days. */
  private static <T> void proceed(
      Iterator<T> left, Function<T, Future<?>> step, Promise<Void> done) {
    while (left.hasNext()) {
      Future<?> result =
          Future.succeededFuture(left.next()).compose(item -> step.apply(item).mapEmpty());
      if (!result.succeeded()) {
        result.onComplete(value -> proceed(left, step, done), done::fail);
        return;
      }
    }
    done.complete();
  }
}
