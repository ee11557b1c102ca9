package org.mesohub.weather.statistics.precipitation;

import org.mesohub.Internal;

/** Receives amounts of precipitation in time order. */
public interface Amounts {
  /** Stands for a trace: more than nothing, and less than any measurement. */
  double TRACE = Double.MIN_NORMAL;

  /** What fell after {@code start} and up to {@code end}, in microseconds since 1970. */
  void add(long start, long end, double millimetres);

  /** The same for a total that is repeated at shorter steps than its interval. */
  @Internal
  default void addRolling(long start, long end, double millimetres) {
    add(start, end, millimetres);
  }

  /** Takes a step that may be rain or a fault. What counts of it comes as an amount. */
  @Internal
  default void doubt(Doubt doubt) {}

  /**
   * Whether somebody has confirmed the reading of a time, which then counts whatever it looks like.
   */
  @Internal
  default boolean isConfirmed(long time) {
    return false;
  }

  /** The same as {@link #add} for each amount of a run that is not empty. */
  @Internal
  default void addRun(RegularRun run) {
    for (int i = run.from(); i < run.to(); i++) {
      run.emit(i, this);
    }
  }
}
