package org.mesohub.federation.listing;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.Listed;
import org.mesohub.api.routing.Digest;
import org.mesohub.federation.peer.HoldingsFile;
import org.mesohub.federation.peer.PeerHoldings;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.StoredStations;
import org.mesohub.support.concurrent.Backoff;
import org.mesohub.support.heap.HeapPlan;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the stations of peers in the background, and stores what each is known to hold. Confined to
 * one event loop.
 */
public final class HoldingsRefresh {
  private static final Logger LOG = LoggerFactory.getLogger(HoldingsRefresh.class);
  private static final long POLL_MS = 100;
  private static final String SUFFIX = ".holdings.gz";

  /** The pause after a listing, for each cluster and each station in it. */
  private static final long CLUSTER_PAUSE_MS = 500;

  private static final long STATION_PAUSE_MS = 10;

  /** The pause for each station before new commits alone cause a listing over a quiet link. */
  private static final long QUIET_STATION_PAUSE_MS = 120_000;

  /** An alert that names a partner's new station by its id finds it in the list. */
  private static final long QUIET_PAUSE_MS_MAX = 3_600_000;

  /** The most stations remembered of all peers; their ids take about 3 % of the heap. */
  private static final long STATIONS_MAX = HeapPlan.STATIONS.bytes() / StoredStations.STATION_BYTES;

  private final Vertx vertx;
  private final Path folder;
  private final Map<PeerTracker, Progress> peers = new HashMap<>();
  private @Nullable ListFanOut lister;
  private long timer = -1;

  private static final class Progress {
    final Backoff retryMs = new Backoff(1_000, 600_000);
    List<Object> listedRoutes = List.of();
    List<Long> listedVersions = List.of();
    long listedNanos;
    boolean busy;
    long stations;
    @Nullable HoldingsFile stored;
  }

  public HoldingsRefresh(Vertx vertx, Path folder) {
    this.vertx = vertx;
    this.folder = folder;
  }

  /** Restores the holdings of new peers, and deletes the files of removed ones. */
  public Future<?> update(ListFanOut current) {
    lister = current;
    List<PeerTracker> trackers = current.trackers();
    if (timer < 0 && !trackers.isEmpty()) {
      timer = vertx.setPeriodic(POLL_MS, id -> peers.forEach(this::poll));
    }
    peers.keySet().retainAll(trackers);
    List<PeerTracker> added = trackers.stream().filter(peer -> !peers.containsKey(peer)).toList();
    return onDisk(
            () -> {
              added.forEach(peer -> HoldingsFile.restore(file(peer), peer));
              if (Files.isDirectory(folder)) {
                List<Path> used = trackers.stream().map(this::file).toList();
                try (var unused =
                    Files.newDirectoryStream(
                        folder, file -> file.toString().endsWith(SUFFIX) && !used.contains(file))) {
                  for (Path file : unused) {
                    Files.delete(file);
                  }
                }
              }
              return folder;
            })
        .andThen(done ->
            added.stream()
                .filter(Objects.requireNonNull(lister).trackers()::contains)
                .forEach(peer -> peers.putIfAbsent(peer, new Progress())));
  }

  private Path file(PeerTracker peer) {
    return folder.resolve(URLEncoder.encode(peer.cluster(), StandardCharsets.UTF_8) + SUFFIX);
  }

  /** Tasks run in the order of their submission. Never fails. */
  private Future<Path> onDisk(Callable<Path> task) {
    return vertx
        .executeBlocking(task)
        .onFailure(
            e -> LOG.warn("the holdings of peers cannot be stored in {}: {}", folder, e.toString()))
        .otherwise(folder);
  }

  private void poll(PeerTracker peer, Progress progress) {
    boolean heard = peer.view().digest() != null;
    // A removal clears a restored announcement without any digest.
    if (!heard && peer.remembered().networks().isEmpty()) {
      return;
    }
    HoldingsFile current = HoldingsFile.of(peer);
    boolean changed = !current.equals(progress.stored);
    progress.stored = current; // even if equal, so that the next comparison is by identity
    if (changed) {
      onDisk(() -> {
        try {
          Files.createDirectories(folder);
          current.write(file(peer));
          return folder;
        } catch (IOException e) {
          Files.deleteIfExists(file(peer)); // outdated knowledge would hide the peer's new networks
          throw e;
        }
      });
    }
    if (heard && !progress.busy && !peer.isDown()) {
      List<Object> routes =
          List.of(
              peer.connects(),
              peer.holdings().stream().map(KnownHoldings::isDown).toList(),
              current.holdings().clusters());
      List<Long> versions = peer.view().digests().stream().map(Digest::version).toList();
      long listedMillis = (System.nanoTime() - progress.listedNanos) / 1_000_000;
      boolean isPaused =
          peer.isQuiet()
              && listedMillis
                  < Math.min(QUIET_PAUSE_MS_MAX, QUIET_STATION_PAUSE_MS * progress.stations);
      boolean isDue =
          !routes.equals(progress.listedRoutes)
              || (!versions.equals(progress.listedVersions) && !isPaused);
      if (isDue && !current.holdings().networks().isEmpty()) {
        progress.busy = true;
        list(peer, progress)
            .onComplete(complete -> {
              long pauseMs =
                  CLUSTER_PAUSE_MS * current.holdings().clusters().size()
                      + STATION_PAUSE_MS * progress.stations;
              if (complete.succeeded() && complete.result()) {
                progress.listedRoutes = routes;
                progress.listedVersions = versions;
                progress.listedNanos = System.nanoTime();
                progress.retryMs.reset();
              } else {
                pauseMs += progress.retryMs.next();
              }
              vertx.setTimer(pauseMs, timer -> progress.busy = false);
            });
      }
    }
  }

  /** Returns whether every cluster has responded, except those that are known to be down. */
  private Future<Boolean> list(PeerTracker peer, Progress progress) {
    ListFanOut lists = Objects.requireNonNull(lister);
    PeerHoldings before = peer.remembered();
    Set<String> owned = before.networks();
    owned.retainAll(lists.settings().claimed());
    var stations = lists.inBackground(StationListing.AS_SENT, peer);
    Future<Listed<Map.Entry<Day, DayEntry>>> days =
        owned.isEmpty()
            ? Future.succeededFuture(Listed.own(List.of()))
            : lists.inBackground(new DayListing(), peer);
    return Future.all(stations, days)
        .compose(both ->
            lists
                .workers()
                .executeBlocking(
                    () -> {
                      peer.rememberSettings(stations.result());
                      return before.with(stations.result(), days.result(), owned);
                    },
                    false))
        .map(listed -> {
          progress.stations = listed.stations().values().stream().mapToLong(Set::size).sum();
          long total = peers.values().stream().mapToLong(one -> one.stations).sum();
          peer.onListed(
              total <= STATIONS_MAX
                  ? listed
                  : new PeerHoldings(listed.clusters(), Map.of(), Map.of(), listed.days()),
              total <= STATIONS_MAX / 10 ? stations.result().items() : List.of());
          List<String> down =
              peer.holdings().stream()
                  .filter(one -> one.hops() > 0 && one.isDown())
                  .map(KnownHoldings::cluster)
                  .toList();
          return Stream.concat(stations.result().peers().stream(), days.result().peers().stream())
              .noneMatch(outcome -> outcome.isIncomplete() && !down.contains(outcome.cluster()));
        });
  }
}
