package org.mesohub.format.source.noaa;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReadOption;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.NumberSyntax;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * Runs the decoders of an archive and writes their values. Archives have several reports of one
 * station and time in consecutive rows. Of these, a later report only fills the gaps of the earlier
 * ones, or replaces a value of a lower {@link Rank}.
 */
public final class ReportWriter implements FieldReader {
  private enum Rank {
    MISSING,
    FAILED,
    SUMMARY,
    OBSERVED
  }

  /** A stored column, and what the current time has in it. */
  private final class Target {
    final Column column;
    final int slot;
    final @Nullable NumberField numbers;
    int flagSlot = -1;
    long writtenAt = -1;
    Rank rank = Rank.MISSING;
    boolean hasFlag;

    Target(Column column) {
      this.column = column;
      this.slot = cells.slot(column);
      this.numbers =
          column.kind() == ValueKind.TEXT
              ? null
              : new NumberField(context, ColumnNames.describe(column), -1, column)
                  .missing(List.of());
    }

    boolean takes(Rank offered) {
      if (writtenAt == time && offered.compareTo(rank) <= 0) {
        return false;
      }
      hasFlag &= writtenAt == time;
      writtenAt = time;
      rank = offered;
      return true;
    }

    void flag(String flag) {
      if (!flag.isEmpty()) {
        flagSlot = flagSlot < 0 ? cells.slot(VariableDictionary.flags(column)) : flagSlot;
        cells.text(flagSlot, "a quality code", flag);
      } else if (hasFlag) {
        cells.missing(flagSlot);
      }
      hasFlag = !flag.isEmpty();
    }
  }

  private final Table table;
  private final TableContext context;
  private final CellWriter cells;
  private final int[] keyIndexes;
  private final byte[][] key;
  private final List<Decoder> decoders;
  private final Function<Column, @Nullable Column> stored;
  private final Map<Column, @Nullable Target> targets = new HashMap<>();
  private final List<Target> inOrder = new ArrayList<>();
  private final Map<String, Long> counts = new LinkedHashMap<>();

  /** Counts the runs of rows with one station and time. */
  private long time;

  private long rowNumber;
  private long skyTime = -1;
  private long skyRow = -1;
  private boolean isSummary;

  /**
   * @param keyIndexes the columns of station and time; none if no time is repeated
   * @param stored the column in which the values of a decoder's column are stored; null for none
   */
  public ReportWriter(
      Table table,
      int[] keyIndexes,
      List<Decoder> decoders,
      Function<Column, @Nullable Column> stored) {
    this.table = table;
    this.context = table.context();
    this.cells = context.cells();
    this.keyIndexes = keyIndexes;
    this.key = new byte[keyIndexes.length][0];
    this.decoders = decoders;
    this.stored = stored;
    context.sink().applied(ReadOption.DECIMAL);
  }

  @Override
  public void read(TableRow row, CellWriter out) {
    boolean isRepeated = keyIndexes.length > 0;
    for (int i = 0; i < keyIndexes.length; i++) {
      if (keyIndexes[i] < row.count() && !row.fields().is(keyIndexes[i], key[i])) {
        key[i] = row.fields().string(keyIndexes[i]).getBytes(StandardCharsets.UTF_8);
        isRepeated = false;
      }
    }
    time += isRepeated ? 0 : 1;
    rowNumber++;
    for (int i = 0; i < decoders.size(); i++) {
      isSummary = false;
      decoders.get(i).reader().accept(row, this);
    }
  }

  /** Declares that the current decoder's values summarize a day, and yield to observations. */
  void summary() {
    isSummary = true;
  }

  /** Whether the current row may write cloud layers; those of two reports must not be mixed. */
  boolean claimSky() {
    if (skyTime != time) {
      skyTime = time;
      skyRow = rowNumber;
    }
    return skyRow == rowNumber;
  }

  /** The number in the text of a column's cell; null if it is none, or is rejected. */
  @Nullable Decimal parse(int index, String text) {
    if (text.isEmpty() || (!Character.isDigit(text.charAt(text.length() - 1)) && isMissing(text))) {
      return null;
    }
    NumberSyntax numbers = context.numbers();
    byte[] b = text.getBytes(StandardCharsets.UTF_8);
    int plain = numbers.parsePlain(b, 0, b.length);
    int state = plain < 0 ? numbers.parse(text, null) : plain;
    if (state < 0) {
      reject(index, text, numbers.fault);
      return null;
    }
    return new Decimal(numbers.unscaled, state);
  }

  static boolean isMissing(String text) {
    return text.equals("MM") || CellKinds.isMissingWord(text);
  }

  void reject(int index, String text, String fault) {
    cells.reject(table.name(index) + " " + FieldText.quote(text) + " " + fault);
  }

  /** Counts values for a warning, which is their number followed by the finding. */
  void count(String finding) {
    counts.merge(finding, 1L, Long::sum);
  }

  void number(Column column, Decimal value, String flag) {
    Target target = target(column);
    if (target != null && target.numbers != null && target.takes(rank(flag))) {
      target.numbers.store(value.unscaled(), value.state(), cells);
      target.flag(flag);
    }
  }

  void text(Column column, String value, String flag) {
    Target target = value.isEmpty() ? null : target(column);
    if (target != null && target.takes(rank(flag))) {
      cells.text(target.slot, column.variable(), value);
      target.flag(flag);
    }
  }

  /** Whether the current time has a value of a variable over an interval. */
  boolean has(String variable, int intervalSeconds) {
    for (Target target : inOrder) {
      if (target.writtenAt == time
          && target.column.intervalSeconds() == intervalSeconds
          && target.column.variable().equals(variable)) {
        return true;
      }
    }
    return false;
  }

  void missing(Column column) {
    Target target = target(column);
    if (target != null && target.takes(Rank.MISSING)) {
      cells.missing(target.slot);
    }
  }

  private Rank rank(String flag) {
    if (Flags.isFailed(flag)) {
      return Rank.FAILED;
    }
    return isSummary ? Rank.SUMMARY : Rank.OBSERVED;
  }

  private @Nullable Target target(Column column) {
    Target target = targets.get(column);
    if (target == null && !targets.containsKey(column)) {
      Column storedColumn = stored.apply(column);
      if (storedColumn != null) {
        target = new Target(storedColumn);
        inOrder.add(target);
      }
      targets.put(column, target);
    }
    return target;
  }

  @Override
  public void finish() {
    for (Target target : inOrder) {
      if (target.numbers != null) {
        target.numbers.finish();
      }
    }
    counts.forEach((finding, count) -> context.warn(count + " " + finding));
  }
}
