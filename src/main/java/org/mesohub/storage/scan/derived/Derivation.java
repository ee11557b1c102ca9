package org.mesohub.storage.scan.derived;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.InsideStations;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.UnitChoice;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.Air.Input;
import org.mesohub.storage.scan.filter.PredicateCompiler;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.filter.VariableResolver;
import org.mesohub.storage.scan.result.BatchHits;
import org.mesohub.storage.scan.result.Projection;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.scan.result.ValueChecks;

/**
 * Fills derived variables into the rows of a result, wherever they were not observed, and evaluates
 * the conditions on them. Immutable and thread-safe.
 */
public final class Derivation {
  /** The last column: the variables of a row that were derived, separated by spaces. */
  public static final Column MARKS = Column.text("derived");

  private final List<Derived> derived;
  private final Elevations elevations;
  private final List<Input> inputs;
  private final Channels inputCells;
  private final Channels observedCells;
  private final List<Output> outputs;
  private final List<Column> columns;
  private final RowPredicate predicate;
  private final @Nullable AdjustedMarks adjusted;

  /** Whether failed inputs are already missing, so that one out of range was flagged as good. */
  private final boolean checked;

  /** Whether some input is stored in another unit than that of the formulas. */
  private final boolean converts;

  /** Per column, its position among those that are read followed by those that are derived. */
  private final int[] positions;

  /**
   * A column to fill.
   *
   * @param variable its position in {@link #derived}
   * @param units null if it is filled in all rows
   */
  private record Output(int variable, Column column, @Nullable RowUnits units) {}

  /** With one column for each derived variable. */
  public Derivation(
      Query query, List<Derived> derived, List<Column> header, Elevations elevations) {
    this(query, derived, header, elevations, false);
  }

  /**
   * @param inRowUnits whether a variable has a column for each of its {@link RowUnits}
   */
  public Derivation(
      Query query,
      List<Derived> derived,
      List<Column> header,
      Elevations elevations,
      boolean inRowUnits) {
    query.variables().stream()
        .filter(name -> Derived.named(name).isEmpty() && readsAll(derived))
        .filter(name -> !name.equals(Quality.FAILED_CHECKS.variable()))
        .filter(name -> !name.equals(Quality.ADJUSTED.variable()))
        .filter(name -> header.stream().noneMatch(column -> column.variable().equals(name)))
        .forEach(VariableResolver::resolve);
    this.derived = derived;
    this.elevations = elevations;
    this.inputs = derived.stream().flatMap(one -> one.inputs().stream()).distinct().toList();
    this.inputCells = Channels.withPlainNames(header, inputs.stream().map(Input::column).toList());
    this.converts =
        inputCells.columns().stream()
            .anyMatch(input ->
                header.stream()
                    .map(Column::unit)
                    .anyMatch(unit ->
                        !unit.equals(input.unit()) && Units.convertible(unit, input.unit())));
    UnitChoice units = UnitChoice.parse(query.units());
    List<Column> single = derived.stream().map(one -> target(one, header, units)).toList();
    this.outputs = outputs(derived, single, header, inRowUnits);
    List<Column> targets = outputs.stream().map(Output::column).toList();
    this.observedCells = Channels.withPlainNames(header, targets);
    this.adjusted =
        header.contains(Quality.ADJUSTED)
            ? new AdjustedMarks(
                header,
                inputs,
                inputCells,
                derived,
                single,
                Channels.withPlainNames(header, single))
            : null;
    this.checked = query.quality() == Quality.REMOVE;
    List<Column> available =
        Stream.concat(header.stream().map(column -> replacement(column, targets)), targets.stream())
            .toList();
    this.predicate =
        PredicateCompiler.compile(
            Selection.ALL.filteredBy(null, conditions(query, derived)),
            Stream.concat(
                    header.stream().filter(column -> replacement(column, targets).equals(column)),
                    targets.stream())
                .distinct()
                .toList(),
            InsideStations.NONE);
    Set<Column> shown = Projection.named(query.variables(), available);
    if (query.quality() == Quality.MARK || header.contains(Quality.FAILED_CHECKS)) {
      shown.remove(Quality.FAILED_CHECKS);
      shown.add(Quality.FAILED_CHECKS);
    }
    if (adjusted != null) {
      shown.remove(Quality.ADJUSTED);
      shown.add(Quality.ADJUSTED);
    }
    if (header.contains(HeldValues.COLUMN)) {
      shown.add(HeldValues.COLUMN);
    }
    shown.remove(MARKS);
    this.positions = shown.stream().mapToInt(available::lastIndexOf).toArray();
    shown.add(MARKS);
    this.columns = List.copyOf(shown);
  }

  private static List<Output> outputs(
      List<Derived> derived, List<Column> single, List<Column> header, boolean inRowUnits) {
    var outputs = new ArrayList<Output>();
    for (int i = 0; i < derived.size(); i++) {
      var units = new RowUnits(derived.get(i), header);
      if (inRowUnits && units.columns().size() > 1) {
        for (Column column : units.columns()) {
          outputs.add(new Output(i, column, units));
        }
      } else {
        outputs.add(new Output(i, single.get(i), null));
      }
    }
    return outputs;
  }

  /** Throws {@link InvalidQueryException} for a query that cannot derive these variables. */
  public static void check(Query query, List<Derived> derived) {
    if (query.history()) {
      throw new InvalidQueryException(
          "derive: a version may lack the inputs of its row; leave out history");
    }
  }

  /** The conditions of a query that can be evaluated only after the derivation. */
  public static List<Condition> conditions(Query query, List<Derived> derived) {
    return query.selection().where().stream()
        .filter(condition -> Derived.isTested(condition, derived))
        .toList();
  }

  /**
   * The query that also reads the inputs. If there are {@link #conditions}, it has neither those
   * nor a limit. Throws as {@link #check}.
   */
  public static Query inputQuery(Query query, List<Derived> derived) {
    check(query, derived);
    Selection selection = query.selection();
    List<Condition> later = conditions(query, derived);
    var where = new ArrayList<>(selection.where());
    where.removeAll(later);
    var variables = new LinkedHashSet<>(query.variables());
    later.forEach(one -> Derived.testedBy(one).map(Derived::variable).ifPresent(variables::add));
    for (Derived one : derived) {
      variables.addAll(one.inputVariables());
    }
    return Query.builder(selection.filteredBy(selection.bbox(), List.copyOf(where)))
        .variables(
            query.variables().isEmpty() || readsAll(derived) ? List.of() : List.copyOf(variables))
        .units(query.units())
        .asOfCommit(query.asOfCommit())
        .limit(later.isEmpty() ? query.limit() : 0)
        .quality(query.quality())
        .rules(query.rules())
        .hint(inputHint(query.hint()))
        .build();
  }

  /** Keeps what a hint says of stations and order: derived values change the rest. */
  public static ScanHint inputHint(ScanHint hint) {
    if (hint instanceof ScanHint.Filtered filtered) {
      ScanHint rows = inputHint(filtered.rows());
      return filtered.tests().values().isEmpty()
          ? new ScanHint.Filtered(filtered.tests(), rows)
          : rows;
    }
    if (hint instanceof ScanHint.Order) {
      return hint;
    }
    return hint.isOrdered() ? ScanHint.NONE : ScanHint.BY_STATION;
  }

  /**
   * Wind components are not in the dictionary, so a query may name them only if they are stored.
   */
  private static boolean readsAll(List<Derived> derived) {
    return derived.stream().anyMatch(one -> VariableDictionary.variable(one.variable()).isEmpty());
  }

  private static List<String> units(List<Column> header, String variable, String like) {
    return header.stream()
        .filter(
            column -> column.variable().equals(variable) && Units.convertible(column.unit(), like))
        .map(Column::unit)
        .distinct()
        .toList();
  }

  /**
   * The default unit is that of the observed values or of an input; of several, the dictionary's.
   */
  private static Column target(Derived derived, List<Column> header, UnitChoice units) {
    Column plain = derived.column();
    if (plain.kind() == ValueKind.TEXT) {
      return plain;
    }
    String stored =
        Stream.concat(Stream.of(plain.variable()), derived.inputVariables().stream())
            .map(variable -> units(header, variable, plain.unit()))
            .filter(found -> !found.isEmpty())
            .findFirst()
            .filter(found -> found.size() == 1)
            .map(found -> found.get(0))
            .orElse(plain.unit());
    return Column.decimal(
        plain.variable(), 0, units.unit(Derived.unitVariable(plain.variable()), stored));
  }

  private static Column replacement(Column column, List<Column> targets) {
    return targets.stream()
        .filter(target -> VariableNames.of(column).equals(target.variable()))
        .filter(target -> Units.convertible(column.unit(), target.unit()))
        .findFirst()
        .orElse(column);
  }

  public List<Column> columns() {
    return columns;
  }

  /** All rows, with {@link #columns}. */
  public ObservationBatch apply(ObservationBatch batch) {
    return project(fill(batch));
  }

  /** The rows that satisfy the {@link #conditions}, with {@link #columns}; possibly none. */
  public AnswerBatch select(AnswerBatch batch) {
    ObservationBatch filled = fill(batch.rows());
    var all = batch.withRows(project(filled));
    if (predicate.isTrue()) {
      return all;
    }
    boolean[] keep = predicate.matches(BatchHits.cells(filled), filled.rows());
    int[] picks = SelectionVector.of(keep, keep.length);
    return picks == null ? all : all.gather(picks);
  }

  private ObservationBatch project(ObservationBatch filled) {
    List<ColumnVector> available = filled.columns();
    List<ColumnVector> vectors =
        IntStream.concat(IntStream.of(positions), IntStream.of(available.size() - 1))
            .mapToObj(available::get)
            .toList();
    return filled.withColumns(vectors);
  }

  /** The columns that were read, then the derived ones, then {@link #MARKS}. */
  private ObservationBatch fill(ObservationBatch batch) {
    int rows = batch.rows();

    List<ColumnVector> observed = observedCells.apply(batch).columns();
    var vectors = new ArrayList<ColumnVector>();
    var filled = new int[rows];
    var adjustedCells = new ColumnBuilder(Quality.ADJUSTED, adjusted == null ? 1 : rows);
    // The marks of adjusted values need the inputs of every row.
    int[] open = adjusted == null ? unobserved(observed, rows) : IntStream.range(0, rows).toArray();
    var air = new Air(values(batch, open));
    for (int i = 0; i < outputs.size(); i++) {
      Output output = outputs.get(i);
      var cells = new DerivedCells(derived.get(output.variable), observed.get(i), rows);
      boolean[] own =
          output.units == null ? null : output.units.rowsIn(output.column.unit(), batch);
      cells.fill(air, open, own, filled, 1 << output.variable);
      vectors.add(cells.vector(rows));
    }
    for (int row = 0; adjusted != null && row < rows; row++) {
      adjusted.write(batch, row, air.at(row), filled[row], adjustedCells);
    }
    var available = new ArrayList<>(batch.columns());
    if (adjusted != null) {
      available.set(adjusted.position, adjustedCells.vector(rows));
    }
    available.addAll(vectors);
    available.add(marks(filled));
    return batch.withColumns(available);
  }

  /** The rows in which some column has no value. */
  private static int[] unobserved(List<ColumnVector> observed, int rows) {
    var lacks = new boolean[rows];
    for (ColumnVector cells : observed) {
      byte[] states = cells.states();
      for (int row = 0; row < rows; row++) {
        lacks[row] |= states[row] < 0;
      }
    }
    int[] picks = SelectionVector.of(lacks, rows);
    return picks == null ? IntStream.range(0, rows).toArray() : picks;
  }

  /** By input and picked row; NaN for no value, and for all inputs that are not needed. */
  private double[][] values(ObservationBatch batch, int[] picks) {
    var none = new double[picks.length];
    Arrays.fill(none, Double.NaN);
    var all = new double[Input.values().length][];
    Arrays.fill(all, none);
    if (picks.length == 0) {
      return all;
    }
    ObservationBatch given = converts ? inputCells.applyPrecisely(batch) : inputCells.apply(batch);
    for (int i = 0; i < inputs.size(); i++) {
      ColumnVector stored = given.columns().get(i);
      var cells =
          (ColumnVector.Decimals) (checked ? stored : ValueChecks.inRange(stored, given.rows()));
      double[] recorded = inputs.get(i) == Input.ELEVATION ? elevations.metres(given) : null;
      var values = new double[picks.length];
      for (int at = 0; at < picks.length; at++) {
        int row = picks[at];
        if (cells.states()[row] >= 0) {
          values[at] = Decimal.toDouble(cells.unscaled()[row], cells.states()[row]);
        } else {
          values[at] = recorded == null ? Double.NaN : recorded[row];
        }
      }
      all[inputs.get(i).ordinal()] = values;
    }
    return all;
  }

  /**
   * @param filled by row, a bit for each variable that was derived
   */
  private ColumnVector marks(int[] filled) {
    var states = new byte[filled.length];
    var codes = new int[filled.length];
    var distinct = new LinkedHashMap<Integer, Integer>();
    for (int row = 0, bits = 0, code = 0; row < filled.length; row++) {
      if (filled[row] == 0) {
        states[row] = CellState.ABSENT;
        continue;
      }
      if (filled[row] != bits) {
        bits = filled[row];
        code = distinct.computeIfAbsent(bits, absent -> distinct.size());
      }
      codes[row] = code;
    }
    String[] texts = distinct.keySet().stream().map(this::names).toArray(String[]::new);
    return new ColumnVector.Texts(MARKS, filled.length, states, codes, texts);
  }

  private String names(int bits) {
    return IntStream.range(0, derived.size())
        .filter(i -> (bits & (1 << i)) != 0)
        .mapToObj(i -> derived.get(i).variable())
        .collect(Collectors.joining(" "));
  }
}
