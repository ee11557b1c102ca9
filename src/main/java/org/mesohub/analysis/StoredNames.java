package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.notice.Notice;
import org.mesohub.notice.ReadCode;
import org.mesohub.notice.Severity;
import org.mesohub.observation.Column;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Condition;
import org.mesohub.query.Conditions;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.query.Suggestions;
import org.mesohub.query.VariableNames;
import org.mesohub.query.derived.Derived;
import org.mesohub.read.ReadContext;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.statistics.Subject;

/**
 * Resolves the names of a query that may be those of a user's own columns. Each takes a read of a
 * result header, in the caller's scope; a query without such names takes none.
 */
@Internal(shared = true)
public final class StoredNames {
  private static final String WIND = "wind";

  private StoredNames() {}

  /**
   * Replaces common names, such as {@code temp}, and headings, such as {@code Door state}, with
   * their variables, unless the selection has a column of exactly that name.
   */
  public static Future<Query> resolveVariables(ReadContext context, Query query) {
    if (query.variables().stream().allMatch(name -> meant(name).isEmpty())) {
      return Future.succeededFuture(query);
    }
    return inSequence(query.variables(), name -> variables(context, query, name))
        .map(lists -> lists.stream().flatMap(List::stream).distinct().toList())
        .map(variables -> query.toBuilder().variables(variables).hint(query.hint()).build());
  }

  /** As {@link #resolveVariables}, for the variables of statistics; changes {@code options}. */
  static Future<StatisticsOptions> resolveSubjects(ReadContext context, StatisticsOptions options) {
    if (options.variables.size() > StatisticsRequest.NAMES_MAX) {
      return Future.succeededFuture(options); // refused without a read for each name
    }
    Query rows = Query.builder(options.selection).asOfCommit(options.asOfCommit).build();
    return inSequence(options.variables, name -> subject(context, rows, name.strip()))
        .map(
            subjects -> {
              options.variables = subjects;
              return options;
            });
  }

  /** A common name of several variables is one subject. */
  private static Future<String> subject(ReadContext context, Query rows, String name) {
    if (name.equals(Subject.PRECIPITATION)
        || name.equals(WIND)
        || Subject.ofElement(name).isPresent()) {
      return Future.succeededFuture(name);
    }
    return variables(context, rows, name)
        .map(ids -> unambiguous(name, ids))
        .map(
            ids ->
                ids.size() == 1
                    ? ids.get(0)
                    : ids.contains(PlainNames.PRECIPITATION) ? Subject.PRECIPITATION : WIND);
  }

  /** The variables of a name if no column has it; empty if it stands only for itself. */
  private static List<String> meant(String name) {
    String stored = CustomNames.of(name);
    return stored.equals(name) ? VariableNames.common(name) : List.of(stored);
  }

  private static Future<List<String>> variables(ReadContext context, Query query, String name) {
    List<String> meant = meant(name);
    if (meant.isEmpty()) {
      return Future.succeededFuture(List.of(name));
    }
    return columns(context, query, List.of(name))
        .compose(
            columns ->
                has(columns, name)
                    ? ownOrBoth(context, query, name)
                    : Future.succeededFuture(meant))
        .recover(e -> isInvalid(e) ? Future.succeededFuture(meant) : Future.failedFuture(e));
  }

  /**
   * Replaces common names and headings in conditions, as {@link #resolveVariables} does. Fails for
   * a name that is neither known, stored nor among {@code derived}.
   */
  public static Future<Query> resolveConditions(
      ReadContext context, Query query, List<Derived> derived) {
    Selection selection = query.selection();
    if (selection.where().stream().allMatch(Conditions::isPortable)) {
      return Future.succeededFuture(query);
    }
    return inSequence(
            selection.where(),
            condition ->
                Derived.isTested(condition, derived)
                    ? Future.succeededFuture(condition)
                    : Conditions.isOwn(condition)
                        ? own(context, query, condition)
                        : known(context, query, condition))
        .map(where -> selection.filteredBy(selection.bbox(), where))
        .map(rows -> query.of(rows, query.limit()).hinting(query.hint()));
  }

  /** One station's own column must not hide the variables that its name means at the others. */
  private static Future<List<String>> ownOrBoth(ReadContext context, Query query, String name) {
    Selection keys = query.selection().filteredBy(null, List.of()).withRange(TimeRange.ALL);
    return context
        .aside(cluster -> ReadCode.NAME_UNRESOLVED.of(cluster, name))
        .stations(keys)
        .map(
            listed ->
                listed.stream()
                    .map(NodeApi.StationInfo::variables)
                    .filter(ids -> !ids.contains(name))
                    .flatMap(ids -> meant(name).stream().filter(ids::contains)))
        .map(hidden -> Stream.concat(Stream.of(name), hidden).distinct().toList());
  }

  private static List<String> unambiguous(String name, List<String> ids) {
    if (ids.size() > 1 && ids.get(0).equals(name)) {
      throw ApiException.invalid(
          "'%1$s' is an own column of some selected stations, and means %2$s at others; write %2$s, or select only the stations with that column"
              .formatted(name, ids.get(1)));
    }
    return ids;
  }

  private static Future<Condition> known(ReadContext context, Query query, Condition asked) {
    return VariableNames.common(asked.variable()).isEmpty()
        ? Future.succeededFuture(asked)
        : variables(context, query, asked.variable())
            .map(ids -> unambiguous(asked.variable(), ids))
            .map(ids -> new Condition(ids.get(0), asked.op(), asked.values(), asked.unit()));
  }

  /** A heading never becomes a dictionary id here, because the unit is already decided. */
  private static Future<Condition> own(ReadContext context, Query query, Condition asked) {
    String name = asked.variable();
    var heading = new Condition(CustomNames.of(name), asked.op(), asked.values(), asked.unit());
    return columns(context, query, List.of(name))
        .map(asked)
        .recover(
            e ->
                isInvalid(e) && !heading.equals(asked) && Conditions.isOwn(heading)
                    ? columns(context, query, List.of(heading.variable())).map(heading)
                    : Future.failedFuture(e))
        .recover(e -> isInvalid(e) ? unknown(context, query, name, e) : Future.failedFuture(e));
  }

  /** One read at a time, so that a request never holds several query slots. */
  static <A, B> Future<List<B>> inSequence(List<A> items, Function<A, Future<B>> step) {
    var results = new ArrayList<B>();
    Future<?> done = Future.succeededFuture();
    for (A item : items) {
      done = done.compose(previous -> step.apply(item)).map(results::add);
    }
    return done.map(all -> Collections.unmodifiableList(results));
  }

  /** Fails with suggestions that include the selection's own columns, if those can be listed. */
  private static <T> Future<T> unknown(
      ReadContext context, Query query, String name, Throwable cause) {
    return columns(context, query, List.of())
        .transform(
            listed ->
                Future.failedFuture(
                    listed.failed()
                        ? cause
                        : ApiException.invalid(
                            Derived.named(name).isPresent()
                                ? Notice.plain(
                                    Severity.ERROR,
                                    "condition on %s: it is not stored; add the option derive"
                                        .formatted(name))
                                : Suggestions.unknownVariable(name, listed.result()))));
  }

  /** Fails as INVALID for a variable that no cluster has stored. */
  private static Future<List<Column>> columns(
      ReadContext context, Query query, List<String> variables) {
    Selection rows = query.selection().filteredBy(null, List.of());
    return context
        .tentative(ReadCode.NO_OWN_COLUMNS)
        .query(query.toBuilder().selection(rows).variables(variables).limit(1).build())
        .map(StoredNames::columnsOf);
  }

  /** Closes a result unread, and returns its columns. */
  static List<Column> columnsOf(AnswerStream result) {
    result.close();
    return result.header().columns();
  }

  private static boolean has(List<Column> columns, String variable) {
    return columns.stream().anyMatch(column -> column.variable().equals(variable));
  }

  static boolean isInvalid(Throwable failure) {
    return failure instanceof ApiException e && e.reason() == ApiException.Reason.INVALID;
  }
}
