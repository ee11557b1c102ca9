package org.mesohub.weather.statistics.precipitation;

/**
 * Drops an amount that may repeat part of the one before. An overlap that was dry repeats nothing.
 */
final class OverlapFilter implements Amounts {
  private final long tolerance;
  private final Amounts out;
  private long lastEnd = Long.MIN_VALUE;
  private long wetEnd = Long.MIN_VALUE;

  /**
   * @param tolerance the overlap that jitter of the time stamps explains
   */
  OverlapFilter(long tolerance, Amounts out) {
    this.tolerance = tolerance;
    this.out = out;
  }

  @Override
  public void add(long start, long end, double millimetres) {
    pass(start, end, millimetres, false);
  }

  @Override
  public void addRolling(long start, long end, double millimetres) {
    pass(start, end, millimetres, true);
  }

  @Override
  public void doubt(Doubt doubt) {
    out.doubt(doubt);
  }

  private void pass(long start, long end, double millimetres, boolean rolls) {
    boolean wet = millimetres > TRACE;
    if (end <= lastEnd || (wet && start + tolerance < wetEnd)) {
      return;
    }
    long from = start - tolerance <= lastEnd ? lastEnd : start;
    if (rolls) {
      out.addRolling(from, end, millimetres);
    } else {
      out.add(from, end, millimetres);
    }
    lastEnd = end;
    wetEnd = wet ? end : wetEnd;
  }

  @Override
  public void addRun(RegularRun run) {
    if (run.first() - run.step() != lastEnd) {
      Amounts.super.addRun(run);
      return;
    }
    out.addRun(run);
    lastEnd = run.time(run.to() - 1);
    for (int i = run.to() - 1; i >= run.from(); i--) {
      if (run.millimetres()[i] > TRACE) {
        wetEnd = run.time(i);
        break;
      }
    }
  }
}
