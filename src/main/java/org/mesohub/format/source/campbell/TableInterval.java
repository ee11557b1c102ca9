package org.mesohub.format.source.campbell;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output interval of a logger table, which its header does not state.
 *
 * <p>The interval is part of a column's identity. The table's name is not, because tables are
 * renamed between a logger's programs.
 */
public final class TableInterval {
  private static final long SECOND = 1_000_000L;

  /** Steps that can outvote a table's name. */
  private static final int STEPS_MIN = 3;

  private static final Pattern COUNTED =
      Pattern.compile("([0-9]{1,4})(sec|min|hour|hr)|(sec|min|hour|hr)(?:ute|ond)?s?([0-9]{1,4})");

  private static final Map<String, Integer> UNIT_SECONDS =
      Map.of("sec", 1, "min", 60, "hour", 3_600, "hr", 3_600);

  private static final Map<String, String> NUMBERS =
      Map.of(
          "one", "1", "two", "2", "five", "5", "ten", "10", "fifteen", "15", "thirty", "30",
          "sixty", "60");

  private TableInterval() {}

  /**
   * Seconds by the table's name, unless its rows contradict that; else their most frequent step;
   * else 0.
   *
   * @param clockMicros the times of the first rows, in the order of the file
   */
  public static int seconds(String tableName, long[] clockMicros) {
    return seconds(tableName, clockMicros, 0);
  }

  /**
   * @param recorded what earlier files of the table have shown, in place of its name; or 0
   */
  public static int seconds(String tableName, long[] clockMicros, int recorded) {
    Map<Long, Integer> steps = new TreeMap<>();
    for (int i = 1; i < clockMicros.length; i++) {
      long step =
          Math.abs(
                  clockMicros[i]
                      - clockMicros[i - 1]
                      + SECOND / 2 * Long.signum(clockMicros[i] - clockMicros[i - 1]))
              / SECOND;
      if (step > 0 && step <= Integer.MAX_VALUE) {
        steps.merge(step, 1, Integer::sum);
      }
    }
    long usual = 0;
    int frequency = 0;
    for (Map.Entry<Long, Integer> step : steps.entrySet()) {
      if (step.getValue() > frequency) {
        usual = step.getKey();
        frequency = step.getValue();
      }
    }
    int named = recorded > 0 ? recorded : byName(tableName);
    boolean contradicted =
        usual > 0
            && (usual < named || (frequency >= STEPS_MIN && !steps.containsKey((long) named)));
    return named == 0 || contradicted ? (int) usual : named;
  }

  private static int byName(String tableName) {
    String name =
        tableName.toLowerCase(Locale.ROOT).replaceAll("[_ -]", "").replaceAll("halfhour", "30min");
    for (Map.Entry<String, String> number : NUMBERS.entrySet()) {
      name = name.replaceAll(number.getKey() + "(?=sec|min|hour|hr)", number.getValue());
    }
    Matcher counted = COUNTED.matcher(name);
    if (counted.find()) {
      boolean leading = counted.group(1) != null;
      return Integer.parseInt(counted.group(leading ? 1 : 4))
          * UNIT_SECONDS.getOrDefault(counted.group(leading ? 2 : 3), 0);
    }
    if (name.contains("daily") || name.endsWith("day")) {
      return 86_400;
    }
    return name.contains("hour") || name.contains("hrly")
        ? 3_600
        : name.contains("minute") ? 60 : 0;
  }
}
