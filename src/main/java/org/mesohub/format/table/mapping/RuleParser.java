package org.mesohub.format.table.mapping;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.text.LineRules;
import org.mesohub.observation.TimeExpression;

/** Parses the lines of a mapping that describe a producer's conventions rather than columns. */
final class RuleParser {
  static final Set<String> NAMES =
      Set.of(
          "about",
          "match",
          "ask",
          "note",
          "warn",
          "warnif",
          "members",
          "skipmembers",
          "columns",
          "keep",
          "ignore",
          "emptyafter",
          "stationdigits",
          "stationprefix",
          "title",
          "filename",
          "skip",
          "only",
          "widths",
          "interval",
          "stamp",
          "clock",
          "midnight",
          "flag",
          "traceflag",
          "trace");

  private static final Set<String> TABLE_WIDE =
      Set.of("about", "match", "ask", "skip", "only", "members", "skipmembers", "widths");
  private static final Pattern CORRECTION =
      Pattern.compile(
          "(columns|ignore|clock|midnight):.*|interval:(day|month|none)|stamp:(start|end|date)");
  private static final Pattern OF_COLUMN = Pattern.compile("(?i)(trace|zero)\\s++(.+)");
  private static final Pattern FORMER_ZONE = Pattern.compile("(?i)zone before ([0-9]{4})");
  private static final Pattern WIDTHS =
      Pattern.compile("([0-9 ]{1,400}?)(?: ([1-9][0-9]?) ?x ?\\(([0-9 ]{1,40})\\))?");

  /** The columns whose target ends in the table's interval. */
  final Set<String> periodic = new HashSet<>();

  private final Function<String, FormatException> badLine;
  private final Map<String, String> texts = new HashMap<>();
  private final List<Pattern> matches = new ArrayList<>();
  private final List<String> titles = new ArrayList<>();
  private final List<String> fileNames = new ArrayList<>();
  private final List<String> allIgnored = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private final Map<String, List<String>> traces = new LinkedHashMap<>();
  private final Map<String, List<String>> zeros = new LinkedHashMap<>();
  private List<Integer> stationDigits = List.of();
  private List<Integer> widths = List.of();
  private List<Integer> groupWidths = List.of();
  private @Nullable Pattern warnIf;
  private int repeats;
  private int skippedFirst;
  private int seconds;
  private boolean isDaily;
  private String hoursColumn = "";
  private @Nullable ZoneOffset formerZone;
  private int formerUntilYear;

  /** Whether some rule has no effect without a time and a variable. */
  boolean needsColumns;

  /** Whether some rule has no effect beside {@code columns : detected}. */
  boolean needsAllColumns;

  RuleParser(Function<String, FormatException> badLine) {
    this.badLine = badLine;
  }

  /** Returns whether the line is one of these rules. */
  boolean parse(String target, String value, boolean isConstant) {
    String name = target.toLowerCase(Locale.ROOT);
    Matcher ofColumn = OF_COLUMN.matcher(target);
    Matcher former = FORMER_ZONE.matcher(target);
    if (ofColumn.matches()) {
      (name.startsWith("trace") ? traces : zeros).put(ofColumn.group(2), list(value));
    } else if (former.matches()) {
      formerUntilYear = Integer.parseInt(former.group(1));
      if (!(TimeExpression.zone(value).orElse(null) instanceof ZoneOffset offset)) {
        throw badLine.apply("has the zone '" + value + "'; use an offset such as +01:00");
      }
      formerZone = offset;
    } else if (NAMES.contains(name)) {
      rule(name, value, isConstant);
    } else {
      return false;
    }
    boolean isTableWide = TABLE_WIDE.contains(name);
    needsColumns |= !isTableWide;
    needsAllColumns |= !isTableWide && !CORRECTION.matcher(name + ":" + value).matches();
    return true;
  }

  private void rule(String name, String value, boolean isConstant) {
    switch (name) {
      case "match" -> matches.add(pattern(value));
      case "warnif" -> warnIf = pattern(value);
      case "title" -> addTemplate(titles, value);
      case "filename" -> addTemplate(fileNames, value);
      case "ignore" -> {
        texts.put(name, value);
        allIgnored.addAll(Glob.alternatives(value));
      }
      case "skip" -> skip(value);
      case "widths" -> widths(value);
      case "stationdigits" -> stationDigits = numbers(value.replace('+', ' '));
      case "interval" -> interval(value, isConstant);
      case "columns" -> choose(name, value, "optional", "required", "detected", "profile");
      case "stamp" -> choose(name, value, "start", "end", "date");
      case "clock" -> choose(name, value, "standard", "local");
      case "midnight" -> choose(name, value, "start", "end");
      default -> texts.put(name, value);
    }
  }

  private Pattern pattern(String regex) {
    try {
      return Pattern.compile(regex);
    } catch (PatternSyntaxException e) {
      throw badLine.apply("has no valid regular expression: " + e.getDescription());
    }
  }

  private void addTemplate(List<String> templates, String template) {
    if (!Titles.isValid(template) || templates.size() == Titles.TEMPLATES_MAX) {
      throw badLine.apply(
          "needs {station}, {name}, {latitude}, {longitude}, {elevation} or {zone}, at most one in a cell; a mapping can have %d templates of %d characters"
              .formatted(Titles.TEMPLATES_MAX, Titles.TEMPLATE_CHARS_MAX));
    }
    templates.add(template);
  }

  private void skip(String value) {
    if (value.matches("[0-9]{1,9}")) {
      skippedFirst = Integer.parseInt(value);
    } else {
      skipped.addAll(Glob.alternatives(value));
    }
  }

  private void widths(String value) {
    Matcher parts = WIDTHS.matcher(value);
    if (!parts.matches()) {
      throw badLine.apply("has the widths '" + value + "'; write 11 4 2, or 11 6 4 31x(5 1)");
    }
    widths = numbers(parts.group(1));
    if (parts.group(2) != null) {
      repeats = Integer.parseInt(parts.group(2));
      groupWidths = numbers(parts.group(3));
    }
  }

  private List<Integer> numbers(String list) {
    List<String> items = List.of(list.strip().split(" +", -1));
    if (!items.stream().allMatch(item -> item.matches("[1-9][0-9]{0,2}"))) {
      throw badLine.apply("has '" + list + "'; use numbers from 1 to 999");
    }
    return items.stream().map(Integer::valueOf).toList();
  }

  private void interval(String value, boolean isConstant) {
    long duration = TimeExpression.seconds(value).orElse(0);
    if (!isConstant) {
      hoursColumn = value;
    } else if (value.matches("(?i)day|month|1 *d(ays?)?")) {
      isDaily = true;
      seconds = value.equalsIgnoreCase("month") ? ColumnNames.MONTH_SECONDS : 86_400;
    } else if (value.equals("none")) {
      isDaily = false;
      seconds = 0;
    } else if (duration > 0 && duration <= Integer.MAX_VALUE) {
      seconds = (int) duration;
    } else {
      throw badLine.apply("has the interval '" + value + "'; use 30s, 10m, 1h, day or month");
    }
  }

  private void choose(String name, String value, String... choices) {
    if (!List.of(choices).contains(value)) {
      throw badLine.apply(
          "has '%s' for %s; use %s".formatted(value, name, String.join(" or ", choices)));
    }
    texts.put(name, value);
  }

  private static List<String> list(String codes) {
    return Stream.of(codes.split(",", -1)).map(String::strip).filter(c -> !c.isEmpty()).toList();
  }

  private String text(String name) {
    return texts.getOrDefault(name, "");
  }

  private List<String> patterns(String name) {
    return texts.containsKey(name) ? Glob.alternatives(text(name)) : List.of();
  }

  SourceRules source(String header) {
    boolean corrects = Set.of("detected", "profile").contains(text("columns"));
    return new SourceRules(
        text("about"),
        matches,
        text("ask"),
        text("note"),
        text("warn"),
        warnIf,
        patterns("members"),
        patterns("skipmembers"),
        text("columns").equals("optional"),
        corrects,
        patterns("keep"),
        // Corrections add up, while a variant of a profile replaces the shared line.
        corrects ? allIgnored : patterns("ignore"),
        text("emptyafter"),
        stationDigits,
        text("stationprefix"),
        header.equals("2") ? 2 : 1,
        header.equalsIgnoreCase("continued"));
  }

  Titles titles() {
    return new Titles(titles, fileNames);
  }

  LineRules lines() {
    return new LineRules(skippedFirst, skipped, patterns("only"), widths, repeats, groupWidths);
  }

  /** In a layout, a day ends by the local clock unless a line says otherwise. */
  TimeConvention timing(boolean hasLayout) {
    return new TimeConvention(
        seconds,
        hoursColumn,
        periodic,
        isDaily,
        text("stamp").equals("date"),
        text("stamp").equals("start") && !isDaily,
        text("midnight").equals("end"),
        text("clock").equals("standard") || (isDaily && !hasLayout),
        formerZone,
        formerUntilYear);
  }

  CellCodes codes() {
    if (texts.containsKey("trace") != texts.containsKey("traceflag")) {
      throw new FormatException(
          "the mapping needs both 'traceFlag = COLUMN' and 'trace : FLAG', or else 'trace COLUMN : NUMBER'");
    }
    return new CellCodes(text("flag"), text("traceflag"), list(text("trace")), traces, zeros);
  }
}
