package org.mesohub.federation.legacy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.RemoteRowSource;
import org.mesohub.federation.peer.WaitBudget;
import org.mesohub.format.ForeignText;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerCheck;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RowsQuery;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;

/**
 * A row source in a legacy (2018) peer. Rows are fetched a day at a time, because their order is
 * unknown, and filtered here, because the peer may not evaluate conditions. Rows outside the
 * requested time range are dropped. Confined to the calling context. Fails with {@code
 * PeerFailure}.
 */
public final class LegacyRows implements RemoteRowSource {
  /** Maximum number of rows for one day, because they are sorted in memory. */
  static final int DAY_ROWS_MAX = 500_000;

  /** For a range of more days than this, the peer's list of days is fetched first. */
  static final int UNLISTED_DAYS_MAX = 31;

  /** Number of most recent days with rows that are searched for each station's latest row. */
  private static final int DAYS_LATEST = 3;

  private final Map<String, String> aliases;
  private final Query query;
  private final Order order;
  private final AnswerCheck check;
  private final WorkerExecutor workers;
  private final AnswerSources sources;
  private final WaitBudget budget;
  private final RowsQuery rows;
  private final Origin origin;
  private final Deque<TimeRange> remainingDays = new ArrayDeque<>();
  private final Deque<AnswerBatch> ready = new ArrayDeque<>();
  private @Nullable LegacyCalls calls;
  private int daysWithRows;

  /** Number of lines that are neither valid rows nor a "no rows" message. */
  private volatile long unreadable;

  private String firstUnreadable = "";
  private boolean closed;

  /**
   * @param aliases maps network aliases to stored names
   */
  public LegacyRows(
      String peer,
      Query query,
      Order order,
      AnswerCheck check,
      WorkerExecutor workers,
      AnswerSources sources,
      WaitBudget budget,
      Map<String, String> aliases) {
    this.aliases = aliases;
    this.query = query;
    this.order = order;
    this.check = check;
    this.workers = workers;
    this.sources = sources;
    this.budget = budget;
    this.rows = new RowsQuery(query, VariableDictionary.mesowest());
    // Legacy rows have no commit time, so any other cluster's version of a key wins.
    this.origin = Origin.unknown(peer);
  }

  /**
   * Starts the query; completes when the first day has arrived.
   *
   * @param cluster the name of this cluster
   * @param parts the requested parts; empty for everything
   * @param timeout the time until the client's deadline; null for none
   */
  public Future<Void> begin(
      PeerClient peer, String cluster, List<DaysPart> parts, @Nullable Duration timeout) {
    var peerCalls =
        new LegacyCalls(
            peer,
            cluster,
            query.selection().stations(),
            timeout == null ? Long.MAX_VALUE : System.nanoTime() + timeout.toNanos());
    calls = peerCalls;
    TimeRange range = query.selection().range().intersect(TimeRange.ALL);
    if (range.isEmpty()) {
      return Future.succeededFuture();
    }
    int first = range.firstDay().epochDay();
    int last = range.lastDay().epochDay();
    if (last - first < (order == Order.KEYS ? UNLISTED_DAYS_MAX : DAYS_LATEST)) {
      return beginDays(IntStream.rangeClosed(first, last), range, parts);
    }
    return budget
        .await(peerCalls.days(), "it has not listed its days")
        .compose(days -> beginDays(days.stream().mapToInt(Integer::intValue), range, parts));
  }

  /** Queues the requested days among {@code days}, which must ascend, and loads the first. */
  private Future<Void> beginDays(IntStream days, TimeRange range, List<DaysPart> parts) {
    days.filter(day -> has(parts, day))
        .mapToObj(day -> new TimeRange(new Day(day).startMicros(), new Day(day).endMicros()))
        .map(range::intersect)
        .filter(day -> !day.isEmpty())
        .forEach(order == Order.KEYS ? remainingDays::addLast : remainingDays::addFirst);
    return loadNextDay();
  }

  private static boolean has(List<DaysPart> parts, int day) {
    return parts.isEmpty()
        || parts.stream().anyMatch(part -> part.firstDay() <= day && day <= part.lastDay());
  }

  @Override
  public List<Column> columns() {
    return rows.columns();
  }

  @Override
  public List<PeerOutcome> downstreamOutcomes() {
    return List.of();
  }

  @Override
  public Future<@Nullable AnswerBatch> next() {
    Promise<@Nullable AnswerBatch> promise = Promise.promise();
    step(promise);
    return promise.future();
  }

  @Override
  public @Nullable PeerFailure knownGap() {
    return unreadable == 0
        ? null
        : new PeerFailure(
            State.PARTIAL,
            "%d of its lines are not valid rows, the first: %s"
                .formatted(unreadable, firstUnreadable),
            false);
  }

  /** Loads days until there is a batch to return or the result ends. */
  private void step(Promise<@Nullable AnswerBatch> promise) {
    boolean enough = order == Order.STATIONS && daysWithRows >= DAYS_LATEST;
    boolean more = !remainingDays.isEmpty() && !enough;
    if (closed || (ready.isEmpty() && !more)) {
      if (enough && !remainingDays.isEmpty() && !closed) {
        promise.fail(
            new PeerFailure(
                State.PARTIAL,
                "only its last %d days were searched for latest rows".formatted(DAYS_LATEST),
                false));
      } else if (unreadable > 0 && !closed) {
        promise.fail(knownGap());
      } else {
        promise.complete(null);
      }
    } else if (more && (ready.isEmpty() || order == Order.STATIONS)) {
      loadNextDay().onSuccess(loaded -> step(promise)).onFailure(promise::fail);
    } else {
      promise.complete(ready.poll());
    }
  }

  private Future<Void> loadNextDay() {
    TimeRange range = remainingDays.poll();
    LegacyCalls peerCalls = calls;
    if (range == null || peerCalls == null) {
      return Future.succeededFuture();
    }
    return budget
        .await(peerCalls.rows(range), "it has not responded")
        .compose(texts ->
            workers
                .executeBlocking(() -> read(texts, range), false)
                .recover(e -> Future.failedFuture(unreadable(e))))
        .map(batches -> {
          batches.forEach(batch -> budget.creditRows(batch.rows().rows()));
          ready.clear(); // the new batches include the latest rows found so far
          ready.addAll(batches);
          return null;
        });
  }

  private static Throwable unreadable(Throwable e) {
    return e instanceof PeerFailure
        ? e
        : new PeerFailure(State.PARTIAL, "its response could not be read: " + e);
  }

  private List<AnswerBatch> read(List<byte[]> texts, TimeRange range) {
    var read = new ArrayList<ObservationBatch>();
    var sink =
        new RowSink() {
          private int count;

          @Override
          public void batch(ObservationBatch batch) {
            count += batch.rows();
            if (count > DAY_ROWS_MAX) {
              throw new PeerFailure(
                  State.PARTIAL,
                  "it returned more than %d rows for one day: narrow the query"
                      .formatted(DAY_ROWS_MAX));
            }
            read.add(NetworkAliases.resolve(batch, aliases));
          }

          @Override
          public void reject(Reject reject) {
            if (unreadable == 0) {
              firstUnreadable = reject.reason();
            }
            unreadable = unreadable + 1; // one worker at a time
          }
        };
    ForeignText.read(texts, sink);
    List<AnswerBatch> found = new ArrayList<>(order == Order.STATIONS ? ready : List.of());
    if (!read.isEmpty()) {
      List<AnswerBatch> matching = rows.answer(Sorter.concat(read), range, origin, order);
      daysWithRows += matching.isEmpty() ? 0 : 1;
      matching.forEach(sources::add);
      found.addAll(matching);
    }
    List<AnswerBatch> joined = order == Order.STATIONS ? RowsQuery.latest(found) : found;
    return joined.stream()
        .map(batch -> order == Order.STATIONS ? batch : check.wanted(batch))
        .filter(batch -> batch != null)
        .toList();
  }

  @Override
  public void close() {
    closed = true;
    ready.clear();
    remainingDays.clear();
    LegacyCalls peerCalls = calls;
    if (peerCalls != null) {
      peerCalls.close();
    }
  }
}
