package org.mesohub.format.source.noaa;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.VariableDictionary;

/** The columns and conventions that the archives share. */
final class NoaaColumns {
  static final int HOUR = 3_600;
  static final int DAY = 86_400;

  /** The ceiling, in metres, that stands for none. */
  static final int UNLIMITED_CEILING = 22_000;

  static final int LAYERS_MAX = 6;

  private NoaaColumns() {}

  static Column column(String label) {
    return VariableDictionary.byLabel(label).orElseThrow();
  }

  /** Parses lines of a name and a label. The names of the result are in lower case. */
  static Map<String, Column> table(String lines) {
    Map<String, Column> columns = new LinkedHashMap<>();
    lines
        .lines()
        .map(line -> line.split(" ", -1))
        .forEach(line -> columns.put(line[0].toLowerCase(Locale.ROOT), column(line[1])));
    return columns;
  }

  static Column cover(int layer) {
    return Column.text("sky_cover_text").withSensor(layer);
  }

  static Column base(int layer, String unit) {
    return Column.decimal(VariableDictionary.CLOUD_BASE, 0, unit).withSensor(layer);
  }

  /** METAR's word for a coverage code of ISD; empty for a partial obscuration or a missing code. */
  static String coverWord(int code) {
    return switch (code) {
      case 0 -> "CLR";
      case 1, 2 -> "FEW";
      case 3, 4 -> "SCT";
      case 5, 6, 7 -> "BKN";
      case 8 -> "OVC";
      case 9 -> "VV";
      default -> "";
    };
  }

  /**
   * Writes a change of pressure with the sign that its tendency code (WMO table 0200) gives it. The
   * archives' own signs are unreliable: LCD version 1 has a minus for rising pressure. Without a
   * code, only a change of zero is written.
   */
  static void pressureChange(
      Column column, Decimal change, String tendency, String flag, ReportWriter out) {
    long size = Math.abs(change.unscaled());
    if (tendency.length() == 1 && "012345678".contains(tendency)) {
      out.number(
          column, new Decimal(tendency.charAt(0) > '4' ? -size : size, change.scale()), flag);
    } else if (size == 0) {
      out.number(column, new Decimal(0, change.scale()), flag);
    } else {
      out.count("pressure changes without a tendency code have no sign, and were not stored");
    }
  }
}
