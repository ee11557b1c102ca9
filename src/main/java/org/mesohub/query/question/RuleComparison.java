package org.mesohub.query.question;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerRules;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Indoor;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.rules.EditCheck;
import org.mesohub.observation.rules.EditNames;
import org.mesohub.observation.rules.Overlaps;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.RuleNames;
import org.mesohub.storage.scan.Selection;

/** Compares the rules of a request with the stored columns and with the rules of peers. */
record RuleComparison(
    ReadContext context, List<Edit> rules, boolean hasPeers, Set<Notice> warnings) {
  /** In a longer request, flags of dictionary variables are not compared with the columns. */
  private static final int COMPARED_FLAGS_MAX = 16;

  private static final int COLUMNS_MAX = 20;

  /**
   * Fails as INVALID for a rule that cannot apply. Appends to {@link #rules} those for copies of
   * their columns.
   */
  Future<?> run() {
    Future<?> compared = Future.succeededFuture();
    var seen = new HashSet<Edit>();
    for (Edit edit : List.copyOf(rules)) {
      var rule = (Change.Rule) edit.change();
      Target target = Target.parse(rule.variable()) == null ? null : Target.of(rule);
      boolean brief = rules.size() > COMPARED_FLAGS_MAX && edit.change() instanceof Change.Flag;
      Edit wanted = brief ? new Edit(edit.station(), TimeRange.ALL, edit.change(), "") : edit;
      if (target != null
          && !edit.period().isEmpty()
          && !(brief && isKnown(target))
          && seen.add(wanted)) {
        compared =
            compared
                .compose(before -> compare(wanted, target))
                .compose(own -> compareWithPeers(edit));
      }
    }
    return compared;
  }

  static boolean isKnown(Target target) {
    return target.variable().equals(Target.ALL)
        || VariableDictionary.variable(target.variable()).isPresent();
  }

  /** Compares a rule with the columns of its period, or of all times if that has none of them. */
  private Future<?> compare(Edit edit, Target target) {
    return columns(edit)
        .compose(own -> {
          if (own.stream().anyMatch(target::covers)) {
            return Future.succeededFuture(own);
          }
          return warnOfNoValues(edit, target, !own.isEmpty())
              .compose(warned -> columns(edit.station(), TimeRange.ALL));
        })
        .compose(stored -> coverCopies(edit, stored).map(stored))
        .compose(stored -> {
          check(edit, target, stored);
          warnOfStatistics(edit, target, stored);
          return warn(
                  edit,
                  ChangeCode.RULE_OMITS_COLUMNS,
                  extremes(edit, target, stored),
                  Column::variable)
              .compose(done ->
                  warn(
                      edit,
                      ChangeCode.RULE_OMITS_COPIES,
                      copies(edit, target, stored),
                      VariableDictionary::label));
        });
  }

  /** Names those of some omitted columns that have values. */
  private Future<?> warn(
      Edit edit, ChangeCode code, List<Column> omitted, Function<Column, String> name) {
    return withValues(edit, omitted)
        .map(columns -> {
          List<String> names = columns.stream().map(name).distinct().toList();
          return !names.isEmpty()
              && warnings.add(
                  code.of(
                      EditNames.variable(Target.of((Change.Rule) edit.change())),
                      edit.station(),
                      names.stream().limit(COLUMNS_MAX).map(Argument.Variable::new).toList()));
        });
  }

  /** A read also lists the columns whose values have all been moved or withdrawn. */
  private Future<List<Column>> withValues(Edit edit, List<Column> columns) {
    if (columns.isEmpty()) {
      return Future.succeededFuture(columns);
    }
    var empty = new HashSet<>(columns);
    Function<AnswerBatch, Optional<Boolean>> step =
        batch -> {
          for (ColumnVector cells : batch.rows().columns()) {
            if (IntStream.range(0, batch.rows().rows()).anyMatch(cells::isPresent)) {
              empty.remove(cells.column());
            }
          }
          return empty.isEmpty() ? Optional.of(true) : Optional.empty();
        };
    return context
        .query(
            Query.builder(rows(edit.station(), RulePeriod.reach(edit))).rules(RuleMode.RAW).build())
        .compose(result -> ResultDrain.first(result, step).andThen(read -> result.close()))
        .map(found -> columns.stream().filter(column -> !empty.contains(column)).toList());
  }

  /** The unit of a target that covers a logger's statistics; empty for any other. */
  private static String unitOfStatistics(Target target) {
    return target.intervalSeconds() == Target.ANY
        ? VariableDictionary.variable(target.variable()).map(Variable::unit).orElse("")
        : "";
  }

  /** A logger's extremes that may be of the instrument, although their names do not show it. */
  private List<Column> extremes(Edit edit, Target target, List<Column> stored) {
    String unit = unitOfStatistics(target);
    var found = new ArrayList<Column>();
    for (Column column : stored) {
      LoggedStatistic logged = unit.isEmpty() ? null : LoggedStatistic.of(column);
      if (logged != null
          && logged.kind() != LoggedStatistic.Kind.DEVIATION
          && (logged.variable().isEmpty() || logged.variable().equals(target.variable()))
          && Units.convertible(column.unit(), unit)
          && !isCovered(edit, column)) {
        found.add(column);
      }
    }
    found.sort(Comparator.comparing(Column::variable));
    return found;
  }

  /** Warns if a rule covers the statistics of several of a logger's sensors. */
  private void warnOfStatistics(Edit edit, Target target, List<Column> stored) {
    List<String> stems =
        stored.stream()
            .filter(target::covers)
            .map(LoggedStatistic::of)
            .filter(Objects::nonNull)
            .map(LoggedStatistic::stem)
            .distinct()
            .toList();
    if (stems.size() > 1 && !unitOfStatistics(target).isEmpty()) {
      warnings.add(
          ChangeCode.RULE_INCLUDES_STATISTICS.of(
              EditNames.variable(target),
              edit.station(),
              "%.500s".formatted(String.join(", ", stems))));
    }
  }

  /** Repeats a rule for the {@link CopiedColumns} that the station's first rows show. */
  private Future<?> coverCopies(Edit edit, List<Column> stored) {
    if (!rules.contains(edit) || !CopiedColumns.mayBeAmong(stored)) {
      return Future.succeededFuture();
    }
    return context
        .query(Query.builder(rows(edit.station(), TimeRange.ALL)).rules(RuleMode.RAW).build())
        .compose(result ->
            result.next(batch -> CopiedColumns.in(batch.rows())).andThen(read -> result.close()))
        .map(copies -> {
          repeat(edit, copies == null ? Map.of() : copies, stored);
          return true;
        });
  }

  private void repeat(Edit edit, Map<Column, Column> copies, List<Column> stored) {
    var rule = (Change.Rule) edit.change();
    Target target = Target.of(rule);
    copies.forEach((column, copy) -> {
      if (target.covers(column) && !isCovered(edit, copy) && hasSameEffect(rule, column, copy)) {
        Edit added = edit.with(CopiedColumns.ruleFor(copy, rule, stored));
        try {
          check(added, Target.of((Change.Rule) added.change()), stored);
        } catch (ApiException unfit) {
          warnings.add(
              ChangeCode.RULE_OMITS_COPY.of(
                  new Argument.Variable(copy.variable()), Noticed.orPlain(unfit)));
          return;
        }
        rules.add(added);
        repeat(added, copies, stored);
      }
    });
  }

  /** Calms and saturation are recognized only in the columns of the dictionary. */
  private static boolean hasSameEffect(Change.Rule rule, Column column, Column copy) {
    return !(rule instanceof Change.Adjust adjust)
        || Stream.of(column.variable(), copy.variable())
            .noneMatch(name ->
                name.equals("relative_humidity")
                    || (name.startsWith("wind_") && adjust.operation() == Change.Operation.OFFSET));
  }

  /** The columns that may be copies, although their names or first values do not show it. */
  private List<Column> copies(Edit edit, Target target, List<Column> stored) {
    List<Column> covered = stored.stream().filter(target::covers).toList();
    return target.variable().equals(Target.ALL)
        ? List.of()
        : stored.stream()
            .filter(column -> covered.stream().anyMatch(one -> mayBeCopies(one, column)))
            .filter(column -> !isCovered(edit, column))
            .toList();
  }

  private static boolean mayBeCopies(Column one, Column other) {
    return !one.unit().isEmpty()
        && !isOtherInstrument(one)
        && !isOtherInstrument(other)
        && one.unit().equals(other.unit())
        && one.intervalSeconds() == other.intervalSeconds()
        && LoggedStatistic.of(one) == null
        && LoggedStatistic.of(other) == null
        && VariableDictionary.variable(one.variable()).isEmpty()
            != VariableDictionary.variable(other.variable()).isEmpty();
  }

  /** An indoor or private sensor, or a numbered one of a console, repeats no other column. */
  private static boolean isOtherInstrument(Column column) {
    return Indoor.is(column.variable())
        || Sensitivity.of(column.variable()) == Sensitivity.PRIVATE
        || column.variable().matches("(channel|probe)\\d+_.*");
  }

  private boolean isCovered(Edit like, Column column) {
    return rules.stream()
        .filter(edit -> edit.station().equals(like.station()) && edit.overlaps(like.period()))
        .map(edit ->
            edit.change() instanceof Change.Rule rule ? Target.parse(rule.variable()) : null)
        .anyMatch(target -> target != null && target.covers(column));
  }

  /** Warns of the adjustments of peers that overlap a new one. */
  private Future<?> compareWithPeers(Edit edit) {
    if (!hasPeers || !(edit.change() instanceof Change.Adjust)) {
      return Future.succeededFuture();
    }
    return context
        .peerAdjustments(rows(edit.station(), edit.period()))
        .map(known ->
            known.stream()
                .filter(one -> one.change() instanceof Change.Adjust && Overlaps.exist(edit, one))
                .map(one -> Overlaps.warning(edit, one))
                .toList())
        .otherwise(failure -> List.of(Notice.warning(PeerRules.notCompared(failure))))
        .map(warnings::addAll);
  }

  private static void check(Edit edit, Target target, List<Column> stored) {
    List<Column> covered = stored.stream().filter(target::covers).toList();
    String name = target.variable();
    if (!isKnown(target) && stored.stream().noneMatch(column -> column.variable().equals(name))) {
      throw invalid(edit.station() + ": " + RuleNames.unknown(name, stored));
    }
    if (!(edit.change() instanceof Change.Adjust adjust) || name.equals(Target.ALL)) {
      return;
    }
    List<Argument> instruments =
        covered.stream()
            .filter(column -> column.variable().equals(name))
            .map(column -> EditNames.variable(Target.ofInstrument(column)))
            .distinct()
            .toList();
    if (instruments.size() > 1) {
      throw invalid(
          ChangeCode.SEVERAL_SENSORS.of(edit.station(), new Argument.Variable(name), instruments));
    }
    try {
      covered.forEach(column -> EditCheck.check(adjust, column));
    } catch (IllegalArgumentException e) {
      throw invalid(ChangeCode.AT_STATION.of(edit.station(), Noticed.orPlain(e)));
    }
  }

  /** The columns of a rule's period, and the daily summaries that are stamped after it. */
  private Future<List<Column>> columns(Edit rule) {
    TimeRange reach = RulePeriod.reach(rule);
    Future<List<Column>> own = columns(rule.station(), rule.period());
    return reach.equals(rule.period())
        ? own
        : own.compose(inside ->
            columns(rule.station(), reach)
                .map(all ->
                    all.stream()
                        .filter(one -> inside.contains(one) || IntervalExtremes.coversDay(one))
                        .toList()));
  }

  private static Selection rows(StationKey station, TimeRange range) {
    var selector = new StationSelector(station.network(), station.station());
    return Selection.ALL.withRange(range).withStations(List.of(selector));
  }

  /** A flag also covers the values that hold in the reports of its period. */
  private Future<?> warnOfNoValues(Edit edit, Target target, boolean hasReports) {
    return context
        .held()
        .map(held -> {
          boolean holds =
              held.getOrDefault(edit.station(), Set.of()).stream().anyMatch(target::covers);
          if (!(holds && hasReports && edit.change() instanceof Change.Flag)) {
            warnings.add(
                ChangeCode.RULE_WITHOUT_VALUES.of(edit.station(), EditNames.variable(target)));
          }
          return warnings;
        });
  }

  private Future<List<Column>> columns(StationKey station, TimeRange range) {
    return context
        .query(Query.builder(rows(station, range)).rules(RuleMode.RAW).build())
        .map(StoredNames::columnsOf);
  }
}
