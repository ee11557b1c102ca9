package org.mesohub.format;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.Function;
import org.mesohub.observation.Column;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.VariableDictionary;

/**
 * How a writer names columns, and the zone in which it shows times.
 *
 * @param writesMissing whether JSON has null for a missing cell, which it otherwise leaves out
 */
public record RowStyle(Function<Column, String> headings, ZoneId zone, boolean writesMissing) {
  public static final RowStyle DEFAULT = new RowStyle(VariableDictionary::label, ZoneOffset.UTC);

  public RowStyle(Function<Column, String> headings, ZoneId zone) {
    this(headings, zone, true);
  }

  /**
   * For a read that removes failed values. Their cells are missing, and a put of null would replace
   * the stored values.
   */
  public RowStyle withoutMissing() {
    return new RowStyle(headings, zone, false);
  }

  public String heading(Column column) {
    return headings.apply(column);
  }

  public boolean isUtc() {
    return zone.equals(ZoneOffset.UTC);
  }

  /** ISO 8601 with the zone's offset at that instant. */
  public String time(long micros) {
    var text = new byte[Timestamps.BYTES_MAX];
    return new String(text, 0, writeTime(text, 0, micros), StandardCharsets.US_ASCII);
  }

  /** Writes {@link #time} into room for {@link Timestamps#BYTES_MAX}; returns its end. */
  int writeTime(byte[] out, int pos, long micros) {
    if (isUtc()) {
      return Timestamps.writeIso(out, pos, micros);
    }
    ZoneOffset offset =
        zone.getRules().getOffset(Instant.ofEpochSecond(Math.floorDiv(micros, 1_000_000)));
    int end = Timestamps.writeIso(out, pos, micros + offset.getTotalSeconds() * 1_000_000L);
    // The offset replaces the Z.
    return RowWriter.put(out, end - 1, offset.getId().getBytes(StandardCharsets.US_ASCII));
  }
}
