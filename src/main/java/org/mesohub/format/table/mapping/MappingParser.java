package org.mesohub.format.table.mapping;

import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Encodings;
import org.mesohub.format.FormatException;
import org.mesohub.format.MappedVariables;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.Target.Style;
import org.mesohub.format.table.time.PatternTimeSyntax;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Verdict;

/**
 * Parses the lines of one mapping: {@code TARGET = column} and {@code TARGET : constant}.
 *
 * <p>Saved mappings have further lines:
 *
 * <ul>
 *   <li>{@code layout : plain} or {@code toa5} reads the header and the cells as detection does.
 *   <li>Before a target, {@code own} marks a literal name, {@code verbatim} a label of Mesohub's
 *       output, and {@code foreign} flags that are not those of MADIS.
 *   <li>{@code columnsOf : ID} begins the columns of one station.
 *   <li>{@code stamp : date}, which {@link RuleParser} reads, also stores {@code table_date}.
 * </ul>
 */
final class MappingParser {
  private static final int CHARS_MAX = 64 << 10;
  private static final int ANY_YEAR = 2000;

  /** The end of a target whose values cover the table's interval. */
  private static final String TABLE_INTERVAL = "/*";

  private static final Set<String> SETTINGS =
      Set.of(
          "zone",
          "timeformat",
          "missing",
          "separator",
          "decimal",
          "encoding",
          "header",
          GivenUnits.KEY);

  private static final Set<String> POSITION = Set.of("latitude", "longitude", "surface_altitude");
  private static final Pattern OF_COLUMN =
      Pattern.compile("(?i)(missing|scale|units|where|require)\\s++(.+)");
  private static final Pattern LINE_END = Pattern.compile("\\R");
  private static final Pattern PLUS = Pattern.compile(" \\+ ");
  private static final Pattern STYLED = Pattern.compile("(own|verbatim|foreign) ++(.+)");
  private static final Pattern LISTED = Pattern.compile("(?i)(from|to)|column\\s++(.+)");
  private static final Pattern VERDICT = Pattern.compile("(?i)(failed|passed)(?:\\s++(.+))?");

  private final Map<Role, List<String>> roles = new EnumMap<>(Role.class);
  private final Map<Role, String> roleConstants = new EnumMap<>(Role.class);
  private final Map<String, Column> values = new LinkedHashMap<>();
  private final Map<String, String> listed = new LinkedHashMap<>();
  private final Map<Column, String> constants = new LinkedHashMap<>();
  private final Map<String, String> columnMissing = new LinkedHashMap<>();
  private final Map<String, BigDecimal> scales = new LinkedHashMap<>();
  private final Map<String, List<String>> filters = new LinkedHashMap<>();
  private final Set<String> required = new HashSet<>();
  private final FlagCodes flags = new FlagCodes(new HashMap<>(), new LinkedHashMap<>());
  private final Map<String, String> settings = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private final RuleParser rules = new RuleParser(this::badLine);
  private final List<Target> targets = new ArrayList<>();
  private final List<MappingLine> written = new ArrayList<>();
  private ColumnMapping.Layout layout = ColumnMapping.Layout.UNSTATED;

  /** Of the last line {@code columnsOf}. */
  private String station = "";

  /** The fault of the first repeated variable, which only corrections may have. */
  private @Nullable FormatException repetition;

  private int number;

  ColumnMapping parse(String text, List<Target> further) {
    if (text.length() > CHARS_MAX) {
      throw invalid("the mapping is longer than " + CHARS_MAX + " characters");
    }
    for (String line : LINE_END.split(text.replace("\uFEFF", ""), -1)) {
      number++;
      if (!line.isBlank() && !line.strip().startsWith("#")) {
        line(line);
      }
    }
    SourceRules source = rules.source(settings.getOrDefault("header", ""));
    if (repetition != null) {
      if (!source.detectsColumns()) {
        throw repetition;
      }
      numberSensors();
    }
    further.forEach(this::add);
    Map<String, List<String>> codes = new LinkedHashMap<>();
    columnMissing.forEach((column, list) -> codes.put(column, codes(list)));
    var mapping =
        new ColumnMapping(
            roles,
            roleConstants,
            values,
            listed,
            constants,
            codes,
            scales,
            filters,
            required,
            flags,
            settings(),
            source,
            rules.titles(),
            rules.lines(),
            rules.timing(layout != ColumnMapping.Layout.UNSTATED),
            rules.codes(),
            warnings,
            layout,
            targets,
            written);
    check(mapping);
    return mapping;
  }

  private void line(String line) {
    int cut = cut(line);
    String target = line.substring(0, cut).strip();
    String source = line.substring(cut + 1).strip();
    boolean isConstant = line.charAt(cut) == ':';
    String folded = target.toLowerCase(Locale.ROOT);
    if (source.isEmpty()) {
      throw badLine("has no value for " + target);
    }
    if (target.contains("[?]") || (source.equals("?") && !folded.startsWith("missing"))) {
      throw badLine("still has a ?: replace it with the answer, or remove the line");
    }
    written.add(written(line.strip(), target, source, isConstant));
    if (rules.parse(target, source, isConstant)) {
      return;
    }
    Matcher ofColumn = OF_COLUMN.matcher(target);
    Matcher verdict = VERDICT.matcher(target);
    Matcher ofList = LISTED.matcher(target);
    Role role = role(folded);
    if (GivenUnits.isLine(written.get(written.size() - 1))) {
      checkUnits(source);
    } else if (SETTINGS.contains(folded)) {
      settings.put(folded, source);
    } else if (folded.equals("layout")) {
      if (!(source.equals("plain") || source.equals("toa5")) || !targets.isEmpty()) {
        throw badLine("must be 'layout : plain' or 'layout : toa5', above the variables");
      }
      layout = ColumnMapping.Layout.valueOf(source.toUpperCase(Locale.ROOT));
    } else if (folded.equals("columnsof") && layout == ColumnMapping.Layout.PLAIN) {
      station = source;
    } else if (verdict.matches()) {
      flagCodes(
          Verdict.valueOf(verdict.group(1).toUpperCase(Locale.ROOT)), verdict.group(2), source);
    } else if (ofColumn.matches()) {
      columnSetting(ofColumn.group(1).toLowerCase(Locale.ROOT), ofColumn.group(2), source);
    } else if (ofList.matches() && !isConstant) {
      listed.put(source, ofList.group(ofList.group(1) == null ? 2 : 1));
    } else if (target.endsWith(TABLE_INTERVAL) && !isConstant) {
      rules.periodic.add(source);
      variable(target.substring(0, target.length() - TABLE_INTERVAL.length()), source, false);
    } else if (role == null) {
      variable(target, source, isConstant);
    } else if (isConstant) {
      roleConstants.put(role, source);
    } else {
      roles.put(role, parts(source));
    }
  }

  private void checkUnits(String list) {
    try {
      GivenUnits.parse(list);
    } catch (IllegalArgumentException e) {
      throw badLine("has a fault: " + e.getMessage());
    }
  }

  private static List<String> parts(String source) {
    return Arrays.stream(PLUS.split(source, -1)).map(String::strip).toList();
  }

  private static MappingLine written(
      String line, String target, String source, boolean isConstant) {
    String key = target.toLowerCase(Locale.ROOT);
    Matcher ofColumn = OF_COLUMN.matcher(target);
    if (ofColumn.matches()) {
      return new MappingLine(line, key, source, List.of(ofColumn.group(2)), false);
    }
    if (key.equals("ignore")) {
      return new MappingLine(line, key, source, Glob.alternatives(source), true);
    }
    boolean assigns =
        !isConstant
            && !SETTINGS.contains(key)
            && !RuleParser.NAMES.contains(key)
            && !VERDICT.matcher(key).matches();
    return new MappingLine(line, key, source, assigns ? parts(source) : List.of(), assigns);
  }

  static @Nullable Role role(String folded) {
    for (Role role : Role.values()) {
      if (role.name().equalsIgnoreCase(folded)) {
        return role;
      }
    }
    return null;
  }

  /** The first = or :, whichever comes first outside of the brackets of a unit. */
  private int cut(String line) {
    // The name of a column may contain either, as in "Ch: 1".
    int colon = line.indexOf(" : ");
    if (colon > GivenUnits.KEY.length()
        && line.lastIndexOf(" = ", colon) < 0
        && OF_COLUMN.matcher(line).matches()) {
      return colon + 1;
    }
    int depth = 0;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      depth += c == '[' ? 1 : c == ']' ? -1 : 0;
      if (depth == 0 && (c == '=' || c == ':')) {
        return i;
      }
    }
    throw badLine("has neither = nor :");
  }

  private void columnSetting(String setting, String column, String value) {
    switch (setting) {
      case "missing" -> columnMissing.put(column, value);
      case "where", "require" -> {
        filters.put(column, Arrays.stream(value.split(",", -1)).map(String::strip).toList());
        if (setting.equals("require")) {
          required.add(column);
        }
      }
      default -> {
        if (!value.matches("-?[0-9]{1,9}(?:[.,][0-9]{1,12})?") || value.matches("[-0.,]+")) {
          throw badLine("has the scale '" + value + "'; use a number such as 0.1");
        }
        scales.put(column, new BigDecimal(value.replace(',', '.')));
      }
    }
  }

  private void flagCodes(Verdict verdict, @Nullable String column, String list) {
    Map<String, Verdict> codes =
        column == null
            ? flags.all()
            : flags.byColumn().computeIfAbsent(column, any -> new HashMap<>());
    for (String code : list.split(",", -1)) {
      if (!code.isBlank() && codes.computeIfAbsent(code.strip(), any -> verdict) != verdict) {
        throw badLine("has the code '" + code.strip() + "' as failed and as passed; remove one");
      }
    }
  }

  private void variable(String target, String source, boolean isConstant) {
    Matcher styled = STYLED.matcher(target);
    Style style =
        styled.matches() ? Style.valueOf(styled.group(1).toUpperCase(Locale.ROOT)) : Style.USUAL;
    Column column;
    try {
      column =
          (style == Style.USUAL
                  ? MappedVariables.column(target)
                  : VariableDictionary.byLabel(styled.group(2)))
              .orElseThrow(() ->
                  badLine(
                      "names '%s', which is neither a variable nor air_temperature[Cel]"
                          .formatted(target)));
    } catch (IllegalArgumentException e) {
      throw badLine(String.valueOf(e.getMessage()));
    }
    boolean isPeriodic = rules.periodic.contains(source);
    if (constants.containsKey(column)
        || targets.stream()
            .anyMatch(other ->
                other.column().equals(column)
                    && other.station().equals(station)
                    && rules.periodic.contains(other.reference()) == isPeriodic)) {
      FormatException fault =
          badLine(
              "maps %s twice; distinguish sensors as in air_temperature[Cel]#1"
                  .formatted(column.variable()));
      if (isConstant || constants.containsKey(column)) {
        throw fault;
      }
      repetition = repetition == null ? fault : repetition;
    }
    if (isConstant) {
      constants.put(column, source);
    } else if (values.containsKey(source) && layout != ColumnMapping.Layout.TOA5) {
      throw badLine("uses the column '" + source + "' twice");
    } else {
      add(new Target(source, column, style, station));
    }
    if (ColumnNames.leavesUnitOpen(target, column)) {
      warnings.add(
          "the mapping gives no unit for %s, which stands for %s; write the unit in brackets"
              .formatted(target, ColumnNames.describe(column)));
    }
  }

  /** Moves each repeated variable to the next sensor that no line has. */
  private void numberSensors() {
    Set<Column> taken = new HashSet<>();
    targets.forEach(target -> taken.add(target.column().withUnit("")));
    Set<Column> seen = new HashSet<>();
    for (int i = 0; i < targets.size(); i++) {
      Target target = targets.get(i);
      Column column = target.column();
      if (!seen.add(column.withUnit(""))) {
        while (!taken.add(column.withUnit(""))) {
          column = column.withSensor(column.sensor() + 1);
        }
        targets.set(i, target.with(column));
        values.put(target.reference(), column);
        warnings.add(
            "the mapping repeats a variable, so '%s' is a further sensor: %s"
                .formatted(target.reference(), ColumnNames.describe(column)));
      }
    }
  }

  private void add(Target target) {
    targets.add(target);
    values.putIfAbsent(target.reference(), target.column());
  }

  private void check(ColumnMapping mapping) {
    for (Role role : roleConstants.keySet()) {
      if (role == Role.TIME || role == Role.VALUE || role == Role.VARIABLE || role == Role.UNIT) {
        String name = role.name().toLowerCase(Locale.ROOT);
        throw invalid("the mapping needs a column for the %s: '%s = COLUMN'".formatted(name, name));
      }
    }
    boolean hasLayout = layout != ColumnMapping.Layout.UNSTATED;
    if (hasLayout && (!mapping.describesColumns() || mapping.isStationList())) {
      throw invalid(
          "beside 'layout' a mapping names the time and all columns; add 'time = COLUMN', and remove 'columns : detected'");
    }
    if (!mapping.describesColumns()) {
      boolean corrects = mapping.source().detectsColumns();
      boolean hasColumnLines =
          !constants.isEmpty()
              || !columnMissing.isEmpty()
              || !scales.isEmpty()
              || !filters.isEmpty();
      if (!(corrects ? rules.needsAllColumns : rules.needsColumns || hasColumnLines)
          && rules.periodic.isEmpty()
          && roles.keySet().stream().allMatch(role -> role.compareTo(Role.NAME) < 0)
          && listed.isEmpty()
          && mapping.settings().hasHeading()) {
        return;
      }
      throw corrects
          ? invalid(
              "beside 'columns : detected' a mapping takes only keys, variables, 'ignore', 'missing', 'scale', 'where', 'require' and table-wide settings; remove the other lines, or remove that one and name all columns")
          : needsTimeAndVariable();
    }
    if (written.stream().anyMatch(GivenUnits::isLine)) {
      throw invalid(
          "'units' needs 'columns : detected'; in a complete mapping, write each unit in brackets");
    }
    if (roles.containsKey(Role.VARIABLE) != mapping.isLong()) {
      throw invalid(
          "the mapping of a long table needs both 'variable = COLUMN' and 'value = COLUMN'");
    }
    boolean describesStations =
        !listed.isEmpty()
            || Stream.concat(roles.keySet().stream(), roleConstants.keySet().stream())
                .anyMatch(role -> role.compareTo(Role.NAME) >= 0);
    if (mapping.isStationList()) {
      boolean onlyPositions =
          Stream.concat(values.values().stream(), constants.keySet().stream())
              .allMatch(column -> POSITION.contains(column.variable()));
      if (!onlyPositions || mapping.isLong() || (values.isEmpty() && !describesStations)) {
        throw needsTimeAndVariable();
      }
    } else if (values.isEmpty() && !mapping.isLong() && !hasLayout) {
      throw needsTimeAndVariable();
    } else if (!listed.isEmpty()) {
      throw invalid(
          "the mapping has a time and also from, to or column, which are for station lists; remove one");
    } else if (describesStations) {
      throw invalid(
          "the mapping has a time and also name, state, country, status or timeZone, which are for"
              + " station lists; to store a text with each row, write site_name[]!text = COLUMN");
    }
  }

  private static FormatException needsTimeAndVariable() {
    return invalid(
        "the mapping needs a line 'time = COLUMN', and one for a variable: 'TMPF = COLUMN'");
  }

  private ColumnMapping.Settings settings() {
    String timeFormat = settings.getOrDefault("timeformat", "");
    if (!timeFormat.isEmpty()) {
      PatternTimeSyntax.of(timeFormat, ANY_YEAR);
    }
    String decimal = settings.get("decimal");
    if (decimal != null && !decimal.equals(".") && !decimal.equals(",")) {
      throw invalid("the mapping's decimal '" + decimal + "' is not supported; use . or ,");
    }
    String header = settings.get("header");
    if (header != null && !header.matches("(?i)none|2|continued")) {
      throw invalid(
          "the mapping's header '%s' is not supported; write none, 2 or continued, or remove the line"
              .formatted(header));
    }
    return new ColumnMapping.Settings(
        zone(settings.get("zone")),
        timeFormat,
        codes(settings.getOrDefault("missing", "")),
        separator(settings.get("separator")),
        decimal == null ? null : decimal.charAt(0),
        encoding(settings.get("encoding")),
        !"none".equalsIgnoreCase(header));
  }

  /** With a decimal comma, a comma between digits belongs to the number. */
  private List<String> codes(String list) {
    String separator = ",".equals(settings.get("decimal")) ? "(?<![0-9]),|,(?![0-9])" : ",";
    return Arrays.stream(list.split(separator, -1))
        .map(String::strip)
        .filter(code -> !code.isEmpty())
        .toList();
  }

  private static @Nullable ZoneId zone(@Nullable String name) {
    ZoneId zone = name == null ? null : TimeExpression.zone(name).orElse(null);
    if (name != null && zone == null) {
      throw invalid(
          "the mapping's zone '" + name + "' is not known; write UTC, -07:00 or America/Denver");
    }
    return zone;
  }

  private static @Nullable Character separator(@Nullable String name) {
    if (name == null) {
      return null;
    }
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "tab", "\\t" -> '\t';
      case "space", "spaces", "blank", "blanks", "whitespace" -> ' ';
      case "comma" -> ',';
      case "semicolon" -> ';';
      default -> {
        char c = name.charAt(0);
        if (name.length() > 1 || c <= ' ' || c > '~' || c == '"') {
          throw invalid(
              "the mapping's separator '%s' is not supported; use one ASCII character, tab or space"
                  .formatted(name));
        }
        yield c;
      }
    };
  }

  /** Null for those that are detected. */
  private static @Nullable Charset encoding(@Nullable String name) {
    if (name == null || name.matches("(?i)utf-?(8|16)")) {
      return null;
    }
    return Encodings.named(name)
        .orElseThrow(() -> invalid("the mapping's encoding " + Encodings.unknown(name)));
  }

  private FormatException badLine(String fault) {
    return invalid("line " + number + " of the mapping " + fault);
  }

  private static FormatException invalid(String message) {
    return new FormatException(message);
  }
}
