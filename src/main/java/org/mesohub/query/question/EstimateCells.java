package org.mesohub.query.question;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.rules.EditCheck;
import org.mesohub.observation.rules.EditNames;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.RuleNames;
import org.mesohub.storage.scan.Selection;

/**
 * Finds the cell for which an estimate stands in. A rule can change only a stored cell, so where
 * there is none, a missing one must be put first.
 */
public final class EstimateCells {
  /** Puts missing cells for the caller. */
  public interface Writer {
    Future<?> put(List<ObservationBatch> cells);
  }

  private static final long SECOND = 1_000_000;
  private static final long MINUTE = 60 * SECOND;
  private static final int DAY_SECONDS = 86_400;
  private static final long NEAR = Assignment.REACH + Day.MICROS;

  /** How far to look for the hour at which a station's daily values end. */
  private static final long FAR = 400 * Day.MICROS;

  /**
   * @param date that of its row in a daily table; null for none
   */
  private record Cell(Column column, long time, @Nullable LocalDate date) {
    boolean isDaily() {
      return IntervalExtremes.coversDay(column)
          || (date != null && column.intervalSeconds() == 0 && Assignment.isOfDate(time, date));
    }

    LocalDate day(ZoneId zone) {
      return Assignment.date(Assignment.of(column, time, date, zone), zone);
    }

    Cell plusDays(long days) {
      return new Cell(column, time + days * Day.MICROS, date == null ? null : date.plusDays(days));
    }
  }

  private record Named(StationKey station, Target target) {}

  private final ReadContext context;
  private final Map<Named, Future<List<Column>>> columns = new HashMap<>();
  private final List<ObservationBatch> absent = new ArrayList<>();

  EstimateCells(ReadContext context) {
    this.context = context;
  }

  /** Whether an edit asks for the value of a row, and not for that of a day. */
  static boolean isOfRow(Edit edit) {
    TimeRange period = edit.period();
    return period.toMicros() == TimeRange.TIME_END_MICROS
        || period.toMicros() - period.fromMicros() <= SECOND;
  }

  /** The edit of an estimate for its cell. Fails as INVALID unless it names exactly one. */
  Future<Edit> resolve(Edit edit) {
    var rule = (Change.Estimate) edit.change();
    List<Target> targets = RuleNames.resolve(rule.variable());
    if (targets.size() != 1 || targets.get(0).variable().equals(Target.ALL)) {
      throw invalid(
          "%s: '%.64s' is not one variable; name one, as in air_temperature or precipitation#1"
              .formatted(edit.station(), rule.variable()));
    }
    var named = new Named(edit.station(), targets.get(0));
    long from = edit.period().fromMicros();
    ZoneId zone = rule.isOfDays() ? ZoneId.of(rule.daysZone()) : null;
    if (from == TimeRange.TIME_MIN_MICROS
        || !(zone == null ? isOfRow(edit) : isOneDay(edit.period(), zone))) {
      throw invalid(
          edit.station() + ": an estimate is of one value; give the time of its row, or its day");
    }
    return columns
        .computeIfAbsent(named, this::storedColumns)
        .compose(stored ->
            zone == null
                ? ofRow(named, stored, from, rule)
                : ofDay(named, stored, edit.period(), zone, rule))
        .map(cell -> at(cell, edit));
  }

  private static boolean isOneDay(TimeRange period, ZoneId zone) {
    return Assignment.isWholeDays(period, zone)
        && Assignment.date(period.fromMicros(), zone)
            .equals(Assignment.date(period.toMicros() - 1, zone));
  }

  boolean needsPut() {
    return !absent.isEmpty();
  }

  /** Puts the cells that the resolved estimates lack. */
  Future<?> put(Writer writer) {
    return writer.put(absent);
  }

  private Edit at(Cell cell, Edit edit) {
    var asked = (Change.Estimate) edit.change();
    String unit = unit(asked);
    var rule = new Change.Estimate(Target.exactly(cell.column).toString(), asked.value(), unit);
    try {
      EditCheck.check(rule, cell.column);
    } catch (IllegalArgumentException e) {
      throw invalid(ChangeCode.AT_STATION.of(edit.station(), Noticed.orPlain(e)));
    }
    return edit.with(rule).repeated(Change.Estimate.rowAt(cell.time));
  }

  private static String unit(Change.Estimate rule) {
    return rule.unit().isEmpty() ? "" : Units.code(rule.unit()).orElse(rule.unit());
  }

  private Future<Cell> ofRow(Named named, List<Column> stored, long time, Change.Estimate rule) {
    return nearest(named, time, NEAR, Cell::time)
        .map(near -> {
          List<Cell> there = near.stream().filter(cell -> cell.time == time).toList();
          // The row of midnight may also have the value of a day, which its date names.
          List<Cell> finer = near.stream().filter(cell -> !cell.isDaily()).toList();
          List<Cell> found =
              finer.isEmpty() ? there : there.stream().filter(finer::contains).toList();
          if (!found.isEmpty()) {
            return only(named, found, Target::exactly);
          }
          List<Column> partial =
              stored.stream().filter(one -> !IntervalExtremes.coversDay(one)).toList();
          if (finer.isEmpty()
              && partial.isEmpty()
              && named.target.intervalSeconds() == Target.ANY) {
            throw invalid(
                ChangeCode.ESTIMATE_NEEDS_DAY.of(named.station, EditNames.variable(named.target)));
          }
          Cell like =
              only(
                  named,
                  finer.isEmpty() ? like(named, partial, time, rule) : finer,
                  Target::exactly);
          long interval = like.column.intervalSeconds() * SECOND;
          if (interval > 0 && (time - like.time) % interval != 0) {
            throw invalid(
                ChangeCode.ESTIMATE_BETWEEN_ROWS.of(
                    named.station,
                    EditNames.variable(named.target),
                    Wording.interval(like.column.intervalSeconds())));
          }
          return added(named.station, new Cell(like.column, time, null));
        });
  }

  private Future<Cell> ofDay(
      Named named, List<Column> stored, TimeRange period, ZoneId zone, Change.Estimate rule) {
    LocalDate day = Assignment.date(period.fromMicros(), zone);
    long lastMinute = period.toMicros() - MINUTE;
    // Of two values of a day, reads prefer that of 23:59.
    ToLongFunction<Cell> position =
        cell ->
            lastMinute
                + ChronoUnit.DAYS.between(day, cell.day(zone)) * Day.MICROS
                + (Assignment.isLastMinute(cell.time) ? 0 : 1);
    boolean hasDaily = stored.stream().anyMatch(IntervalExtremes::coversDay);
    return nearest(named, lastMinute, NEAR, position)
        .compose(near ->
            hasDaily && near.stream().noneMatch(Cell::isDaily)
                ? nearest(named, lastMinute, FAR, position)
                : Future.succeededFuture(near))
        .map(near -> {
          List<Cell> known = near.isEmpty() ? like(named, stored, lastMinute, rule) : near;
          Function<Column, Target> instrument =
              column -> Target.ofInstrument(LoggedStatistic.asExtreme(column));
          Cell any = only(named, known, instrument);
          Cell daily =
              known.stream()
                  .filter(Cell::isDaily)
                  .min(
                      Comparator.comparingLong(
                          cell -> Math.abs(position.applyAsLong(cell) - lastMinute)))
                  .orElse(null);
          if (daily == null || near.isEmpty()) {
            return added(
                named.station, new Cell(any.column.withInterval(DAY_SECONDS), lastMinute, null));
          }
          long days = ChronoUnit.DAYS.between(daily.day(zone), day);
          return days == 0 ? daily : added(named.station, daily.plusDays(days));
        });
  }

  /** Cells of some columns at a time; without any, of a new column in the unit of the estimate. */
  private static List<Cell> like(
      Named named, List<Column> stored, long time, Change.Estimate rule) {
    Target target = named.target;
    if (!stored.isEmpty()) {
      return stored.stream().map(column -> new Cell(column, time, null)).toList();
    }
    var variable =
        VariableDictionary.variable(target.variable())
            .orElseThrow(
                () -> invalid(named.station + ": " + RuleNames.unknown(target.variable(), stored)));
    var column =
        new Column(
            variable.id(),
            Objects.requireNonNullElse(target.level(), ""),
            Math.max(0, target.sensor()),
            Math.max(0, target.intervalSeconds()),
            Units.convertible(unit(rule), variable.unit()) ? unit(rule) : variable.unit(),
            variable.kind());
    return List.of(new Cell(column, time, null));
  }

  /** The first of some cells, which must all have the same name. */
  private static Cell only(Named named, List<Cell> cells, Function<Column, Target> name) {
    List<Argument> names =
        cells.stream().map(cell -> EditNames.variable(name.apply(cell.column))).distinct().toList();
    if (names.size() > 1) {
      throw invalid(
          ChangeCode.SEVERAL_SERIES.of(named.station, EditNames.variable(named.target), names));
    }
    return cells.get(0);
  }

  private synchronized Cell added(StationKey station, Cell cell) {
    if (cell.time > context.nowMicros()) {
      throw invalid(
          station + ": the time or the day of the estimate has not ended; give an earlier one");
    }
    var missing = new ColumnBuilder(cell.column, 1);
    missing.missing(0);
    var cells = new ArrayList<>(List.of(missing.vector(1)));
    if (cell.date != null) {
      var date = new ColumnBuilder(Day.TABLE_DATE, 1);
      date.text(0, cell.date.toString());
      cells.add(date.vector(1));
    }
    absent.add(
        new ObservationBatch(1, List.of(station), new int[1], new long[] {cell.time}, cells));
    return cell;
  }

  /** A name covers more for a flag: the extremes of a variable, and all reports of a gauge. */
  private static boolean isNamed(Column column, Target target) {
    return target.covers(column)
        && (column.variable().equals(target.variable())
            || LoggedStatistic.asExtreme(column).variable().equals(target.variable()));
  }

  private Future<AnswerStream> read(Named named, TimeRange range) {
    var station = new StationSelector(named.station.network(), named.station.station());
    return context.query(
        Query.builder(Selection.ALL.withStations(List.of(station)).withRange(range))
            .variables(List.of(named.target.variable(), Day.TABLE_DATE.variable()))
            .rules(RuleMode.RAW)
            .build());
  }

  private Future<List<Column>> storedColumns(Named named) {
    return read(named, TimeRange.ALL)
        .map(StoredNames::columnsOf)
        .map(all -> all.stream().filter(column -> isNamed(column, named.target)).toList());
  }

  /**
   * For each column that has cells within some reach of a time, the one whose position is nearest.
   */
  private Future<List<Cell>> nearest(
      Named named, long time, long reach, ToLongFunction<Cell> position) {
    var found = new ConcurrentSkipListMap<Column, Cell>();
    BinaryOperator<Cell> nearer =
        BinaryOperator.minBy(
            Comparator.comparingLong(cell -> Math.abs(position.applyAsLong(cell) - time)));
    return read(named, new TimeRange(time - reach, time + reach).intersect(TimeRange.ALL))
        .compose(result ->
            ResultDrain.into(
                result,
                batch ->
                    forEachCell(
                        batch.rows(),
                        named.target,
                        cell -> found.merge(cell.column, cell, nearer))))
        .map(done -> List.copyOf(found.values()));
  }

  private static void forEachCell(ObservationBatch rows, Target target, Consumer<Cell> action) {
    ColumnVector dates = Assignment.tableDates(rows);
    for (ColumnVector cells : rows.columns()) {
      int count = isNamed(cells.column(), target) ? rows.rows() : 0;
      for (int row = 0; row < count; row++) {
        if (cells.states()[row] != CellState.ABSENT) {
          action.accept(
              new Cell(cells.column(), rows.timeMicros()[row], Assignment.tableDate(dates, row)));
        }
      }
    }
  }
}
