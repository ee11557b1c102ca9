package org.mesohub.storage.scan.oracle;

import java.util.Comparator;

/** What identifies a row. Times are microseconds since 1970. */
public record Key(Station station, long time) {
  /** The order of results. */
  static final Comparator<Key> ORDER =
      Comparator.<Key>comparingLong(key -> Math.floorDiv(key.time, Span.DAY))
          .thenComparing(key -> key.station.network())
          .thenComparing(key -> key.station.id())
          .thenComparingLong(Key::time);
}
