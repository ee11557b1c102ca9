package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.Column;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.notice.Severity;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ConditionProbe;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.Suggestions;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.derived.Elevations;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;

/**
 * Resolves the names of a query that may be those of a user's own columns. Each takes a read of a
 * result header, in the caller's scope; a query without such names takes none.
 */
public final class StoredNames {
  private static final String WIND = "wind";

  private StoredNames() {}

  /**
   * Replaces common names, such as {@code temp}, and headings, such as {@code Door state}, with
   * their variables, unless the selection has a column of exactly that name. Fails for a condition
   * on a common name that would ignore a rain counter.
   */
  public static Future<Query> resolveVariables(ReadContext context, Query query) {
    return requireAmounts(context, query).compose(checked -> withVariables(context, query));
  }

  private static Future<Query> withVariables(ReadContext context, Query query) {
    if (query.variables().stream().allMatch(name -> meant(name).isEmpty() && !mayBeHeading(name))) {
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
        .map(subjects -> {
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
        // The dictionary's name of a logger's extreme includes the own column.
        .map(ids ->
            ids.size() == 2 && LoggedStatistic.extremeNamed(name).equals(Optional.of(ids.get(1)))
                ? ids.subList(1, 2)
                : ids)
        .map(ids -> unambiguous(name, ids))
        .map(ids ->
            ids.size() == 1
                ? ids.get(0)
                : ids.contains(PlainNames.PRECIPITATION) ? Subject.PRECIPITATION : WIND);
  }

  /** The variables of a name if no column has it; empty if it stands only for itself. */
  private static List<String> meant(String name) {

    String stored = CustomNames.of(name);
    return stored.equals(name) ? VariableNames.common(name) : List.of(stored);
  }

  /** Whether a variable of a question may stand for a column outside the dictionary. */
  static boolean mayBeOwnColumn(String name) {
    return mayBeHeading(name.strip()) && Subject.ofElement(name.strip()).isEmpty();
  }

  private static boolean mayBeHeading(String name) {
    return VariableNames.common(name).isEmpty()
        && VariableNames.find(name).isEmpty()
        && Derived.named(name).isEmpty();
  }

  /** As {@link #meant(String)}, with the variables in which a heading is stored. */
  private static Future<List<String>> meant(ReadContext context, Query query, String name) {
    if (!mayBeHeading(name)) {
      return Future.succeededFuture(meant(name));
    }
    return context
        .variablesOf(name, query.selection().namedNetworks())
        .map(recorded ->
            recorded.isEmpty()
                ? LoggedStatistic.extremeNamed(name).map(List::of).orElse(meant(name))
                : recorded);
  }

  private static Future<List<String>> variables(ReadContext context, Query query, String name) {
    return meant(context, query, name).compose(meant -> variables(context, query, name, meant));
  }

  private static Future<List<String>> variables(
      ReadContext context, Query query, String name, List<String> meant) {
    if (meant.isEmpty()) {
      return Future.succeededFuture(List.of(name));
    }
    return columns(context, query, List.of(name))
        .compose(columns ->
            has(columns, name)
                ? ownOrBoth(context, query, name, meant)
                : Future.succeededFuture(meant))
        .recover(e -> isInvalid(e) ? Future.succeededFuture(meant) : Future.failedFuture(e));
  }

  /**
   * Replaces common names and headings in conditions, as {@link #resolveVariables} does, and {@link
   * Conditions#AS_STORED} with a unit. Fails for a name that is neither known, stored nor among
   * {@code derived}.
   */
  public static Future<Query> resolveConditions(
      ReadContext context, Query query, List<Derived> derived) {
    Selection selection = query.selection();
    if (selection.where().stream()
        .allMatch(one -> Conditions.isPortable(one) && !isAsStored(one))) {
      return Future.succeededFuture(query);
    }
    return inSequence(
            selection.where(),
            condition ->
                isAsStored(condition)
                    ? named(context, query, Conditions.inUnit(condition, ""), derived)
                        .compose(bare -> inStoredUnit(context, query, bare, derived))
                    : named(context, query, condition, derived))
        .map(where -> selection.filteredBy(selection.bbox(), where))
        .map(rows -> query.of(rows, query.limit()).hinting(query.hint()));
  }

  private static boolean isAsStored(Condition condition) {
    return condition.unit().equals(Conditions.AS_STORED);
  }

  private static Future<Condition> named(
      ReadContext context, Query query, Condition condition, List<Derived> derived) {
    if (Derived.isTested(condition, derived)) {
      return Future.succeededFuture(condition);
    }
    return Conditions.isOwn(condition)
        ? ofHeading(context, query, condition)
        : known(context, query, condition);
  }

  /** States the unit in which a result shows the tested variable if it converts nothing. */
  private static Future<Condition> inStoredUnit(
      ReadContext context, Query query, Condition bare, List<Derived> derived) {
    Query stored = query.toBuilder().units("source").build();
    if (Derived.isTested(bare, derived)) {
      Derived tested = Derived.testedBy(bare).orElseThrow();
      Query shown = Query.builder(Selection.ALL).variables(List.of(tested.variable())).build();
      return columns(context, stored, Derivation.inputQuery(shown, List.of(tested)).variables())
          .map(all -> new Derivation(shown, List.of(tested), all, new Elevations(Map.of())))
          .map(derivation -> Conditions.asStored(bare, derivation.columns()));
    }
    // Any other name may also be that of a user's own column, which need not exist.
    List<String> variables =
        Conditions.isPortable(bare)
            ? ConditionProbe.column(bare).map(Column::variable).stream().toList()
            : List.of();
    return Conditions.isOwn(bare)
        ? Future.succeededFuture(bare)
        : columns(context, stored, variables).map(all -> Conditions.asStored(bare, all));
  }

  /**
   * A word such as {@code rain} selects amounts and counters, but a condition on it tests only
   * amounts. It is refused if it would pass over a station that has only a counter.
   */
  static Future<?> requireAmounts(ReadContext context, Query query) {
    String word =
        query.selection().where().stream()
            .map(Condition::variable)
            .filter(name -> VariableNames.common(name).contains(PlainNames.PRECIPITATION))
            .findFirst()
            .orElse(null);
    if (word == null) {
      return Future.succeededFuture();
    }
    return context
        .tentative(ReadCode.NO_OWN_COLUMNS)
        .stations(query.selection().filteredBy(query.selection().bbox(), List.of()))
        .map(stations -> {
          for (NodeApi.StationInfo station : stations) {
            List<String> stored = station.variables();
            List<String> gauges =
                VariableNames.common(word).stream().filter(stored::contains).toList();
            if (!gauges.isEmpty()
                && !stored.contains(word)
                && stored.stream()
                    .noneMatch(
                        id -> PlainNames.plainVariable(id).equals(PlainNames.PRECIPITATION))) {
              throw ApiException.invalid(
                  "condition on %s: station %s has a rain counter, and no amounts; write %s to test its readings, or %s to test only amounts"
                      .formatted(word, station.key(), gauges.get(0), PlainNames.PRECIPITATION));
            }
          }
          return stations;
        });
  }

  /** One station's own column must not hide the variables that its name means at the others. */
  private static Future<List<String>> ownOrBoth(
      ReadContext context, Query query, String name, List<String> meant) {
    Selection keys = query.selection().filteredBy(null, List.of()).withRange(TimeRange.ALL);
    return context
        .aside(cluster -> ReadCode.NAME_UNRESOLVED.of(cluster, name))
        .stations(keys)
        .map(listed -> listed.stream().map(NodeApi.StationInfo::variables).toList())
        .compose(stored ->
            moved(context, query, name)
                .map(recorded -> {
                  List<String> present =
                      recorded.stream()
                          .filter(id -> stored.stream().anyMatch(ids -> ids.contains(id)))
                          .toList();
                  Stream<String> hidden =
                      stored.stream()
                          .filter(ids -> mayBeHeading(name) || !ids.contains(name))
                          .flatMap(ids -> meant.stream().filter(ids::contains));
                  if (present.isEmpty()) {
                    return Stream.concat(Stream.of(name), hidden).distinct().toList();
                  }
                  return VariableNames.common(name).isEmpty() ? present : meant;
                }));
  }

  /** The recorded variables of a heading whose own column has no values, as after a correction. */
  private static Future<List<String>> moved(ReadContext context, Query query, String name) {
    // A value differs from at least one of two numbers, and a missing one satisfies no condition.
    Function<String, Future<Boolean>> differs =
        number ->
            context
                .tentative(ReadCode.NO_OWN_COLUMNS)
                .query(
                    Query.builder(
                            query
                                .selection()
                                .filteredBy(
                                    null,
                                    List.of(
                                        new Condition(name, Condition.Op.NE, List.of(number), ""))))
                        .variables(List.of(name))
                        .asOfCommit(query.asOfCommit())
                        .limit(1)
                        .build())
                .compose(result -> result.next(batch -> true).andThen(done -> result.close()))
                .map(Objects::nonNull);
    return context
        .variablesOf(name, query.selection().namedNetworks())
        .compose(recorded ->
            recorded.isEmpty()
                ? Future.succeededFuture(recorded)
                : inSequence(List.of("0", "1"), differs)
                    .recover(e ->
                        isInvalid(e)
                            ? Future.succeededFuture(List.of(true))
                            : Future.failedFuture(e))
                    .map(found -> found.contains(true) ? List.of() : recorded));
  }

  private static List<String> unambiguous(String name, List<String> ids) {
    if (ids.size() > 1 && ids.get(0).equals(name)) {
      throw ApiException.invalid(
          "'%1$s' is an own column of some selected stations, and means %2$s at others; write %2$s, or select only the stations with that column"
              .formatted(name, ids.get(1)));
    }
    if (ids.size() > 1 && mayBeHeading(name)) {
      throw ApiException.invalid(
          "the heading '%s' has several meanings: %s; write one of them"
              .formatted(name, String.join(", ", ids)));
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

  /** A heading's values are compared as they were sent, whichever variable has them. */
  private static Future<Condition> ofHeading(ReadContext context, Query query, Condition asked) {
    String name = asked.variable();
    return variables(context, query, name)
        .compose(ids -> {
          boolean isOwn =
              ids.equals(meant(name))
                  || ids.equals(List.of(name))
                  || (ids.contains(name) && LoggedStatistic.extremeNamed(name).isPresent());
          if (isOwn) {
            return own(context, query, asked);
          }
          String id = unambiguous(name, ids).get(0);
          return columns(context, query.toBuilder().units("source").build(), List.of(id))
              .compose(stored -> {
                List<Column> sensors =
                    stored.stream()
                        .filter(one -> one.variable().equals(id))
                        .map(one -> one.withInterval(0))
                        .distinct()
                        .toList();
                if (sensors.isEmpty()) {
                  return own(context, query, asked);
                }
                if (sensors.size() > 1) {
                  throw ApiException.invalid(
                      "condition on %s: its variable has several sensors or units; write %s, or the name of one of its columns"
                          .formatted(name, id));
                }
                Column column = sensors.get(0);
                return Future.succeededFuture(
                    new Condition(
                        VariableNames.of(column),
                        asked.op(),
                        asked.values(),
                        asked.unit().isEmpty() ? column.unit() : asked.unit()));
              });
        });
  }

  /** A condition on a column outside the dictionary, by its name or its heading. */
  private static Future<Condition> own(ReadContext context, Query query, Condition asked) {
    String name = asked.variable();
    var heading = new Condition(CustomNames.of(name), asked.op(), asked.values(), asked.unit());
    return columns(context, query, List.of(name))
        .map(asked)
        .recover(e ->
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
        .transform(listed ->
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
