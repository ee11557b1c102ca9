package org.mesohub.weather.statistics.series;

import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.RegularRun;

/** Takes a station's amounts, which come in time order and do not overlap. */
interface AmountSink {
  /** Takes a measured amount of a kind of report. */
  void add(long start, long end, double millimetres, int kind);

  /** The same for each amount of a run. */
  void add(RegularRun amounts, int kind);

  /** Takes any amount. */
  void add(Amount amount);

  /**
   * Passes on an amount, in parts if it {@link Amount#isDivisible}.
   *
   * @param boundAfter the next time at which it is divided
   */
  static void divide(Amount amount, LongUnaryOperator boundAfter, Consumer<Amount> parts) {
    long start = amount.start();
    while (amount.isDivisible()) {
      long bound = boundAfter.applyAsLong(start + Amount.EDGE);
      if (bound >= amount.end() - Amount.EDGE) {
        break;
      }
      parts.accept(amount.part(start, bound));
      start = bound;
    }
    parts.accept(start == amount.start() ? amount : amount.part(start, amount.end()));
  }
}
