package org.mesohub.storage.scan.derived;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;

/**
 * The held values of one station at the start of each UTC day, as texts. A stored block has those
 * with which its days were made, and a read compares them with its own.
 */
final class HeldHistory {
  /** Stands for no value so far. */
  static final String NONE = "none";

  /** Stands for a value that was replaced before the read, and so does not matter to it. */
  static final String ANY = "any";

  /** Both margins of stored days, since a read may have passed their start. */
  private static final long KEPT_MICROS =
      (DaySummaries.DAYS_BEFORE + DaySummaries.DAYS_AFTER + 1) * Day.MICROS;

  /** By the name of a quantity, each value from the first midnight at which it holds. */
  private final Map<String, NavigableMap<Long, String>> values = new TreeMap<>();

  private final boolean keepsAll;

  /**
   * @param keepsAll otherwise it forgets what no later block can ask for
   */
  HeldHistory(boolean keepsAll) {
    this.keepsAll = keepsAll;
  }

  void put(String quantity, long midnight, String value) {
    NavigableMap<Long, String> own = values.computeIfAbsent(quantity, absent -> new TreeMap<>());
    if (!value.equals(at(quantity, midnight))) {
      own.put(midnight, value);
    }
    Long needed = keepsAll || own.size() < 2 ? null : own.floorKey(midnight - KEPT_MICROS);
    if (needed != null) {
      own.headMap(needed).clear();
    }
  }

  /** Null if that is not known. */
  @Nullable String at(String quantity, long time) {
    Map.Entry<Long, String> entry =
        values.getOrDefault(quantity, Collections.emptyNavigableMap()).floorEntry(time);
    return entry == null ? null : entry.getValue();
  }

  /** Whether some stored histories had its values at a midnight, and lack none that it has. */
  boolean agrees(List<HeldHistory> stored, long midnight) {
    for (String quantity : values.keySet()) {
      String own = at(quantity, midnight);
      List<HeldHistory> others =
          stored.stream().filter(one -> one.values.containsKey(quantity)).toList();
      if (others.isEmpty()
          ? !NONE.equals(at(quantity, Long.MAX_VALUE))
          : !ANY.equals(own)
              && others.stream()
                  .anyMatch(one -> own == null || !own.equals(one.at(quantity, midnight)))) {
        return false;
      }
    }
    return true;
  }

  /** Takes the values of some days from a stored history, which {@link #agrees} at their start. */
  void take(HeldHistory stored, TimeRange days) {
    stored.values.forEach((quantity, changes) -> {
      NavigableMap<Long, String> own = values.get(quantity);
      if (own != null) {
        own.clear();
        own.put(days.fromMicros(), Objects.requireNonNull(stored.at(quantity, days.fromMicros())));
        changes
            .subMap(days.fromMicros(), false, days.toMicros(), true)
            .forEach((midnight, value) -> put(quantity, midnight, value));
      }
    });
  }

  /** A column of times for each quantity; the texts are its name and then its values. */
  DayBlock block() {
    return DayBlock.of(
        values.entrySet().stream()
            .flatMap(
                one -> Stream.concat(Stream.of(one.getKey()), one.getValue().values().stream()))
            .toList(),
        values.values().stream()
            .map(one -> one.keySet().stream().mapToLong(time -> time).toArray())
            .toArray(long[][]::new));
  }

  static HeldHistory of(DayBlock block) {
    var history = new HeldHistory(true);
    Iterator<String> texts = block.texts().iterator();
    for (long[] times : block.columns()) {
      var own = new TreeMap<Long, String>();
      history.values.put(texts.next(), own);
      for (long time : times) {
        own.put(time, texts.next());
      }
    }
    return history;
  }
}
