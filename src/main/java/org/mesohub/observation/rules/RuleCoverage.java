package org.mesohub.observation.rules;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Calms;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.EditScope;

/** The rules that apply to the rows of one batch. Immutable. */
public final class RuleCoverage {
  public static final RuleCoverage NONE = new RuleCoverage(0, List.of(), false, column -> row -> 0);

  /**
   * The rows {@code from} to {@code to - 1}. The spans of a row are in the order of their rules.
   *
   * @param times those of all rows
   */
  record Span(Rule rule, int from, int to, long[] times) {
    Span within(TimeRange period) {
      int start = Rules.firstAfter(times, from, to, period.fromMicros() - 1);
      return new Span(
          rule, start, Rules.firstAfter(times, start, to, period.toMicros() - 1), times);
    }
  }

  private final int rows;
  private final List<Span> spans;
  private final boolean keepsReports;
  private final List<Column> context;
  private final Function<Column, @Nullable ColumnVector> stored;

  private final Function<Column, IntUnaryOperator> provenance;

  /**
   * @param keepsReports see {@link Rules#forTotals}
   */
  RuleCoverage(
      int rows,
      List<Span> spans,
      boolean keepsReports,
      Function<Column, IntUnaryOperator> provenance) {
    this(rows, spans, keepsReports, provenance, List.of(), column -> null);
  }

  private RuleCoverage(
      int rows,
      List<Span> spans,
      boolean keepsReports,
      Function<Column, IntUnaryOperator> provenance,
      List<Column> context,
      Function<Column, @Nullable ColumnVector> stored) {
    this.rows = rows;
    this.spans = spans;
    this.provenance = provenance;
    this.keepsReports = keepsReports;
    this.context = context;
    this.stored = stored;
  }

  /** Whether the rules or the counters of some rows depend on the ids that they were put with. */
  public boolean needsProvenance() {
    return !isEmpty()
        && spans.stream().anyMatch(span -> span.rule.isPartial() || span.rule.joins());
  }

  /**
   * The rules for rows that were merged from several ids, given the {@link #provenance} of their
   * cells.
   */
  public RuleCoverage traced(Function<Column, IntUnaryOperator> ofCells) {
    return new RuleCoverage(rows, spans, keepsReports, ofCells, context, stored);
  }

  /** By row of a joined station, the {@code Renames.provenance} of a column's value. */
  public IntUnaryOperator provenance(Column column) {
    return provenance.apply(column);
  }

  /** Adds the span that a rule may cover among rows of its station whose times ascend. */
  static void addSpans(Rule rule, long[] times, int from, int to, List<Span> spans) {
    Span span = new Span(rule, from, to, times).within(rule.reach);
    if (span.from < span.to) {
      spans.add(span);
    }
  }

  /**
   * Takes the {@link Rules#context} of the rows. The dates of daily tables decide which values a
   * rule of days covers. Calms are recognized by the stored speeds. Their direction 0 is not
   * rotated, and their direction is bad if their speed is bad or estimated, since it would
   * otherwise count as a wind.
   *
   * @param cells the stored cells of a column in these rows; null if all are absent
   */
  public RuleCoverage withContext(
      List<Column> columns, Function<Column, @Nullable ColumnVector> cells) {
    return columns.isEmpty() || isEmpty()
        ? this
        : new RuleCoverage(rows, spans, keepsReports, provenance, columns, cells);
  }

  /** Takes only the dates of daily tables from the covered rows. */
  public RuleCoverage withDatesOf(ObservationBatch batch) {
    ColumnVector dates = Assignment.tableDates(batch);
    return dates == null ? this : withContext(List.of(Day.TABLE_DATE), column -> dates);
  }

  private List<Column> speedsOf(Column direction) {
    return context.isEmpty() ? context : Calms.speedsOf(direction, context);
  }

  /** The rows in which the stored speed of a direction is 0; none for other columns. */
  private BitSet calms(Column direction, boolean onlyBad) {
    var calms = new BitSet();
    var decided = new BitSet();
    for (Column speed : speedsOf(direction)) {
      ColumnVector cells = stored.apply(speed);
      @Nullable Grade[] grades = onlyBad ? grades(speed) : null;
      BitSet estimated = onlyBad && cells != null ? estimated(cells) : new BitSet();
      for (int row = 0; cells != null && row < rows; row++) {
        if (cells.isPresent(row) && !decided.get(row)) {
          decided.set(row);
          calms.set(
              row,
              Adjustment.sign(cells, row) == 0
                  && (!onlyBad
                      || estimated.get(row)
                      || (grades != null && grades[row] == Grade.BAD)));
        }
      }
    }
    return calms;
  }

  private List<Span> spans(Column column) {
    if (spans.isEmpty()) {
      return spans;
    }
    var covers = new BitSet();
    var seen = new BitSet();
    var own = new ArrayList<Span>();
    for (Span span : spans) {
      int number = span.rule.targetNumber;
      if (!seen.get(number)) {
        seen.set(number);
        covers.set(number, span.rule.target.covers(column));
      }
      if (covers.get(number)) {
        addCovered(span, column, own);
      }
    }
    if (own.size() < 2
        || own.stream().noneMatch(span -> span.rule.target.yieldsTo(column.variable()))) {
      return own;
    }
    List<Span> rest = withoutYielding(own, column.variable());
    // T2m_Max follows an adjustment of T2m rather than one of air_temperature.
    return rest.stream()
        .filter(span -> span.rule.adjusts())
        .map(span -> span.rule.target.variable())
        .filter(
            name -> !name.equals(column.variable()) && VariableDictionary.variable(name).isEmpty())
        .findFirst()
        .map(mean -> withoutYielding(rest, mean))
        .orElse(rest);
  }

  /**
   * Cuts from the spans that {@link Target#yieldsTo} a variable the rows with a rule of its own.
   */
  private static List<Span> withoutYielding(List<Span> spans, String variable) {
    var adjusted = new BitSet();
    var flagged = new BitSet();
    spans.stream()
        .filter(span -> span.rule.target.variable().equals(variable))
        .forEach(span -> (span.rule.adjusts() ? adjusted : flagged).set(span.from, span.to));
    var rest = new ArrayList<Span>();
    for (Span span : spans) {
      var rows = new BitSet();
      rows.set(span.from, span.to);
      boolean isBad =
          span.rule.edit.change() instanceof Change.Flag flag && flag.grade() == Grade.BAD;
      if (!isBad && span.rule.target.yieldsTo(variable)) {
        rows.andNot(span.rule.adjusts() ? adjusted : flagged);
      }
      for (int from = rows.nextSetBit(0), to; from >= 0; from = rows.nextSetBit(to)) {
        to = rows.nextClearBit(from);
        rest.add(new Span(span.rule, from, to, span.times));
      }
    }
    return rest;
  }

  /** Adds the runs of a span in which its rule covers a column. */
  private void addCovered(Span span, Column column, List<Span> out) {
    Edit edit = span.rule.edit;
    boolean byDays = RulePeriod.daysZone(edit, column) != null;
    if (byDays
        && keepsReports
        && Target.isGaugeReport(column)
        && !IntervalExtremes.coversDay(column)
        && edit.change() instanceof Change.Flag flag
        && flag.grade() == Grade.BAD) {
      return;
    }
    ColumnVector dates =
        byDays && context.contains(Day.TABLE_DATE) ? stored.apply(Day.TABLE_DATE) : null;
    if (byDays
        ? dates == null && Assignment.isUniform(column)
        : !IntervalExtremes.isDailyLow(column)) {
      addInScope(span.within(RulePeriod.rows(edit, column)), column, out);
      return;
    }
    TimeRange period = edit.period();
    for (int from = span.from, row = from; row <= span.to; row++) {
      boolean isInside =
          row < span.to
              && period.contains(span.times[row] - Assignment.REACH)
              && period.contains(span.times[row] + Assignment.REACH);
      if (row == span.to
          || !(isInside
              || RulePeriod.covers(
                  edit, column, span.times[row], Assignment.tableDate(dates, row)))) {
        addInScope(new Span(span.rule, from, row, span.times), column, out);
        from = row + 1;
      }
    }
  }

  /** Adds the runs of a span whose values are those for which its rule was made. */
  private void addInScope(Span span, Column column, List<Span> out) {
    EditScope scope = span.rule.scope;
    if (span.from == span.to) {
      return;
    }
    if (scope == null || !scope.isPartial()) {
      out.add(span);
      return;
    }
    IntUnaryOperator sources = provenance(column);
    for (int from = span.from, to; from < span.to; from = to) {
      int source = sources.applyAsInt(from);
      for (to = from + 1; to < span.to && sources.applyAsInt(to) == source; ) {
        to++;
      }
      if (scope.covers(source)) {
        out.add(new Span(span.rule, from, to, span.times));
      }
    }
  }

  public boolean isEmpty() {
    return spans.isEmpty();
  }

  /** Whether a rule covers a cell of a column. */
  public boolean covers(Column column) {
    return !spans(column).isEmpty() || coversSpeed(column);
  }

  private boolean coversSpeed(Column direction) {
    return !context.isEmpty() && speedsOf(direction).stream().anyMatch(this::covers);
  }

  /**
   * The cells after all adjustments and estimates; the same object if none covers them. Throws
   * {@link InapplicableRuleException}.
   */
  public ColumnVector adjust(ColumnVector cells) {
    return withEstimates(adjust(cells, true, (result, from, to) -> {}));
  }

  /** As {@link #adjust}, but a value to which an adjustment cannot be applied is missing. */
  public ColumnVector adjustOrMissing(ColumnVector cells) {
    return withEstimates(beforeEstimates(cells));
  }

  /** As {@link #adjustOrMissing(ColumnVector)}, with the values that the estimates replace. */
  public ColumnVector beforeEstimates(ColumnVector cells) {
    return adjustOrMissing(cells, (result, from, to) -> {});
  }

  /** The spans of the estimates that apply to a column. Each is of one time. */
  private List<Span> estimates(Column column) {
    return spans.stream().noneMatch(span -> span.rule.estimates())
        ? List.of()
        : spans(column).stream()
            .filter(span -> span.rule.estimates() && span.rule.estimate(column) != null)
            .toList();
  }

  /** The rows in which an estimate stands in for a cell. An absent cell takes none. */
  public BitSet estimated(ColumnVector cells) {
    var estimated = new BitSet();
    for (Span span : estimates(cells.column())) {
      IntStream.range(span.from, span.to)
          .filter(row -> cells.states()[row] != CellState.ABSENT)
          .forEach(estimated::set);
    }
    return estimated;
  }

  private ColumnVector withEstimates(ColumnVector cells) {
    List<Span> estimates = estimates(cells.column());
    ColumnVector result = estimates.isEmpty() ? cells : cells.copyNumbers(rows);
    for (Span span : estimates) {
      Decimal value = Objects.requireNonNull(span.rule.estimate(cells.column()));
      for (int row = span.from; row < span.to; row++) {
        if (result.states()[row] == CellState.ABSENT) {
          continue;
        }
        if (result instanceof ColumnVector.Floats floats) {
          floats.values()[row] = (float) value.toDouble();
          floats.states()[row] = 0;
        } else {
          ((ColumnVector.Decimals) result).unscaled()[row] = value.unscaled();
          result.states()[row] = (byte) value.state();
        }
      }
    }
    return result;
  }

  /** Sees the rows {@code from} to {@code to - 1} after each of their adjustments. */
  public interface Step {
    void accept(ColumnVector cells, int from, int to);
  }

  /** Without the estimates. */
  public ColumnVector adjustOrMissing(ColumnVector cells, Step step) {
    return adjust(cells, false, step);
  }

  private ColumnVector adjust(ColumnVector cells, boolean strict, Step step) {
    var own = new ArrayList<Span>();
    boolean overlap = false;
    for (Span span : spans(cells.column())) {
      if (span.rule.adjusts() && CellState.anyPresent(cells.states(), span.from, span.to)) {
        overlap |= !own.isEmpty() && span.from < own.getLast().to;
        own.add(span);
      }
    }
    if (own.isEmpty()) {
      return cells;
    }
    ColumnVector result = cells.copyNumbers(rows);
    BitSet calms = calms(cells.column(), false);
    Repeats repeats = overlap ? new Repeats() : null;
    for (Span span : own) {
      try {
        apply(span, result, repeats);
      } catch (InapplicableRuleException e) {
        if (strict) {
          throw e;
        }
        IntStream.range(span.from, span.to)
            .filter(result::isPresent)
            .forEach(row -> result.states()[row] = CellState.MISSING);
      }
      step.accept(result, span.from, span.to);
    }
    PhysicalLimits limits = PhysicalLimits.of(cells.column());
    if (limits != null) {
      for (Span span : own) {
        limits.apply(cells, result, span.from, span.to);
        step.accept(result, span.from, span.to);
      }
    }
    calms.stream()
        .filter(row -> result.isPresent(row) && Adjustment.sign(cells, row) == 0)
        .forEach(row -> Adjustment.setZero(result, row, cells.states()[row]));
    return result;
  }

  /**
   * @param repeats null if no adjustments overlap
   */
  private static void apply(Span span, ColumnVector cells, @Nullable Repeats repeats) {
    Rule rule = span.rule;
    TimedAdjustment adjustment = rule.adjustment(cells.column());
    if (repeats == null) {
      adjustment.apply(cells, span.times, span.from, span.to);
    } else {
      repeats.add(
          adjustment.effect(),
          new Repeats.Entry(rule.edit.stamp().cluster(), rule.target, rule.edit.period()),
          span.from,
          span.to,
          (from, to) -> adjustment.apply(cells, span.times, (int) from, (int) to));
    }
  }

  /** Per row whether an adjustment covers a column; null if none does. */
  public boolean @Nullable [] adjusted(Column column) {
    boolean[] adjusted = null;
    for (Span span : spans(column)) {
      if (span.rule.adjusts()) {
        adjusted = adjusted == null ? new boolean[rows] : adjusted;
        Arrays.fill(adjusted, span.from, span.to, true);
      }
    }
    return adjusted;
  }

  /**
   * Whether an adjustment of days is for two columns, but changes only one of them in a row,
   * because the other value belongs to another day.
   */
  public boolean separates(Column one, Column other, int row) {
    for (Span span : spans) {
      Rule rule = span.rule;
      if (span.from <= row
          && row < span.to
          && rule.adjusts()
          && rule.isOfDays()
          && rule.target.covers(one)
          && rule.target.covers(other)
          && RulePeriod.covers(rule.edit, one, span.times[row], null)
              != RulePeriod.covers(rule.edit, other, span.times[row], null)) {
        return true;
      }
    }
    return false;
  }

  /** Rows with a flag. */
  public record Flagged(int from, int to, Grade grade) {}

  /** The flags of a column. Where they overlap, the later one applies. An estimate is good. */
  public List<Flagged> flags(Column column) {
    var flags = new ArrayList<Flagged>();
    for (Span span : spans(column)) {
      if (span.rule.edit.change() instanceof Change.Flag flag) {
        flags.add(new Flagged(span.from, span.to, flag.grade()));
      }
    }
    if (coversSpeed(column)) {
      calms(column, true).stream().forEach(row -> flags.add(new Flagged(row, row + 1, Grade.BAD)));
    }
    estimates(column).forEach(span -> flags.add(new Flagged(span.from, span.to, Grade.GOOD)));
    return flags;
  }

  /** Per row the grade of the latest flag of a column, or null; null if no row has one. */
  public @Nullable Grade @Nullable [] grades(Column column) {
    @Nullable Grade[] grades = null;
    for (Flagged flag : flags(column)) {
      grades = grades == null ? new @Nullable Grade[rows] : grades;
      Arrays.fill(grades, flag.from, flag.to, flag.grade);
    }
    return grades;
  }

  /**
   * Passes on each adjustment of a column, and each join of a counter, with each row whose value it
   * covers.
   */
  public void forEachChange(ColumnVector cells, ObjIntConsumer<Edit> action) {
    for (Span span : spans(cells.column())) {
      if (span.rule.adjusts() || (span.rule.joins() && Target.isCounter(cells.column()))) {
        IntStream.range(span.from, span.to)
            .filter(cells::isPresent)
            .forEach(row -> action.accept(span.rule.edit, row));
      }
    }
  }
}
