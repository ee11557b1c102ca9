package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.filter.PredicateCompiler;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.result.BatchHits;
import org.mesohub.storage.scan.result.ColumnList;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.scan.result.IdProvenance;
import org.mesohub.storage.scan.result.Moves;
import org.mesohub.storage.scan.result.Projection;
import org.mesohub.storage.scan.result.ResultBatches;
import org.mesohub.storage.scan.result.ResultSlicer;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionRank;

/**
 * Answers a query from the {@link VersionRead}s of several clusters as one store with all their
 * versions would: deletions and renames apply, versions fold cell by cell, and only then come
 * rules, conditions, quality checks and units. If the query is a version read itself, as at a hub,
 * the versions are only put in order.
 *
 * <p>In the order of stations, each input has the versions of its latest key of each station. Only
 * the latest of those keys is complete; a station whose key yields no row is {@link #unresolved}.
 */
public final class VersionMerge implements RowMerge {
  /**
   * A cluster's part.
   *
   * @param context with exported deletions; null if the cluster answered the {@link
   *     VersionRead#fallback} query, and so applied the bounding box itself
   * @param counts in the order of stations, which of its rows count
   */
  public record Input(
      String cluster,
      List<Column> columns,
      VersionRead.@Nullable Context context,
      AnswerCheck.Wanted counts) {}

  /** Versions in order, and the input of each entry of their origin table. */
  private record Window(VersionBatch versions, List<Integer> inputOfOrigin) {}

  private final Order order;
  private final boolean folds;
  private final String self;
  private final List<Input> inputs;
  private final List<VersionInput> buffers;
  private final VersionRead.Context context;
  private final Set<StationKey> inside;
  private final Renames renames;
  private final Rules rules;
  private final Rules removing;
  private final Moves moves;

  /** The selected stations that are renamed. Under released ids, the inputs also have others. */
  private final Set<StationKey> selected;

  private final Fold deletions;
  private final Fold fold;
  private final RowPredicate predicate;
  private final Projection projection;
  private final int rowsMax;
  private final long[] taken;

  private final Map<StationKey, Long> unresolved = new HashMap<>();
  private @Nullable ResultSlicer ready;

  /**
   * Throws {@link InvalidQueryException}.
   *
   * @param inputs this cluster first
   * @param owned (network, cluster) pairs, as in {@link VersionRank}
   */
  public VersionMerge(Order order, Query query, List<Input> inputs, Set<String> owned) {
    this.order = order;
    this.folds = query.versions() == null;
    this.self = inputs.get(0).cluster;
    this.inputs = inputs;
    this.context = union(inputs);
    Ledger ledger = folds ? new Ledger(context.edits()) : Ledger.EMPTY;
    this.renames = ledger.renames();
    this.selected = Set.copyOf(query.selection().renamed(renames));
    NavigableMap<StationKey, StationKey> spans = renames.spans();
    this.buffers = inputs.stream().map(input -> new VersionInput(order, spans)).toList();
    this.inside = new HashSet<>();
    context.listed().forEach(station -> inside.add(renames.current(station)));
    var moved = new HashMap<>(context.moved());
    context
        .moved()
        .forEach((station, periods) -> moved.putIfAbsent(renames.current(station), periods));
    var rank = new VersionRank(owned, self);
    this.deletions = new Fold(Long.MAX_VALUE, context.deletions(), rank);
    this.fold = new Fold(Long.MAX_VALUE, List.of(), rank);
    List<Column> stored =
        ColumnList.of(
            AnswerMerge.union(inputs.stream().map(Input::columns).toList(), List.of()).stream()
                .filter(column -> !column.equals(Quality.FAILED_CHECKS))
                .toList());
    this.moves = new Moves(ledger.inForce(), renames::current);
    Review review = Review.of(query, Rules.of(ledger)).with(moves);
    this.rules = review.rules();
    this.removing = review.removing();
    this.predicate =
        folds
            ? PredicateCompiler.compile(
                    query.selection(), stored, new InsideStations(inside, moved))
                .checking(review, stored)
            : RowPredicate.TRUE;
    this.projection = folds ? Projection.of(query, stored, review) : Projection.identity(stored);
    this.rowsMax =
        Math.max(1, 2 * ResultBatches.rowsMax(stored.size()) / Math.max(2, inputs.size()));
    this.taken = new long[inputs.size()];
  }

  private static VersionRead.Context union(List<Input> inputs) {
    var deletions = new LinkedHashSet<Tombstone>();
    InsideStations inside = InsideStations.NONE;
    var edits = new ArrayList<Edit>();
    for (int i = 0; i < inputs.size(); i++) {
      VersionRead.Context context = inputs.get(i).context;
      if (context != null) {
        inside = inside.union(context.inside());
        edits.addAll(context.edits());
        for (Tombstone deletion : context.deletions()) {
          // No peer can hide this cluster's own rows.
          if (i == 0 || !deletion.cluster().equals(inputs.get(0).cluster)) {
            deletions.add(deletion);
          }
        }
      }
    }
    return new VersionRead.Context(List.copyOf(deletions), inside).with(new Ledger(edits).all());
  }

  /** The contexts of all inputs as one. */
  public VersionRead.Context context() {
    return context;
  }

  /**
   * Whether rules, moves or renames may make a station's rows differ from those of any single
   * cluster.
   */
  public boolean isEdited(StationKey station) {
    var selector = new StationSelector(station.network(), station.station());
    return renames.renamed().contains(station)
        || moves.covers(station)
        || !rules.select(TimeRange.ALL, List.of(selector), Set.of()).isEmpty();
  }

  /** Stations that may have an earlier row for the result, each with the time of its latest key. */
  public Map<StationKey, Long> unresolved() {
    return unresolved;
  }

  @Override
  public List<Column> columns() {
    return projection.columns();
  }

  @Override
  public List<Integer> wants() {
    return IntStream.range(0, buffers.size())
        .filter(i -> buffers.get(i).wantsMore())
        .boxed()
        .toList();
  }

  @Override
  public void give(int source, AnswerBatch batch) {
    Input input = inputs.get(source);
    if (input.context == null && predicate.box() != null) {
      batch.rows().stations().forEach(station -> inside.add(renames.current(station)));
    }
    AnswerBatch compact = batch.compact();
    int[] origin = compact.origin();
    buffers
        .get(source)
        .give(
            origin == null
                ? new VersionBatch(
                    batch.rows(),
                    List.of(Origin.unknown(input.cluster)),
                    new int[batch.rows().rows()])
                : new VersionBatch(batch.rows(), compact.origins(), origin));
  }

  @Override
  public void end(int source) {
    buffers.get(source).end();
  }

  @Override
  public long taken(int source) {
    return taken[source];
  }

  @Override
  public @Nullable AnswerBatch next() {
    while (true) {
      AnswerBatch slice = ready == null ? null : ready.next();
      if (slice != null) {
        return slice;
      }
      ready = null;
      if (!wants().isEmpty() || buffers.stream().allMatch(VersionInput::isEmpty)) {
        return null;
      }
      AnswerBatch rows = resolve(window());
      ready = rows == null ? null : new ResultSlicer(rows);
    }
  }

  /** Takes keys that are complete in all inputs. */
  private Window window() {
    RowKey last =
        buffers.stream()
            .filter(buffer -> !buffer.isEmpty())
            .map(buffer -> buffer.limit(rowsMax))
            .min(Comparator.naturalOrder())
            .orElseThrow();
    var parts = new ArrayList<VersionBatch>();
    var inputOfOrigin = new ArrayList<Integer>();
    // Backwards: of equal versions the last wins, and that should be the local one.
    for (int input = buffers.size() - 1; input >= 0; input--) {
      for (VersionBatch part : buffers.get(input).take(last)) {
        parts.add(part);
        inputOfOrigin.addAll(Collections.nCopies(part.origins().size(), input));
      }
    }
    VersionBatch all = concat(parts);
    return new Window(
        order == Order.KEYS ? sorted(all) : latest(all, inputOfOrigin), inputOfOrigin);
  }

  static VersionBatch concat(List<VersionBatch> parts) {
    ObservationBatch rows = Sorter.concat(parts.stream().map(VersionBatch::rows).toList());
    var origins = new ArrayList<Origin>();
    var origin = new int[rows.rows()];
    int at = 0;
    for (VersionBatch part : parts) {
      for (int row = 0; row < part.rows().rows(); row++) {
        origin[at++] = origins.size() + part.origin()[row];
      }
      origins.addAll(part.origins());
    }
    return new VersionBatch(rows, origins, origin);
  }

  private static VersionBatch sorted(VersionBatch all) {
    Sorter.Sorted sorted = Sorter.sort(all.rows(), all.origins().get(0));
    return new VersionBatch(
        sorted.batch().rows(),
        all.origins(),
        SelectionVector.gather(all.origin(), sorted.inputRow()));
  }

  /** The versions of each station's latest key that count, by station. */
  private VersionBatch latest(VersionBatch all, List<Integer> inputOfOrigin) {
    ObservationBatch rows = all.rows();
    long[] times = rows.timeMicros();
    for (int row = 0; row < rows.rows(); row++) {
      // The latest key of a released id hides the last rows of its earlier stations.
      for (TimeRange period : renames.periods(rows.stationAt(row))) {
        long last = Math.min(times[row], period.toMicros() - 1);
        if (period.contains(last) && isSelected(rows.stationAt(row), last)) {
          unresolved.merge(renames.current(rows.stationAt(row), last), last, Math::max);
        }
      }
    }
    int[] picks =
        IntStream.range(0, rows.rows())
            .filter(row -> Long.valueOf(times[row]).equals(unresolved.get(current(rows, row))))
            .filter(row ->
                inputs
                    .get(inputOfOrigin.get(all.origin()[row]))
                    .counts
                    .has(Day.epochDayOf(times[row]), rows.stationAt(row)))
            .toArray();
    return sortedBy(all, Arrays.stream(picks), row -> rows.station()[row]);
  }

  private StationKey current(ObservationBatch rows, int row) {
    return renames.current(rows.stationAt(row), rows.timeMicros()[row]);
  }

  private boolean isSelected(StationKey id, long timeMicros) {
    return !renames.released().contains(id) || selected.contains(renames.current(id, timeMicros));
  }

  /** Some rows after a stable sort. */
  private static VersionBatch sortedBy(
      VersionBatch all, IntStream rows, ToIntFunction<Integer> rank) {
    int[] picks =
        rows.boxed().sorted(Comparator.comparingInt(rank)).mapToInt(Integer::intValue).toArray();
    return Batches.gather(all, picks, picks.length);
  }

  /** The versions under the current ids of their stations, in order. */
  private VersionBatch renamed(VersionBatch stored) {
    if (renames.isEmpty() || Collections.disjoint(renames.renamed(), stored.rows().stations())) {
      return stored;
    }
    // Of two versions of one commit the last wins, and that should be the one of the current id.
    ObservationBatch keys = stored.rows();
    VersionBatch all =
        sortedBy(
            stored,
            IntStream.range(0, keys.rows())
                .filter(row -> isSelected(keys.stationAt(row), keys.timeMicros()[row])),
            row -> current(keys, row).equals(keys.stationAt(row)) ? 1 : 0);
    if (all.rows().rows() == 0) {
      return all;
    }
    ObservationBatch rows = IdProvenance.ofRows(all.rows(), renames);
    List<StationKey> owners =
        IntStream.range(0, rows.rows()).mapToObj(row -> current(rows, row)).toList();
    List<StationKey> ids = owners.stream().distinct().sorted().toList();
    int[] station = owners.stream().mapToInt(id -> Collections.binarySearch(ids, id)).toArray();
    var current =
        new VersionBatch(
            new ObservationBatch(rows.rows(), ids, station, rows.timeMicros(), rows.columns()),
            all.origins(),
            all.origin());
    return order == Order.KEYS
        ? sorted(current)
        : sortedBy(current, IntStream.range(0, rows.rows()), row -> station[row]);
  }

  private @Nullable AnswerBatch resolve(Window window) {
    // A hub keeps deleted versions: they show its caller which stations are unresolved.
    VersionBatch stored = folds ? deletions.filter(window.versions) : window.versions;
    VersionBatch live = IdProvenance.ofCells(renamed(stored), removing);
    if (live.rows().rows() == 0) {
      return null;
    }
    var versions =
        new VersionBatch(
            live.rows(), live.origins().stream().map(this::seenFromHere).toList(), live.origin());
    VersionBatch result = folds ? fold.stamped(versions) : versions;
    ObservationBatch rows = result.rows();
    boolean[] keep = predicate.matches(BatchHits.cells(rows), rows.rows());
    Hits hits = BatchHits.of(result, keep, versions, folds ? fold : null);
    if (hits == null) {
      return null;
    }
    for (int row = 0; row < keep.length; row++) {
      if (keep[row]) {
        taken[window.inputOfOrigin.get(result.origin()[row])]++;
        if (order == Order.STATIONS) {
          unresolved.remove(rows.stationAt(row));
        }
      }
    }

    return projection.apply(hits).compact();
  }

  /**
   * Without the commit that stored a copy, which must not rank it, and without this cluster's name.
   */
  private Origin seenFromHere(Origin origin) {
    return new Origin(
        origin.originCommit(),
        origin.cluster().equals(self) ? "" : origin.cluster(),
        origin.originCommit(),
        origin.originTimeMicros(),
        origin.source(),
        origin.licence());
  }
}
