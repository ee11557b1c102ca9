package org.mesohub.statistics.precipitation;

import org.mesohub.Internal;

/** Receives amounts of precipitation in time order. */
public interface Amounts {
  /** Stands for a trace: more than nothing, and less than any measurement. */
  double TRACE = Double.MIN_NORMAL;

  /** What fell after {@code start} and up to {@code end}, in microseconds since 1970. */
  void add(long start, long end, double millimetres);

  /** The same as {@link #add} for each amount of a run that is not empty. */
  @Internal
  default void addRun(RegularRun run) {
    for (int i = run.from(); i < run.to(); i++) {
      run.emit(i, this);
    }
  }
}
