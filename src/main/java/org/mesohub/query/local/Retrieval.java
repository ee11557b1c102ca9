package org.mesohub.query.local;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.Caller;
import org.mesohub.api.DayFingerprints;
import org.mesohub.api.NodeApi.Counted;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.admission.RelayTurns;
import org.mesohub.api.admission.Turns;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.ReadProfile;
import org.mesohub.storage.scan.Selection;

/**
 * The entry to this cluster's read path. A read passes the read barrier, pins a snapshot of the
 * catalogue, and runs the query engine on a worker thread. {@link #asItIs} skips the barrier.
 */
public final class Retrieval {
  private final Supplier<CatalogueState> states;
  private final QueryEngine engine;
  private final Pins pins;
  private final WorkerExecutor workers;
  private final RelayTurns all;
  private final Turns turns;
  private final Supplier<Future<?>> freshness;
  private final Caller caller;
  private final QueueDelay delay;
  private final ReadProfile totals;

  /** Creates a read path with a custom read barrier in place of the leader's ReadIndex. */
  public Retrieval(
      CatalogueLog catalogue,
      QueryEngine engine,
      Pins pins,
      WorkerExecutor workers,
      int queriesMax,
      Supplier<Future<?>> barrier) {
    this.states = catalogue::state;
    this.engine = engine;
    this.pins = pins;
    this.workers = workers;
    this.all = new RelayTurns(queriesMax, "queries are in progress (limits.queriesMax)");
    this.turns = all.of(0);
    this.freshness = barrier;
    this.caller = Caller.ANYBODY;
    this.delay = new QueueDelay();
    this.totals = new ReadProfile();
  }

  private Retrieval(Retrieval shared, Turns turns, Supplier<Future<?>> freshness, Caller caller) {
    this(shared, turns, freshness, caller, shared.states);
  }

  private Retrieval(
      Retrieval shared,
      Turns turns,
      Supplier<Future<?>> freshness,
      Caller caller,
      Supplier<CatalogueState> states) {
    this.states = states;
    this.engine = shared.engine;
    this.pins = shared.pins;
    this.workers = shared.workers;
    this.all = shared.all;
    this.delay = shared.delay;
    this.totals = shared.totals;
    this.turns = turns;
    this.freshness = freshness;
    this.caller = caller;
  }

  /**
   * Returns a view that skips the read barrier, and so may be stale. It shares this instance's
   * limits.
   */
  public Retrieval asItIs() {
    return new Retrieval(this, turns, Future::succeededFuture, caller);
  }

  /** Returns a view for one caller, whose queries are queued fairly among those of others. */
  public Retrieval calledBy(Caller other) {
    return new Retrieval(
        this, turns, other.pastBarrier() ? Future::succeededFuture : freshness, other);
  }

  /**
   * Returns a view for queries that were forwarded through the given number of clusters. Each
   * number has its own queue.
   */
  public Retrieval relayed(int through) {
    return new Retrieval(this, all.of(through), freshness, caller);
  }

  /** See {@link NodeApi#withRules}. */
  public Retrieval withRules(List<Edit> rules) {
    return new Retrieval(this, turns, freshness, caller, () -> states.get().withGuests(rules));
  }

  /** A view whose reads all see the present state, which stays pinned until {@code done}. */
  public Future<Retrieval> snapshot(CompletionStage<?> done) {
    return freshness
        .get()
        .map(ignored -> {
          Pins.Pinned held = pins.pin(this::rows);
          done.whenComplete((value, failure) -> held.close());
          return new Retrieval(this, turns, Future::succeededFuture, caller, held::state);
        });
  }

  private CatalogueState rows() {
    return states.get().withoutTokens();
  }

  /** Whether any query is waiting for a slot. */
  public boolean isCrowded() {
    return all.isCrowded();
  }

  /** Estimates from recent queries how long this caller's next query will wait for a slot. */
  public long expectedNanos(String caller) {
    return all.expectedNanos(caller);
  }

  /** What the reads of all clients have done; the node's own reads are not counted. */
  public ReadProfile totals() {
    return totals;
  }

  /**
   * Whether the caller is a client. The node's internal callers have no name, or one in
   * parentheses.
   */
  private boolean isClient() {
    return !caller.name().isEmpty() && !caller.name().startsWith("(");
  }

  private void report(ReadProfile.Count count, long amount) {
    if (isClient()) {
      totals.add(count, amount);
    }
    ReadProfile own = caller.profile();
    if (own != null) {
      own.add(count, amount);
    }
  }

  /** Runs a read on an engine that reports its scans. */
  private <T> T profiled(Function<QueryEngine, T> read) {
    long begin = System.nanoTime();
    T result = read.apply(engine.counting(this::report));
    report(ReadProfile.Count.READS, 1);
    report(ReadProfile.Count.PLAN_NANOS, System.nanoTime() - begin);
    return result;
  }

  /** Starts a range query. */
  public Future<AnswerStream> query(Query query) {
    return begin(query, false);
  }

  /** Starts a query for the latest row of each station. */
  public Future<AnswerStream> latest(Query query) {
    return begin(query, true);
  }

  /**
   * Pins what a query will read, without reading it.
   *
   * @param latest the latest row of each station instead of all rows
   */
  public Future<PreparedRead> prepare(Query query, boolean latest) {
    return freshness
        .get()
        .compose(ignored -> {
          var newest = pins.pin(this::rows);
          if (newest.handTo(held -> engine.isQuicklyNamed(held.state(), query))) {
            return Future.succeededFuture(named(newest, query, latest));
          }
          newest.close();
          return workers.executeBlocking(() -> named(pins.pin(this::rows), query, latest), false);
        });
  }

  private PreparedRead named(Pins.Pinned snapshot, Query query, boolean latest) {
    report(ReadProfile.Count.PREPARED, 1);
    return snapshot.handTo(pinned ->
        new PinnedRead(
            pinned,
            query.asOfCommit() == 0 ? pinned.state().commit() : query.asOfCommit(),
            engine.fingerprint(pinned.state(), query, latest),
            (held, wanted) -> ApiErrors.translated(open(held, query, latest, wanted))));
  }

  /** Starts a query that bypasses the result cache, and so needs no cache key. */
  private Future<AnswerStream> begin(Query query, boolean latest) {
    return inTurn(
        () -> true,
        () ->
            freshness
                .get()
                .compose(ignored -> start(() -> answer(pins.pin(this::rows), query, latest))));
  }

  /** Starts a query on a snapshot that the caller keeps pinned until the future completes. */
  private Future<AnswerStream> open(
      CatalogueState state, Query query, boolean latest, BooleanSupplier wanted) {
    return inTurn(
        wanted,
        () -> start(() -> answer(new Pins.Pinned(state, pins.again(state)), query, latest)));
  }

  private Future<AnswerStream> start(Supplier<AnswerStream> plan) {
    long queued = System.nanoTime();
    var planningNanos = new AtomicLong();
    return workers
        .executeBlocking(
            () -> {
              long begin = System.nanoTime();
              AnswerStream planned = plan.get();
              planningNanos.set(System.nanoTime() - begin);
              return planned;
            },
            false)
        // Runs on the caller's event loop, so the wait for that is included.
        .andThen(done -> {
          if (done.succeeded()) {
            delay.record(queued + planningNanos.get(), System.nanoTime());
          }
        });
  }

  /** How long queries have lately waited for threads; 0 unless they lack CPU. */
  public long queueDelayNanos() {
    return delay.nanos(System.nanoTime());
  }

  /** Counts the rows that match after quality checks. */
  public Future<Counted> count(Selection selection, long asOfCommit, Quality quality) {
    return turns
        .enter(caller, () -> true)
        .compose(entered ->
            pinned(state ->
                    new Counted(
                        profiled(counting -> counting.count(state, selection, asOfCommit, quality)),
                        asOfCommit == 0 ? state.commit() : asOfCommit))
                .onComplete(done -> turns.leave(caller)));
  }

  /** Days with rows in a range. */
  public Future<List<Map.Entry<Day, DayEntry>>> days(TimeRange range) {
    return pinned(state ->
        range.isEmpty()
            ? List.of()
            : state.daysBetween(range.firstDay(), range.lastDay()).stream()
                .filter(e -> e.getValue().rows() > 0)
                .toList());
  }

  /** The fingerprints of the days in a range, all of one state. */
  public Future<DayFingerprints> fingerprints(TimeRange range) {
    return pinned(state ->
        new DayFingerprints(
            state.clusterId(),
            state.commit(),
            range.isEmpty()
                ? List.of()
                : state.daysBetween(range.firstDay(), range.lastDay()).stream()
                    .map(day -> fingerprint(state, day.getKey(), day.getValue()))
                    .toList(),
            state.restorations()));
  }

  private DayFingerprints.Entry fingerprint(CatalogueState state, Day day, DayEntry entry) {
    Query all = Query.of(Selection.ALL.withRange(day.range()));
    // Flags change an export with quality control. A day without rules keeps its fingerprint.
    if (!state.edits().rules().select(day.range(), List.of(), Set.of()).isEmpty()) {
      all = all.with(Quality.MARK);
    }
    return new DayFingerprints.Entry(
        day, entry.rows(), entry.version(), engine.fingerprint(state, all, false));
  }

  /**
   * Applies a function to the catalogue after the read barrier. It must not block or read chunks,
   * because it runs on no worker and pins nothing.
   */
  public <T> Future<T> glance(Function<CatalogueState, T> look) {
    return freshness.get().map(ignored -> look.apply(states.get()));
  }

  /** Computes something from a pinned state on a worker. */
  public <T> Future<T> pinned(Function<CatalogueState, T> read) {
    return freshness.get().compose(ignored -> here(read));
  }

  /** Computes something on a worker from this node's pinned state, without the read barrier. */
  public <T> Future<T> here(Function<CatalogueState, T> read) {
    return workers.executeBlocking(
        () -> {
          try (Pins.Pinned pinned = pins.pin(states)) {
            return read.apply(pinned.state());
          }
        },
        false);
  }

  /** The number of queries in progress. */
  public int running() {
    return all.taken();
  }

  private Future<AnswerStream> inTurn(
      BooleanSupplier wanted, Supplier<Future<AnswerStream>> begin) {
    return turns
        .enter(caller, wanted)
        .compose(entered ->
            Future.succeededFuture()
                .compose(now -> begin.get())
                .onFailure(failure -> turns.leave(caller)));
  }

  private AnswerStream answer(Pins.Pinned read, Query query, boolean latest) {
    return read.handTo(pinned ->
        new PrefetchingResultStream(
            profiled(counting ->
                latest
                    ? counting.latest(pinned.state(), query)
                    : counting.open(pinned.state(), query)),
            () -> engine.count(pinned.state(), query),
            workers,
            // A stamped read is never rejected for lack of memory, because that would end a
            // subscription.
            isClient() && !query.stamped(),
            () -> {
              pinned.pin().close();
              turns.leave(caller);
            }));
  }
}
