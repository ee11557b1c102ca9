package org.mesohub.api.access;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.EmptiedRows;
import org.mesohub.storage.scan.LatestFold;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * The latest rows for a reader from whom measurements are withheld. Where a row has only those, the
 * station's latest row with a disclosed measurement takes its place, or else its latest row of all.
 * The choice thus does not depend on whether a withheld value has failed.
 */
final class DisclosedLatest {
  /** Each step of the search is this much longer than the last. */
  private static final int STEP_GROWTH = 16;

  /** Most stations that a step lists; with more, it reads all selected stations. */
  private static final int NAMED_MAX = 5_000;

  private final NodeApi node;
  private final Disclosures disclosures;
  private final Query query;
  private final UnaryOperator<AnswerStream> disclose;
  private final Context workers = Vertx.currentContext();

  /** The stations that are still searched for, with the times of the rows to replace. */
  private final Map<StationKey, Long> pending = new HashMap<>();

  private final Map<StationKey, AnswerBatch> lastRows = new TreeMap<>();
  private final Map<StationKey, AnswerBatch> lastMeasured = new HashMap<>();
  private final Map<String, PeerOutcome> peers = new LinkedHashMap<>();

  /**
   * Call it on a Vert.x context.
   *
   * @param node reads earlier rows with all their columns
   * @param disclose removes the withheld cells from a result
   */
  DisclosedLatest(
      NodeApi node, Disclosures disclosures, Query query, UnaryOperator<AnswerStream> disclose) {
    this.node = node;
    this.disclosures = disclosures;
    this.query = query;
    this.disclose = disclose;
  }

  /**
   * Completes when the search has finished.
   *
   * @param all the latest rows with all their columns; it is closed before earlier rows are read,
   *     so that a request never holds two query slots
   */
  Future<AnswerStream> of(AnswerStream all) {
    AnswerStream shown =
        disclose.apply(
            new ForwardingResult(all) {
              @Override
              public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
                return delegate.next(batch -> encode.apply(addPending(batch)));
              }
            });
    List<Column> columns = shown.header().columns();
    var latest = new LatestFold(columns);
    return ResultDrain.into(shown, batch -> latest.add(batch, columns))
        .map(this::addPeers)
        .compose(read -> pending.isEmpty() ? Future.succeededFuture() : search())
        .compose(done -> workers.executeBlocking(() -> new Found(shown, latest.latest()), false));
  }

  private AnswerBatch addPending(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    List<ColumnVector> measured =
        rows.columns().stream().filter(cells -> EmptiedRows.isMeasured(cells.column())).toList();
    for (int row = 0; row < rows.rows(); row++) {
      if (hasOnlyWithheld(measured, row, rows.stationAt(row).network())) {
        pending.put(rows.stationAt(row), rows.timeMicros()[row]);
      }
    }
    return batch;
  }

  private boolean hasOnlyWithheld(List<ColumnVector> measured, int row, String network) {
    boolean hasWithheld = false;
    for (ColumnVector cells : measured) {
      if (cells.states()[row] != CellState.ABSENT) {
        boolean isShown = disclosures.shows(network, cells.column().variable());
        if (isShown && cells.isPresent(row)) {
          return false;
        }
        hasWithheld |= !isShown;
      }
    }
    return hasWithheld;
  }

  private Future<?> search() {
    TimeRange range = query.selection().range().intersect(TimeRange.ALL);
    long newest = pending.values().stream().mapToLong(Long::longValue).max().orElseThrow();
    return node.readableStations(pendingRows().filteredBy(null, List.of()).withRange(TimeRange.ALL))
        .map(listed ->
            listed.stations().stream()
                .filter(this::showsNoMeasurement)
                .map(StationInfo::key)
                .collect(Collectors.toSet()))
        .compose(hidden -> searchBack(newest - Day.MICROS, range.toMicros(), Day.MICROS, hidden));
  }

  private boolean showsNoMeasurement(StationInfo station) {
    return !station.variables().isEmpty()
        && station.variables().stream()
            .filter(variable -> disclosures.shows(station.key().network(), variable))
            .map(variable -> new Column(variable, "", 0, 0, "", ValueKind.DECIMAL))
            .noneMatch(EmptiedRows::isMeasured);
  }

  /**
   * Reads the rows of a period, and then goes back step by step within the range of the query.
   *
   * @param hidden the stations without any disclosed measurement, whose search ends at any row
   */
  private Future<?> searchBack(long from, long to, long stepMicros, Set<StationKey> hidden) {
    long start = Math.max(from, query.selection().range().intersect(TimeRange.ALL).fromMicros());
    if (pending.isEmpty() || start >= to) {
      return Future.succeededFuture();
    }
    return node.query(query.of(pendingRows().withRange(new TimeRange(start, to)), 0))
        .compose(rows -> ResultDrain.into(disclose.apply(rows), this::addEarlier))
        .map(this::addPeers)
        .compose(read -> {
          pending.keySet().removeAll(lastMeasured.keySet());
          pending.keySet().removeIf(key -> hidden.contains(key) && lastRows.containsKey(key));
          long step = stepMicros * STEP_GROWTH;
          return searchBack(start - step, start, step, hidden);
        });
  }

  private Selection pendingRows() {
    return pending.size() > NAMED_MAX
        ? query.selection()
        : query
            .selection()
            .withStations(
                pending.keySet().stream()
                    .map(key -> new StationSelector(key.network(), key.station()))
                    .toList());
  }

  private void addEarlier(AnswerBatch batch) {
    keepLater(EmptiedRows.last(batch, row -> true), lastRows);
    keepLater(EmptiedRows.lastMeasured(batch), lastMeasured);
  }

  private void keepLater(AnswerBatch batch, Map<StationKey, AnswerBatch> kept) {
    for (int row = 0; row < batch.rows().rows(); row++) {
      StationKey station = batch.rows().stationAt(row);
      if (pending.containsKey(station)) {
        kept.merge(
            station,
            batch.part(row, row + 1),
            (old, now) -> now.rows().timeMicros()[0] > old.rows().timeMicros()[0] ? now : old);
      }
    }
  }

  private AnswerStream addPeers(AnswerStream read) {
    read.peers().forEach(peer -> peers.merge(peer.cluster(), peer, PeerOutcome::merge));
    return read;
  }

  /** The latest rows with their replacements, in memory. */
  private final class Found extends ForwardingResult {
    private final List<AnswerBatch> earlier;
    private final List<Column> columns;
    private final Iterator<AnswerBatch> remaining;

    Found(AnswerStream read, List<AnswerBatch> latest) {
      super(read);
      lastRows.putAll(lastMeasured);
      this.earlier = List.copyOf(lastRows.values());
      this.remaining = latest.iterator();
      // The header of named stations has only the columns of their latest rows.
      Set<Column> used = new HashSet<>(read.header().columns());
      List<ColumnVector> cells =
          earlier.stream().flatMap(one -> one.rows().columns().stream()).toList();
      cells.stream().filter(one -> one.isPresent(0)).forEach(one -> used.add(one.column()));
      this.columns =
          Stream.concat(cells.stream().map(ColumnVector::column), read.header().columns().stream())
              .distinct()
              .filter(used::contains)
              .toList();
      earlier.forEach(read.sources()::add);
    }

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(delegate.header().commit(), columns);
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      return workers.executeBlocking(
          () -> remaining.hasNext() ? encode.apply(replaced(remaining.next())) : null, false);
    }

    private AnswerBatch replaced(AnswerBatch latest) {
      return earlier.isEmpty()
          ? latest
          : EmptiedRows.replaced(latest, earlier).alignedWith(columns);
    }

    @Override
    public Future<Long> count() {
      return Future.succeededFuture(0L);
    }

    @Override
    public List<PeerOutcome> peers() {
      return List.copyOf(peers.values());
    }
  }
}
