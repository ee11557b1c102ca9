package org.mesohub.format.source.noaa;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.TableRow;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;

/**
 * The twelve columns of ISD-Lite: year, month, day, hour and eight scaled integers. A missing value
 * is left absent, so that it blanks nothing that the full ISD has stored for the same station.
 */
public final class IsdLiteColumns {
  public static final int TIME_PARTS = 4;

  public static final List<String> NAMES =
      List.of(
          "year",
          "month",
          "day",
          "hour",
          "air temperature",
          "dew point",
          "sea level pressure",
          "wind direction",
          "wind speed",
          "sky cover",
          "1-hour precipitation",
          "6-hour precipitation");

  private static final int DIRECTION = 7;
  private static final int SPEED = 8;
  private static final int MISSING = -9999;
  private static final int TRACE = -1;
  private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,5}");

  private record Part(Column column, int scale, int min, int max) {
    Part(String label, int scale, int min, int max) {
      this(NoaaColumns.column(label), scale, min, max);
    }
  }

  private static final List<Part> PARTS =
      List.of(
          new Part("air_temperature[Cel]", 1, -999, 999),
          new Part("dew_point_temperature[Cel]", 1, -999, 999),
          new Part("air_pressure_at_mean_sea_level[hPa]", 1, 8_600, 10_900),
          new Part("wind_from_direction[deg]", 0, 0, 360),
          new Part("wind_speed[m/s]", 1, 0, 900),
          new Part(Column.decimal("total_sky_cover_code", 0, ""), 0, 0, 19),
          new Part("lwe_thickness_of_precipitation_amount[mm]/3600s", 1, TRACE, 9_998),
          new Part("lwe_thickness_of_precipitation_amount[mm]/21600s", 1, TRACE, 9_998));

  private IsdLiteColumns() {}

  /** Whether a record is twelve integers, each within the limits of its column. */
  public static boolean isRow(TableRow row) {
    return row.count() >= NAMES.size()
        && row.isEmptyFrom(NAMES.size())
        && row.cell(0).length() == 4
        && IntStream.range(0, NAMES.size())
            .allMatch(i -> INTEGER.matcher(row.cell(i)).matches() && isPossible(row, i));
  }

  private static boolean isPossible(TableRow row, int index) {
    int value = Integer.parseInt(row.cell(index));
    if (index < TIME_PARTS) {
      return value >= 0 && (index == 0 || value <= 31);
    }
    Part part = PARTS.get(index - TIME_PARTS);
    return value == MISSING || (value >= part.min && value <= part.max);
  }

  /** North is 360; a direction of 0 is a value only in a calm. */
  private static boolean isCode(TableRow row, int index, Decimal value) {
    return value.unscaled() == MISSING
        || (index == DIRECTION && value.unscaled() == 0 && !row.cell(SPEED).equals("0"));
  }

  /** Null for a column of the time. */
  public static @Nullable Decoder decoder(int index) {
    if (index < TIME_PARTS || index >= NAMES.size()) {
      return null;
    }
    Part part = PARTS.get(index - TIME_PARTS);
    return Decoder.of(
        part.column,
        (row, out) -> {
          Decimal value = out.parse(index, row.cell(index));
          if (value != null && value.scale() > 0) {
            out.reject(index, row.cell(index), "is not a whole number, as ISD-Lite writes them");
          } else if (value != null && !isCode(row, index, value)) {
            boolean isTrace = part.min == TRACE && value.unscaled() == TRACE;
            out.number(
                part.column,
                isTrace ? Trace.CODE : new Decimal(value.unscaled(), part.scale),
                Flags.NONE);
          }
        });
  }
}
