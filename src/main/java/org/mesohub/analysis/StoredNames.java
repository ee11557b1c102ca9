package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.Column;
import org.mesohub.query.Condition;
import org.mesohub.query.Conditions;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.query.Suggestions;
import org.mesohub.query.VariableNames;
import org.mesohub.query.derived.Derived;

/**
 * Resolves the names of a query that may be those of a user's own columns. Each takes a read of a
 * result header, in the caller's scope; a query without such names takes none.
 */
@Internal(shared = true)
public final class StoredNames {
  private StoredNames() {}

  /**
   * Replaces common names, such as {@code temp}, with their variables, unless the selection has a
   * column of that name.
   */
  public static Future<Query> expand(NodeApi node, Query query) {
    if (query.variables().stream().allMatch(name -> VariableNames.common(name).isEmpty())) {
      return Future.succeededFuture(query);
    }
    var variables = new ArrayList<String>();
    Future<?> done = Future.succeededFuture();
    for (String name : query.variables().stream().distinct().toList()) {
      done = done.compose(previous -> expand(node, query, name)).map(variables::addAll);
    }
    return done.map(all -> query.toBuilder().variables(List.copyOf(variables)).build());
  }

  private static Future<List<String>> expand(NodeApi node, Query query, String name) {
    List<String> meant = VariableNames.common(name);
    if (meant.isEmpty()) {
      return Future.succeededFuture(List.of(name));
    }
    return columns(node, query, List.of(name))
        .map(columns -> has(columns, name) ? List.of(name) : meant)
        .recover(e -> isInvalid(e) ? Future.succeededFuture(meant) : Future.failedFuture(e));
  }

  /** Fails for a condition on a name that is neither known, stored nor among {@code derived}. */
  public static Future<?> demandKnown(NodeApi node, Query query, List<Derived> derived) {
    List<String> own =
        query.selection().where().stream()
            .filter(condition -> !Derived.isTested(condition, derived))
            .filter(Conditions::isOwn)
            .map(Condition::variable)
            .distinct()
            .toList();
    Future<?> known = Future.succeededFuture();
    for (String name : own) {
      known =
          known.compose(
              previous ->
                  columns(node, query, List.of(name))
                      .recover(
                          e ->
                              isInvalid(e)
                                  ? unknown(node, query, name, e)
                                  : Future.failedFuture(e)));
    }
    return known;
  }

  /** Fails with suggestions that include the selection's own columns, if those can be listed. */
  private static <T> Future<T> unknown(NodeApi node, Query query, String name, Throwable cause) {
    return columns(node, query, List.of())
        .transform(
            listed ->
                Future.failedFuture(
                    listed.failed()
                        ? cause
                        : new ApiException(
                            ApiException.Reason.INVALID,
                            Derived.named(name).isPresent()
                                ? "condition on %s: it is not stored; add the option derive"
                                    .formatted(name)
                                : Suggestions.unknownVariable(name, listed.result()))));
  }

  /** Fails as INVALID for a variable that no cluster has stored. */
  private static Future<List<Column>> columns(NodeApi node, Query query, List<String> variables) {
    Selection rows = query.selection().filteredBy(null, List.of());
    // With a limit of 1, the header has all columns of the chunks, not only the selection's.
    return node.query(query.toBuilder().selection(rows).variables(variables).limit(2).build())
        .map(
            result -> {
              result.close();
              return result.header().columns();
            });
  }

  private static boolean has(List<Column> columns, String variable) {
    return columns.stream().anyMatch(column -> column.variable().equals(variable));
  }

  private static boolean isInvalid(Throwable failure) {
    return failure instanceof ApiException e && e.reason() == ApiException.Reason.INVALID;
  }
}
