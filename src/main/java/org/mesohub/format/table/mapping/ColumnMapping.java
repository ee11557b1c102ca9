package org.mesohub.format.table.mapping;

import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.text.LineRules;
import org.mesohub.observation.Column;

/**
 * A description of a table; docs/formats/mappings.md has the syntax. Columns are named by their
 * heading, or as {@code $1}, {@code $2} and so on. A mapping with settings alone leaves the columns
 * to be detected.
 *
 * @param roles by {@link Role}, the columns that hold it; several are joined
 * @param roleConstants by {@link Role}, its text for all rows
 * @param values by column, or by variable name in a long table, what it holds
 * @param listed by column of a station list, the heading under which it is read
 * @param constants variables that have the same value in all rows
 * @param columnMissing by column, its own codes for a missing value
 * @param scales by column, the factor of its values
 * @param filters by column, the values of the rows to read
 * @param required the columns of the filters that reject other rows instead of skipping them
 * @param flags the verdicts of quality codes
 * @param settings how the table is written
 * @param warnings what the user should check
 * @param layout whose header and cells the table has
 * @param targets the lines of {@code values} in full
 * @param written the lines without comments
 */
public record ColumnMapping(
    Map<Role, List<String>> roles,
    Map<Role, String> roleConstants,
    Map<String, Column> values,
    Map<String, String> listed,
    Map<Column, String> constants,
    Map<String, List<String>> columnMissing,
    Map<String, BigDecimal> scales,
    Map<String, List<String>> filters,
    Set<String> required,
    FlagCodes flags,
    Settings settings,
    SourceRules source,
    Titles titles,
    LineRules lines,
    TimeConvention timing,
    CellCodes codes,
    List<String> warnings,
    Layout layout,
    List<Target> targets,
    List<MappingLine> written) {
  /** Stands for the station's name in the headings of a table with one column per station. */
  public static final String WILDCARD = "*";

  /** The kinds of table for which detection writes a mapping. */
  public enum Layout {
    UNSTATED,
    PLAIN,
    TOA5
  }

  /** What a column can be besides a variable. */
  public enum Role {
    STATION,
    NETWORK,
    TIME,
    VARIABLE,
    VALUE,
    UNIT,
    NAME,
    STATE,
    COUNTRY,
    STATUS,
    TIMEZONE
  }

  /**
   * Null and empty mean unstated.
   *
   * @param zone zone of times without an offset
   * @param timeFormat pattern or keyword of the times
   * @param missing words and numbers for a missing value
   * @param separator between cells; a space for any run of blanks
   * @param decimal the decimal mark
   * @param encoding null to detect it
   * @param hasHeading whether a line names the columns
   */
  public record Settings(
      @Nullable ZoneId zone,
      String timeFormat,
      List<String> missing,
      @Nullable Character separator,
      @Nullable Character decimal,
      @Nullable Charset encoding,
      boolean hasHeading) {}

  private static final Pattern ENCODING_LINE =
      Pattern.compile("(?im)^[\\h\\uFEFF]*+encoding\\h*+[:=].*");

  private static final ColumnMapping EMPTY = parse("", List.of());

  /** Throws a {@code FormatException} that names the line. */
  public static ColumnMapping parse(String text) {
    return text.isEmpty() ? EMPTY : parse(text, List.of());
  }

  /** Whether the mapping of any reader has a line for the encoding, valid or not. */
  public static boolean statesEncoding(String text) {
    return ENCODING_LINE.matcher(text).find();
  }

  /** The encoding that the mapping of any reader states; null for none. */
  public static @Nullable Charset encodingOf(String text) {
    Matcher line = ENCODING_LINE.matcher(text);
    return line.find() ? parse(line.group()).settings.encoding : null;
  }

  /** The mapping of some lines, followed by those of the targets. */
  public static ColumnMapping parse(String text, List<Target> targets) {
    return new MappingParser().parse(text, targets);
  }

  /** Whether it has a line with this {@link MappingLine#key}. */
  public boolean states(String key) {
    return written.stream().anyMatch(line -> line.key().equals(key));
  }

  /** Whether it replaces the detection of the columns. */
  public boolean describesColumns() {
    return !source.detectsColumns() && (!roles.isEmpty() || !values.isEmpty());
  }

  /** Whether each row holds one variable's name and value. */
  public boolean isLong() {
    return roles.containsKey(Role.VALUE);
  }

  /** Whether each station has its own columns. */
  public boolean isWide() {
    return List.of(WILDCARD).equals(roles.get(Role.STATION));
  }

  public boolean isStationList() {
    return !roles.containsKey(Role.TIME);
  }

  /** Whether the table may lack the columns of a role. */
  public boolean isOptional(Role role) {
    return source.hasOptionalColumns()
        && (role == Role.STATION ? !isStationList() : role.compareTo(Role.NAME) >= 0);
  }

  /** The columns that its lines name, in their order. */
  public List<Column> named() {
    return Stream.concat(values().values().stream(), constants().keySet().stream()).toList();
  }
}
