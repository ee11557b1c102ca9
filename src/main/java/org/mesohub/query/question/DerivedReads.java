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
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.derived.Elevations;

/** Reads with derived variables. These are computed after the rows of all clusters are merged. */
public final class DerivedReads {
  private DerivedReads() {}

  /**
   * As {@link ReadContext#prepare}, but it derives variables, and fails for a condition on an
   * unknown name. Conditions on {@code derived} variables see their derived values. Call it on a
   * Vert.x context.
   */
  public static Future<PreparedRead> prepare(
      ReadContext context, Query asked, boolean latest, List<Derived> derived) {
    return StoredNames.resolveConditions(context, asked, derived)
        .compose(query -> prepareResolved(context, query, latest, derived));
  }

  /** As {@link #prepare}, for a query whose conditions are resolved. */
  static Future<PreparedRead> prepareResolved(
      ReadContext context, Query query, boolean latest, List<Derived> derived) {
    if (derived.isEmpty()) {
      return latest ? HeldReads.prepare(context, query, true) : context.prepare(query, false);
    }
    List<Condition> later = Derivation.conditions(query, derived);
    if (later.isEmpty()) {
      return derive(context, query, latest, derived, List.of());
    }
    Context eventLoop = Vertx.currentContext();
    return derive(context, query, false, derived, List.of(later, latest, query.limit()))
        .map(rows -> new FilteredRead(rows, latest, query.limit(), eventLoop));
  }

  /** As {@link ReadContext#count}, with the conditions of {@link #prepare}. Ignores the limit. */
  public static Future<NodeApi.Counted> count(
      ReadContext context, Query query, List<Derived> derived) {
    List<Derived> tested =
        Derivation.conditions(query, derived).stream()
            .flatMap(condition -> Derived.testedBy(condition).stream())
            .distinct()
            .toList();
    // A count applies the default rules, which matter only to conditions and boxes.
    if (tested.isEmpty() && (query.rules() == RuleMode.APPLY || !query.selection().hasFilter())) {
      return StoredNames.resolveConditions(context, query, tested)
          .compose(known -> context.count(known.selection(), query.asOfCommit(), query.quality()));
    }
    Query keys = query.toBuilder().variables(Query.KEYS_ONLY).limit(0).build();
    return prepare(context, keys, false, tested)
        .compose(read -> read.begin().andThen(begun -> read.close()))
        .compose(DerivedReads::count);
  }

  private static Future<NodeApi.Counted> count(AnswerStream result) {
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
      ReadContext context, Query query, boolean latest, List<Derived> derived, List<?> applied) {
    Query input = Derivation.inputQuery(query, derived);
    Future<List<SelectedStations.Entry>> listed =
        derived.stream().anyMatch(Derived::needsElevation)
            ? SelectedStations.of(context, query.selection(), query.asOfCommit())
            : Future.succeededFuture(List.of());
    return listed.compose(
        stations -> {
          Elevations elevations = elevations(stations);
          String variant =
              DependentRead.hash(Stream.of(query.variables(), derived, elevations, applied));
          return HeldReads.prepare(context, input, latest)
              .map(
                  rows ->
                      new DependentRead(
                          rows,
                          variant,
                          header -> new Derivation(query, derived, header, elevations)));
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
  public static Future<PreparedRead> prepareNamed(
      ReadContext context, Query asked, boolean latest, boolean derive) {
    return StoredNames.resolveVariables(context, asked)
        .compose(query -> prepare(context, query, latest, derived(query, derive)));
  }

  /** The derivable variables that a query returns or tests. */
  public static List<Derived> derived(Query query, boolean derive) {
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
