package org.mesohub.weather.statistics.time;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * The texts of recently used dates. All stations of a result share them, so each is written and
 * hashed once. Thread-safe.
 */
final class DateLabels {
  /** Eleven years of consecutive dates, in about 300 kB. */
  private static final int SLOTS = 4_096;

  private record Label(long epochDay, String text) {}

  /** Needs no lock: a label is immutable, and a lost one is made again. */
  private static final @Nullable Label[] RECENT = new Label[SLOTS];

  private DateLabels() {}

  /** As in {@code 2018-03-16}. */
  static String of(long epochDay) {
    int slot = Math.floorMod(epochDay, SLOTS);
    Label label = RECENT[slot];
    if (label == null || label.epochDay != epochDay) {
      label = new Label(epochDay, LocalDate.ofEpochDay(epochDay).toString());
      RECENT[slot] = label;
    }
    return label.text;
  }
}
