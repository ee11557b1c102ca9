package org.mesohub.query.question;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.derived.Elevations;
import org.mesohub.storage.scan.derived.HeldValues;

/**
 * Reads with held values and derived variables. Both come after the rows of all clusters are
 * merged.
 */
final class DerivedReads {
  private DerivedReads() {}

  /**
   * As {@link ReadContext#prepare}, but it fills in held values, derives variables, and fails for a
   * condition on an unknown name. Conditions see held and derived values. Call it on a Vert.x
   * context.
   */
  static Future<PreparedRead> prepare(
      ReadContext context, Query asked, boolean latest, List<Derived> derived) {
    Query plain = HeldValues.plain(asked);
    boolean forMeans = !plain.variables().equals(asked.variables());
    boolean holds = HeldReads.applyTo(plain, latest, !derived.isEmpty());
    Rows rows =
        (query, last) ->
            holds
                ? HeldReads.prepare(
                    context, query, last, forMeans ? query.selection().range() : null)
                : context.prepare(query, last);
    return StoredNames.resolveConditions(context, plain, derived)
        .compose(query -> prepare(context, rows, query, latest, derived));
  }

  /**
   * The read of statistics, whose conditions are resolved. Values hold whatever its quality.
   *
   * @param periods the range of the query without its margins
   */
  static Future<PreparedRead> prepareResolved(
      ReadContext context, Query query, TimeRange periods, List<Derived> derived) {
    return prepare(
        context,
        new Rows() {
          @Override
          public Future<PreparedRead> prepare(Query input, boolean last) {
            return HeldReads.prepare(context, input, last, periods);
          }

          @Override
          public boolean keepsUnits() {
            return true;
          }
        },
        query,
        false,
        derived);
  }

  /** Prepares the read of the rows from which variables are derived. */
  private interface Rows {
    Future<PreparedRead> prepare(Query query, boolean latest);

    /** Whether each row has its derived values in the units of its own inputs. */
    default boolean keepsUnits() {
      return false;
    }
  }

  private static Future<PreparedRead> prepare(
      ReadContext context, Rows rows, Query query, boolean latest, List<Derived> derived) {
    if (derived.isEmpty()) {
      return rows.prepare(query, latest);
    }
    List<Condition> later = Derivation.conditions(query, derived);
    if (later.isEmpty()) {
      return derive(context, rows, query, latest, derived, List.of());
    }
    Context eventLoop = Vertx.currentContext();
    return derive(context, rows, query, false, derived, List.of(later, latest, query.limit()))
        .map(read -> new FilteredRead(read, latest, query.limit(), eventLoop));
  }

  /** The number of rows that {@link #prepareNamed} gives without a limit. */
  static Future<NodeApi.Counted> count(ReadContext context, Query query, List<Derived> derived) {
    Future<Boolean> holds =
        HeldReads.applyTo(query, false, !derived.isEmpty())
            ? HeldReads.selectsAny(context, query)
            : Future.succeededFuture(false);
    // Which rows form a report depends on the variables.
    return holds.compose(any ->
        any
            ? count(
                StoredNames.resolveVariables(context, query.of(query.selection(), 0))
                    .compose(all -> prepare(context, all, false, derived)))
            : countStored(context, query, derived));
  }

  private static Future<NodeApi.Counted> countStored(
      ReadContext context, Query query, List<Derived> derived) {
    List<Derived> tested =
        Derivation.conditions(query, derived).stream()
            .flatMap(condition -> Derived.testedBy(condition).stream())
            .distinct()
            .toList();
    // A count applies the default rules, which matter only to conditions and boxes.
    if (tested.isEmpty() && (query.rules() == RuleMode.APPLY || !query.selection().hasFilter())) {
      return StoredNames.requireAmounts(context, query)
          .compose(checked -> StoredNames.resolveConditions(context, query, tested))
          .compose(known -> context.count(known.selection(), query.asOfCommit(), query.quality()));
    }
    Query keys = query.toBuilder().variables(Query.KEYS_ONLY).limit(0).build();
    return count(prepare(context, keys, false, tested));
  }

  private static Future<NodeApi.Counted> count(Future<PreparedRead> prepared) {
    return prepared
        .compose(read -> read.begin().andThen(begun -> read.close()))
        .compose(DerivedReads::countRows);
  }

  private static Future<NodeApi.Counted> countRows(AnswerStream result) {
    var rows = new AtomicLong();
    return ResultDrain.first(
            result,
            batch -> {
              rows.addAndGet(batch.rows().rows());
              return Optional.empty();
            })
        .map(end -> new NodeApi.Counted(rows.get(), result.header().commit(), result.peers()))
        .andThen(done -> result.close());
  }

  /**
   * @param applied what else is applied to the rows, for the cache key
   */
  private static Future<PreparedRead> derive(
      ReadContext context,
      Rows source,
      Query query,
      boolean latest,
      List<Derived> derived,
      List<?> applied) {
    Query input = Derivation.inputQuery(query, derived);
    Future<List<SelectedStations.Entry>> listed =
        derived.stream().anyMatch(Derived::needsElevation)
            ? SelectedStations.of(context, query.selection(), query.asOfCommit())
            : Future.succeededFuture(List.of());
    return listed.compose(stations -> {
      Elevations elevations = elevations(stations);
      String variant =
          DependentRead.hash(Stream.of(query.variables(), derived, elevations, applied));
      return source
          .prepare(input, latest)
          .map(rows ->
              new DependentRead(
                  rows,
                  variant,
                  header ->
                      new Derivation(query, derived, header, elevations, source.keepsUnits())));
    });
  }

  static Elevations elevations(List<SelectedStations.Entry> stations) {
    var elevations = new Elevations(Map.of());
    for (SelectedStations.Entry station : stations) {
      elevations.add(station.info().key(), station.timeline());
    }
    return elevations;
  }

  /** Prepares a query whose variables are as a client named them, and derives them if requested. */
  static Future<PreparedRead> prepareNamed(
      ReadContext context, Query asked, boolean latest, boolean derive) {
    return StoredNames.resolveVariables(context, asked)
        .compose(query -> prepare(context, query, latest, derived(query, derive)));
  }

  /** The derivable variables that a query returns or tests. */
  static List<Derived> derived(Query query, boolean derive) {
    if (!derive) {
      return List.of();
    }
    Derivation.check(query, List.of(Derived.values()));
    return Stream.concat(
            Derived.among(query.variables()).stream(),
            query.selection().where().stream().flatMap(one -> Derived.testedBy(one).stream()))
        .distinct()
        .toList();
  }
}
