package org.mesohub.http;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;

/**
 * The columns that rows of a network have, of all its days; {@link Kept} while nothing changes.
 * Thread-safe.
 */
final class ColumnBook {
  /** Networks that are remembered; more are asked for anew. */
  private static final int NETWORKS_MAX = 10_000;

  private final NodeApi node;
  private final Map<Set<String>, Kept<List<Column>>> known = new ConcurrentHashMap<>();

  ColumnBook(NodeApi node) {
    this.node = node;
  }

  /**
   * @param networks none for all
   */
  Future<List<Column>> columns(Set<String> networks) {
    if (known.size() > NETWORKS_MAX) {
      known.clear();
    }
    return node.version()
        .compose(
            now ->
                known
                    .computeIfAbsent(networks, any -> new Kept<>())
                    .get(now.epoch(), () -> read(networks)));
  }

  /** A lost manifest hides the columns of its days; a query of those days fails by itself. */
  private Future<List<Column>> read(Set<String> networks) {
    return read(networks, TimeRange.ALL)
        .recover(
            failure ->
                ApiException.isCorrupt(failure)
                    ? node.days(TimeRange.ALL)
                        .compose(
                            days ->
                                readable(networks, days.stream().map(Map.Entry::getKey).toList()))
                    : Future.failedFuture(failure));
  }

  /** The columns of those days that can be read, found by bisection. */
  private Future<List<Column>> readable(Set<String> networks, List<Day> days) {
    if (days.isEmpty()) {
      return Future.succeededFuture(List.of());
    }
    var range = new TimeRange(days.get(0).startMicros(), days.get(days.size() - 1).endMicros());
    return read(networks, range)
        .recover(
            failure -> {
              if (!ApiException.isCorrupt(failure)) {
                return Future.failedFuture(failure);
              }
              int half = days.size() / 2;
              return half == 0
                  ? Future.succeededFuture(List.of())
                  : readable(networks, days.subList(0, half))
                      .compose(
                          early ->
                              readable(networks, days.subList(half, days.size()))
                                  .map(late -> union(early, late)));
            });
  }

  /** In the order of an answer: MesoWest's columns, then the others ascending. */
  private static List<Column> union(List<Column> some, List<Column> others) {
    var all = new TreeSet<>(some);
    all.addAll(others);
    return Stream.concat(VariableDictionary.mesowest().stream().filter(all::contains), all.stream())
        .distinct()
        .toList();
  }

  private Future<List<Column>> read(Set<String> networks, TimeRange range) {
    var selection = new Selection(range, List.of(), networks, null, List.of());
    return node.query(new Query(selection, List.of(), "source", 0, false, 1)).map(ColumnBook::of);
  }

  private static List<Column> of(AnswerStream answer) {
    answer.close();
    return answer.header().columns();
  }
}
