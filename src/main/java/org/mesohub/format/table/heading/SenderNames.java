package org.mesohub.format.table.heading;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.Resources;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/** The names that consoles, weewx and rtl_433 give their values: senders.tsv. */
public final class SenderNames {
  public static final String WEEWX = "weewx";
  public static final String RTL_433 = "rtl_433";

  private static final int NAME_CHARS_MAX = 64;
  private static final Pattern SECRET =
      Pattern.compile(
          "(?i)(?:.*[._-])?(?:pass(?:key|word|wd)|secret|token|authorization|(?:api|app|application|access|auth|secret)[_-]?(?:key|token))");

  /**
   * One line of the table.
   *
   * @param label null if the name is ignored
   * @param isNumbered whether the name's first group numbers the sensor
   */
  public record Rule(Pattern name, @Nullable Column label, boolean isNumbered) {
    private static Rule of(String name, String label) {
      return new Rule(
          Pattern.compile(label.contains("[~") ? "(?:" + name + ")(?:_(?<unit>.+))?" : name),
          label.equals("-")
              ? null
              : VariableDictionary.byLabel(label.replaceFirst("#$", "")).orElseThrow(),
          label.endsWith("#"));
    }

    /**
     * The column of a name, with {@link HeadingVocabulary#UNKNOWN_UNIT} if its unit is left out.
     * Empty if the rule does not match, or ignores the name.
     */
    public Optional<Column> column(String text) {
      Matcher found = name.matcher(text);
      if (label == null || text.length() > NAME_CHARS_MAX || !found.matches()) {
        return Optional.empty();
      }
      String group = found.groupCount() == 0 || found.group(1) == null ? "1" : found.group(1);
      Column column =
          label
              .withVariable(label.variable().replace("$1", group))
              .withSensor(isNumbered ? Integer.parseInt(group) - 1 : label.sensor());
      return unit(found, label.unit()).map(column::withUnit);
    }

    private static Optional<String> unit(Matcher name, String stated) {
      if (!stated.startsWith("~")) {
        return Optional.of(UnitNames.code(stated).orElse(stated));
      }
      String suffix = name.group("unit");
      return suffix == null
          ? Optional.of(HeadingVocabulary.UNKNOWN_UNIT)
          : UnitNames.code(suffix, stated.substring(1));
    }
  }

  private static final Map<String, List<Rule>> RULES =
      Resources.lines(SenderNames.class, "senders.tsv")
          .map(line -> line.split("\t", -1))
          .collect(
              Collectors.groupingBy(
                  row -> row[0],
                  Collectors.mapping(
                      row -> Rule.of(row[1], row[2]), Collectors.toUnmodifiableList())));

  private SenderNames() {}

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
            .anyMatch(rule -> rule.label == null && rule.name.matcher(name).matches());
  }

  /** Whether a name is that of a credential, which readers of the network must not see. */
  public static boolean isSecret(String name) {
    return SECRET.matcher(name).matches();
  }
}
