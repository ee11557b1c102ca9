package org.mesohub.weather.statistics.precipitation;

import org.mesohub.weather.statistics.time.Micros;

/**
 * Hourly amounts. In a METAR the amount grows until the routine report and then restarts, so
 * special reports repeat part of it; other stations report a rolling hour. Both are read at one
 * minute of each hour, which is found for each day because stations change it.
 */
final class HourlyCycles implements ReportDecoder {
  /** How late a routine report may be. */
  private static final long LATE = 5 * Micros.MINUTE;

  /** How much the time between hourly reports may vary. */
  private static final long DRIFT = 10 * Micros.MINUTE;

  private static final int HOURS = 24;

  private final boolean isDeclared;
  private final Amounts out;
  private final PassedReports passed = new PassedReports();
  private final ReportQueue reports = new ReportQueue();
  private RoutineMinute routine = new RoutineMinute();
  private long lastTime = Long.MIN_VALUE;
  private long dayEnd = Long.MIN_VALUE;

  /**
   * @param isDeclared whether they are declared to roll
   */
  HourlyCycles(boolean isDeclared, Amounts out) {
    this.isDeclared = isDeclared;
    this.out = new OverlapFilter(LATE, out);
  }

  @Override
  public void add(long time, double millimetres) {
    if (time > dayEnd) {
      // What a shorter read would not see must not decide the minute.
      boolean resumes =
          reports.size() > 0 && time - reports.time(reports.size() - 1) > Reports.WINDOW;
      if (reports.size() > 0 && time - reports.time(0) > Micros.DAY / 2) {
        emit(time);
      }
      routine = resumes ? new RoutineMinute() : routine;
      dayEnd = time + Math.floorMod(-time, Micros.DAY);
    }
    reports.add(time, millimetres);
  }

  /** Takes whole days, once the first report of a day is the only one that waits. */
  @Override
  public int addSteady(RegularRun run) {
    int days = run.size() / HOURS;
    if (days == 0
        || run.step() != Micros.HOUR
        || reports.size() != 1
        || lastTime != reports.time(0) - Micros.HOUR
        || lastTime > dayEnd - Micros.DAY) {
      return 0;
    }
    int last = run.from() + days * HOURS - 1;
    routine.learnDays(run.first(), days);
    out.add(lastTime, reports.time(0), reports.value(0));
    out.addRun(run.slice(run.from(), last));
    reports.remove(1);
    reports.add(run.time(last), run.millimetres()[last]);
    lastTime = run.time(last - 1);
    dayEnd += days * Micros.DAY;
    return days * HOURS;
  }

  @Override
  public void finish() {
    if (reports.size() > 0) {
      emit(Long.MAX_VALUE);
    }
  }

  /** Emits the cycles that a report at {@code next} cannot belong to. */
  private void emit(long next) {
    routine.learn(reports);
    for (emitAlone(next); reports.size() > 0; emitAlone(next)) {
      long due = routine.due(reports.time(0));
      if (isLate(0, due - Micros.HOUR)) {
        due -= Micros.HOUR;
      }
      if (due + LATE >= next) {
        return;
      }
      int count = 1;
      while (count < reports.size()
          && (routine.due(reports.time(count)) == due || isLate(count, due))) {
        count++;
      }
      emitCycle(due, count);
    }
  }

  /** Emits the oldest reports while each is the only one of its hour, whatever its minute. */
  private void emitAlone(long next) {
    int size = reports.size();
    int count = 0;
    long before = lastTime;
    for (long time = size == 0 ? next : reports.time(0); count < size; count++) {
      long after = count + 1 < size ? reports.time(count + 1) : next;
      if (before < time - Micros.HOUR - DRIFT
          || before > time - Micros.HOUR + DRIFT
          || after < time + Micros.HOUR - DRIFT) {
        break;
      }
      out.add(before, time, reports.value(count));
      before = time;
      time = after;
    }
    lastTime = before;
    reports.remove(count);
  }

  /** Whether a report stands in for the missing routine report just before it. */
  private boolean isLate(int index, long due) {
    long time = reports.time(index);
    long before = index == 0 ? lastTime : reports.time(index - 1);
    return time > due
        && time - due <= LATE
        && before + LATE < due
        && (index == 0 || reports.value(index) >= reports.value(index - 1));
  }

  private void emitCycle(long due, int count) {
    lastTime = reports.time(count - 1);
    double amount = reports.value(count - 1);
    // Observers correct the routine report, and not the special ones before it.
    boolean closed = amount > 0 && lastTime >= due;
    for (int i = 0; routine.hasSpecials() && !closed && i < count; i++) {
      amount = Math.max(amount, reports.value(i));
    }
    // In rain, a late report after special ones may belong to the next cycle.
    long end =
        lastTime > due && count > 1 && amount > Amounts.TRACE && routine.hasSpecials()
            ? reports.time(count - 2)
            : lastTime;
    long start = (routine.restarts() ? due : lastTime) - Micros.HOUR;
    for (int i = 0; i < count - 1; i++) {
      passed.add(reports.value(i));
    }
    if (!isDeclared && !routine.restarts() && passed.contradict(start, amount)) {
      out.doubt(new Doubt(start, end, passed.sum(), Doubt.Cause.OVERLAP, false));
    }
    passed.restart(lastTime, amount);
    if (count > 1 && !routine.hasSpecials()) {
      out.addRolling(start, end, amount);
    } else {
      out.add(start, end, amount);
    }
    reports.remove(count);
  }

  @Override
  public long bytes() {
    return reports.bytes() + RoutineMinute.BYTES;
  }
}
