package org.mesohub.analysis;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.query.Condition;
import org.mesohub.query.Query;
import org.mesohub.query.RuleMode;
import org.mesohub.query.derived.Derivation;
import org.mesohub.query.derived.Derived;
import org.mesohub.query.derived.Elevations;

/** Reads with derived variables. These are computed after the rows of all clusters are merged. */
public final class DerivedReads {
  private DerivedReads() {}

  /**
   * As {@link NodeApi#prepare}, but it derives variables, and fails for a condition on an unknown
   * name. Conditions on {@code derived} variables see their derived values. Call it on a Vert.x
   * context.
   */
  public static Future<PreparedRead> prepare(
      NodeApi node, Query asked, boolean latest, List<Derived> derived) {
    return StoredNames.resolveConditions(node, asked, derived)
        .compose(query -> prepareResolved(node, query, latest, derived));
  }

  /** As {@link #prepare}, for a query whose conditions are resolved. */
  static Future<PreparedRead> prepareResolved(
      NodeApi node, Query query, boolean latest, List<Derived> derived) {
    if (derived.isEmpty()) {
      return node.prepare(query, latest);
    }
    List<Condition> later = Derivation.conditions(query, derived);
    if (later.isEmpty()) {
      return derive(node, query, latest, derived, List.of());
    }
    Context context = Vertx.currentContext();
    return derive(node, query, false, derived, List.of(later, latest, query.limit()))
        .map(rows -> new FilteredRead(rows, latest, query.limit(), context));
  }

  /** As {@link NodeApi#count}, with the conditions of {@link #prepare}. Ignores the limit. */
  @Internal(shared = true)
  public static Future<NodeApi.Counted> count(NodeApi node, Query query, List<Derived> derived) {
    List<Derived> tested =
        Derivation.conditions(query, derived).stream()
            .flatMap(condition -> Derived.testedBy(condition).stream())
            .distinct()
            .toList();
    // A count applies the default rules, which matter only to conditions and boxes.
    if (tested.isEmpty() && (query.rules() == RuleMode.APPLY || !query.selection().hasFilter())) {
      return StoredNames.resolveConditions(node, query, tested)
          .compose(known -> node.count(known.selection(), query.asOfCommit(), query.quality()));
    }
    Query keys = query.toBuilder().variables(Query.KEYS_ONLY).limit(0).build();
    return prepare(node, keys, false, tested)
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
      NodeApi node, Query query, boolean latest, List<Derived> derived, List<?> applied) {
    Query input = Derivation.inputQuery(query, derived);
    Future<Listed<SelectedStations.Entry>> listed =
        derived.stream().anyMatch(Derived::needsElevation)
            ? SelectedStations.of(node, query.selection(), query.asOfCommit())
            : Future.succeededFuture(Listed.own(List.of()));
    return listed.compose(
        stations -> {
          Elevations elevations = elevations(stations.items());
          String variant =
              DependentRead.hash(Stream.of(query.variables(), derived, elevations, applied));
          return node.prepare(input, latest)
              .map(
                  rows ->
                      new DependentRead(
                          rows,
                          variant,
                          stations.peers(),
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
  @Internal(shared = true)
  public static Future<PreparedRead> prepareNamed(
      NodeApi node, Query asked, boolean latest, boolean derive) {
    return StoredNames.resolveVariables(node, asked)
        .compose(query -> prepare(node, query, latest, derived(query, derive)));
  }

  /** The derivable variables that a query returns or tests. */
  @Internal(shared = true)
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
