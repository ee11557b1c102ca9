package org.mesohub.storage.scan.tile;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;

class TileBlockTest {
  private static Tile encode(long[] digits, byte[] states, int[] sources) {
    var rows = new Transposer(1, 0);
    rows.add(List.of(new StationKey("1", "A")), new int[digits.length], digits.length);
    rows.set(0, digits, states, sources);
    return rows.encode(0, ValueKind.DECIMAL, digits.length);
  }

  /** Fixed, trimmed or arbitrary spellings, and numbers too large to scale. */
  private static BigDecimal number(int style, Random random) {
    var number = BigDecimal.valueOf(random.nextInt(400) - 200, 2);
    return switch (style) {
      case 0 -> number;
      case 1 -> number.setScale(Math.max(0, number.stripTrailingZeros().scale()));
      case 2 -> number.movePointRight(random.nextInt(3));
      default ->
          BigDecimal.valueOf(random.nextLong(2 * (long) 1e17) - (long) 1e17, random.nextInt(19));
    };
  }

  @Test
  void everySpellingRoundTrips() {
    for (int seed = 0; seed < 1_000; seed++) {
      var random = new Random(seed);
      int rows = 1 + random.nextInt(150);
      var digits = new long[rows];
      var states = new byte[rows];
      var sources = new int[rows];
      for (int row = 0; row < rows; row++) {
        BigDecimal number = number(seed % 4, random);
        int kind = row == 0 || seed % 3 == 0 ? 9 : random.nextInt(12);
        digits[row] = kind < 3 ? 0 : number.unscaledValue().longValueExact();
        states[row] =
            kind < 2
                ? (kind == 0 ? CellState.ABSENT : CellState.MISSING)
                : (byte) CellState.of(kind == 2, digits[row], number.scale());
        sources[row] = seed % 5 == 0 ? row / 7 % 3 - 1 : TileBlock.ROW_SOURCE;
      }
      check(encode(digits, states, sources), digits, states, sources, seed);
    }
  }

  private static void check(Tile tile, long[] digits, byte[] states, int[] sources, int seed) {
    TileBlock block = tile.decode(0);
    double min = Double.POSITIVE_INFINITY;
    double max = Double.NEGATIVE_INFINITY;
    var actual = new StringBuilder();
    var expected = new StringBuilder();
    for (int row = 0, run = 0; row < digits.length; row++) {
      run += block.runEnd(run) == row ? 1 : 0;
      actual.append(List.of(block.values()[row], block.state(row), block.source(row)));
      actual.append(List.of(block.values()[row], block.runState(run), block.runSource(run)));
      expected.append(List.of(digits[row], states[row], sources[row]).toString().repeat(2));
      if (states[row] >= 0) {
        var value = BigDecimal.valueOf(digits[row], CellState.scale(states[row]));
        min = Math.min(min, value.doubleValue());
        max = Math.max(max, value.doubleValue());
        int scale = block.scale() < 0 ? value.scale() : block.scale();
        actual.append(block.scaled()[row]);
        expected.append(value.setScale(scale).unscaledValue());
      }
    }
    var copied = new byte[states.length];
    tile.decode(0).states(0, copied.length, copied, 0);
    assertThat(actual).as("seed %d", seed).hasToString(expected.toString());
    assertThat(copied).as("seed %d", seed).isEqualTo(states);
    int from = seed % 7 < 4 ? 0 : seed % digits.length;
    int to = seed % 11 < 5 ? digits.length : from + 1 + seed % (digits.length - from);
    var numbers = new long[to - from + 2];
    var spelled = new byte[numbers.length];
    tile.decode(0).copy(from, to, numbers, spelled, 2);
    assertThat(numbers).startsWith(0, 0).endsWith(Arrays.copyOfRange(digits, from, to));
    assertThat(spelled).startsWith(0, 0).endsWith(Arrays.copyOfRange(states, from, to));
    assertThat(List.of(tile.min(0), tile.max(0))).containsExactly((float) min, (float) max);
  }

  @Test
  void aBlockIsConstantOnlyWithOneNumberAndSpelling() {
    assertThat(encode(new long[] {5, 5}, new byte[] {1, 1}, null).decode(0).isConstant()).isTrue();
    assertThat(encode(new long[] {5, 6}, new byte[] {1, 1}, null).decode(0).isConstant()).isFalse();
    assertThat(encode(new long[] {5, 50}, new byte[] {0, 1}, null).decode(0).isConstant())
        .isFalse();
  }

  @Test
  void droppedTrailingZerosCostNoSpace() {
    long[] fixed = new Random(1).longs(1_000, 8_800, 8_830).toArray();
    long[] trimmed = Arrays.stream(fixed).map(one -> one % 10 == 0 ? one / 10 : one).toArray();
    var fixedStates = new byte[fixed.length];
    var trimmedStates = new byte[fixed.length];
    for (int row = 0; row < fixed.length; row++) {
      fixedStates[row] = 1;
      trimmedStates[row] = (byte) (fixed[row] == trimmed[row] ? 1 : 0);
    }

    Tile tile = encode(trimmed, trimmedStates, null);

    assertThat(tile.decode(0).spans()).isOne();
    assertThat(tile.heapBytes()).isEqualTo(encode(fixed, fixedStates, null).heapBytes());
  }
}
