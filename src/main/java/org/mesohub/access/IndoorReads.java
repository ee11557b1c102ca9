package org.mesohub.access;

import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.ForwardingRead;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.Counted;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.notice.ReadCode;
import org.mesohub.observation.Column;
import org.mesohub.observation.Indoor;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.ScanHint;
import org.mesohub.query.Selection;

/**
 * Reads rows as if the networks of {@link NetworkScope#withoutIndoor} had no indoor columns. It
 * works on the merged result, so it needs nothing of peers. Queries must list their networks.
 *
 * <p>An indoor value may have been stored under another variable at first. These networks therefore
 * show only their present values: a history has none, and an earlier commit cannot be read.
 */
record IndoorReads(NodeApi node, NetworkScope scope) {
  /** Whether a query returns or tests an indoor variable by name. */
  static boolean namesIndoor(Query query) {
    return query.variables().stream().anyMatch(Indoor::is) || testsIndoor(query.selection());
  }

  private static boolean testsIndoor(Selection rows) {
    return rows.where().stream().anyMatch(condition -> Indoor.is(condition.variable()));
  }

  private boolean withholds(Query query) {
    return query.selection().networks().stream().anyMatch(scope::withholdsIndoor);
  }

  private Set<String> showing(Query query) {
    var networks = new HashSet<>(query.selection().networks());
    networks.removeIf(scope::withholdsIndoor);
    return networks;
  }

  private static boolean testsWithheld(Query query) {
    return query.history() ? !query.selection().where().isEmpty() : testsIndoor(query.selection());
  }

  /** A row without a value satisfies no condition, so one on a withheld value excludes networks. */
  Query narrow(Query query) {
    if (!withholds(query) || !testsWithheld(query)) {
      return query;
    }
    Set<String> left = showing(query);
    return query.selecting(
        query.selection().withNetworks(left.isEmpty() ? NetworkView.NO_NETWORK : left));
  }

  /**
   * @param query has passed {@link #narrow}
   */
  Future<AnswerStream> open(Query query, Function<Query, Future<AnswerStream>> read) {
    return withholds(query)
        ? requirePresent(query).compose(done -> filtered(query, () -> read.apply(plain(query))))
        : read.apply(query);
  }

  /**
   * @param query has passed {@link #narrow}
   */
  Future<Counted> count(Query query, Quality quality) {
    // Without a condition, a count depends on no value.
    Future<?> allowed =
        withholds(query) && !query.selection().where().isEmpty()
            ? requirePresent(query)
            : Future.succeededFuture();
    return allowed.compose(done -> node.count(query.selection(), query.asOfCommit(), quality));
  }

  /** Fails as HISTORY_EXPIRED, on which an export continues at the latest commit. */
  private Future<?> requirePresent(Query query) {
    long commit = query.asOfCommit();
    if (commit <= 0 || query.history()) {
      return Future.succeededFuture();
    }
    List<String> networks =
        query.selection().networks().stream().filter(scope::withholdsIndoor).sorted().toList();
    return node.version()
        .compose(
            latest ->
                commit >= latest.commit()
                    ? Future.succeededFuture()
                    : Future.failedFuture(
                        new ApiException(
                            ApiException.Reason.HISTORY_EXPIRED,
                            ReadCode.COMMIT_WITHHELD.of(commit, networks, latest.commit()))));
  }

  private Future<AnswerStream> filtered(Query query, Supplier<Future<AnswerStream>> read) {
    return shownVariables(query)
        .compose(
            shown -> read.get().map(all -> WithoutIndoor.of(all, scope, shown, query.history())));
  }

  /**
   * @param query has passed {@link #narrow}
   */
  Future<PreparedRead> prepare(Query query, boolean latest) {
    if (!withholds(query)) {
      return node.prepare(query, latest);
    }
    String variant = " without indoor " + scope.withoutIndoor() + " " + query.hint();
    return requirePresent(query)
        .compose(done -> node.prepare(plain(query), latest))
        .map(
            read ->
                new ForwardingRead(read) {
                  @Override
                  public @Nullable AnswerName name() {
                    AnswerName all = read.name();
                    return all == null
                        ? null
                        : new AnswerName(
                            all.text() + variant,
                            all.lasting(),
                            all.deadlineNanos(),
                            all.validator());
                  }

                  @Override
                  public Future<AnswerStream> begin() {
                    return filtered(query, read::begin);
                  }
                });
  }

  private static boolean mayReturnIndoor(Query query) {
    return query.variables().isEmpty() || query.variables().stream().anyMatch(Indoor::is);
  }

  /** A hint lets the scan sum, rank or test values before they are withheld. */
  private static Query plain(Query query) {
    return query.history() || mayReturnIndoor(query) ? query.hinting(ScanHint.NONE) : query;
  }

  /**
   * The variables of the query's other networks. They are read first, so that a request never holds
   * two query slots.
   */
  private Future<Predicate<String>> shownVariables(Query query) {
    Set<String> others = showing(query);
    if (others.isEmpty() || !mayReturnIndoor(query)) {
      return Future.succeededFuture(variable -> false);
    }
    Selection rows = query.selection().filteredBy(null, List.of()).withNetworks(others);
    return node.query(query.of(rows, 1))
        .map(
            result -> {
              Set<String> found =
                  result.header().columns().stream()
                      .map(Column::variable)
                      .collect(Collectors.toSet());
              boolean mayLackSome = result.peers().stream().anyMatch(PeerOutcome::isIncomplete);
              result.close();
              return variable -> mayLackSome || found.contains(variable);
            });
  }
}
