package org.mesohub.weather.statistics.precipitation;

import org.mesohub.Internal;

/**
 * Reports at a constant step, or the amounts of one step each that end at their times. Receivers
 * must not keep the array.
 *
 * @param first the time of the value at {@code from}, in microseconds since 1970
 * @param to the position after the last value
 */
@Internal
@SuppressWarnings("ArrayRecordComponent")
public record RegularRun(long first, long step, double[] millimetres, int from, int to) {
  public long time(int index) {
    return first + (index - from) * step;
  }

  public int size() {
    return to - from;
  }

  /** The position of the first value at or after a time; {@code to} if there is none. */
  public int indexAt(long time) {
    return time <= first ? from : from + (int) Math.min(size(), (time - first - 1) / step + 1);
  }

  public RegularRun slice(int start, int end) {
    return new RegularRun(time(start), step, millimetres, start, end);
  }

  /** Passes on the amount at a position. */
  public void emit(int index, Amounts out) {
    out.add(time(index) - step, time(index), millimetres[index]);
  }
}
