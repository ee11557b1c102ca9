package org.mesohub.node.upkeep;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.mesohub.observation.Day;

/**
 * Days of which something is lost or corrupt. They are left alone for an hour, in which it may be
 * repaired: a chunk of many days would else be read and complained about all the time.
 */
final class DamagedDays {
  private static final long LEFT_ALONE_NANOS = TimeUnit.HOURS.toNanos(1);

  private final LongSupplier clockNanos;
  private final Set<Day> days = new HashSet<>();
  private long sinceNanos;

  DamagedDays(LongSupplier clockNanos) {
    this.clockNanos = clockNanos;
  }

  void add(Set<Day> damaged) {
    if (days.isEmpty()) {
      sinceNanos = clockNanos.getAsLong();
    }
    days.addAll(damaged);
  }

  boolean contains(Day day) {
    return days.contains(day);
  }

  /** Tries them again from now on. */
  void forget() {
    days.clear();
  }

  /** The tasks without these days. */
  List<CompactionPlan.Task> spare(List<CompactionPlan.Task> tasks) {
    if (clockNanos.getAsLong() - sinceNanos >= LEFT_ALONE_NANOS) {
      forget();
    }
    if (days.isEmpty()) {
      return tasks;
    }
    var left = new ArrayList<CompactionPlan.Task>();
    for (CompactionPlan.Task task : tasks) {
      var inputs = new TreeMap<>(task.inputs());
      inputs.keySet().removeAll(days);
      if (!inputs.isEmpty()) {
        left.add(new CompactionPlan.Task(inputs));
      }
    }
    return left;
  }
}
