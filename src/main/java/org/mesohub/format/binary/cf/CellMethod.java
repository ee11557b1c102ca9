package org.mesohub.format.binary.cf;

import static org.mesohub.observation.CellMethods.AMOUNTS;
import static org.mesohub.observation.CellMethods.MAXIMA;
import static org.mesohub.observation.CellMethods.SUFFIXES;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.VariableDictionary;

/**
 * The statistic over time that a variable holds (CF 7.3).
 *
 * @param name as in {@code cell_methods}; empty if none is stated
 * @param seconds the period that {@code long_name} states; 0 for none
 */
record CellMethod(String name, int seconds) {
  private static final int CHARS_MAX = 256;
  private static final Pattern COMMENT = Pattern.compile("\\([^()]*\\)");
  private static final Pattern ENTRY = Pattern.compile("((?:\\w++: *+)++)(\\w+)");
  private static final Pattern STATISTIC =
      Pattern.compile("\\b(maximum|minimum|standard deviation)\\b");
  private static final Pattern LAST_HOURS = Pattern.compile("\\blast (?:([0-9]{1,3}) )?hours?\\b");
  private static final Pattern MINUTES =
      Pattern.compile("\\b([0-9]{1,3}) min (?:minimum|sum|maximum)\\b");

  /**
   * Some producers give extremes and totals the plain standard name and no {@code cell_methods};
   * their {@code long_name} then decides.
   *
   * @param time the name of the time coordinate
   */
  static CellMethod of(CfVariable variable, String time) {
    List<String> methods = new ArrayList<>();
    Matcher entry = ENTRY.matcher(COMMENT.matcher(start(variable, "cell_methods")).replaceAll(" "));
    while (entry.find()) {
      List<String> axes = List.of(entry.group(1).split(": *", -1));
      if (axes.contains("time") || axes.contains(time.toLowerCase(Locale.ROOT))) {
        methods.add(entry.group(2));
      }
    }
    String words = variable.text("standard_name").isEmpty() ? "" : start(variable, "long_name");
    if (methods.isEmpty()) {
      // The "spectral density maximum" of waves is part of the quantity, not a statistic over time.
      STATISTIC
          .matcher(words)
          .results()
          .map(m -> m.group().replace(' ', '_'))
          .filter(word -> !variable.text("standard_name").endsWith("_density_" + word))
          .forEach(methods::add);
    }
    String name = String.join(" ", methods.stream().distinct().toList());
    Matcher hours = LAST_HOURS.matcher(words);
    if (hours.find()) {
      return new CellMethod(
          name, 3_600 * (hours.group(1) == null ? 1 : Integer.parseInt(hours.group(1))));
    }
    Matcher minutes = MINUTES.matcher(words);
    boolean isGust = variable.text("standard_name").endsWith("gust");
    return new CellMethod(
        name, !isGust && minutes.find() ? 60 * Integer.parseInt(minutes.group(1)) : 0);
  }

  private static String start(CfVariable variable, String attribute) {
    String text = variable.text(attribute);
    return text.substring(0, Math.min(text.length(), CHARS_MAX)).toLowerCase(Locale.ROOT);
  }

  boolean isStatistic() {
    return !name.isEmpty() && !name.equals("point");
  }

  /** Whether values refer to their time bounds. Without a method, amounts and extremes do. */
  boolean spansBounds(String id) {
    return name.isEmpty() ? AMOUNTS.contains(id) || hasSuffix(id) : isStatistic();
  }

  private static boolean hasSuffix(String id) {
    return SUFFIXES.values().stream().anyMatch(id::endsWith);
  }

  /** The dictionary's variable for this statistic of another; null if it has none. */
  @Nullable String applyTo(String id) {
    String suffix = SUFFIXES.get(name);
    if (suffix == null) {
      boolean isPlain = !isStatistic() || name.equals(AMOUNTS.contains(id) ? "sum" : "mean");
      return isPlain && !(isStatistic() && hasSuffix(id)) ? id : null;
    }
    if (id.endsWith(suffix) || (name.equals("maximum") && MAXIMA.contains(id))) {
      return id;
    }
    return VariableDictionary.variable(id + suffix).isPresent() ? id + suffix : null;
  }
}
