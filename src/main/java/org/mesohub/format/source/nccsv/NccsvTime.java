package org.mesohub.format.source.nccsv;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.time.CfTimeUnits;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.PatternTimeSyntax;
import org.mesohub.format.table.time.TimeSyntax;
import org.mesohub.format.table.time.ZoneNames;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;

/** Rewrites the cells of the time variable, which follow a pattern or count units, as ISO 8601. */
final class NccsvTime {
  private static final long SECOND = 1_000_000;

  private final NccsvVariable variable;
  private final @Nullable TimeSyntax syntax;
  private final ClockTime parsed = new ClockTime();
  private final @Nullable CfTimeUnits cfUnits;
  private final boolean isUtc;

  /** The zone of times without an offset: UTC unless the file names another. */
  final ZoneId zone;

  /**
   * @param hasGivenFormat whether the sender's time format replaces the file's pattern
   */
  NccsvTime(NccsvVariable variable, boolean hasGivenFormat, int yearMax) {
    this.variable = variable;
    String units = variable.text("units");
    boolean counts = units.contains(" since ");
    // The table reader knows ISO 8601 in any precision, whatever the pattern says.
    boolean needsPattern = units.matches("(?s).*(yy|uu).*") && !units.startsWith("yyyy-MM-dd'T'");
    this.syntax = needsPattern && !hasGivenFormat ? PatternTimeSyntax.of(units, yearMax) : null;
    this.cfUnits =
        counts ? CfTimeUnits.parse(units, variable.text("calendar"), this::unsupported) : null;
    try {
      String name = variable.text("time_zone");
      this.zone = counts || name.isEmpty() ? ZoneOffset.UTC : ZoneId.of(name);
    } catch (DateTimeException e) {
      throw unsupported("time_zone");
    }
    this.isUtc = zone.normalized().equals(ZoneOffset.UTC);
  }

  boolean isUtc() {
    return isUtc;
  }

  private FormatException unsupported(String attribute) {
    return new FormatException(
        "the NCCSV variable %s has the unsupported %s %s; write its times as yyyy-MM-dd'T'HH:mm:ssZ"
            .formatted(
                FieldText.quote(variable.name),
                attribute,
                FieldText.quote(variable.text(attribute))));
  }

  /** The time of a decoded cell as the table reader knows it; null if it is none. */
  @Nullable String rewrite(String cell) {
    if (cfUnits != null) {
      BigDecimal count = variable.number(cell);
      return count == null ? null : counted(count, cfUnits);
    }
    if (syntax == null) {
      return cell;
    }
    byte[] b = cell.getBytes(StandardCharsets.UTF_8);
    if (b.length == 0 || !syntax.parse(b, 0, b.length, parsed)) {
      return null;
    }
    if (parsed.offsetSeconds == ClockTime.NO_OFFSET) {
      return Timestamps.format(parsed.shownMicros).replace("Z", "");
    }
    return parsed.offsetSeconds == ZoneNames.AMBIGUOUS
        ? null
        : Timestamps.format(parsed.shownMicros - parsed.offsetSeconds * SECOND);
  }

  /** Fractions of minutes, hours and days are rounded to the millisecond. */
  private static @Nullable String counted(BigDecimal count, CfTimeUnits units) {
    BigDecimal micros =
        count
            .multiply(BigDecimal.valueOf(units.microsPerUnit()))
            .setScale(units.microsPerUnit() > SECOND ? -3 : 0, RoundingMode.HALF_EVEN)
            .add(BigDecimal.valueOf(units.originMicros()));
    boolean fits = micros.toBigInteger().bitLength() < Long.SIZE;
    return fits && TimeRange.ALL.contains(micros.longValue())
        ? Timestamps.format(micros.longValue())
        : null;
  }
}
