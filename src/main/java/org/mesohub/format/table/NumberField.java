package org.mesohub.format.table;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReadOption;
import org.mesohub.format.read.Sentinels;
import org.mesohub.format.table.evidence.ColumnReading;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.text.CsvFields;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * A column of numbers. An empty cell is absent. Declared codes, words such as NaN, and impossible
 * values that look like codes are missing. Other impossible values are stored with a warning. Its
 * options must be set before the first value.
 */
public final class NumberField implements FieldReader {

  private static final Pattern BRACKETED = Pattern.compile("\\([0-9][0-9.,]*\\)");

  /** A number that may be too large or too small for a decimal. */
  private static final Pattern FLOAT =
      Pattern.compile(
          "[-+]?(?:[0-9]++(?:\\.[0-9]*+)?[eE][-+]?[0-9]++|(?=.{19})[0-9]++(?:\\.[0-9]*+)?)");

  /** The end of an extreme such as {@code 73 °F at 7:42 AM}. */
  private static final Pattern TIME_OF_EXTREME =
      Pattern.compile("(?i) at [0-9]{1,2}:[0-9]{2}(?: ?[ap]m)?$");

  private static final int WORD_CHARS_MAX = 64;

  /** Two numbers of this many digits, and as many decimals, have an exact product. */
  private static final int SHORT_DIGITS = 9;

  private static final long SHORT_END = 1_000_000_000;

  private final TableContext context;
  private final NumberSyntax numbers;
  private final String heading;
  private final int index;
  private final Column column;
  private final int slot;
  private final Sentinels sentinels;
  private final @Nullable ValueRange possible;
  private MissingCodes ownCodes = new MissingCodes(List.of());
  private MissingCodes tableCodes;
  private @Nullable BigDecimal factor;
  private long factorDigits;
  private MissingCodes traceCodes = ownCodes;
  private MissingCodes zeroCodes = ownCodes;
  private @Nullable Boolean bracketsNegate;
  private boolean verbatim;
  private Predicate<String> isAbsent = word -> false;
  TableEvidence.@Nullable Watch watch;

  /** Shows the language of compass points; null for English. */
  @Nullable Table sample;

  private @Nullable Map<String, String> points;

  /** The values from here to {@link #plainMax} are possible and no code; NaN until it is needed. */
  private double plainMin = Double.NaN;

  private double plainMax;

  private final Tally codes = new Tally();
  private final Tally impossible = new Tally();
  private final Tally possibleCodes = new Tally();

  /** How often something happened, and the first value to which it did. */
  private static final class Tally {
    long count;
    String first = "";

    void add(long unscaled, int state) {
      if (count++ == 0) {
        first = new Decimal(unscaled, state).toString();
      }
    }
  }

  /**
   * @param index position in the rows; unused if the caller passes the numbers to {@link #store}
   */
  public NumberField(TableContext context, String heading, int index, Column column) {
    this.context = context;
    this.numbers = context.numbers();
    this.heading = heading.substring(0, Math.min(heading.length(), 2 * WORD_CHARS_MAX));
    this.index = index;
    this.column = column;
    this.slot = context.cells.slot(column);
    this.sentinels = Sentinels.of(column);
    this.possible = VariableDictionary.range(column).orElse(null);
    this.tableCodes = new MissingCodes(context.settings().missing());
    context.sink().applied(ReadOption.DECIMAL);
  }

  /** The field of a table's column, whose sample shows the decimal mark. */
  public static NumberField of(Table table, int index, Column column) {
    table.context().numbers().observe(table.values(index));
    return new NumberField(table.context(), table.name(index), index, column);
  }

  /** Sets the column's own missing codes, which replace the numbers among the table's. */
  public NumberField missing(List<String> columnCodes) {
    List<String> words = new ArrayList<>(context.settings().missing());
    words.removeIf(CellKinds::isNumber);
    ownCodes = new MissingCodes(columnCodes);
    tableCodes = new MissingCodes(words);
    return this;
  }

  /** Sets the column's own missing codes, in addition to the table's. */
  public NumberField alsoMissing(List<String> columnCodes) {
    ownCodes = new MissingCodes(columnCodes);
    return this;
  }

  /** Multiplies each value, after the comparison with missing codes. */
  public NumberField scale(BigDecimal by) {
    factor = by;
    boolean isShort =
        by.precision() <= SHORT_DIGITS && by.scale() >= 0 && by.scale() <= SHORT_DIGITS;
    factorDigits = isShort ? by.unscaledValue().longValueExact() : 0;
    return this;
  }

  /** Sets the numbers that stand for a trace, and for zero. */
  public NumberField codes(List<String> traces, List<String> zeros) {
    traceCodes = new MissingCodes(traces);
    zeroCodes = new MissingCodes(zeros);
    return this;
  }

  ColumnReading reading(String reference, boolean isStated) {
    return new ColumnReading(
        heading, reference, column, factor == null ? BigDecimal.ONE : factor, isStated);
  }

  /** Writes a trace; returns false if the variable has none. */
  public boolean writeTrace(CellWriter out) {
    BigDecimal trace = NumberWords.number(column, "T");
    if (trace != null) {
      int state = numbers.of(trace);
      put(numbers.unscaled, state, out);
    }
    return trace != null;
  }

  /** For Mesohub's own CSV: only -9999 is a code, null is absent, and any value is possible. */
  public NumberField verbatim() {
    verbatim = true;
    return this;
  }

  /**
   * Sets the words for a missing value that store nothing, in a table that writes NaN for every
   * cell without a value.
   */
  public NumberField absent(Predicate<String> words) {
    isAbsent = words;
    return this;
  }

  @Override
  public void read(TableRow row, CellWriter out) {
    CsvFields fields = row.fields();
    int from = fields.start(index);
    int to = fields.end(index);
    if (from < to) {
      int state = numbers.parsePlain(fields.bytes(), from, to);
      if (state >= 0) {
        store(numbers.unscaled, state, out);
      } else {
        write(fields.string(index), out);
      }
    }
  }

  private void write(String cell, CellWriter out) {
    String text = cell.replace('\u00A0', ' ').replace('\u202F', ' ').strip();
    if (text.isEmpty() || (verbatim && TextField.isNull(text))) {
      return;
    }
    if (ownCodes.hasWord(text)
        || (tableCodes.hasWord(text) && !CellKinds.isNumber(text))
        || CellKinds.isMissingWord(text)) {
      if (!isAbsent.test(text)) {
        out.missing(slot);
      }
      return;
    }
    if (column.kind() == ValueKind.FLOAT32 && FLOAT.matcher(text).matches()) {
      float value = Float.parseFloat(text);
      if (Float.isFinite(value)) {
        out.float32(slot, value);
        return;
      }
    }
    if (text.contains(" at ") && column.variable().matches(".*(imum|gust)")) {
      text = TIME_OF_EXTREME.matcher(text).replaceFirst("");
    }
    if (text.charAt(0) == '(' && BRACKETED.matcher(text).matches()) {
      if (bracketsNegate == null) {
        bracketsNegate = detectNegatingBrackets();
      }
      if (!bracketsNegate) {
        out.reject(
            heading
                + " "
                + FieldText.quote(text)
                + " may be negative or an estimate; write it without brackets");
        return;
      }
      text = "-" + text.substring(1, text.length() - 1);
    }
    int state = numbers.parse(text, possible, column.unit());
    if (state >= 0) {
      store(numbers.unscaled, state, out);
      return;
    }
    BigDecimal meant =
        text.length() > WORD_CHARS_MAX ? null : NumberWords.number(column, inEnglish(text));
    if (meant != null) {
      state = numbers.of(meant);
      put(numbers.unscaled, state, out);
    } else if (NumberWords.isNoDirection(column, text)) {
      out.missing(slot);
    } else {
      out.reject(heading + " " + FieldText.quote(text) + " " + numbers.fault);
    }
  }

  /**
   * Spreadsheets bracket negative numbers, and yearbooks estimates. The former needs a column that
   * can be negative, has no minus sign, and approaches zero or is bracketed throughout.
   */
  private boolean detectNegatingBrackets() {
    if (sample == null || possible == null) {
      return false;
    }
    List<String> cells = sample.rows().stream().map(row -> row.cell(index)).toList();
    var sizes = new DoubleSummaryStatistics();
    for (String cell : cells) {
      int state = numbers.parse(cell.replace("(", "").replace(")", ""), possible);
      if (state >= 0) {
        sizes.accept(Decimal.toDouble(numbers.unscaled, state));
      }
    }
    boolean negate =
        sizes.getMin() >= 0
            && possible.contains(-sizes.getMax())
            && (4 * sizes.getMin() <= sizes.getMax()
                || cells.stream().noneMatch(CellKinds::isNumber));
    if (negate) {
      sample.warn(
          "%s has numbers in brackets, which were read as negative; if they are estimates, remove the brackets and put the file again"
              .formatted(FieldText.quote(heading)));
    }
    return negate;
  }

  private String inEnglish(String word) {
    if (points == null) {
      points =
          sample == null || !NumberWords.isDirection(column)
              ? Map.of()
              : NumberWords.points(sample.rows().stream().map(row -> row.cell(index)));
    }
    return points.getOrDefault(word.toUpperCase(Locale.ROOT), word);
  }

  /** Writes a number, unless it is a code for a missing value. */
  public void store(long unscaled, int state, CellWriter out) {
    double value = Decimal.toDouble(unscaled, state);
    if (value >= plainMin && value <= plainMax) {
      out.decimal(slot, unscaled, state);
      if (watch != null) {
        watch.add(value);
      }
    } else {
      storeChecked(unscaled, state, value, out);
    }
  }

  /** Finds a range of values that are stored as they are. It is empty where all are converted. */
  private void findPlainRange() {
    ValueRange range =
        possible == null || verbatim
            ? new ValueRange(-Double.MAX_VALUE, Double.MAX_VALUE)
            : possible;
    plainMin = Math.max(Math.nextUp(Sentinels.HIGHEST), range.min());
    plainMax = range.max();
    if (factor != null || column.kind() != ValueKind.DECIMAL) {
      plainMax = Double.NEGATIVE_INFINITY;
    }
    for (MissingCodes declared : List.of(traceCodes, zeroCodes, ownCodes, tableCodes)) {
      declared.numbers().forEach(this::excludeFromPlain);
    }
  }

  private void excludeFromPlain(double code) {
    if (code >= plainMin && code <= plainMax) {
      plainMin = code <= 0 ? Math.nextUp(code) : plainMin;
      plainMax = code > 0 ? Math.nextDown(code) : plainMax;
    }
  }

  private void storeChecked(long unscaled, int state, double value, CellWriter out) {
    if (Double.isNaN(plainMin)) {
      findPlainRange();
    }
    if (verbatim && unscaled >= 0 && tableCodes.isEmpty()) {
      put(unscaled, state, out);
      return;
    }
    if (traceCodes.hasNumber(value) && writeTrace(out)) {
      return;
    }
    if (zeroCodes.hasNumber(value)) {
      put(0, 0, out);
    } else if (ownCodes.hasNumber(value)) {
      out.missing(slot);
    } else if (tableCodes.hasNumber(value)) {
      if (factor == null && possible != null && possible.contains(value)) {
        possibleCodes.add(unscaled, state);
      }
      out.missing(slot);
    } else if (verbatim
        ? Sentinels.isMesoWestMissing(unscaled, state)
        : sentinels.isMissing(value)) {
      out.missing(slot);
    } else if (factor != null) {
      storeScaled(unscaled, state, factor, out);
    } else if (verbatim || possible == null || possible.contains(value)) {
      put(unscaled, state, out);
    } else {
      storeImpossible(unscaled, state, unscaled, state, out);
    }
  }

  private void storeScaled(long unscaled, int state, BigDecimal by, CellWriter out) {
    if (factorDigits != 0 && Math.abs(unscaled) < SHORT_END && state <= SHORT_DIGITS) {
      long product = unscaled * factorDigits;
      int scale = state + by.scale();
      if (possible == null || possible.contains(Decimal.toDouble(product, scale))) {
        put(product, scale, out);
        return;
      }
    }
    BigDecimal raw = BigDecimal.valueOf(unscaled, CellState.scale(state));
    int scaled = numbers.of(raw.multiply(by));
    if (scaled < 0) {
      out.reject(heading + " '" + raw.toPlainString() + "' " + numbers.fault);
    } else if (possible == null || possible.contains(Decimal.toDouble(numbers.unscaled, scaled))) {
      put(numbers.unscaled, scaled, out);
    } else {
      storeImpossible(unscaled, state, numbers.unscaled, scaled, out);
    }
  }

  private void storeImpossible(
      long written, int writtenState, long unscaled, int state, CellWriter out) {
    if (MissingCodes.looksLikeCode(written, CellState.scale(writtenState))) {
      codes.add(written, writtenState);
      out.missing(slot);
    } else {
      impossible.add(unscaled, state);
      put(unscaled, state, out);
    }
  }

  private void put(long unscaled, int state, CellWriter out) {
    if (watch != null) {
      watch.add(Decimal.toDouble(unscaled, state));
    }
    if (column.kind() == ValueKind.DECIMAL) {
      out.decimal(slot, unscaled, state);
    } else {
      out.float32(slot, Float.parseFloat(new Decimal(unscaled, state).toString()));
    }
  }

  @Override
  public void finish() {
    String usual = VariableDictionary.variable(column.variable()).map(Variable::unit).orElse("");
    if (!usual.isEmpty() && !Units.convertible(column.unit(), usual)) {
      context.warn(
          PutCode.UNKNOWN_UNIT_STORED.of(
              heading,
              column.unit(),
              new Argument.Variable(column.variable()),
              new Argument.Unit(usual)));
    }
    warn(codes, Notice.warning("impossible, and taken for a missing-value code"));
    warn(impossible, PutCode.VALUES_IMPOSSIBLE.of(ColumnNames.argument(column)));
    warn(
        possibleCodes,
        Notice.warning(
            "possible, but declared missing for all columns: use 'missing COLUMN : CODE' in the mapping"));
  }

  private void warn(Tally tally, Notice finding) {
    if (tally.count > 0) {
      String values =
          tally.count == 1
              ? tally.first + " is"
              : tally.count + " values such as " + tally.first + " are";
      context.warn(PutCode.VALUES_OF_COLUMN.of(heading, values, finding));
    }
  }
}
