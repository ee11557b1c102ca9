package org.mesohub.weather.statistics.precipitation;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.weather.statistics.time.Micros;

/** Passes amounts on, or holds them back while an {@link Excursion} may prove them false. */
final class HeldAmounts implements Amounts {
  /** Beyond this many runs, dry steps of up to an hour are kept as if they were of equal length. */
  private static final int EXACT_MAX = 1_024;

  private static final int ENTRY_BYTES = 56;

  /** Adjacent steps of equal length, each with the same amount. */
  private record Run(long start, long end, int steps, double millimetres) {
    long bound(int step) {
      long length = end - start;
      return start + length / steps * step + length % steps * step / steps;
    }
  }

  private final Amounts out;
  private final List<Run> runs = new ArrayList<>(0);
  private final List<Doubt> doubts = new ArrayList<>(0);
  private boolean holds;

  HeldAmounts(Amounts out) {
    this.out = out;
  }

  /** Holds back what follows. */
  void hold() {
    holds = true;
  }

  /** Passes on what is held, and what follows. */
  void release() {
    doubts.forEach(out::doubt);
    for (Run run : runs) {
      for (int step = 0; step < run.steps; step++) {
        out.add(run.bound(step), run.bound(step + 1), run.millimetres);
      }
    }
    discard();
  }

  /** Drops what is held, and passes on what follows. */
  void discard() {
    runs.clear();
    doubts.clear();
    holds = false;
  }

  @Override
  public void add(long start, long end, double millimetres) {
    int last = runs.size() - 1;
    if (!holds) {
      out.add(start, end, millimetres);
    } else if (last >= 0 && millimetres == 0 && continues(runs.get(last), start, end)) {
      runs.set(last, new Run(runs.get(last).start, end, runs.get(last).steps + 1, 0));
    } else {
      runs.add(new Run(start, end, 1, millimetres));
    }
  }

  private boolean continues(Run run, long start, long end) {
    long step = (run.end - run.start) / run.steps;
    return run.millimetres == 0
        && run.end == start
        && (end - start == step
            || (runs.size() > EXACT_MAX && Math.max(step, end - start) <= Micros.HOUR));
  }

  @Override
  public void doubt(Doubt doubt) {
    if (holds) {
      doubts.add(doubt);
    } else {
      out.doubt(doubt);
    }
  }

  @Override
  public boolean isConfirmed(long time) {
    return out.isConfirmed(time);
  }

  long bytes() {
    return (long) ENTRY_BYTES * (runs.size() + doubts.size());
  }
}
