package org.mesohub.api.settings;

import static org.mesohub.format.table.mapping.ColumnIdentity.POSITION;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.format.FormatException;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.GivenUnits;
import org.mesohub.format.table.mapping.MappingLine;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;
import org.mesohub.proto.v1.RememberedAnswer;

/** Selects and combines the lines of {@code columns : detected} mappings. */
public final class AnswerLines {
  /** Other settings describe one station or file, or are needed before the headings are known. */
  private static final Pattern REUSABLE =
      Pattern.compile(
          "(?i)(timeformat|decimal|missing|scale|failed|passed|midnight|stamp|trace|zero)[\\s:].*"
              + "|interval\\s*:\\s*(day|month)");

  private AnswerLines() {}

  /** The lines of a text; {@code ignore} gets one for each of its columns. */
  public static List<MappingLine> of(String text) {
    var lines = new ArrayList<MappingLine>();
    for (MappingLine line : parse(text).written()) {
      if (line.key().equals("ignore")) {
        for (String name : line.columns()) {
          lines.add(new MappingLine("ignore : " + name, line.key(), List.of(name), true));
        }
      } else if (!line.key().equals("columns")) {
        lines.add(line);
      }
    }
    return lines;
  }

  /** Whether a line also holds for another station's table with the same headings. */
  public static boolean isReusable(MappingLine line) {
    return line.assigns() || REUSABLE.matcher(line.text()).matches();
  }

  /** The lines of a text that say nothing about one variable, by their subjects. */
  public static Map<String, String> settings(String text) {
    Map<String, String> settings = new TreeMap<>();
    List<MappingLine> lines = of(text);
    boolean isZoneComplete =
        lines.stream().noneMatch(line -> line.key().matches("clock|zone before.*"));
    for (MappingLine line : lines) {
      boolean isOfVariable =
          line.key().matches("ignore|scale\\s.*") || !parse(line.text()).values().isEmpty();
      if (line.key().equals("zone") && isZoneComplete) {
        settings.put(line.key(), "zone : " + line.text().split("[:=]", 2)[1].strip());
      } else if (line.key().equals(GivenUnits.KEY) || (isReusable(line) && !isOfVariable)) {
        settings.put(line.key(), line.text());
      }
    }
    return settings;
  }

  /** The variables of a table's answer, as records. */
  public static List<SensorRecord> sensors(RememberedAnswer answer) {
    ColumnMapping mapping = parse(String.join("\n", answer.getLinesList()));
    List<SensorRecord> sensors = new ArrayList<>();
    mapping
        .values()
        .forEach((reference, column) -> {
          if (answer.getHeadingsList().stream().anyMatch(reference::equalsIgnoreCase)
              && !POSITION.matcher(reference).matches()) {
            String unit =
                answer.getHeadingsList().stream()
                    .filter(one -> one.startsWith(reference + " ["))
                    .map(one -> one.substring(reference.length() + 2, one.length() - 1))
                    .findFirst()
                    .orElse("");
            sensors.add(
                new SensorRecord(
                    reference,
                    unit,
                    false,
                    column,
                    mapping.scales().getOrDefault(reference, BigDecimal.ONE),
                    0,
                    SensorRecord.Basis.ANSWERED,
                    false,
                    null));
          }
        });
    return sensors;
  }

  /** Whether a line, or a reference, names a column by its position. */
  public static boolean isPositional(String text) {
    return POSITION.matcher(text).find();
  }

  /** The older lines whose setting, target and columns the newer ones leave open. */
  public static List<String> unaffected(List<String> older, String newer, List<String> headings) {
    if (newer.isBlank()) {
      return older;
    }
    Set<String> keys = new HashSet<>();
    Set<String> settled = new HashSet<>();
    for (MappingLine line : of(newer)) {
      keys.add(line.key());
      if (line.assigns()) {
        line.columns().forEach(name -> settled.add(heading(name, headings)));
      }
    }
    keys.remove("ignore");
    Map<String, Column> targets = parse(newer).values();
    String text = String.join("\n", older);
    for (var target : parse(text).values().entrySet()) {
      if (targets.containsValue(target.getValue())) {
        settled.add(heading(target.getKey(), headings));
      }
    }
    return of(text).stream()
        .filter(line -> !keys.contains(line.key()))
        .filter(line ->
            line.columns().stream().noneMatch(name -> settled.contains(heading(name, headings))))
        .map(MappingLine::text)
        .toList();
  }

  /** The newer lines after the {@link #unaffected} ones. */
  public static List<String> merged(List<String> older, String newer, List<String> headings) {
    return Stream.concat(
            unaffected(older, newer, headings).stream(), of(newer).stream().map(MappingLine::text))
        .toList();
  }

  /** Whether lines say what a column is; an empty reference stands for the times. */
  public static boolean settles(String text, String reference, List<String> headings) {
    String wanted = heading(reference, headings);
    return of(text).stream()
        .anyMatch(line ->
            reference.isEmpty()
                ? line.key().matches("time|interval")
                : line.assigns()
                    && line.columns().stream()
                        .anyMatch(name -> heading(name, headings).equals(wanted)));
  }

  /** An answer's variable and scale for a heading of another table, if their units agree. */
  public static String transferred(
      RememberedAnswer answer, String heading, String reference, List<String> headings) {
    List<String> theirs = answer.getHeadingsList();
    String name = folded(heading);
    List<String> same = withUnit(name, theirs);
    if (name.isEmpty()
        || Collections.frequency(same, name) != 1
        || !same.equals(withUnit(name, headings))) {
      return "";
    }
    Predicate<String> isSame = other -> folded(heading(other, theirs)).equals(name);
    ColumnMapping mapping = parse(String.join("\n", answer.getLinesList()));
    return Stream.concat(
            mapping.targets().stream()
                .filter(one -> isSame.test(one.reference()))
                .map(one -> new Target(reference, one.column(), one.style()).line()),
            mapping.scales().entrySet().stream()
                .filter(one -> isSame.test(one.getKey()))
                .map(one -> "scale " + reference + " : " + one.getValue().toPlainString()))
        .collect(Collectors.joining("\n"));
  }

  private static List<String> withUnit(String name, List<String> headings) {
    return headings.stream()
        .map(AnswerLines::folded)
        .filter(one -> one.equals(name) || one.startsWith(name + "["))
        .toList();
  }

  private static String folded(String heading) {
    return heading.toLowerCase(Locale.ROOT).replace("°", "").replace(" ", "");
  }

  private static String heading(String reference, List<String> headings) {
    int position =
        POSITION.matcher(reference).matches() ? Integer.parseInt(reference.substring(1)) : 0;
    String name = position > 0 && position <= headings.size() ? headings.get(position - 1) : "";
    boolean isUnique = !name.isEmpty() && headings.indexOf(name) == headings.lastIndexOf(name);
    return (isUnique ? name : reference).toLowerCase(Locale.ROOT);
  }

  static ColumnMapping parse(String text) {
    try {
      return ColumnMapping.parse(text + "\ncolumns : detected");
    } catch (FormatException e) {
      throw ApiException.invalid(String.valueOf(e.getMessage()));
    }
  }
}
