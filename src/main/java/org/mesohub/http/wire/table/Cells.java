package org.mesohub.http.wire.table;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Timestamps;

/** The cells of a column. Arrays are shared and not to be changed. */
public sealed interface Cells {
  /** Whether a cell has a value. */
  boolean has(int row);

  /** The value as a number: of times seconds since 1970; NaN for a missing one and for texts. */
  double number(int row);

  /** The value as text, empty when it is missing. */
  String text(int row);

  /** Cells at some positions. */
  Cells gather(int[] rows, int count);

  /** An empty text is a missing one. */
  static Cells texts(int rows, IntFunction<String> value) {
    var codes = new int[rows];
    var runs = new ArrayList<String>();
    String last = "";
    int code = -1;
    for (int row = 0; row < codes.length; row++) {
      String text = value.apply(row);
      if (!text.equals(last)) {
        last = text;
        code = text.isEmpty() ? -1 : runs.size();
        runs.add(text);
      }
      codes[row] = code;
    }
    return new Texts(codes, runs.toArray(String[]::new));
  }

  /** To six decimal places, and small ones to twelve; NaN is a missing one. */
  static Cells numbers(int rows, IntToDoubleFunction value) {
    var states = new byte[rows];
    var unscaled = new long[rows];
    for (int row = 0; row < states.length; row++) {
      double number = value.applyAsDouble(row);
      int scale = Math.abs(number) < 1e-3 ? 12 : 6;
      while (Math.abs(number) >= 1e8
          && scale > 0
          && Math.abs(number) * Decimal.pow10(scale) >= 1e15) {
        scale--;
      }
      states[row] = Math.abs(number) < 1e18 ? (byte) scale : CellState.MISSING;
      unscaled[row] = Math.round(number * Decimal.pow10(scale));
    }
    return new Numbers(states, unscaled);
  }

  /**
   * Numbers as decimals.
   *
   * @param states as {@link CellState}
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Numbers(byte[] states, long[] unscaled) implements Cells {
    @Override
    public boolean has(int row) {
      return states[row] >= 0;
    }

    @Override
    public double number(int row) {
      return states[row] < 0 ? Double.NaN : Decimal.toDouble(unscaled[row], states[row]);
    }

    /** As writers spell it. */
    @Override
    public String text(int row) {
      if (states[row] < 0) {
        return "";
      }
      var spelled = new byte[CellText.BYTES_MAX];
      return new String(
          spelled, 0, CellText.write(this, row, spelled, 0), StandardCharsets.US_ASCII);
    }

    @Override
    public Cells gather(int[] rows, int count) {
      var pickedStates = new byte[count];
      var picked = new long[count];
      for (int i = 0; i < count; i++) {
        pickedStates[i] = states[rows[i]];
        picked[i] = unscaled[rows[i]];
      }
      return new Numbers(pickedStates, picked);
    }
  }

  /** Instants, microseconds since 1970. */
  @SuppressWarnings("ArrayRecordComponent")
  record Times(long[] micros) implements Cells {
    /** Stands for no time. */
    public static final long MISSING = Long.MIN_VALUE;

    @Override
    public boolean has(int row) {
      return micros[row] != MISSING;
    }

    @Override
    public double number(int row) {
      return has(row) ? micros[row] / 1e6 : Double.NaN;
    }

    @Override
    public String text(int row) {
      return has(row) ? Timestamps.format(micros[row]) : "";
    }

    @Override
    public Cells gather(int[] rows, int count) {
      var picked = new long[count];
      for (int i = 0; i < count; i++) {
        picked[i] = micros[rows[i]];
      }
      return new Times(picked);
    }
  }

  /** Texts by dictionary, which writers encode once. */
  final class Texts implements Cells {
    final int[] codes;
    final String[] dictionary;
    private byte @Nullable [] @Nullable [] encoded;

    /**
     * @param codes index into the dictionary, -1 for a missing one
     */
    public Texts(int[] codes, String[] dictionary) {
      this.codes = codes;
      this.dictionary = dictionary;
    }

    @Override
    public boolean has(int row) {
      return codes[row] >= 0;
    }

    @Override
    public double number(int row) {
      return Double.NaN;
    }

    @Override
    public String text(int row) {
      return codes[row] < 0 ? "" : dictionary[codes[row]];
    }

    /** The same cells with other texts. */
    public Texts map(UnaryOperator<String> change) {
      return new Texts(codes, Arrays.stream(dictionary).map(change).toArray(String[]::new));
    }

    /** A text as bytes; the same function must be given every time. */
    byte[] encoded(int row, Function<String, byte[]> encode) {
      byte @Nullable [] @Nullable [] made = encoded;
      if (made == null) {
        made = new byte[dictionary.length][];
        encoded = made;
      }
      int code = codes[row];
      byte[] bytes = made[code];
      if (bytes == null) {
        // networks: a dictionary of stations has each as often as stations
        boolean again = code > 0 && dictionary[code].equals(dictionary[code - 1]);
        bytes = again ? made[code - 1] : null;
        bytes = bytes == null ? encode.apply(dictionary[code]) : bytes;
        made[code] = bytes;
      }
      return bytes;
    }

    @Override
    public Cells gather(int[] rows, int count) {
      var picked = new int[count];
      for (int i = 0; i < count; i++) {
        picked[i] = codes[rows[i]];
      }
      return new Texts(picked, dictionary);
    }
  }
}
