package org.mesohub.format.source.noaa;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;

/**
 * The versions of Local Climatological Data. They have the same headings, which state no units, but
 * differ in their station ids and in the size of their pressures.
 */
public enum LcdVersion {
  /** ISD's ids; °F, inches, miles and mph. */
  ENGLISH("version 1"),
  /**
   * GHCN's ids; °C, hPa, mm, km and m/s. These units are taken from a real file, not from a
   * document.
   */
  METRIC("version 2"),
  /** The table shows no version, or both. */
  UNKNOWN("no version");

  private static final Pattern ISD_ID = Pattern.compile("[0-9]{9,11}|A[0-9]{10}|WBAN:[0-9]{5}");
  private static final Pattern GHCN_ID = Pattern.compile("[A-Z]{3}[A-Z0-9-]{8}");
  private static final Pattern WHOLE_PART = Pattern.compile("([0-9]{2,4})(?:[.,][0-9]*)?s?");

  private static final List<String> PRESSURES =
      List.of(
          "HourlyAltimeterSetting",
          "HourlySeaLevelPressure",
          "HourlyStationPressure",
          "DailyAverageSeaLevelPressure",
          "DailyAverageStationPressure");

  private final String description;

  LcdVersion(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }

  /** The version on which the first id and the sampled pressures agree. */
  public static LcdVersion of(Table table) {
    Set<LcdVersion> shown = EnumSet.of(ofPressures(table));
    int station = table.indexOf("STATION");
    table.rows().stream().limit(1).forEach(row -> shown.add(ofId(row, station)));
    shown.remove(UNKNOWN);
    return shown.size() == 1 ? shown.iterator().next() : UNKNOWN;
  }

  /** A field that stores nothing, and fails the input at a station of the other version. */
  public FieldReader guard(Table table) {
    int station = table.indexOf("STATION");
    return new FieldReader() {
      private String checked = "";

      @Override
      public void read(TableRow row, CellWriter out) {
        if (LcdVersion.this == UNKNOWN || row.cell(station).equals(checked)) {
          return;
        }
        checked = row.cell(station);
        LcdVersion own = ofId(row, station);
        if (own != UNKNOWN && own != LcdVersion.this) {
          throw new FormatException(
              "station %s is of LCD %s, but the rows before it are of %s, which has other units; nothing was stored: put them as two files"
                  .formatted(checked, own.description, description));
        }
      }
    };
  }

  private static LcdVersion ofId(TableRow row, int station) {
    String id = row.cell(station);
    if (ISD_ID.matcher(id).matches()) {
      return ENGLISH;
    }
    return GHCN_ID.matcher(id).matches() ? METRIC : UNKNOWN;
  }

  /** By the majority, so that one corrupt pressure changes nothing. */
  private static LcdVersion ofPressures(Table table) {
    int balance = 0;
    for (String name : PRESSURES) {
      for (String cell : table.values(table.indexOf(name))) {
        Matcher number = WHOLE_PART.matcher(cell);
        int whole = number.matches() ? Integer.parseInt(number.group(1)) : 0;
        balance += whole >= 300 && whole < 1_100 ? 1 : 0;
        balance -= whole >= 10 && whole < 33 ? 1 : 0;
      }
    }
    if (balance == 0) {
      return UNKNOWN;
    }
    return balance > 0 ? METRIC : ENGLISH;
  }
}
