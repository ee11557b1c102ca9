package org.mesohub.format.source.noaa;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;

/** The position columns of the archives, whose elevations are metres. */
public final class Positions {
  private static final Map<String, Column> COLUMNS =
      NoaaColumns.table(
          """
          latitude latitude[deg]
          lat latitude[deg]
          longitude longitude[deg]
          lon longitude[deg]
          elevation surface_altitude[m]
          """);

  private static final Set<Double> CODES =
      Set.of(99.999, 999.999, -999.0, -999.9, -9999.0, 9999.0, 9999.9);

  private Positions() {}

  /** Null for a column that is no position. */
  public static @Nullable Decoder decoder(Table table, int index) {
    Column column = COLUMNS.get(table.name(index).toLowerCase(Locale.ROOT));
    if (column == null) {
      return null;
    }
    table.context().numbers().observe(table.values(index));
    boolean isLongitude = column.variable().equals("longitude");
    int latitude = table.indexOf("latitude");
    int longitude = table.indexOf("longitude");
    return Decoder.of(
        column,
        (row, out) -> {
          Decimal value = out.parse(index, row.cell(index));
          if (value != null
              && (!CODES.contains(value.toDouble()) || (isLongitude && value.toDouble() == 99.999))
              && !isUnknown(row, latitude, longitude)) {
            out.number(column, value, Flags.NONE);
          }
        });
  }

  /** Whether a row is at 0° N 0° E, which the archives write for an unknown position. */
  public static boolean isUnknown(TableRow row, int latitude, int longitude) {
    return isZero(row.cell(latitude)) && isZero(row.cell(longitude));
  }

  private static boolean isZero(String cell) {
    for (int i = 0; i < cell.length(); i++) {
      if ("+-0.,".indexOf(cell.charAt(i)) < 0) {
        return false;
      }
    }
    return !cell.isEmpty();
  }
}
