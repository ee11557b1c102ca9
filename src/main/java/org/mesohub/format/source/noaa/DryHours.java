package org.mesohub.format.source.noaa;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.observation.Column;
import org.mesohub.observation.DryReports;
import org.mesohub.observation.PlainNames;

/**
 * The archives give many stations no amount for a dry hour. The METAR text in the remarks is then
 * the only evidence that the gauge worked, and is stored.
 */
public final class DryHours {
  private static final Column REPORT = Column.text("raw_report");
  private static final Pattern METAR =
      Pattern.compile("(?:SPECI )?\\b[A-Z][A-Z0-9]{3} [0-9]{6}Z [^=;]*");

  private DryHours() {}

  /** Null for a column other than the remarks. It must run after the other decoders. */
  public static @Nullable Decoder decoder(Table table, int index) {
    if (!table.name(index).matches("(?i)REM|remarks")) {
      return null;
    }
    return Decoder.of(
        REPORT,
        (row, out) -> {
          if (!out.has(PlainNames.PRECIPITATION, NoaaColumns.HOUR)) {
            Matcher report = METAR.matcher(row.cell(index));
            if (report.find() && DryReports.isDry(report.group())) {
              out.text(REPORT, report.group().strip(), Flags.NONE);
            }
          }
        });
  }
}
