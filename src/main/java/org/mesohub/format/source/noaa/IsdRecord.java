package org.mesohub.format.source.noaa;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fixed-width record of the Integrated Surface Database, as the cells of its CSV form.
 *
 * @param cells by {@link #NAMES}
 * @param fault why the last groups are unreadable; null if none is
 */
public record IsdRecord(List<String> cells, @Nullable String fault) {
  private static final List<String> CONTROL =
      List.of("STATION", "DATE", "LATITUDE", "LONGITUDE", "ELEVATION", "REPORT_TYPE");
  private static final List<String> MANDATORY = List.of("WND", "CIG", "VIS", "TMP", "DEW", "SLP");
  private static final String REMARKS = "REM";

  /** In the order of NOAA's CSV, because the first of two values for a column counts. */
  public static final List<String> NAMES =
      Stream.of(
              CONTROL,
              MANDATORY,
              IsdColumns.names().stream().filter(id -> !MANDATORY.contains(id)).sorted().toList(),
              List.of(REMARKS))
          .flatMap(List::stream)
          .toList();

  public static final int CONTROL_CHARS = 60;

  private static final int MANDATORY_END = 105;
  private static final int ID_CHARS = 3;

  private static final Pattern CONTROL_SECTION =
      Pattern.compile(
          "[0-9]{4}([0-9A-Z][0-9]{10})([0-9]{4})([0-9]{2})([0-9]{2})([0-9]{2})([0-9]{2})."
              + "([-+][0-9]{5})([-+][0-9]{6})(.{5})([-+][0-9]{4}).{9}");

  private static final Pattern SECTION = Pattern.compile("REM|EQD|QNN");
  private static final Pattern REMARK = Pattern.compile("(?:SYN|AWY|MET|SOD|SOM|HPD)([0-9]{3})");

  /** The characters after the id of an additional group, by the id's letters. */
  private static final Map<String, Integer> LENGTHS =
      lengths(
          """
          AA8 AB7 AC3 AD19 AE12 AG4 AH15 AI15 AJ14 AK12 AL7 AM18 AN9 AO8 AP6 AT9 AU8 AW3 AX6 AY5 AZ5
          CB10 CF6 CG8 CH15 CI28 CN18 CO8 CR7 CT7 CU13 CV26 CW14 CX26 ED8 GA13 GD12 GE19 GF23 GG15
          GH28 GJ5 GK4 GL6 GM30 GN28 GO19 GP31 GQ14 GR14 HL4 IA3 IB27 IC25 KA10 KB10 KC14 KD9 KE12
          KF6 KG11 MA12 MD11 ME6 MF12 MG12 MH12 MK24 MV3 MW3 OA8 OB28 OC5 OD11 OE16 RH9 SA5 ST17
          UA10 UG9 WA6 WD20 WG11 WJ19\
          """);

  /** The ids whose length differs from that of their letters. */
  private static final Map<String, Integer> EXCEPTIONS =
      Map.of("CN3", 16, "CN4", 19, "CO1", 5, "IA2", 9, "IB2", 13);

  private static Map<String, Integer> lengths(String list) {
    Map<String, Integer> lengths = new HashMap<>();
    for (String entry : list.split("\\s", -1)) {
      lengths.put(entry.substring(0, 2), Integer.valueOf(entry.substring(2)));
    }
    return lengths;
  }

  /** Whether a text begins with a record's control section. */
  public static boolean begins(String text) {
    return CONTROL_SECTION.matcher(text).lookingAt();
  }

  /**
   * Null for a line that is no record.
   *
   * @param skipped receives the ids of the groups that are not read
   */
  public static @Nullable IsdRecord parse(String line, Consumer<String> skipped) {
    Matcher control = CONTROL_SECTION.matcher(line);
    if (line.length() < MANDATORY_END || !control.lookingAt()) {
      return null;
    }
    var cells = new String[NAMES.size()];
    Arrays.fill(cells, "");
    cells[0] = control.group(1);
    cells[1] =
        String.join("-", control.group(2), control.group(3), control.group(4))
            + ("T" + control.group(5) + ":" + control.group(6) + ":00");
    cells[2] = thousandths(control.group(7));
    cells[3] = thousandths(control.group(8));
    cells[4] = Integer.parseInt(control.group(10)) + ".0";
    cells[5] = control.group(9).strip();
    int at = CONTROL_CHARS;
    for (String id : MANDATORY) {
      at = cut(id, line, at, cells);
    }
    at += line.startsWith("ADD", at) ? ID_CHARS : 0;
    Matcher section = SECTION.matcher(line);
    while (at < line.length() && !section.region(at, line.length()).lookingAt()) {
      String id = line.substring(at, Math.min(at + ID_CHARS, line.length()));
      Integer length =
          id.length() < ID_CHARS || !Character.isDigit(id.charAt(2))
              ? null
              : EXCEPTIONS.getOrDefault(id, LENGTHS.get(id.substring(0, 2)));
      if (length == null || at + ID_CHARS + length > line.length()) {
        return new IsdRecord(
            Arrays.asList(cells),
            "an ISD group is unknown or incomplete, so the rest of its record is not stored");
      }
      if (IsdColumns.names().contains(id)) {
        cut(id, line, at + ID_CHARS, cells);
      } else {
        skipped.accept(id);
      }
      at += ID_CHARS + length;
    }
    if (line.startsWith(REMARKS, at)) {
      cells[cells.length - 1] = remarks(line, at + ID_CHARS);
    }
    return new IsdRecord(Arrays.asList(cells), null);
  }

  private static String thousandths(String digits) {
    return BigDecimal.valueOf(Long.parseLong(digits), 3).toPlainString();
  }

  /** Sets a group's cell, with commas between its parts; returns where the group ends. */
  private static int cut(String id, String line, int from, String[] cells) {
    char[] cell = IsdColumns.shape(id).toCharArray();
    int at = from;
    for (int i = 0; i < cell.length; i++) {
      cell[i] = cell[i] == ',' ? ',' : line.charAt(at++);
    }
    cells[NAMES.indexOf(id)] = new String(cell);
    return at;
  }

  /** Each remark states its length; sections on quality may follow them. */
  private static String remarks(String line, int from) {
    Matcher remark = REMARK.matcher(line);
    int end = from;
    while (remark.region(end, line.length()).lookingAt()) {
      end = Math.min(remark.end() + Integer.parseInt(remark.group(1)), line.length());
    }
    return line.substring(from, end);
  }
}
