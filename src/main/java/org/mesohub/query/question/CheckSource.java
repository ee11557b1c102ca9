package org.mesohub.query.question;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.Unadjustable;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.statistics.StatisticsOption;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workspace;

/**
 * The blocking reads of one check, on one snapshot of a node. It charges their heap, and records
 * what they report beside rows.
 */
final class CheckSource implements CheckReads.Source, AutoCloseable {
  /** The stations that one read names. */
  private static final int NAMED_MAX = 2_000;

  final CheckMemory memory = new CheckMemory();
  final ReadContext reads;
  final Map<StationKey, StationInfo> stations = new TreeMap<>();
  final Map<StationKey, RuntimeException> failed = new TreeMap<>();

  /** For the history and the neighbours of the selected rows. */
  ReadContext around;

  // Of the selected rows.
  final Map<String, PeerOutcome> peers = new TreeMap<>();
  final AnswerSources sources = new AnswerSources();
  final Unadjustable unadjustable = new Unadjustable();
  final Set<StationKey> reporting = new HashSet<>();
  final Set<String> variables = new HashSet<>();

  private final Context context;
  private final Supplier<Workspace> workspaces;
  private final long nowMicros;
  private final CompletableFuture<?> done;

  CheckSource(
      Context context,
      ReadContext reads,
      Supplier<Workspace> workspaces,
      long nowMicros,
      CompletableFuture<?> done) {
    this.context = context;
    this.workspaces = workspaces;
    this.nowMicros = nowMicros;
    this.done = done;
    done.thenRun(memory::close);
    this.reads = reads;
    this.around = reads;
  }

  <T> T await(Supplier<Future<T>> call) {
    return use(call, value -> value, value -> {});
  }

  /** Opens a resource on the context, and closes it there even if it opens after a cancellation. */
  private <R, T> T use(Supplier<Future<R>> open, Function<R, T> work, Consumer<R> close) {
    var opened = new CompletableFuture<R>();
    try {
      if (!done.isDone()) {
        context.runOnContext(turn ->
            Futures.attempt(open).onComplete(opened::complete, opened::completeExceptionally));
        CompletableFuture.anyOf(opened, done).join();
      }
      if (done.isDone()) {
        throw ResultDrain.cancelled();
      }
      return work.apply(opened.join());
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      opened.thenAccept(resource -> context.runOnContext(turn -> close.accept(resource)));
    }
  }

  @Override
  public void read(Query query, boolean selected, Consumer<ObservationBatch> rows) {
    Selection all = query.selection();
    boolean areMost = all.stations().size() > Math.max(NAMED_MAX, stations.size() / 2);
    for (Selection part : areMost && failed.isEmpty() ? unnamed(all) : parts(all)) {
      AnswerStream read =
          drain(
              selected ? reads : around,
              query.selecting(part),
              selected ? rows.andThen(this::survey) : rows);
      if (selected) {
        read.peers().forEach(peer -> peers.merge(peer.cluster(), peer, PeerOutcome::merge));
        sources.include(read.sources());
      }
    }
  }

  AnswerStream drain(ReadContext from, Query query, Consumer<ObservationBatch> rows) {
    return use(
        () ->
            // Held values would look like those of a stuck sensor.
            StoredNames.resolveVariables(from, query)
                .compose(named -> StoredNames.resolveConditions(from, named, List.of()))
                .compose(stored -> from.prepare(stored.hinting(query.hint()), false))
                .compose(one -> one.begin().andThen(begun -> one.close())),
        open -> await(() -> ResultDrain.into(open, batch -> rows.accept(batch.rows()))),
        AnswerStream::close);
  }

  private void survey(ObservationBatch batch) {
    unadjustable.add(batch, 0, batch.rows(), TimeRange.ALL);
    IntStream.range(0, batch.rows()).forEach(row -> reporting.add(batch.stationAt(row)));
    batch.columns().stream()
        .filter(cells -> IntStream.range(0, batch.rows()).anyMatch(cells::isPresent))
        .forEach(cells -> variables.add(VariableNames.of(cells.column())));
  }

  @Override
  public void aggregate(StatisticsOptions options, Consumer<StatisticsRow> rows) {
    // Statistics hold a state for each station that they read.
    parts(options.selection).forEach(part -> aggregate(options, part, rows));
  }

  private void aggregate(StatisticsOptions all, Selection part, Consumer<StatisticsRow> rows) {
    StatisticsOptions options = StatisticsOption.copy(all);
    options.selection = part;
    StatisticsQuery query =
        await(() -> StatisticsQuery.of(around, new Question.Statistics(options, nowMicros)));
    Function<PreparedRead, StatisticsResult> compute =
        read ->
            use(
                () -> Future.succeededFuture(query.open(context.owner(), read, workspaces)),
                result -> pages(result, rows),
                StatisticsResult::close);
    use(query::prepare, compute, PreparedRead::close);
  }

  private StatisticsResult pages(StatisticsResult result, Consumer<StatisticsRow> rows) {
    List<StatisticsRow> page;
    do {
      page = await(() -> result.next(List::copyOf));
      page.forEach(rows);
    } while (!page.isEmpty());
    return result;
  }

  /** A request to a peer can name neither any number of stations nor a network with a slash. */
  private static List<Selection> parts(Selection all) {
    List<StationSelector> named = all.stations();
    return named.isEmpty() || named.stream().anyMatch(one -> one.network().contains("/"))
        ? unnamed(all)
        : named.stream().gather(Gatherers.windowFixed(NAMED_MAX)).map(all::withStations).toList();
  }

  private static List<Selection> unnamed(Selection all) {
    return List.of(all.withStations(List.of()));
  }

  @Override
  public void holdSeries(long bytes) {
    memory.holdSeries(bytes);
  }

  @Override
  public void close() {
    memory.endWork();
  }
}
