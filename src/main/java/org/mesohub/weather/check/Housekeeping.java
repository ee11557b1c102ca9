package org.mesohub.weather.check;

import java.util.BitSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/** Recognizes the columns that describe a station or its logger, and not its environment. */
public final class Housekeeping {
  private static final Pattern BATTERY = Pattern.compile("(?i).*batt.*|v_?bat.*|bat(_.*|v)?|volt");

  private static final Pattern LOGGER =
      Pattern.compile(
          "(?i).*(volt|rssi|uptime|firmware|rxcheck).*|(ptemp|panel_?t|logger_?t|signal).*"
              + "|(record|recnbr|snr|noise|f_?cnt|seq|interval|status)(_.*)?");

  private static final Set<String> METADATA =
      Set.of(
          "latitude",
          "longitude",
          "surface_altitude",
          "table_date",
          "raw_report",
          "report_correction");

  private Housekeeping() {}

  /** Whether a column has one of the names that loggers and consoles give a battery. */
  public static boolean isBattery(Column column) {
    return BATTERY.matcher(column.variable()).matches();
  }

  /** Whether a value of a column makes its row a report. */
  public static boolean isMeasurement(Column column) {
    String name = column.variable();
    return VariableDictionary.variable(name).isPresent()
        ? !METADATA.contains(name) && PlainNames.flagged(name) == null
        : column.kind() != ValueKind.TEXT && !isBattery(column) && !LOGGER.matcher(name).matches();
  }

  /** The rows that have a measurement. */
  public static BitSet reports(ObservationBatch batch) {
    var reports = new BitSet();
    for (ColumnVector cells : batch.columns()) {
      int row = isMeasurement(cells.column()) ? reports.nextClearBit(0) : batch.rows();
      for (; row < batch.rows(); row = reports.nextClearBit(row + 1)) {
        reports.set(row, cells.isPresent(row));
      }
    }
    return reports;
  }
}
