package org.mesohub.format.table.heading;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.mesohub.Resources;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/** The names that consoles, weewx and rtl_433 give their values: senders.tsv. */
public final class SenderNames {
  public static final String WEEWX = "weewx";
  public static final String RTL_433 = "rtl_433";

  private static final String IGNORED = "-";
  private static final int NAME_CHARS_MAX = 64;
  private static final Pattern SECRET =
      Pattern.compile(
          "(?i)(?:.*[._-])?(?:pass(?:key|word|wd)|secret|token|authorization|(?:api|app|application|access|auth|secret)[_-]?(?:key|token))");
  private static final Pattern LABEL =
      Pattern.compile("([^\\[]+)\\[(~?)(.*)](?:/([0-9]+)s)?(?:#([0-9]?))?");

  /** One line of the table. */
  public static final class Rule {
    private final Pattern name;
    private final String label;

    private Rule(String name, String label) {
      this.name =
          Pattern.compile(label.contains("[~") ? "(?:" + name + ")(?:_(?<unit>.+))?" : name);
      this.label = label;
    }

    /**
     * The column of a name, with {@link HeadingVocabulary#UNKNOWN_UNIT} if its unit is left out.
     * Empty if the rule does not match, or ignores the name.
     */
    public Optional<Column> column(String text) {
      Matcher found = name.matcher(text);
      if (text.length() > NAME_CHARS_MAX || !found.matches()) {
        return Optional.empty();
      }
      Matcher parts = LABEL.matcher(label);
      if (!parts.matches()) {
        return Optional.empty();
      }
      String group = found.groupCount() == 0 || found.group(1) == null ? "1" : found.group(1);
      String sensor = Objects.requireNonNullElse(parts.group(5), "0");
      return unit(found, parts)
          .map(unit ->
              new Column(
                  parts.group(1).replace("$1", group),
                  "",
                  sensor.isEmpty() ? Integer.parseInt(group) - 1 : Integer.parseInt(sensor),
                  parts.group(4) == null ? 0 : Integer.parseInt(parts.group(4)),
                  unit,
                  ValueKind.DECIMAL));
    }

    private static Optional<String> unit(Matcher name, Matcher label) {
      String stated = label.group(3);
      if (label.group(2).isEmpty()) {
        return Optional.of(UnitNames.code(stated).orElse(stated));
      }
      String suffix = name.group("unit");
      return suffix == null
          ? Optional.of(HeadingVocabulary.UNKNOWN_UNIT)
          : UnitNames.code(suffix, stated);
    }
  }

  private static final Map<String, List<Rule>> RULES = load();

  private SenderNames() {}

  private static Map<String, List<Rule>> load() {
    return Resources.lines(SenderNames.class, "senders.tsv")
        .map(line -> line.split("\t", -1))
        .collect(
            Collectors.groupingBy(
                fields -> fields[0],
                Collectors.mapping(
                    fields -> new Rule(fields[1], fields[2]), Collectors.toUnmodifiableList())));
  }

  /** A sender's rules in order of precedence; none for an unknown sender. */
  public static List<Rule> rules(String sender) {
    return RULES.getOrDefault(sender, List.of());
  }

  /** The column of the first rule that has one for a name. */
  public static Optional<Column> column(String sender, String name) {
    return rules(sender).stream().flatMap(rule -> rule.column(name).stream()).findFirst();
  }

  /** Whether a name is a sender's bookkeeping rather than a measurement. */
  public static boolean isIgnored(String sender, String name) {
    return isSecret(name)
        || rules(sender).stream()
            .anyMatch(rule -> rule.label.equals(IGNORED) && rule.name.matcher(name).matches());
  }

  /** Whether a name is that of a credential, which readers of the network must not see. */
  public static boolean isSecret(String name) {
    return SECRET.matcher(name).matches();
  }
}
