package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.Suggestions;

/**
 * Rejects variables that only hidden networks have, or that are withheld, as if nobody had them.
 * The engine accepts every name that is stored anywhere, which would confirm a guess.
 */
final class VisibleVariables {
  private VisibleVariables() {}

  /**
   * Fails as INVALID unless each name is in the dictionary or has a visible column.
   *
   * @param read opens a query with the columns that the caller may see
   * @param query narrowed to visible networks
   * @param visible returns the selection of all visible rows
   */
  static Future<?> require(
      Function<Query, Future<AnswerStream>> read,
      Query query,
      Supplier<Future<Selection>> visible) {
    Stream<String> tested =
        query.selection().where().stream().filter(Conditions::isOwn).map(Condition::variable);
    List<String> names =
        Stream.concat(query.quality().stored(query.variables()).stream(), tested)
            .filter(name -> VariableDictionary.named(name).isEmpty())
            .distinct()
            .toList();
    if (names.isEmpty()) {
      return Future.succeededFuture();
    }
    return missing(read, query.selection().filteredBy(null, List.of()), names)
        .compose(left ->
            left.isEmpty()
                ? Future.succeededFuture(left)
                : visible.get().compose(all -> missing(read, all, left)))
        .compose(left ->
            left.isEmpty()
                ? Future.succeededFuture()
                : Future.failedFuture(
                    ApiException.invalid(Suggestions.unknownVariable(left.get(0), List.of()))));
  }

  /** None if a peer has failed: it may have any of them, and the read reports the failure. */
  private static Future<List<String>> missing(
      Function<Query, Future<AnswerStream>> read, Selection rows, List<String> names) {
    // Listing all columns may read a station's whole history, so it is left to unknown names. The
    // engine's own refusal would reveal that the names before the unknown one are stored.
    return read.apply(Query.builder(rows).variables(names).limit(1).build())
        .recover(failure ->
            failure instanceof ApiException e && e.reason() == ApiException.Reason.INVALID
                ? read.apply(Query.builder(rows).limit(1).build())
                : Future.failedFuture(failure))
        .map(result -> {
          var left = new ArrayList<>(names);
          result.header().columns().forEach(column -> left.remove(column.variable()));
          boolean complete = result.peers().stream().noneMatch(PeerOutcome::isIncomplete);
          result.close();
          return complete ? left : List.of();
        });
  }
}
