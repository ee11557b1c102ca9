package org.mesohub.node.upkeep;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.access.Audit;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.SharedRows;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces retention by observation date: drops from the catalogue the days that ended before the
 * retention period, with all versions of their rows. Their chunks become garbage. Later puts to
 * such a day are dropped by the next pass. Days whose rows still await replication to other
 * clusters stay. Blocks; for one background thread.
 */
final class RetentionEnforcer {
  private static final Logger LOG = LoggerFactory.getLogger(RetentionEnforcer.class);

  /** Days and runs of one entry: it names each of them in some 50 bytes. */
  private static final int RUNS_MAX = 4_096;

  private final CatalogueLog catalogue;
  private final @Nullable Duration kept;
  private final LongSupplier clockMicros;
  private final BiPredicate<Day, DayEntry> owed;
  private boolean waiting;

  /**
   * @param kept how long rows stay, from the end of their UTC day; null for always
   * @param owed whether somebody has not got a day's rows yet that gets them from here
   */
  RetentionEnforcer(
      CatalogueLog catalogue,
      @Nullable Duration kept,
      LongSupplier clockMicros,
      BiPredicate<Day, DayEntry> owed) {
    this.owed = owed;
    this.catalogue = catalogue;
    this.kept = kept;
    this.clockMicros = clockMicros;
  }

  /**
   * Takes away what is too old now; gives whether there was any.
   *
   * @param dropped counts the days that go
   */
  boolean drop(LongAdder dropped) {
    boolean any = false;
    CompactionPlan.@Nullable Task task = next();
    while (task != null) {
      CatalogueState state = catalogue.state();
      Entry.Builder expiry = SharedRows.expiry(state, task.inputs().lastKey());
      if ((expiry != null && !catalogue.propose(expiry).hasDone())
          || !state.days().keySet().containsAll(task.inputs().keySet())
          || !catalogue.propose(RunReplacement.removal(state, task)).hasDone()) {
        break; // changed meanwhile: the next look sees it
      }
      any = true;
      dropped.add(task.inputs().size());
      audit(state, task.inputs().keySet());
      task = next();
    }
    return any;
  }

  private static void audit(CatalogueState before, Set<Day> days) {
    long rows =
        before.days().entrySet().stream()
            .filter(day -> days.contains(day.getKey()))
            .mapToLong(day -> day.getValue().rows())
            .sum();
    Audit.record(
        "retention",
        Audit.SYSTEM,
        "",
        "OK",
        Map.of(
            "firstDay",
            Collections.min(days),
            "lastDay",
            Collections.max(days),
            "days",
            days.size(),
            "rows",
            rows));
  }

  private CompactionPlan.@Nullable Task next() {
    if (kept == null) {
      return null;
    }
    CatalogueState state = catalogue.state();
    // The later of two clocks that disagree must not decide what is gone for good.
    long now = Math.min(clockMicros.getAsLong(), state.timeMicros());
    long endedBefore = now - kept.toSeconds() * 1_000_000;
    TreeMap<Day, List<RunRef>> inputs = new TreeMap<>();
    int runs = 0;
    int left = 0;
    for (Map.Entry<Day, DayEntry> e : state.days().entrySet()) {
      runs += 1 + e.getValue().runs().size();
      if (e.getKey().endMicros() > endedBefore || (runs > RUNS_MAX && !inputs.isEmpty())) {
        break;
      }
      if (owed.test(e.getKey(), e.getValue())) {
        left++;
      } else {
        inputs.put(e.getKey(), new ArrayList<>(e.getValue().runs()));
      }
    }
    if (left > 0 && !waiting) {
      LOG.info("retention is postponed for these days until their rows are replicated: {}", left);
    }
    waiting = left > 0;
    return inputs.isEmpty() ? null : new CompactionPlan.Task(inputs);
  }
}
