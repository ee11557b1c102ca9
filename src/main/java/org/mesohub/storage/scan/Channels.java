package org.mesohub.storage.scan;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.EmptyVectors;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.result.CellConversion;
import org.mesohub.storage.scan.result.Vectors;

/**
 * Coalesces the stored columns of a result into one per quantity: those that differ only in unit
 * and kind become one in the requested unit, and a row's first value wins. Numbers become decimals.
 * Immutable and thread-safe.
 */
public final class Channels {
  /** Most digits after the point of what was binary: single precision has no more. */
  private static final int BINARY_SCALE_MAX = 9;

  private static final int QUICK_SCALE_MAX = 5;

  /** Below it single precision tells whole numbers apart. */
  private static final float QUICK_END = 1 << 23;

  /** Digits after the point that a number has at least before a precise conversion. */
  private static final int PRECISE_SCALE = 4;

  private final List<Column> targets;
  private final int[][] sources;

  /** By position of the target; only for those that have substitutes in the answer. */
  private final Map<Integer, PlainChannel> plain = new HashMap<>();

  /**
   * @param answer columns of the answer's header
   * @param targets columns wanted, with the units wanted; decimals or texts
   */
  public Channels(List<Column> answer, List<Column> targets) {
    this.targets = List.copyOf(targets);
    this.sources = new int[targets.size()][];
    var positions = new HashMap<Column, List<Integer>>();
    for (int j = 0; j < answer.size(); j++) {
      positions.computeIfAbsent(quantity(answer.get(j)), key -> new ArrayList<>(1)).add(j);
    }
    for (int i = 0; i < sources.length; i++) {
      Column target = targets.get(i);
      sources[i] =
          positions.getOrDefault(quantity(target), List.of()).stream()
              .filter(j -> feeds(answer.get(j), target))
              .mapToInt(Integer::intValue)
              .toArray();
    }
  }

  /**
   * As the constructor, but a target without an interval also takes the values of its substitutes
   * (see {@link PlainNames}), and its flags follow those values.
   */
  public static Channels withPlainNames(List<Column> answer, List<Column> targets) {
    var channels = new Channels(answer, targets);
    if (answer.stream().anyMatch(column -> PlainNames.plain(column) != null)) {
      channels.addSubstitutes(answer);
    }
    return channels;
  }

  private void addSubstitutes(List<Column> answer) {
    var positions = new HashMap<Column, Integer>();
    var byPlain = new HashMap<Column, List<Integer>>();
    for (int j = 0; j < answer.size(); j++) {
      positions.put(answer.get(j), j);
      byPlain
          .computeIfAbsent(quantity(plainOrSelf(answer.get(j))), key -> new ArrayList<>(1))
          .add(j);
      for (Column meant : PlainNames.extremes(answer.get(j))) {
        byPlain.computeIfAbsent(quantity(meant), key -> new ArrayList<>(1)).add(j);
      }
    }
    for (int i = 0; i < targets.size(); i++) {
      Column target = targets.get(i);
      String flagged =
          target.kind() == ValueKind.TEXT ? PlainNames.flagged(target.variable()) : null;
      Column values =
          flagged == null
              ? quantity(target)
              : target.withVariable(flagged).withUnit("").withKind(ValueKind.DECIMAL);
      var candidates = new ArrayList<Integer>();
      var shown = new HashMap<Integer, Integer>();
      for (int j : byPlain.getOrDefault(values, List.of())) {
        Column column = answer.get(j);
        if (flagged != null || Units.convertible(column.unit(), target.unit())) {
          candidates.add(j);
          if (PlainNames.plain(column) != null) {
            int flags = positions.getOrDefault(VariableDictionary.flags(column), PlainChannel.NONE);
            shown.put(j, flagged == null ? j : flags);
          }
        }
      }
      if (!shown.isEmpty()) {
        plain.put(i, new PlainChannel(answer, candidates, shown));
      }
    }
  }

  private static Column plainOrSelf(Column column) {
    Column plain = PlainNames.plain(column);
    return plain == null ? column : plain;
  }

  /**
   * The position in the answer of the only column that supplies a target; -1 for none or several.
   */
  @Internal
  public int onlySource(int target) {
    PlainChannel mixed = plain.get(target);
    if (mixed != null) {
      return mixed.onlySubstitute();
    }
    return sources[target].length == 1 ? sources[target][0] : -1;
  }

  /** Whether a target takes values of substitutes. */
  public boolean isMixed(int target) {
    return plain.containsKey(target);
  }

  /**
   * The position in the answer of the column that supplies a {@link #isMixed mixed} target in a row
   * of the answer; negative if none does, or if the target is not mixed.
   */
  public int source(int target, ObservationBatch rows, int row) {
    PlainChannel channel = plain.get(target);
    return channel == null ? PlainChannel.NONE : channel.source(rows, row);
  }

  /**
   * The quantities of an answer, in its order: columns as they would be in the dictionary's unit.
   */
  public static List<Column> quantities(List<Column> answer) {
    return List.copyOf(byQuantity(answer).keySet());
  }

  /** The {@link #quantities} of an answer, each with its columns. */
  public static Map<Column, List<Column>> byQuantity(List<Column> answer) {
    var columns = new LinkedHashMap<Column, List<Column>>();
    answer.forEach(
        column -> columns.computeIfAbsent(quantity(column), key -> new ArrayList<>(1)).add(column));
    return columns;
  }

  private static Column quantity(Column column) {
    return column
        .withUnit("")
        .withKind(column.kind() == ValueKind.TEXT ? ValueKind.TEXT : ValueKind.DECIMAL);
  }

  /**
   * A quantity of an answer in the unit wanted; in the first one that it is stored in where the
   * dictionary does not know it, or where none of its values can be converted.
   *
   * @param answer columns of the answer; those of the quantity are enough
   * @param unit code of the unit wanted of a variable
   */
  public static Column inUnit(
      Column quantity, List<Column> answer, Function<Variable, String> unit) {
    if (quantity.kind() == ValueKind.TEXT) {
      return quantity;
    }
    List<String> stored =
        answer.stream().filter(column -> isOf(column, quantity)).map(Column::unit).toList();
    String wanted =
        VariableDictionary.variable(quantity.variable())
            .map(unit)
            .filter(code -> stored.stream().anyMatch(own -> Units.convertible(own, code)))
            .orElse(stored.isEmpty() ? "" : stored.get(0));
    return quantity.withUnit(wanted);
  }

  /**
   * A quantity {@link #inUnit in the wanted unit}, then in each stored unit that converts to none
   * before it, so that one station's unit does not hide the values of others.
   *
   * @param stored the columns of the quantity
   */
  public static List<Column> inUnits(
      Column quantity, List<Column> stored, Function<Variable, String> unit) {
    var shown = new ArrayList<Column>();
    var rest = new ArrayList<>(stored);
    while (!rest.isEmpty()) {
      Column next = inUnit(quantity, rest, unit);
      rest.removeIf(
          one -> one.kind() == ValueKind.TEXT || Units.convertible(one.unit(), next.unit()));
      shown.add(next);
    }
    return shown;
  }

  /** Whether a stored column supplies the values of a target. */
  public static boolean feeds(Column source, Column target) {
    return isOf(source, target) && Units.convertible(source.unit(), target.unit());
  }

  /** Whether two columns have the same quantity, in any units. */
  public static boolean isOf(Column source, Column target) {
    return source.variable().equals(target.variable())
        && source.level().equals(target.level())
        && source.sensor() == target.sensor()
        && source.intervalSeconds() == target.intervalSeconds()
        && (source.kind() == ValueKind.TEXT) == (target.kind() == ValueKind.TEXT);
  }

  public List<Column> columns() {
    return targets;
  }

  /**
   * Rows with the 13 columns of MesoWest, which is all that some formats have, whatever units and
   * kinds the values are in.
   */
  public static ObservationBatch asMesowest(ObservationBatch rows) {
    List<Column> own = rows.columns().stream().map(ColumnVector::column).toList();
    return withPlainNames(own, VariableDictionary.mesowest()).apply(rows);
  }

  /**
   * As {@link #apply}, with more digits, for a reader that rounds the values: 17 kt are 8.745556
   * m/s, which 8.75 would turn into 8.8.
   */
  public ObservationBatch applyPrecisely(ObservationBatch rows) {
    List<ColumnVector> vectors =
        rows.columns().stream().map(cells -> padded(cells, rows.rows())).toList();
    return apply(rows.withColumns(vectors));
  }

  /** Appends zeros to short decimals, because a converted value keeps only two more digits. */
  private static ColumnVector padded(ColumnVector cells, int rows) {
    if (cells instanceof ColumnVector.Floats floats) {
      return padded(decimals(floats, rows), rows);
    }
    if (!(cells instanceof ColumnVector.Decimals decimals) || EmptyVectors.isSharedAbsent(cells)) {
      return cells;
    }
    // The arrays may be shared, and much longer than the batch.
    byte[] states = Arrays.copyOf(decimals.states(), rows);
    long[] unscaled = Arrays.copyOf(decimals.unscaled(), rows);
    for (int row = 0; row < rows; row++) {
      if (states[row] >= 0
          && states[row] < PRECISE_SCALE
          && Math.abs(unscaled[row]) < Integer.MAX_VALUE) {
        unscaled[row] *= Decimal.pow10(PRECISE_SCALE - states[row]);
        states[row] = PRECISE_SCALE;
      }
    }
    return new ColumnVector.Decimals(cells.column(), rows, states, unscaled);
  }

  /** The rows with the columns wanted, in their order. */
  public ObservationBatch apply(ObservationBatch rows) {
    var vectors = new ArrayList<ColumnVector>(targets.size());
    for (int i = 0; i < sources.length; i++) {
      ColumnVector joined = null;
      for (int source : sources[i]) {
        ColumnVector part = converted(rows.columns().get(source), rows.rows(), targets.get(i));
        joined =
            joined == null || part instanceof ColumnVector.Texts
                ? part
                : Vectors.coalesce(joined, part, rows.rows());
      }
      Column target = targets.get(i);
      ColumnVector own = joined == null ? EmptyVectors.absent(target, rows.rows()) : joined;
      PlainChannel mixed = plain.isEmpty() ? null : plain.get(i);
      vectors.add(
          mixed == null
              ? own
              : mixed.apply(
                  own, rows, at -> converted(rows.columns().get(at), rows.rows(), target)));
    }
    return rows.withColumns(vectors);
  }

  private static ColumnVector converted(ColumnVector cells, int rows, Column target) {
    if (cells instanceof ColumnVector.Floats floats) {
      return CellConversion.apply(decimals(floats, rows), rows, target, true);
    }
    return cells instanceof ColumnVector.Texts
        ? cells
        : CellConversion.apply(cells, rows, target, true);
  }

  /** Binary numbers by the shortest decimals that mean them. */
  private static ColumnVector.Decimals decimals(ColumnVector.Floats floats, int rows) {
    Column column = floats.column();
    var states = new byte[rows];
    var unscaled = new long[rows];
    for (int row = 0; row < rows; row++) {
      states[row] = floats.states()[row];
      if (!floats.isPresent(row)) {
        continue;
      }
      float binary = floats.values()[row];
      int scale = fewDigits(binary);
      if (scale >= 0) {
        states[row] = (byte) scale;
        unscaled[row] = digits(binary, scale);
      } else {
        BigDecimal value = shortest(binary);
        states[row] = value == null ? CellState.MISSING : (byte) value.scale();
        unscaled[row] = value == null ? 0 : value.unscaledValue().longValue();
      }
    }
    return new ColumnVector.Decimals(column.withKind(ValueKind.DECIMAL), rows, states, unscaled);
  }

  /**
   * Digits after the point with which a decimal means just this number, -1 when it takes more than
   * a few: a quick way for what instruments tell.
   */
  private static int fewDigits(float value) {
    if (Math.abs(value) < QUICK_END) {
      for (int scale = 0; scale <= QUICK_SCALE_MAX; scale++) {
        if ((float) (digits(value, scale) / (double) Decimal.pow10(scale)) == value) {
          return scale;
        }
      }
    }
    return -1;
  }

  private static long digits(float value, int scale) {
    return (long) Math.rint(value * (double) Decimal.pow10(scale));
  }

  /** Null for a number that no decimal of 18 digits can hold. */
  private static @Nullable BigDecimal shortest(float value) {
    BigDecimal exact = new BigDecimal(Float.toString(value)).stripTrailingZeros();
    BigDecimal plain =
        exact.setScale(Math.clamp(exact.scale(), 0, BINARY_SCALE_MAX), RoundingMode.HALF_EVEN);
    return plain.precision() > CellState.SCALE_MAX ? null : plain;
  }
}
