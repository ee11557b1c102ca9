package org.mesohub.storage.scan.aggregate;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;

/**
 * The count and exact sum of each group's decimals. A sum is a long at the largest scale seen; what
 * would overflow it is carried in a {@link BigDecimal}. If the column is given, a {@link Trace}
 * adds nothing to an amount, and a sum of only traces and zeros is a trace. Not thread-safe.
 */
public final class Sums {
  private static final int GROUP_BYTES = 2 * Long.BYTES + 1;
  private static final int CARRY_BYTES = 160;
  private static final long DIGITS_MAX = Decimal.pow10(CellState.SCALE_MAX) - 1;

  /** Two numbers of so many bits add up without overflow. */
  private static final int SMALL_BITS = 62;

  /** The low bits of a state distinguish this many. */
  private static final int STATES = 64;

  /** What a cell counts that has more decimals than the sum. */
  private static final long TOO_FINE = 1L << Integer.SIZE;

  /**
   * By the scale of a sum: for each state what its digits are multiplied by, then what it counts.
   */
  private static final long[][] BY_STATE = new long[CellState.SCALE_MAX + 1][2 * STATES];

  static {
    for (int scale = 0; scale < BY_STATE.length; scale++) {
      for (int state = 0; state < CellState.END; state++) {
        int own = CellState.scale(state);
        BY_STATE[scale][state] = own > scale ? 0 : Decimal.pow10(scale - own);
        BY_STATE[scale][STATES + state] = own > scale ? TOO_FINE : 1;
      }
    }
  }

  private final Map<Integer, BigDecimal> carries = new HashMap<>();
  private final IntFunction<@Nullable Trace> traceOfGroup;
  private long[] counts;
  private long[] sums;
  private byte[] scales;

  public Sums() {
    this(0, group -> null);
  }

  private Sums(int groups, IntFunction<@Nullable Trace> traceOfGroup) {
    this.traceOfGroup = traceOfGroup;
    counts = new long[groups];
    sums = new long[groups];
    scales = new byte[groups];
  }

  /** For the values of a column, if they have one, with room for some groups. */
  public static Sums of(@Nullable Column column, int groups) {
    Trace trace = Trace.of(column);
    return new Sums(groups, group -> trace);
  }

  /** With one group for each column. */
  @Internal
  public static Sums perColumn(List<Column> columns) {
    return new Sums(columns.size(), group -> Trace.of(columns.get(group)));
  }

  /**
   * Adds the values of rows {@code from} to {@code to - 1}.
   *
   * @param states as {@link CellState}
   */
  public void add(int group, byte[] states, long[] unscaled, int from, int to) {
    reserve(group);
    Trace trace = traceOfGroup.apply(group);
    if (from == to || addSmall(group, trace, states, unscaled, from, to)) {
      return;
    }
    for (int row = from; row < to; row++) {
      if (states[row] >= 0) {
        counts[group]++;
        if (trace == null || unscaled[row] != 0) {
          addTerm(group, trace, unscaled[row], CellState.scale(states[row]));
        }
      }
    }
  }

  /**
   * Adds a run without a branch per row.
   *
   * @return false, with nothing added, if the sum might overflow or a value might be a trace
   */
  private boolean addSmall(
      int group, @Nullable Trace trace, byte[] states, long[] unscaled, int from, int to) {
    int scale = Math.max(scales[group], states[from] < 0 ? 0 : CellState.scale(states[from]));
    long sum = 0;
    long magnitudes = 0;
    long count = to - from;
    if (states[from] == scale && RunBounds.end(states, from, to) == to) {
      for (int row = from; row < to; row++) {
        sum += unscaled[row];
        magnitudes |= Math.abs(unscaled[row]);
      }
    } else {
      do {
        scale = count < TOO_FINE ? scale : finestScale(states, from, to);
        long[] table = BY_STATE[scale];
        sum = 0;
        count = 0;
        for (int row = from; row < to; row++) {
          int at = states[row] & (STATES - 1);
          sum += unscaled[row] * table[at];
          count += table[STATES + at];
          magnitudes |= Math.abs(unscaled[row]);
        }
      } while (count >= TOO_FINE);
    }
    long rescale = Decimal.pow10(scale - scales[group]);
    if ((trace != null && scale >= Trace.CODE.scale())
        || bits(magnitudes) + bits(Decimal.pow10(scale)) + bits(count) > SMALL_BITS
        || bits(Math.abs(sums[group])) + bits(rescale) > SMALL_BITS) {
      return false;
    }
    sums[group] = sums[group] * rescale + sum;
    scales[group] = (byte) scale;
    counts[group] += count;
    return true;
  }

  private static int finestScale(byte[] states, int from, int to) {
    int scale = 0;
    for (int row = from; row < to; row++) {
      scale = Math.max(scale, states[row] < 0 ? 0 : CellState.scale(states[row]));
    }
    return scale;
  }

  private static int bits(long magnitude) {
    return Long.SIZE - Long.numberOfLeadingZeros(magnitude);
  }

  /**
   * The same for rows that are partial sums.
   *
   * @param values per row, how many values it is the sum of; 0 for the rest of a sum that took
   *     several rows
   */
  public void add(int group, byte[] states, long[] unscaled, long[] values, int from, int to) {
    long count = count(group);
    for (int row = from; row < to; row++) {
      count += values[row];
    }
    add(group, states, unscaled, from, to);
    counts[group] = count;
  }

  /** Adds a value or a partial sum, either of which may be a trace. */
  private void addTerm(int group, @Nullable Trace trace, long unscaled, int scale) {
    if (trace != null && trace.matches(unscaled, scale)) {
      if (sums[group] == 0) {
        add(group, trace.code().unscaled(), trace.code().scale());
      }
      return;
    }
    if (trace != null && unscaled != 0 && trace.matches(sums[group], scales[group])) {
      sums[group] = 0;
    }
    add(group, unscaled, scale);
  }

  private void add(int group, long unscaled, int scale) {
    if (scale > scales[group]) {
      sums[group] = rescaled(group, sums[group], scales[group], scale);
      scales[group] = (byte) scale;
    }
    long value = rescaled(group, unscaled, scale, scales[group]);
    long next = sums[group] + value;
    if (overflows(sums[group], value, next)) {
      carry(group, BigDecimal.valueOf(sums[group], scales[group]));
      next = value;
    }
    sums[group] = next;
  }

  /** A value at a larger scale; 0 if it does not fit and is carried instead. */
  private long rescaled(int group, long unscaled, int scale, int larger) {
    long factor = Decimal.pow10(larger - scale);
    long product = unscaled * factor;
    if (Math.multiplyHigh(unscaled, factor) == product >> (Long.SIZE - 1)) {
      return product;
    }
    carry(group, BigDecimal.valueOf(unscaled, scale));
    return 0;
  }

  private static boolean overflows(long a, long b, long sum) {
    return ((a ^ sum) & (b ^ sum)) < 0;
  }

  private void carry(int group, BigDecimal value) {
    carries.merge(group, value, BigDecimal::add);
  }

  private void reserve(int group) {
    if (group >= counts.length) {
      int size = Math.max(group + 1, 2 * counts.length);
      counts = Arrays.copyOf(counts, size);
      sums = Arrays.copyOf(sums, size);
      scales = Arrays.copyOf(scales, size);
    }
  }

  /**
   * Adds a partial result of other rows, given as {@link #unscaled}, {@link #scale} and {@link
   * #carried}.
   */
  public void merge(int group, long count, long unscaled, int scale, @Nullable BigDecimal carried) {
    reserve(group);
    counts[group] += count;
    addTerm(group, traceOfGroup.apply(group), unscaled, scale);
    if (carried != null) {
      carry(group, carried);
    }
  }

  /** The digits of an added group's sum, without what is {@link #carried}. */
  public long unscaled(int group) {
    return sums[group];
  }

  /** The scale of {@link #unscaled}. */
  public byte scale(int group) {
    return scales[group];
  }

  /** Whether an added group has a trace and no amount. */
  public boolean isTrace(int group) {
    Trace trace = traceOfGroup.apply(group);
    return trace != null && trace.matches(sums[group], scales[group]);
  }

  /** The part of a sum that overflowed; null for none. */
  public @Nullable BigDecimal carried(int group) {
    return carries.isEmpty() ? null : carries.get(group);
  }

  /** Whether a decimal cell can hold a group's sum. */
  @Internal
  public boolean fitsCell(int group) {
    return count(group) == 0
        || (carried(group) == null && -DIGITS_MAX <= sums[group] && sums[group] <= DIGITS_MAX);
  }

  /** Cells that add up to a group's sum: none without values, and one if it {@link #fitsCell}. */
  @Internal
  public List<Decimal> terms(int group) {
    if (fitsCell(group)) {
      return count(group) == 0 ? List.of() : List.of(new Decimal(sums[group], scales[group]));
    }
    BigDecimal sum = sum(group);
    BigInteger whole = sum.toBigInteger();
    BigDecimal fraction = sum.subtract(new BigDecimal(whole));
    var terms = new ArrayList<Decimal>();
    terms.add(new Decimal(fraction.unscaledValue().longValueExact(), fraction.scale()));
    BigInteger max = BigInteger.valueOf(DIGITS_MAX);
    while (whole.signum() != 0) {
      BigInteger term = whole.min(max).max(max.negate());
      terms.add(new Decimal(term.longValueExact(), 0));
      whole = whole.subtract(term);
    }
    return terms;
  }

  /** Empties all groups. */
  public void clear() {
    Arrays.fill(counts, 0);
    Arrays.fill(sums, 0);
    carries.clear();
  }

  public long count(int group) {
    return group < counts.length ? counts[group] : 0;
  }

  /** Zero for a group without values. */
  public BigDecimal sum(int group) {
    if (group >= counts.length || (counts[group] == 0 && sums[group] == 0 && carries.isEmpty())) {
      return BigDecimal.ZERO;
    }
    BigDecimal sum = BigDecimal.valueOf(sums[group], scales[group]);
    BigDecimal carry = carried(group);
    return carry == null ? sum : sum.add(carry);
  }

  /** The mean of a group that has values, rounded once. */
  public BigDecimal mean(int group, MathContext digits) {
    return sum(group).divide(BigDecimal.valueOf(count(group)), digits);
  }

  /** Heap in use. */
  public long bytes() {
    return (long) GROUP_BYTES * counts.length + (long) CARRY_BYTES * carries.size();
  }
}
