package org.mesohub.format.source.noaa;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;

/**
 * The groups of the Integrated Surface Database in its CSV form. A group is one cell, with its
 * parts separated by commas: scaled integers of fixed width, which are all nines if missing, and
 * codes. A missing part is left absent, because it only says that this report lacks it.
 */
public final class IsdColumns {
  private static final Column DIRECTION = NoaaColumns.column("wind_from_direction[deg]");
  private static final Column SPEED = NoaaColumns.column("wind_speed[m/s]");
  private static final Column CEILING = NoaaColumns.column("cloud_ceiling[m]");
  private static final Column AMOUNT =
      NoaaColumns.column("lwe_thickness_of_precipitation_amount[mm]");
  private static final Column SNOW = NoaaColumns.column("surface_snow_thickness[cm]");
  private static final Column MAXIMUM = NoaaColumns.column("air_temperature_maximum[Cel]");
  private static final Column MINIMUM = NoaaColumns.column("air_temperature_minimum[Cel]");
  private static final Column ALTIMETER = NoaaColumns.column("altimeter_setting[hPa]");
  private static final Column PRESSURE = NoaaColumns.column("surface_air_pressure[hPa]");
  private static final Column CHANGE = NoaaColumns.column("air_pressure_change[hPa]/10800s");
  private static final Column TENDENCY =
      Column.decimal("air_pressure_change_character", 10_800, "");

  /** Remarks with a SYNOP that has no wind, which ISD nevertheless gives the type "calm". */
  private static final Pattern NO_WIND =
      Pattern.compile("SYN[0-9]{3}(?:AAXX +\\S{5} )?[0-9]{5} \\S{5} \\S////");

  /** The words for the coverage codes of the groups GD1 to GD6. */
  private static final List<String> SUMMATION = List.of("CLR", "FEW", "SCT", "BKN", "OVC", "VV");

  /**
   * @param shape how a cell is written: 9 is a digit, S a sign, and X a digit or letter
   */
  private record Group(
      String shape, List<Column> columns, BiConsumer<String[], ReportWriter> reader) {}

  private static final Map<String, Group> GROUPS = groups();

  private IsdColumns() {}

  private static Map<String, Group> groups() {
    Map<String, Group> groups = new HashMap<>();
    groups.put("WND", new Group("999,X,X,9999,X", List.of(SPEED, DIRECTION), IsdColumns::wind));
    groups.put("CIG", new Group("99999,X,X,X", List.of(CEILING), IsdColumns::ceiling));
    groups.put("VIS", single("999999,X,X,X", "visibility_in_air[m]", 0));
    groups.put("TMP", single("S9999,X", "air_temperature[Cel]", 1));
    groups.put("DEW", single("S9999,X", "dew_point_temperature[Cel]", 1));
    groups.put("SLP", single("99999,X", "air_pressure_at_mean_sea_level[hPa]", 1));
    groups.put("OC1", single("9999,X", "wind_speed_of_gust[m/s]", 1));
    groups.put(
        "MA1", new Group("99999,X,99999,X", List.of(ALTIMETER, PRESSURE), IsdColumns::pressures));
    groups.put(
        "MD1", new Group("9,X,999,X,S999,X", List.of(CHANGE, TENDENCY), IsdColumns::tendency));
    groups.put(
        "AJ1",
        new Group("9999,X,X,999999,X,X", List.of(SNOW), (parts, out) -> snow(SNOW, parts, out)));
    for (int i = 1; i <= 4; i++) {
      groups.put("AA" + i, new Group("99,9999,X,X", List.of(AMOUNT), IsdColumns::precipitation));
      groups.put(
          "KA" + i, new Group("999,X,S9999,X", List.of(MAXIMUM, MINIMUM), IsdColumns::extreme));
    }
    for (int i = 1; i <= NoaaColumns.LAYERS_MAX; i++) {
      groups.put("GA" + i, layer("99,X,S99999,X,99,X", i - 1, false));
      groups.put("GD" + i, layer("9,99,X,S99999,X,X", i - 1, true));
    }
    return groups;
  }

  /** The ids of the groups that are read. */
  static Set<String> names() {
    return GROUPS.keySet();
  }

  /** The characters of such a group's cell, with its commas. */
  static String shape(String id) {
    return Objects.requireNonNull(GROUPS.get(id), id).shape;
  }

  /** Whether a column is a group by its name and by how most of its sampled cells are written. */
  public static boolean isGroup(Table table, int index) {
    Group group = GROUPS.get(name(table, index));
    if (group == null) {
      return false;
    }
    List<String> cells = table.values(index).stream().filter(cell -> !cell.isEmpty()).toList();
    return 2 * cells.stream().filter(cell -> hasShape(cell, group.shape)).count() > cells.size();
  }

  private static String name(Table table, int index) {
    return table.name(index).toUpperCase(Locale.ROOT);
  }

  /** Null for a column that is not read. */
  public static @Nullable Decoder decoder(Table table, int index) {
    String name = name(table, index);
    Group group = GROUPS.get(name);
    if (group == null) {
      return null;
    }
    boolean hasPeriods = name.startsWith("AA") || name.startsWith("KA");
    int type = ReportKind.index(table);
    // A report may have its layers twice; the summation is then the copy.
    int discrete = name.startsWith("GD") ? table.indexOf("GA1") : -1;
    int remarks = name.equals("WND") ? table.indexOf("REM") : -1;
    Column dailySnow = SNOW.withInterval(NoaaColumns.DAY);
    return new Decoder(
        group.columns,
        hasPeriods,
        (row, out) -> {
          String[] parts = parts(row, index, group, out);
          if (parts.length == 0 || !row.cell(discrete).isEmpty()) {
            return;
          }
          if (remarks >= 0 && parts[2].equals("C") && NO_WIND.matcher(row.cell(remarks)).find()) {
            return;
          }
          ReportKind kind = ReportKind.of(row, type);
          if (kind == ReportKind.OBSERVATION) {
            group.reader.accept(parts, out);
          } else if (kind == ReportKind.DAY && hasPeriods) {
            out.summary();
            // Some summaries state the period of their extremes in hours instead of tenths.
            parts[0] = parts[0].equals("024") ? "240" : parts[0];
            group.reader.accept(parts, out);
          } else if (kind == ReportKind.DAY && name.equals("AJ1")) {
            snow(dailySnow, parts, out);
          }
        });
  }

  private static String[] parts(TableRow row, int index, Group group, ReportWriter out) {
    String cell = row.cell(index);
    if (hasShape(cell, group.shape)) {
      return cell.split(",", -1);
    }
    if (!cell.isEmpty() && !ReportWriter.isMissing(cell)) {
      out.reject(index, cell, "is not an ISD group of the form " + group.shape.replace('S', '+'));
    }
    return new String[0];
  }

  private static boolean hasShape(String cell, String shape) {
    if (cell.length() != shape.length()) {
      return false;
    }
    for (int i = 0; i < shape.length(); i++) {
      char c = cell.charAt(i);
      boolean isDigit = c >= '0' && c <= '9';
      boolean fits =
          switch (shape.charAt(i)) {
            case '9' -> isDigit;
            case 'S' -> c == '+' || c == '-';
            case 'X' -> isDigit || (c >= 'A' && c <= 'Z');
            default -> c == ',';
          };
      if (!fits) {
        return false;
      }
    }
    return true;
  }

  private static @Nullable Decimal number(String part, int scale) {
    for (int i = 0; i < part.length(); i++) {
      if (part.charAt(i) >= '0' && part.charAt(i) < '9') {
        return new Decimal(Long.parseLong(part), scale);
      }
    }
    return null;
  }

  private static void write(Column column, String part, int scale, String code, ReportWriter out) {
    Decimal value = number(part, scale);
    if (value != null) {
      out.number(column, value, Flags.ofIsd(code));
    }
  }

  private static Group single(String shape, String label, int scale) {
    Column column = NoaaColumns.column(label);
    return new Group(
        shape, List.of(column), (parts, out) -> write(column, parts[0], scale, parts[1], out));
  }

  private static void wind(String[] parts, ReportWriter out) {
    write(DIRECTION, parts[0], 0, parts[1], out);
    if (parts[2].equals("C") && number(parts[3], 1) == null) {
      out.number(SPEED, new Decimal(0, 1), Flags.ofIsd(parts[4]));
    } else {
      write(SPEED, parts[3], 1, parts[4], out);
    }
  }

  private static void ceiling(String[] parts, ReportWriter out) {
    if (Integer.parseInt(parts[0]) != NoaaColumns.UNLIMITED_CEILING) {
      write(CEILING, parts[0], 0, parts[1], out);
    }
  }

  private static void pressures(String[] parts, ReportWriter out) {
    write(ALTIMETER, parts[0], 1, parts[1], out);
    write(PRESSURE, parts[2], 1, parts[3], out);
  }

  private static void tendency(String[] parts, ReportWriter out) {
    write(TENDENCY, parts[0], 0, parts[1], out);
    Decimal change = number(parts[2], 1);
    if (change != null) {
      NoaaColumns.pressureChange(CHANGE, change, parts[0], Flags.ofIsd(parts[3]), out);
    }
  }

  /** Conditions 1 (inaccurate), 4 (accumulated over a longer period), I and J (incomplete) fail. */
  private static void precipitation(String[] parts, ReportWriter out) {
    Decimal depth = orTrace(number(parts[1], 1), parts[2].equals("2"));
    if (depth != null) {
      out.number(
          overPeriod(AMOUNT, parts[0], NoaaColumns.HOUR, out),
          depth,
          "14IJ".contains(parts[2])
              ? Flags.ofCondition(parts[3], parts[2])
              : Flags.ofIsd(parts[3]));
    }
  }

  private static void snow(Column column, String[] parts, ReportWriter out) {
    Decimal depth = orTrace(number(parts[0], 0), parts[1].equals("3"));
    if (depth != null) {
      out.number(
          column,
          depth,
          parts[1].equals("1") ? Flags.ofCondition(parts[2], parts[1]) : Flags.ofIsd(parts[2]));
    }
  }

  private static @Nullable Decimal orTrace(@Nullable Decimal depth, boolean isTrace) {
    return isTrace && (depth == null || depth.unscaled() == 0) ? Trace.CODE : depth;
  }

  /** M and N are a measured maximum and minimum, and P and O estimated ones. */
  private static void extreme(String[] parts, ReportWriter out) {
    if ("MPNO".contains(parts[1]) && number(parts[2], 1) != null) {
      Column column = "MP".contains(parts[1]) ? MAXIMUM : MINIMUM;
      write(overPeriod(column, parts[0], NoaaColumns.HOUR / 10, out), parts[2], 1, parts[3], out);
    }
  }

  private static Column overPeriod(Column column, String period, int seconds, ReportWriter out) {
    Decimal count = number(period, 0);
    if (count == null || count.unscaled() == 0) {
      out.count("values of " + column.variable() + " state no period, and have no interval");
      return column;
    }
    return column.withInterval((int) count.unscaled() * seconds);
  }

  private static Group layer(String shape, int layer, boolean isSummation) {
    Column cover = NoaaColumns.cover(layer);
    Column base = NoaaColumns.base(layer, "m");
    int height = isSummation ? 3 : 2;
    return new Group(
        shape,
        List.of(base, cover),
        (parts, out) -> {
          String word = isSummation ? summationWord(parts) : coverWord(parts[0]);
          if ((!word.isEmpty() || number(parts[height], 0) != null) && out.claimSky()) {
            out.text(cover, word, Flags.ofIsd(parts[height - 1]));
            write(base, parts[height], 0, parts[height + 1], out);
          }
        });
  }

  private static String summationWord(String[] parts) {
    int code = Integer.parseInt(parts[0]);
    return code < SUMMATION.size() ? SUMMATION.get(code) : coverWord(parts[1]);
  }

  private static String coverWord(String oktas) {
    return NoaaColumns.coverWord(Integer.parseInt(oktas));
  }
}
