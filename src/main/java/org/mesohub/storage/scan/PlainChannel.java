package org.mesohub.storage.scan;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.EmptyVectors;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;

/** Fills one column of {@link Channels} from its substitutes (see {@link PlainNames}). */
final class PlainChannel {
  /** Result: no column of the row supplies the cell. */
  static final int NONE = -1;

  private final List<Column> answer;
  private final int[] candidates;
  private final Map<Integer, Integer> shown;

  /**
   * @param candidates positions in the answer of the plain columns and their substitutes
   * @param shown for each substitute, the position of the column that is shown in its place: itself
   *     or its flags, {@link #NONE} if it has none
   */
  PlainChannel(List<Column> answer, List<Integer> candidates, Map<Integer, Integer> shown) {
    this.answer = answer;
    this.candidates =
        candidates.stream()
            .sorted((a, b) -> PlainNames.PRECEDENCE.compare(answer.get(a), answer.get(b)))
            .mapToInt(Integer::intValue)
            .toArray();
    this.shown = shown;
  }

  /** The position of the substitute if no other column can supply a value; else {@link #NONE}. */
  int onlySubstitute() {
    return candidates.length == 1 && Integer.valueOf(candidates[0]).equals(shown.get(candidates[0]))
        ? candidates[0]
        : NONE;
  }

  /** The position of the column that supplies the value of a row, or {@link #NONE}. */
  int source(ObservationBatch rows, int row) {
    int missing = NONE;
    for (int candidate : candidates) {
      byte state = rows.columns().get(candidate).states()[row];
      if (state == CellState.ABSENT) {
        continue;
      }
      Column column = answer.get(candidate);
      if (missing != NONE && PlainNames.PRECEDENCE.compare(answer.get(missing), column) < 0) {
        break;
      }
      if (state >= 0) {
        return candidate;
      }
      missing = PlainNames.excludesLater(column, state) ? candidate : missing;
    }
    return missing;
  }

  /**
   * The cells of the plain columns, with those of the substitutes where these supply the value.
   *
   * @param converted a column of the rows in the unit of {@code plain}
   */
  ColumnVector apply(
      ColumnVector plain, ObservationBatch rows, IntFunction<ColumnVector> converted) {
    if (onlySubstitute() != NONE) {
      return converted.apply(onlySubstitute());
    }
    var parts = new HashMap<Integer, ColumnVector>();
    var from = new ColumnVector[rows.rows()];
    int last = NONE;
    ColumnVector part = plain;
    for (int row = 0; row < from.length; row++) {
      int source = source(rows, row);
      if (source != last) {
        last = source;
        Integer position = shown.get(source);
        part =
            position == null
                ? plain
                : parts.computeIfAbsent(
                    position,
                    at ->
                        at == NONE
                            ? EmptyVectors.absent(plain.column(), rows.rows())
                            : converted.apply(at));
      }
      from[row] = part;
    }
    return plain instanceof ColumnVector.Texts
        ? texts(plain.column(), from)
        : decimals(plain.column(), from);
  }

  private static ColumnVector decimals(Column column, ColumnVector[] from) {
    var states = new byte[from.length];
    var unscaled = new long[from.length];
    for (int row = 0; row < from.length; row++) {
      states[row] = from[row].states()[row];
      unscaled[row] = ((ColumnVector.Decimals) from[row]).unscaled()[row];
    }
    return new ColumnVector.Decimals(column, from.length, states, unscaled);
  }

  private static ColumnVector texts(Column column, ColumnVector[] from) {
    var states = new byte[from.length];
    var codes = new int[from.length];
    var dictionary = new LinkedHashMap<String, Integer>();
    for (int row = 0; row < from.length; row++) {
      var texts = (ColumnVector.Texts) from[row];
      states[row] = texts.states()[row];
      if (texts.isPresent(row)) {
        String text = texts.dictionary()[texts.codes()[row]];
        codes[row] = dictionary.computeIfAbsent(text, added -> dictionary.size());
      }
    }
    return new ColumnVector.Texts(
        column, from.length, states, codes, dictionary.keySet().toArray(String[]::new));
  }
}
