package org.mesohub.query.question;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.CountedResult;
import org.mesohub.api.ForwardingRead;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Rules;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.BatchConsumer;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ConditionProbe;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.EmptiedRows;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.HeldBlocks;
import org.mesohub.storage.scan.derived.HeldMean;
import org.mesohub.storage.scan.derived.HeldStream;
import org.mesohub.storage.scan.derived.HeldValues;
import org.mesohub.storage.scan.derived.ReportFilter;
import org.mesohub.weather.statistics.HeldColumns;

/** Reads in which the values of a sender that reports only changes hold until their next one. */
final class HeldReads {

  /**
   * A search that has gone back this far asks which of the columns that it lacks ever had a value.
   */
  private static final long RECENT_MICROS = HeldBlocks.STEP_GROWTH * Day.MICROS;

  /** Means take the present in steps of this length, so that their results can be cached. */
  private static final long CLOCK_MICROS = TimeUnit.MINUTES.toMicros(1);

  private HeldReads() {}

  /**
   * Whether values hold in the result of a client's query. Raw values never do. A list of rows that
   * keeps failed values, or that another cluster merges by key, is as it was stored.
   */
  static boolean applyTo(Query query, boolean latest, boolean derives) {
    boolean isStored = query.quality() == Quality.KEEP || query.stamped();
    return query.rules() != RuleMode.RAW
        && !query.history()
        && query.versions() == null
        && (latest || derives || !isStored);
  }

  /** Whether a query selects a station whose values hold. */
  static Future<Boolean> selectsAny(ReadContext context, Query query) {
    return context
        .held()
        .map(held -> held.keySet().stream().anyMatch(query.selection().covering()));
  }

  /**
   * As {@link ReadContext#prepare}, which it is if the selection has no rows of such a sender.
   *
   * @param means the range of the means for which the result then has {@link HeldValues#COLUMN};
   *     null for none
   */
  static Future<PreparedRead> prepare(
      ReadContext context, Query query, boolean latest, @Nullable TimeRange means) {
    Context eventLoop = Vertx.currentContext();
    return context
        .held()
        .map(HeldColumns::among)
        .compose(declared ->
            withRows(
                    context,
                    query,
                    declared.isEmpty() ? declared : HeldValues.selected(declared, input(query)))
                .compose(held ->
                    held.isEmpty()
                        ? context.prepare(query, latest)
                        : reports(context, query, declared, held, latest, means, eventLoop)));
  }

  /** Conditions test whole reports, so the stored rows are read with their variables instead. */
  private static Query input(Query query) {
    List<Condition> where = query.selection().where();
    Stream<String> tested =
        where.stream().flatMap(one -> ConditionProbe.column(one).stream()).map(Column::variable);
    boolean readsAll =
        query.variables().isEmpty() || !where.stream().allMatch(Conditions::isPortable);
    return query.toBuilder()
        .selection(query.selection().filteredBy(query.selection().bbox(), List.of()))
        .variables(
            readsAll
                ? List.of()
                : Stream.concat(query.variables().stream(), tested).distinct().toList())
        .limit(0)
        .hint(Derivation.inputHint(query.hint()))
        .build();
  }

  /**
   * None of the held stations if they have no row in the range. A read of an archive then keeps the
   * shortcuts of the scan. For named stations, these save less than the test costs.
   */
  private static Future<Map<StationKey, Set<Column>>> withRows(
      ReadContext context, Query query, Map<StationKey, Set<Column>> held) {
    if (held.isEmpty() || !query.selection().stations().isEmpty()) {
      return Future.succeededFuture(held);
    }
    Query first =
        Query.builder(HeldValues.rows(held.keySet(), query.selection().range()))
            .variables(Query.KEYS_ONLY)
            .asOfCommit(query.asOfCommit())
            .limit(1)
            .build();
    var found = new AtomicBoolean();
    return read(context, aside -> aside.query(first), batch -> found.set(true))
        .map(done -> found.get() ? held : Map.of());
  }

  private static Future<PreparedRead> reports(
      ReadContext context,
      Query query,
      Map<StationKey, Set<Column>> declared,
      Map<StationKey, Set<Column>> held,
      boolean latest,
      @Nullable TimeRange means,
      Context eventLoop) {
    TimeRange asked = query.selection().range();
    TimeRange range =
        means == null || means.isEmpty()
            ? asked
            : asked.span(
                new TimeRange(means.fromMicros() - HeldMean.HOLD_MICROS, means.fromMicros())
                    .intersect(TimeRange.ALL));
    return flags(context, query.selecting(HeldValues.rows(held.keySet(), range)))
        .compose(flags ->
            reports(
                context, query, range, declared, held, flags, latest, means != null, eventLoop));
  }

  /** The flags of all clusters that count for a query. A scan applies them only to stored cells. */
  private static Future<Rules> flags(ReadContext context, Query query) {
    if (!HeldValues.heedsFlags(query)) {
      return Future.succeededFuture(Rules.NONE);
    }
    return context
        .peerFlags(query.selection())
        .compose(ofPeers ->
            context
                .flags(query.asOfCommit())
                .map(own -> {
                  var all = new ArrayList<>(ofPeers);
                  all.addAll(own);
                  all.removeIf(flag -> !query.selection().covers(flag.station()));
                  return HeldValues.flags(all, query);
                }));
  }

  /**
   * @param range that of the query, and the time before it from which a value may hold into a mean
   */
  private static Future<PreparedRead> reports(
      ReadContext context,
      Query query,
      TimeRange range,
      Map<StationKey, Set<Column>> declared,
      Map<StationKey, Set<Column>> held,
      Rules flags,
      boolean latest,
      boolean forMeans,
      Context eventLoop) {
    TimeRange asked = query.selection().range();
    long now = Math.floorDiv(context.nowMicros(), CLOCK_MICROS) * CLOCK_MICROS;
    long endMicros = forMeans ? Math.min(now, asked.toMicros()) : asked.toMicros();
    Query input =
        input(
            query.toBuilder()
                .selection(query.selection().withRange(range))
                .hint(query.hint())
                .build());
    List<Condition> where = query.selection().where();
    boolean readsLatest = latest && where.isEmpty();
    var values = new HeldValues(held, flags);
    long start = readsLatest ? range.toMicros() : range.fromMicros();
    Map<StationKey, AnswerBatch> measured = new ConcurrentHashMap<>();
    return before(context, input, values, values.lacking(), start, Day.MICROS)
        .compose(found -> {
          Map<StationKey, Set<Column>> emptied = new TreeMap<>(held);
          emptied
              .keySet()
              .retainAll(
                  readsLatest && query.quality() == Quality.REMOVE ? values.emptied() : Set.of());
          return lastMeasured(
              context, query, emptied, measured, range.toMicros(), Day.MICROS, eventLoop);
        })
        .compose(found -> context.prepare(input, readsLatest))
        .map(rows -> {
          List<AnswerBatch> earlier = List.copyOf(new TreeMap<>(measured).values());
          String variant =
              DependentRead.hash(
                  Stream.of(
                      values.state(),
                      flags.hash(),
                      state(held, earlier),
                      where,
                      query.variables(),
                      latest,
                      query.limit(),
                      forMeans,
                      asked,
                      endMicros));
          boolean isWhole = !latest && query.limit() == 0;
          PreparedRead reports =
              new ForwardingRead(new DependentRead(rows, variant, null)) {
                @Override
                public Future<AnswerStream> begin() {
                  return rows.begin()
                      .map(result ->
                          Result.of(
                              result,
                              values.copy(),
                              own -> new HeldBlocks(declared, own, flags, range),
                              earlier,
                              query,
                              forMeans,
                              endMicros,
                              eventLoop))
                      .map(result -> isWhole ? new CountedResult(result) : result);
                }
              };
          return isWhole
              ? reports
              : new FilteredRead(
                  reports,
                  latest && !readsLatest,
                  latest ? 0 : query.limit(),
                  eventLoop,
                  query.quality() == Quality.REMOVE ? held.keySet() : Set.of());
        });
  }

  /**
   * Applies the rule of {@link EmptiedRows} to reports: finds the last one before a time that has a
   * requested measurement. It goes back step by step, within the range of the query.
   */
  private static Future<?> lastMeasured(
      ReadContext context,
      Query query,
      Map<StationKey, Set<Column>> held,
      Map<StationKey, AnswerBatch> found,
      long micros,
      long stepMicros,
      Context eventLoop) {
    long from = Math.max(micros - stepMicros, query.selection().range().fromMicros());
    if (held.isEmpty() || from >= micros) {
      return Future.succeededFuture();
    }
    // A read may name an own column only if its rows have it.
    boolean readsAll = query.variables().stream().anyMatch(StoredNames::mayBeOwnColumn);
    Query step =
        query.toBuilder()
            .selection(
                HeldValues.rows(held.keySet(), new TimeRange(from, micros))
                    .filteredBy(query.selection().bbox(), List.of()))
            .variables(readsAll ? List.of() : query.variables())
            .limit(0)
            .hint(ScanHint.BY_STATION)
            .build();
    return read(
            context,
            aside ->
                reports(aside, step, held, held, false, null, eventLoop)
                    .compose(read -> read.begin().andThen(begun -> read.close())),
            batch -> keepLastMeasured(query, batch, found))
        .compose(done -> {
          Map<StationKey, Set<Column>> rest = new TreeMap<>(held);
          rest.keySet().removeAll(found.keySet());
          return lastMeasured(
              context,
              query,
              rest,
              found,
              from,
              (micros - from) * HeldBlocks.STEP_GROWTH,
              eventLoop);
        });
  }

  private static void keepLastMeasured(
      Query query, AnswerBatch batch, Map<StationKey, AnswerBatch> found) {
    List<Column> all = columns(batch);
    Set<Column> named = ReportFilter.named(query, all);
    AnswerBatch shown =
        batch.alignedWith(
            all.stream()
                .filter(one -> named.contains(one) || one.equals(Quality.ADJUSTED))
                .toList());
    AnswerBatch last = EmptiedRows.lastMeasured(shown);
    for (int row = 0; row < last.rows().rows(); row++) {
      found.put(last.rows().stationAt(row), last.part(row, row + 1));
    }
  }

  private static List<Column> columns(AnswerBatch batch) {
    return batch.rows().columns().stream().map(ColumnVector::column).toList();
  }

  /** A text that changes with the times and held values of some single reports. */
  private static String state(Map<StationKey, Set<Column>> held, List<AnswerBatch> reports) {
    var values = new HeldValues(reports.isEmpty() ? Map.of() : held, Rules.NONE);
    reports.forEach(one -> values.begin(one.rows()));
    return values.state() + reports.stream().map(one -> one.rows().timeMicros()[0]).toList();
  }

  /**
   * Adds the last values before a time. It goes back step by step, and reads only the stations that
   * still lack one.
   */
  private static Future<?> before(
      ReadContext context,
      Query query,
      HeldValues values,
      Map<StationKey, Set<Column>> lacking,
      long micros,
      long stepMicros) {
    if (lacking.isEmpty() || micros <= TimeRange.TIME_MIN_MICROS) {
      return Future.succeededFuture();
    }
    long from = micros - Math.min(stepMicros, micros - TimeRange.TIME_MIN_MICROS);
    // A read may name an own column only if its rows have it.
    boolean readsAll =
        query.variables().stream()
            .anyMatch(name ->
                StoredNames.mayBeOwnColumn(name)
                    && lacking.values().stream()
                        .flatMap(Set::stream)
                        .anyMatch(column -> column.variable().equals(name)));
    Query earlier =
        query.toBuilder()
            .selection(HeldValues.rows(lacking.keySet(), new TimeRange(from, micros)))
            .variables(readsAll ? List.of() : query.variables())
            .hint(ScanHint.BY_STATION)
            .build();
    var found = new HeldValues(lacking, Rules.NONE);
    return read(context, aside -> aside.query(earlier), batch -> found.begin(batch.rows()))
        .compose(done -> {
          values.addAll(found);
          return stepMicros == RECENT_MICROS
              ? everValued(context, found.lacking(), query.asOfCommit(), from)
              : Future.succeededFuture(found.lacking());
        })
        .compose(rest ->
            before(context, query, values, rest, from, (micros - from) * HeldBlocks.STEP_GROWTH));
  }

  /** Those of some columns whose variable has a stored value at their station before a time. */
  private static Future<Map<StationKey, Set<Column>>> everValued(
      ReadContext context, Map<StationKey, Set<Column>> lacking, long asOfCommit, long micros) {
    Map<StationKey, Set<Column>> valued = new ConcurrentHashMap<>();
    Selection past =
        HeldValues.rows(lacking.keySet(), new TimeRange(TimeRange.TIME_MIN_MICROS, micros));
    List<Column> columns = lacking.values().stream().flatMap(Set::stream).distinct().toList();
    return StoredNames.inSequence(
            columns,
            column -> {
              Consumer<StationKey> keep =
                  station -> {
                    if (lacking.getOrDefault(station, Set.of()).contains(column)) {
                      valued.computeIfAbsent(station, absent -> new HashSet<>()).add(column);
                    }
                  };
              Query last =
                  Query.builder(
                          past.filteredBy(
                              null, List.of(Condition.anyValue(column.variable(), column.kind()))))
                      .variables(Query.KEYS_ONLY)
                      .asOfCommit(asOfCommit)
                      .rules(RuleMode.RAW)
                      .build();
              return read(
                      context,
                      aside -> aside.latest(last),
                      batch ->
                          IntStream.range(0, batch.rows().rows())
                              .mapToObj(batch.rows()::stationAt)
                              .forEach(keep))
                  .recover(e -> {
                    if (!StoredNames.isInvalid(e)) {
                      return Future.failedFuture(e);
                    }
                    lacking
                        .keySet()
                        .forEach(keep); // no condition can test it, so the search goes on
                    return Future.succeededFuture();
                  });
            })
        .map(valued);
  }

  /**
   * A read whose rows are not in the result, so that of its notices only a peer's failure counts.
   */
  private static Future<Void> read(
      ReadContext context,
      Function<ReadContext, Future<AnswerStream>> open,
      Consumer<AnswerBatch> rows) {
    Notices own = Notices.acceptingFailures();
    return open.apply(context.aside(own))
        .compose(result -> ResultDrain.into(result, rows))
        .map(done -> {
          context.record(own.failures());
          return null;
        });
  }

  /**
   * The reports that satisfy the conditions. It is one batch behind its input, in which a report
   * may end, unless its consumer takes stored days.
   */
  private static final class Result extends ForwardingResult {
    private final HeldValues values;
    private final Function<HeldValues, HeldBlocks> stored;
    private final List<Column> all;
    private final ReportFilter filter;

    /** The reports that replace the latest ones of their stations. */
    private final List<AnswerBatch> earlier;

    private final Context workers;
    private final long endMicros;
    private volatile @Nullable AnswerBatch waiting;
    private boolean ended;

    static AnswerStream of(
        AnswerStream input,
        HeldValues values,
        Function<HeldValues, HeldBlocks> stored,
        List<AnswerBatch> earlier,
        Query query,
        boolean forMeans,
        long endMicros,
        Context workers) {
      try {
        return new Result(input, values, stored, earlier, query, forMeans, endMicros, workers);
      } catch (RuntimeException e) {
        input.close();
        throw e;
      }
    }

    private Result(
        AnswerStream input,
        HeldValues values,
        Function<HeldValues, HeldBlocks> stored,
        List<AnswerBatch> earlier,
        Query query,
        boolean forMeans,
        long endMicros,
        Context workers) {
      super(input);
      this.values = values;
      this.stored = stored;
      this.workers = workers;
      this.endMicros = endMicros;
      this.earlier = earlier;
      Stream<Column> replacing = earlier.stream().flatMap(one -> columns(one).stream());
      this.all =
          values.columns(
              Stream.concat(input.header().columns().stream(), replacing).toList(), forMeans);
      this.filter = new ReportFilter(query, all);
    }

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(delegate.header().commit(), filter.columns());
    }

    @Override
    public Future<Long> count() {
      return Future.succeededFuture(0L);
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      if (ended) {
        return Future.succeededFuture();
      }
      DaySummaries.Reader reader =
          encode instanceof BatchConsumer<T> consumer ? consumer.summaries() : null;
      if (reader != null) {
        ended = true;
        var reports =
            new HeldStream(
                values,
                all,
                endMicros,
                batch ->
                    filter
                        .apply(batch)
                        .ifPresent(rows -> {
                          var unused = encode.apply(rows);
                        }));
        return ResultDrain.first(
                delegate, new HeldFeed(values, reports, stored.apply(values), all, reader))
            .compose(end ->
                workers.<@Nullable T>executeBlocking(
                    () -> {
                      reports.end();
                      return null;
                    },
                    false));
      }
      return ResultDrain.first(delegate, batch -> advance(batch).map(encode))
          .compose(encoded -> {
            ended = encoded == null;
            return ended
                ? workers.<@Nullable T>executeBlocking(
                    () -> advance(null).map(encode).orElse(null), false)
                : Future.succeededFuture(encoded);
          });
    }

    private Optional<AnswerBatch> advance(@Nullable AnswerBatch next) {
      AnswerBatch batch = waiting;
      waiting = next;
      if (batch == null) {
        return Optional.empty();
      }
      AnswerBatch reports =
          values.reports(batch, next == null ? null : next.rows(), all, endMicros);
      return filter.apply(
          earlier.isEmpty() || reports.rows().rows() == 0
              ? reports
              : EmptiedRows.replaced(reports, earlier).alignedWith(all));
    }
  }
}
