package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.SplitRead;
import org.mesohub.api.StatisticsPart;
import org.mesohub.api.StatisticsTask;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workspace;

/**
 * The statistics of a {@link SplitRead}: those of this cluster's networks, merged with those that
 * peers have finished. All parts are complete before the first row, so that a caller can still fall
 * back to rows. At most one {@link #next} is in flight.
 */
public final class MergedStatistics {
  /** The pages of {@link StatisticsStream}, which decide the batches of some formats. */
  private static final int PAGE_VALUES = 131_072;

  private static final int KEY_VALUES = 32;

  private final Vertx vertx;
  private final ReadContext context;
  private final SplitRead split;
  private final StatisticsTask task;
  private final StatisticsRequest request;
  private final Supplier<Workspace> workspaces;

  /** Its dependent actions release all resources, also those that are acquired after it. */
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  private final List<StatisticsPart> parts = new ArrayList<>();
  private final List<Input> inputs = new ArrayList<>();

  /** Rows that were fetched from {@link #local}, and not yet merged. */
  private final Deque<StatisticsRow> localRows = new ArrayDeque<>();

  /** Null without a local part, and after its last row. */
  private volatile @Nullable StatisticsStream local;

  private final long createdNanos = System.nanoTime();
  private volatile boolean localDone;
  private boolean ended;

  private record Input(Deque<StatisticsRow> rows, Supplier<List<StatisticsRow>> pages) {
    @Nullable StatisticsRow peek() {
      if (rows.isEmpty()) {
        rows.addAll(pages.get());
      }
      return rows.peek();
    }
  }

  /**
   * @param context reads from this cluster alone
   * @param workspaces they are closed with this result
   */
  public MergedStatistics(
      Vertx vertx,
      ReadContext context,
      SplitRead split,
      StatisticsTask task,
      Supplier<Workspace> workspaces) {
    this.vertx = vertx;
    this.context = context;
    this.split = split;
    this.task = task;
    this.request = new StatisticsRequest(task.options(), task.nowMicros(), task.untilNow());
    this.workspaces = workspaces;
  }

  /** Computes and receives all parts. Fails unless they equal the statistics of the merged rows. */
  public Future<Void> begin() {
    return Future.succeededFuture().compose(start -> beginParts());
  }

  private Future<Void> beginParts() {
    closed.thenRun(context.hold());
    Future<List<StatisticsPart>> peers =
        split.statistics(task, request.columns().size(), this::workspace, closed::thenRun);
    Future<List<StatisticsPart>> own = beginLocal().andThen(done -> localDone = true);
    return Future.all(own, peers)
        .map(
            both -> {
              parts.addAll(own.result());
              parts.addAll(peers.result());
              checkColumns();
              inputs.add(new Input(localRows, List::of));
              peers.result().forEach(one -> inputs.add(new Input(new ArrayDeque<>(), one.pages())));
              return both;
            })
        .mapEmpty();
  }

  /**
   * Whether the local part has made no progress within the timeout, as while it waits for a query
   * slot or for storage. Peers watch their own parts.
   *
   * @param nowNanos by {@link System#nanoTime}
   */
  public boolean isStalled(long nowNanos) {
    StatisticsStream stream = local;
    long progressNanos = stream == null ? createdNanos : stream.progressNanos();
    return !localDone && nowNanos - progressNanos > split.timeout().toNanos();
  }

  private Workspace workspace() {
    Workspace workspace = workspaces.get();
    closed.thenRun(workspace::close);
    return workspace;
  }

  /** The local part, if there is one; its rows are not in its pages. */
  private Future<List<StatisticsPart>> beginLocal() {
    Selection own = split.local();
    if (own == null) {
      return Future.succeededFuture(Map.<String, String>of())
          .map(this::checkStations)
          .map(List.of());
    }
    Selection rows = StatisticsReads.narrowed(request.selection(), own);
    return StatisticsReads.of(context, request, rows)
        .compose(plan -> plan.resolve(rows).compose(query -> aggregate(plan, query)))
        .compose(stream -> split.edits().map(edits -> List.of(part(stream, edits))));
  }

  private Future<StatisticsStream> aggregate(StatisticsReads plan, Query query) {
    if (!StatisticsHashes.ofRequest(request, query).equals(task.requestHash())) {
      throw SplitRead.declined("this cluster resolves the request in another way");
    }
    return StatisticsHashes.ofStations(plan, query.selection(), task.options().empty)
        .map(this::checkStations)
        .compose(same -> plan.earlier(query))
        .compose(
            earlier -> {
              if (earlier.hasSearched()) {
                // The route, the edits and the cache's validator were checked only for the usual
                // range.
                throw SplitRead.declined("a gauge needs rows from before the range");
              }
              return plan.prepare(query, earlier);
            })
        .compose(
            read -> {
              var stream = new StatisticsStream(vertx, request, plan.stations(), read, workspace());
              closed.thenRun(stream::close);
              closed.thenRun(read::close);
              local = stream;
              return fetch(stream).map(stream);
            });
  }

  private Map<String, String> checkStations(Map<String, String> hashes) {
    if (!hashes.equals(task.of(one -> !split.peerNetworks().contains(one)).stationHashes())) {
      throw SplitRead.declined("this cluster has other records of the stations");
    }
    return hashes;
  }

  private static StatisticsPart part(StatisticsStream stream, List<Edit> edits) {
    AnswerStream input = stream.input();
    return new StatisticsPart(
        List::of,
        input.header().columns(),
        stream.removedValues(),
        stream.notices(),
        input.sources(),
        List.of(),
        edits);
  }

  /** The unit of a derived variable, and a direction's calms, depend on the columns of all rows. */
  private void checkColumns() {
    if (dependsOnAllColumns()
        && withRows().map(part -> Set.copyOf(part.columns())).distinct().count() > 1) {
      throw SplitRead.declined("the clusters have different columns");
    }
  }

  private boolean dependsOnAllColumns() {
    return !request.derived().isEmpty()
        || task.options().variables.stream()
            .flatMap(name -> VariableNames.find(name.strip()).stream())
            .anyMatch(named -> named.variable().id().endsWith("_from_direction"));
  }

  private Stream<StatisticsPart> withRows() {
    return parts.stream().filter(part -> !part.sources().list().isEmpty());
  }

  private Future<Void> fetch(StatisticsStream stream) {
    return stream
        .next(localRows::addAll)
        .andThen(more -> local = Boolean.TRUE.equals(more.result()) ? stream : null)
        .mapEmpty();
  }

  /** Encodes the next rows on a worker; at the end there are none. */
  public <T> Future<T> next(Function<List<StatisticsRow>, T> encode) {
    int count = PAGE_VALUES / (KEY_VALUES + request.columns().size());
    StatisticsStream stream = local;
    return stream != null && localRows.size() < count
        ? fetch(stream).compose(fetched -> next(encode))
        : vertx.executeBlocking(() -> encode.apply(merge(count)), false);
  }

  /** Whether the last {@link #next} has shown that no rows are left. */
  public boolean hasEnded() {
    return ended;
  }

  /** No two parts have the same network, so their rows interleave only where it changes. */
  private List<StatisticsRow> merge(int count) {
    var rows = new ArrayList<StatisticsRow>();
    while (rows.size() < count) {
      Input first = null;
      StationKey lowest = null;
      for (Input input : inputs) {
        StatisticsRow row = input.peek();
        if (row != null && (lowest == null || row.station().compareTo(lowest) < 0)) {
          first = input;
          lowest = row.station();
        }
      }
      if (first == null) {
        ended = true;
        break;
      }
      String network = first.rows.element().station().network();
      while (rows.size() < count
          && !first.rows.isEmpty()
          && first.rows.element().station().network().equals(network)) {
        rows.add(first.rows.remove());
      }
    }
    return rows;
  }

  /** All parts as one, whose rows come from {@link #next}; available after {@link #begin}. */
  public StatisticsPart summary() {
    var sources = new AnswerSources();
    parts.forEach(part -> sources.include(part.sources()));
    return new StatisticsPart(
        List::of,
        withRows().flatMap(part -> part.columns().stream()).distinct().toList(),
        parts.stream().mapToLong(StatisticsPart::removedValues).sum(),
        parts.stream().flatMap(part -> part.notices().stream()).toList(),
        sources,
        parts.stream().flatMap(part -> part.peers().stream()).toList(),
        parts.stream().flatMap(part -> part.edits().stream()).toList());
  }

  /** Idempotent, and callable from any thread. */
  public void close() {
    closed.complete(null);
  }
}
