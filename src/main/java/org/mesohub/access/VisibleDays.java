package org.mesohub.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.DayFingerprints;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.catalog.DayEntry;
import org.mesohub.observation.Day;
import org.mesohub.query.Selection;

/**
 * Recounts days for callers who see only some networks: the catalogue has one total per day.
 * Thread-safe.
 */
final class VisibleDays {
  private static final int COUNTS_MAX = 100_000;

  /**
   * @param context the view, and the versions of the peers that were counted
   */
  private record Key(Day day, long version, String context) {}

  private final Cache<Key, Long> counts =
      Caffeine.newBuilder().maximumSize(COUNTS_MAX).executor(Runnable::run).build();

  /** The days with visible rows, and their numbers. */
  Future<Listed<Map.Entry<Day, DayEntry>>> list(
      NodeApi node, NetworkView view, Listed<Map.Entry<Day, DayEntry>> all) {
    var days = new ArrayList<Map.Entry<Day, DayEntry>>();
    var peers = new ArrayList<>(all.peers());
    Future<String> versions =
        peers.isEmpty() ? Future.succeededFuture("") : node.peerVersions(false);
    return versions
        .map(text -> view.key() + text)
        .compose(
            context ->
                sequentially(
                    all.items(),
                    whole -> {
                      Day day = whole.getKey();
                      DayEntry entry = view.day(whole).getValue();
                      Future<Long> rows =
                          entry.rows() > 0 || entry.networks().isEmpty()
                              ? Future.succeededFuture(entry.rows())
                              : count(
                                  new Key(day, entry.version(), context),
                                  () ->
                                      node.count(view.select(selection(day), entry.networks()), 0),
                                  peers);
                      return rows.map(
                          count ->
                              count > 0
                                  && days.add(
                                      Map.entry(
                                          day,
                                          new DayEntry(
                                              entry.version(),
                                              entry.runs(),
                                              count,
                                              entry.present()))));
                    }))
        .map(done -> new Listed<>(days, peers));
  }

  /**
   * Fingerprints that also change with the view, and the numbers of visible rows.
   *
   * @param scoped counts only visible rows
   */
  Future<DayFingerprints> fingerprints(NodeApi scoped, NetworkView view, DayFingerprints all) {
    var days = new ArrayList<DayFingerprints.Entry>();
    String context = view.key();
    return sequentially(
            all.days(),
            day ->
                count(
                        new Key(day.day(), day.version(), context),
                        () -> scoped.count(selection(day.day()), all.commit()),
                        new ArrayList<>())
                    .map(
                        rows ->
                            days.add(
                                new DayFingerprints.Entry(
                                    day.day(), rows, day.version(), day.fingerprint() + context))))
        .map(done -> new DayFingerprints(all.cluster(), all.commit(), days));
  }

  private static Selection selection(Day day) {
    return new Selection(day.range(), List.of(), Set.of(), null, List.of());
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
            .map(
                counted -> {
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
