package org.mesohub.format.source.noaa;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.observation.Column;
import org.mesohub.observation.DryReports;
import org.mesohub.observation.PlainNames;

/**
 * The archives give many stations no amount for a dry hour. The METAR or SYNOP in the remarks is
 * then the only evidence that the gauge worked, and is stored.
 */
public final class DryHours {
  private static final Column REPORT = Column.text("raw_report");
  private static final Pattern METAR =
      Pattern.compile("(?:SPECI )?\\b[A-Z][A-Z0-9]{3} [0-9]{6}Z [^=;]*");

  private static final Pattern SYNOP = Pattern.compile("SYN[0-9]{3}((?:AAXX )?[0-9/ ]+)");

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
            Matcher synop = SYNOP.matcher(row.cell(index));
            if (synop.find() && DryReports.drySynopStation(synop.group(1)) >= 0) {
              out.text(REPORT, synop.group(1).strip(), Flags.NONE);
            }
          }
        });
  }
}
