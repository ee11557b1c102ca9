package org.mesohub.weather.statistics.precipitation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the longest period for which a station reports amounts near a time. It looks only within
 * {@link Reports#WINDOW}, which every request reads, so the range of a request makes no difference.
 * Not thread-safe.
 */
final class NearbyAmounts {
  private static final int HOURS_WITHOUT_AMOUNTS = 24;

  private final List<Watched> layers = new ArrayList<>();

  /** Amounts that end earlier are of no interest. */
  private long floor = Long.MIN_VALUE;

  /** Returns a layer that must be read in place of the given one, which it may read ahead. */
  Reconciliation.Layer watch(Reconciliation.Layer layer) {
    var watched = new Watched(layer.amounts(), layer.hours());
    layers.add(watched);
    return layer.from(watched);
  }

  /** Promises that no later question is about an earlier time. */
  void skipTo(long time) {
    floor = time - Reports.WINDOW;
  }

  int longestHours(long time) {
    skipTo(time);
    return layers.stream()
        .filter(layer -> layer.nextEnd() <= time + Reports.WINDOW)
        .mapToInt(layer -> layer.hours)
        .max()
        .orElse(HOURS_WITHOUT_AMOUNTS);
  }

  private final class Watched implements Supplier<@Nullable Amount> {
    private final Supplier<@Nullable Amount> amounts;
    private final int hours;
    private final Deque<Amount> ahead = new ArrayDeque<>();
    private final Deque<Long> ends = new ArrayDeque<>();
    private boolean hasEnded;

    Watched(Supplier<@Nullable Amount> amounts, int hours) {
      this.amounts = amounts;
      this.hours = hours;
    }

    @Override
    public @Nullable Amount get() {
      if (ahead.isEmpty() && !hasEnded) {
        read();
      }
      return ahead.poll();
    }

    /** The first end of an amount from the floor on. */
    long nextEnd() {
      while (!ends.isEmpty() && ends.getFirst() < floor) {
        ends.removeFirst();
      }
      while (ends.isEmpty() && !hasEnded) {
        read();
      }
      return ends.isEmpty() ? Long.MAX_VALUE : ends.getFirst();
    }

    private void read() {
      Amount amount = amounts.get();
      if (amount == null) {
        hasEnded = true;
        return;
      }
      ahead.add(amount);
      if (amount.end() >= floor) {
        ends.add(amount.end());
      }
    }
  }
}
