package org.mesohub.format.source.metar;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.mesohub.observation.Column;

/** The amounts and extremes in the remarks of a report that a table has beside its own columns. */
public final class PeriodGroups {
  /** Spares most reports the decoding. */
  private static final Pattern CANDIDATE = Pattern.compile(" [P12467][0-9/]{4}");

  private PeriodGroups() {}

  /** Precipitation in inches and extreme temperatures in degrees Celsius, as decimal texts. */
  public static Map<Column, String> of(String text) {
    int remarks = text.indexOf(" RMK ");
    CodedReport report =
        remarks >= 0 && CANDIDATE.matcher(text).find(remarks)
            ? CodedReport.parse(text, 0, 0, 0)
            : null;
    if (report == null) {
      return Map.of();
    }
    var cells = new LinkedHashMap<Column, String>();
    new MetarRemarks(cells, report)
        .read(List.of(text.substring(remarks + " RMK ".length()).replace("=", "").split(" ", -1)));
    cells
        .keySet()
        .removeIf(column ->
            !MetarColumns.PRECIPITATION.containsValue(column)
                && !MetarColumns.MAXIMUM.containsValue(column)
                && !MetarColumns.MINIMUM.containsValue(column));
    return cells;
  }
}
