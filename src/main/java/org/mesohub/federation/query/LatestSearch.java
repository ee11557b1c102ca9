package org.mesohub.federation.query;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerMerge;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.EmptiedRows;
import org.mesohub.storage.scan.LatestFold;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VersionMerge;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.segment.Tombstone;

/**
 * The latest matching row of each station, where several clusters may have versions of one row. The
 * merge of their latest keys resolves most stations. Where that key is deleted or does not match,
 * earlier days are read in growing steps until every station has a row or no days are left.
 */
final class LatestSearch {
  /** Most stations that a follow-up query lists; with more, it reads all selected stations. */
  private static final int NAMED_MAX = 5_000;

  /** Reads merged rows in key order, or each station's latest row that matches in any cluster. */
  interface Reader {
    /** Begins a read that skips the {@code excluded} clusters. */
    Future<AnswerStream> read(Query query, AnswerMerge.Order order, Set<String> excluded);
  }

  private final Query query;
  private final Reader reader;
  private final WorkerExecutor workers;
  private final AnswerHeader header;
  private final LatestFold fold;
  private final AnswerSources sources = new AnswerSources();
  private final Map<String, PeerOutcome> peers = new LinkedHashMap<>();

  /** For each station without a row yet, an upper bound of that row's time in microseconds. */
  private final Map<StationKey, Long> pending = new HashMap<>();

  private long windowDays = 1;

  /** Whether only rows with a measurement count, as in the search that replaces emptied rows. */
  private final boolean needsMeasurement;

  private List<AnswerBatch> found = List.of();

  private LatestSearch(
      AnswerHeader header,
      Query query,
      Reader reader,
      WorkerExecutor workers,
      boolean needsMeasurement) {
    this.needsMeasurement = needsMeasurement;
    this.header = header;
    this.query = query;
    this.reader = reader;
    this.workers = workers;
    this.fold = new LatestFold(header.columns());
  }

  /**
   * Completes when the search has finished.
   *
   * @param latest the output of {@code merge}; consumed and closed here
   * @param query must have no limit
   */
  static Future<AnswerStream> of(
      AnswerStream latest, VersionMerge merge, Query query, Reader reader, WorkerExecutor workers) {
    var search = new LatestSearch(latest.header(), query, reader, workers, false);
    return search
        .collect(latest)
        .compose(read -> search.bound(merge))
        .compose(bounded -> search.searchBack(Long.MAX_VALUE))
        .compose(ended -> search.finish())
        .map(done -> search.new Found());
  }

  /** Picks the latest rows, and applies the rule of {@link EmptiedRows} by a second search. */
  private Future<?> finish() {
    var again = new LatestSearch(header, query, reader, workers, true);
    again.peers.putAll(peers);
    return workers
        .executeBlocking(
            () -> {
              found = fold.latest();
              found.forEach(batch -> again.pending.putAll(EmptiedRows.of(batch)));
              return Set.copyOf(again.pending.keySet());
            },
            false)
        .compose(emptied ->
            emptied.isEmpty()
                ? Future.succeededFuture()
                : again
                    .searchBack(Long.MAX_VALUE)
                    .compose(
                        ended -> workers.executeBlocking(() -> replace(emptied, again), false)));
  }

  private @Nullable Void replace(Set<StationKey> emptied, LatestSearch again) {
    peers.putAll(again.peers);
    List<AnswerBatch> earlier =
        again.fold.latest().stream()
            .map(batch -> only(batch, row -> emptied.contains(batch.rows().stationAt(row))))
            .toList();
    found = found.stream().map(batch -> EmptiedRows.replaced(batch, earlier)).toList();
    return null;
  }

  private static AnswerBatch only(AnswerBatch batch, IntPredicate wanted) {
    return batch.gather(IntStream.range(0, batch.rows().rows()).filter(wanted).toArray());
  }

  /**
   * Computes an upper bound of the time of each unresolved station's matching row. A merged row
   * satisfies one condition only if it does so at the cluster that has the winning cell, unless a
   * deletion, an edit or another cluster's station list decides.
   */
  private Future<Void> bound(VersionMerge merge) {
    Selection selection = Conditions.portable(query.selection());
    Map<StationKey, Long> unresolved = merge.unresolved();
    if (unresolved.isEmpty() || !selection.hasFilter()) {
      pending.putAll(unresolved);
      return Future.succeededFuture();
    }
    Selection oneCondition =
        selection.filteredBy(
            selection.bbox(),
            selection.bbox() == null ? selection.where().subList(0, 1) : List.of());
    return reader
        .read(
            Query.builder(oneCondition).variables(Query.KEYS_ONLY).rules(RuleMode.RAW).build(),
            AnswerMerge.Order.STATIONS,
            failed())
        .compose(matches -> drain(matches, this::addPending))
        .compose(read ->
            workers.executeBlocking(
                () -> {
                  pending.keySet().retainAll(unresolved.keySet());
                  unresolved.forEach((station, time) -> widen(station, time, merge));
                  return null;
                },
                false));
  }

  private void addPending(AnswerBatch batch) {
    for (int row = 0; row < batch.rows().rows(); row++) {
      pending.put(batch.rows().stationAt(row), batch.rows().timeMicros()[row]);
    }
  }

  private void widen(StationKey station, long latestMicros, VersionMerge merge) {
    VersionRead.Context context = merge.context();
    if (context.inside().contains(station) || merge.isEdited(station)) {
      pending.put(station, latestMicros);
    }
    for (Tombstone deletion : context.deletions()) {
      if (deletion.covers(station)) {
        pending.merge(station, Math.min(latestMicros, deletion.range().toMicros() - 1), Math::max);
      }
    }
  }

  private Set<String> failed() {
    return peers.values().stream()
        .filter(PeerOutcome::isIncomplete)
        .map(PeerOutcome::cluster)
        .collect(Collectors.toSet());
  }

  private Future<Void> collect(AnswerStream result) {
    return drain(result, batch -> addRows(batch, result.header().columns()));
  }

  /** Reads a result to its end, on workers, and closes it. */
  private Future<Void> drain(AnswerStream result, Consumer<AnswerBatch> consumer) {
    return ResultDrain.into(result, consumer)
        .map(read -> {
          read.peers().forEach(peer -> peers.merge(peer.cluster(), peer, PeerOutcome::merge));
          return null;
        });
  }

  /** Searches backwards from {@code beforeMicros}, exclusive, in windows that grow fourfold. */
  private Future<Void> searchBack(long beforeMicros) {
    TimeRange range = query.selection().range().intersect(TimeRange.ALL);
    long latest = pending.values().stream().mapToLong(Long::longValue).max().orElse(Long.MIN_VALUE);
    long end = Math.min(beforeMicros, latest + 1);
    if (pending.isEmpty() || end <= range.fromMicros()) {
      return Future.succeededFuture();
    }
    long first = Day.epochDayOf(end - 1) - windowDays + 1;
    long start = Math.max(range.fromMicros(), first * Day.MICROS);
    windowDays *= 4;
    return reader
        .read(query.of(within(new TimeRange(start, end)), 0), AnswerMerge.Order.KEYS, failed())
        .compose(this::collect)
        .compose(read -> searchBack(start));
  }

  private Selection within(TimeRange range) {
    Selection selection = query.selection();
    List<StationSelector> stations =
        pending.entrySet().stream()
            .filter(station -> station.getValue() >= range.fromMicros())
            .map(Map.Entry::getKey)
            .map(key -> new StationSelector(key.network(), key.station()))
            .toList();
    return selection
        .withRange(range)
        .withStations(stations.size() > NAMED_MAX ? selection.stations() : stations);
  }

  private void addRows(AnswerBatch all, List<Column> columns) {
    AnswerBatch batch =
        needsMeasurement ? only(all, row -> EmptiedRows.hasMeasurement(all.rows(), row)) : all;
    if (batch.rows().rows() == 0) {
      return;
    }
    fold.add(batch, columns);
    for (int row = 0; row < batch.rows().rows(); row++) {
      pending.remove(batch.rows().stationAt(row));
    }
  }

  private final class Found implements AnswerStream {
    private final Deque<AnswerBatch> remaining = new ArrayDeque<>(found);

    @Override
    public AnswerHeader header() {
      return header;
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      return workers.executeBlocking(
          () -> {
            AnswerBatch next = remaining.poll();
            if (next == null) {
              return null;
            }
            sources.add(next);
            return encode.apply(next);
          },
          false);
    }

    @Override
    public AnswerSources sources() {
      return sources;
    }

    @Override
    public List<PeerOutcome> peers() {
      return List.copyOf(peers.values());
    }

    @Override
    public void close() {
      // The rows are in memory; every underlying read is closed already.
    }
  }
}
