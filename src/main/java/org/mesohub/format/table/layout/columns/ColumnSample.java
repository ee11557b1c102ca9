package org.mesohub.format.table.layout.columns;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.heading.UnitScale;
import org.mesohub.observation.Column;

/** What the sampled cells of a column show about its quantity. */
final class ColumnSample {
  private static final Pattern NUMBER =
      Pattern.compile("([-+]?[0-9]*[.,]?[0-9]+(?:[eE][-+]?[0-9]+)?)\\.?\\h*([^0-9]{0,6})");
  private static final Pattern MISSING_CODE =
      Pattern.compile("(?:-99+|[679]999+|-[67]999|-?8888|-?3276[78])(?:[.,][09]*)?|999[.,]9+");
  private static final Pattern COMPASS = Pattern.compile("(?i)[NSEW]{1,3}|north|south|east|west");
  private static final int CELL_CHARS_MAX = 40;

  /** Fewer values may be whole, or steady, by chance. */
  private static final int SERIES_MIN = 12;

  /** By row; NaN where there is no number. */
  final double[] byRow;

  /** The 90th percentile; NaN without numbers. */
  final double high;

  final boolean isText;
  final boolean isCompass;

  /** What follows every number, as in {@code 65.3 °F}. */
  final String suffix;

  private final double[] numbers;
  private final boolean isSteady;

  ColumnSample(List<String> cells) {
    byRow = new double[cells.size()];
    Arrays.fill(byRow, Double.NaN);
    Set<String> suffixes = new HashSet<>();
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < byRow.length; i++) {
      String cell = cells.get(i).strip().replace('−', '-');
      Matcher number = NUMBER.matcher(cell);
      if (cell.length() > CELL_CHARS_MAX || !number.matches()) {
        texts.add(cell);
      } else if (!MISSING_CODE.matcher(cell).matches()) {
        byRow[i] = Double.parseDouble(number.group(1).replace(',', '.'));
        suffixes.add(number.group(2));
      }
    }
    texts.removeIf(
        cell -> cell.isEmpty() || CellKinds.isMissingWord(cell) || CellKinds.isNumber(cell));
    numbers = Arrays.stream(byRow).filter(Double::isFinite).toArray();
    double[] sorted = Arrays.stream(numbers).sorted().toArray();
    high = sorted.length == 0 ? Double.NaN : sorted[sorted.length * 9 / 10];
    isSteady = sorted.length == 0 || sorted[sorted.length / 2] > 0.9 * high;
    isText = texts.size() > 4 * numbers.length;
    isCompass = isText && texts.stream().allMatch(COMPASS.asMatchPredicate());
    suffix = suffixes.size() == 1 ? suffixes.iterator().next() : "";
  }

  boolean areWhole() {
    return Arrays.stream(numbers).allMatch(value -> value == Math.rint(value));
  }

  /** Only a series of whole numbers is taken for tenths or for a code. */
  boolean fits(UnitScale scale) {
    if (scale.like().equals("Pa") && !isSteady) {
      return false;
    }
    return scale.hasFactor()
        ? scale.range().contains(high) && numbers.length >= SERIES_MIN && areWhole()
        : Double.isNaN(high) || scale.range().contains(high);
  }

  /** Whether the values can be in a column's unit; true if no range is known for it. */
  boolean allows(Column column) {
    List<UnitScale> scales = UnitScale.unscaled(Candidate.like(column), column.unit());
    return scales.isEmpty() || scales.stream().anyMatch(this::fits);
  }

  /** The share of the positive values after which the series falls; NaN if they are too few. */
  double falls() {
    int wet = 0;
    int falls = 0;
    int rises = 0;
    for (int i = 1; i < numbers.length; i++) {
      wet += numbers[i - 1] > 0 ? 1 : 0;
      falls += numbers[i] < numbers[i - 1] ? 1 : 0;
      rises += numbers[i] > numbers[i - 1] ? 1 : 0;
    }
    // The newest row may come first.
    falls = Math.min(falls, rises);
    return wet < SERIES_MIN && falls < 3 ? Double.NaN : (double) falls / wet;
  }

  boolean returnsToZero() {
    return Arrays.stream(numbers).dropWhile(value -> value <= 0).anyMatch(value -> value == 0);
  }
}
