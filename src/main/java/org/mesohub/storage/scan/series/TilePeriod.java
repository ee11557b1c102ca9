package org.mesohub.storage.scan.series;

import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.support.hash.Sha256;

/**
 * Consecutive days that share tile files.
 *
 * @param range from the first to the last day with rows
 * @param files null until they are built
 */
record TilePeriod(TimeRange range, Set<String> networks, @Nullable TileSet files) {
  boolean overlaps(TimeRange other) {
    return !range.intersect(other).isEmpty();
  }

  TilePeriod plus(TilePeriod later) {
    var all = new HashSet<>(networks);
    all.addAll(later.networks);
    return new TilePeriod(range.span(later.range), all, files == null ? null : later.files);
  }

  static String nameOf(Column column) {
    return hash(
        column.variable(),
        column.level(),
        column.sensor(),
        column.intervalSeconds(),
        column.unit(),
        column.kind());
  }

  /** 128 bits, in hexadecimal. */
  static String hash(Object... parts) {
    var text = new StringBuilder();
    for (Object part : parts) {
      text.append(part.toString().length()).append(' ').append(part);
    }
    byte[] hash = Sha256.of(text.toString());
    return HexFormat.of().formatHex(hash, 0, 16);
  }

  /** The days that a range touches. */
  static int days(TimeRange range) {
    return range.isEmpty() ? 0 : range.lastDay().epochDay() - range.firstDay().epochDay() + 1;
  }
}
