package org.mesohub.query.result;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Verdict;
import org.mesohub.query.Quality;

/**
 * Quality control of single values: a range check against the variable dictionary, and the quality
 * flags of their source.
 */
public final class ValueChecks {
  private static final int OUT_OF_RANGE = 1;
  private static final int REFUSED_BY_SOURCE = 2;
  private static final String[] WORDS = {"", "range", "source", "range,source"};

  private ValueChecks() {}

  /** Per row what a value failed, as bits; null when none did. */
  private static byte @Nullable [] failures(
      Function<Column, @Nullable ColumnVector> others,
      IntFunction<StationKey> stations,
      ColumnVector cells,
      int rows) {
    Column column = cells.column();
    var failures = new byte[rows];
    boolean any = false;
    ValueRange range = VariableDictionary.range(column).orElse(null);
    if (range != null) {
      for (int row = 0; row < rows; row++) {
        if (cells.isPresent(row) && !range.contains(value(cells, row))) {
          failures[row] = OUT_OF_RANGE;
          any = true;
        }
      }
    }
    if (others.apply(VariableDictionary.flags(column)) instanceof ColumnVector.Texts flags) {
      var verdicts = new Verdict[flags.dictionary().length];
      var atSynoptic = new Verdict[verdicts.length];
      for (int row = 0; row < rows; row++) {
        if (!flags.isPresent(row) || !cells.isPresent(row)) {
          continue;
        }
        int code = flags.codes()[row];
        if (verdicts[code] == null) {
          verdicts[code] = Verdict.of(flags.dictionary()[code], false);
          atSynoptic[code] = Verdict.of(flags.dictionary()[code], true);
        }
        Verdict verdict =
            verdicts[code] != atSynoptic[code] && Verdict.isSynoptic(stations.apply(row).network())
                ? atSynoptic[code]
                : verdicts[code];
        if (verdict == Verdict.FAILED) {
          failures[row] |= REFUSED_BY_SOURCE;
          any = true;
        }
      }
    }
    return any ? failures : null;
  }

  private static double value(ColumnVector cells, int row) {
    return cells instanceof ColumnVector.Decimals decimals
        ? Decimal.toDouble(decimals.unscaled()[row], decimals.states()[row])
        : ((ColumnVector.Floats) cells).values()[row];
  }

  /**
   * The cells, those that failed missing, as in a network that is not Synoptic's.
   *
   * @param others the other columns of the same rows
   */
  public static ColumnVector removed(
      Function<Column, @Nullable ColumnVector> others, ColumnVector cells, int rows) {
    return removed(others, row -> new StationKey("", ""), cells, rows);
  }

  /** The cells of one of the columns of some rows, those that failed missing. */
  public static ColumnVector removed(ColumnarRows all, ColumnVector cells, int rows) {
    return removed(all::column, all::stationAt, cells, rows);
  }

  /** As {@link #removed(ColumnarRows, ColumnVector, int)}, for cells at {@link Hits#picks}. */
  static ColumnVector removedOfPicked(Hits hits, ColumnVector cells, int rows) {
    return removed(hits::picked, pickedStations(hits), cells, rows);
  }

  private static IntFunction<StationKey> pickedStations(Hits hits) {
    int[] picks = hits.picks();
    return row -> hits.stationAt(picks == null ? row : picks[row]);
  }

  private static ColumnVector removed(
      Function<Column, @Nullable ColumnVector> others,
      IntFunction<StationKey> stations,
      ColumnVector cells,
      int rows) {
    byte[] failures =
        cells instanceof ColumnVector.Texts ? null : failures(others, stations, cells, rows);
    if (failures == null) {
      return cells;
    }
    byte[] states = Arrays.copyOf(cells.states(), rows);
    for (int row = 0; row < rows; row++) {
      if (failures[row] != 0) {
        states[row] = CellState.MISSING;
      }
    }
    return cells instanceof ColumnVector.Decimals decimals
        ? new ColumnVector.Decimals(cells.column(), rows, states, decimals.unscaled())
        : new ColumnVector.Floats(
            cells.column(), rows, states, ((ColumnVector.Floats) cells).values());
  }

  /**
   * The cells of {@link Quality#FAILED_CHECKS}; null when nothing failed.
   *
   * @param columns of the answer, whose labels are told
   * @param sources stored columns of each
   */
  static @Nullable ColumnVector marks(
      Hits hits, List<Column> columns, List<List<Column>> sources, int rows) {
    String[] texts = new String[rows];
    boolean any = false;
    for (int i = 0; i < columns.size(); i++) {
      for (Column source : sources.get(i)) {
        ColumnVector cells = source.kind() == ValueKind.TEXT ? null : hits.picked(source);
        byte[] failures =
            cells == null ? null : failures(hits::picked, pickedStations(hits), cells, rows);
        if (failures != null) {
          any = true;
          String label = VariableDictionary.label(columns.get(i));
          for (int row = 0; row < rows; row++) {
            if (failures[row] != 0) {
              String text = label + ":" + WORDS[failures[row]];
              texts[row] = texts[row] == null ? text : texts[row] + " " + text;
            }
          }
        }
      }
    }
    return any ? vector(texts, rows) : null;
  }

  private static ColumnVector vector(String[] texts, int rows) {
    var states = new byte[rows];
    var codes = new int[rows];
    Map<String, Integer> dictionary = new HashMap<>();
    for (int row = 0; row < rows; row++) {
      if (texts[row] == null) {
        states[row] = CellState.ABSENT;
      } else {
        codes[row] = dictionary.computeIfAbsent(texts[row], text -> dictionary.size());
      }
    }
    var words = new String[dictionary.size()];
    dictionary.forEach((text, code) -> words[code] = text);
    return new ColumnVector.Texts(Quality.FAILED_CHECKS, rows, states, codes, words);
  }
}
