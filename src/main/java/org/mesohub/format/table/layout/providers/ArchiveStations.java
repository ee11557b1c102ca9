package org.mesohub.format.table.layout.providers;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;

/** Finds the stations of an archive's rows. */
final class ArchiveStations {
  static final int USAF_DIGITS = 6;
  static final int WBAN_DIGITS = 5;

  /** How a spreadsheet shows a long number, with its last digits lost. */
  private static final Pattern ROUNDED = Pattern.compile("[0-9](?:[.,][0-9]+)?E\\+[0-9]+");

  /** A whole number with separators of thousands, or with a fraction of zero. */
  private static final Pattern FORMATTED =
      Pattern.compile("([0-9]+)[.,]0|([0-9]{1,3}(?:[,. \u00A0\u202F][0-9]{3}){1,3})");

  private ArchiveStations() {}

  /**
   * The ids of a column, with the leading zeros that a spreadsheet drops; without the column, the
   * sender's station.
   *
   * @param index -1 for none
   */
  static KeyField ofColumn(Table table, int index, int digits, String title) {
    if (index < 0) {
      if (table.context().settings().station().isEmpty()) {
        throw noStation(title, "has no station column");
      }
      return KeyField.station(table.context());
    }
    for (String id : table.values(index)) {
      if (ROUNDED.matcher(id).matches()) {
        throw Question.of(
                ReadOption.STATION,
                "the station id '%s' was rounded by a spreadsheet".formatted(id))
            .refusal(
                "nothing was stored: put the original file, or remove the column and pass --station");
      }
    }
    return KeyField.station(table.context(), row -> padded(row.cell(index), digits));
  }

  /** Undoes a spreadsheet's formatting. An id of ISD has lost at most its first two digits. */
  static String padded(String cell, int digits) {
    String id = cell.length() == digits || digits == 0 ? cell : unformatted(cell);
    boolean hasLostZeros =
        !id.isEmpty()
            && id.length() < digits
            && (digits <= USAF_DIGITS || id.length() >= digits - 2)
            && id.chars().allMatch(c -> c >= '0' && c <= '9');
    return hasLostZeros ? "0".repeat(digits - id.length()) + id : id;
  }

  private static String unformatted(String cell) {
    Matcher number = FORMATTED.matcher(cell);
    if (!number.matches()) {
      return cell;
    }
    return number.group(1) == null ? cell.replaceAll("[^0-9]", "") : number.group(1);
  }

  /** The sender's station, or else the groups of a pattern that the file's name matches. */
  static Optional<String> ofFile(Table table, Pattern pattern) {
    String given = table.context().settings().station();
    if (!given.isEmpty()) {
      return Optional.of(given);
    }
    Matcher name = pattern.matcher(fileName(table));
    if (!name.matches()) {
      return Optional.empty();
    }
    var joined = new StringBuilder();
    for (int i = 1; i <= name.groupCount(); i++) {
      joined.append(name.group(i) == null ? "" : name.group(i));
    }
    String id = joined.toString().toUpperCase(Locale.ROOT);
    table.note("the station is " + id + ", by the file's name");
    return Optional.of(id);
  }

  /** Without its folders. */
  static String fileName(Table table) {
    String path = table.context().options().hints().name();
    return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
  }

  static FormatException noStation(String title, String cause) {
    return Question.of(ReadOption.STATION, "this " + title + " table " + cause)
        .refusal("nothing was stored: pass --station ID");
  }
}
