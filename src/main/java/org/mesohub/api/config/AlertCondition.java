package org.mesohub.api.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ConditionProbe;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Suggestions;
import org.mesohub.storage.scan.UnitChoice;
import org.mesohub.storage.scan.WhereParser;
import org.mesohub.weather.statistics.Subject;

/**
 * The key {@code when} of an alert rule.
 *
 * @param text as written, with the unit that applies
 * @param condition null for a test of the station's state
 * @param window the time over which an amount is totalled; zero to test single values
 * @param assumesUnit whether the unit was assumed, and so does not apply to a user's own column
 * @param warnings what was assumed, and what is probably a mistake
 */
record AlertCondition(
    String text,
    @Nullable Condition condition,
    Duration window,
    boolean assumesUnit,
    List<String> warnings) {
  static final Set<Condition.Op> INEQUALITIES =
      Set.of(Condition.Op.LT, Condition.Op.LE, Condition.Op.GT, Condition.Op.GE);

  private static final Pattern WINDOW = Pattern.compile("(?i)\\sin\\s++([0-9][\\w. ]*+)$");
  private static final Duration WINDOW_MAX = Duration.ofDays(31);

  /** What people mean by a number that is impossible in the SI unit that a name implies. */
  private static final Map<String, String> EVERYDAY_UNITS = Map.of("K", "Cel", "Pa", "hPa");

  static AlertCondition ofState(String text) {
    return new AlertCondition(text, null, Duration.ZERO, false, List.of());
  }

  /** Throws {@link InvalidQueryException}. */
  static AlertCondition parse(String when) {
    Matcher suffix = WINDOW.matcher(when);
    // The text that a column equals may end like a window.
    boolean windowed = suffix.find() && when.matches(".*[<>=]\\s*[-+.0-9].*");
    String text = windowed ? when.substring(0, suffix.start()).strip() : when;
    Condition condition = WhereParser.parse(text);
    Column column = ConditionProbe.column(condition).orElse(null);
    // Quotes mark a user's own column, so that a misspelt variable is found before it is needed.
    boolean quoted = text.startsWith("'") || text.startsWith("\"");
    if (column == null && !quoted && !condition.variable().equals(AlertSettings.BATTERY)) {
      throw new InvalidQueryException(
          Suggestions.unknownVariable(condition.variable(), List.of()).text()
              + "; for a column of your own, write its name in quotes");
    }
    ConditionProbe.check(condition);
    Duration window = windowed ? window(suffix.group(1), condition, column) : Duration.ZERO;
    var warnings = new ArrayList<String>();
    boolean assumes = false;
    if (column != null && condition.unit().isEmpty()) {
      String meant = EVERYDAY_UNITS.get(column.unit());
      if (meant != null && isImpossible(condition, column)) {
        assumes = true;
        condition = new Condition(condition.variable(), condition.op(), condition.values(), meant);
        warnings.add(
            "'%s' is impossible in %s, and is read as %s; to confirm that, write \"%1$s %s\""
                .formatted(text, column.unit(), meant.replace("Cel", "°C"), meant));
      } else if (!condition.variable().startsWith(column.variable()) && !isEveryday(column)) {
        warnings.add(
            "'%s' compares in %s, which that name implies; to confirm that, write \"%1$s %s\""
                .formatted(text, UnitSymbols.of(column.unit()), column.unit()));
      }
      text = (text + " " + ConditionProbe.unit(condition)).strip();
    }
    if (column != null) {
      doubt(condition, column, window).ifPresent(warnings::add);
    } else if (!quoted && condition.unit().isEmpty()) {
      warnings.add("without a unit it tests voltages, levels and warning bits alike; add V or %");
    }
    return new AlertCondition(
        windowed ? text + suffix.group() : text, condition, window, assumes, warnings);
  }

  private static Duration window(String text, Condition condition, @Nullable Column column) {
    if (column == null || !Subject.isAmount(column.variable())) {
      throw new InvalidQueryException(
          "'in %s' totals an amount such as precipitation, which %s is not; for a condition that must last, use the key for"
              .formatted(text, condition.variable()));
    }
    if (!INEQUALITIES.contains(condition.op())) {
      throw new InvalidQueryException(
          "a total is compared with <, <=, > or >=; for none, write <= 0");
    }
    Duration window = Units.duration(text.replace(" ", "")).orElse(Duration.ZERO);
    if (window.toMinutes() < 1 || window.compareTo(WINDOW_MAX) > 0) {
      throw new InvalidQueryException(
          "'%s' is not a window; expected a duration from 1m to 31d, such as 1h".formatted(text));
    }
    return window;
  }

  private static boolean isEveryday(Column column) {
    String metric = UnitChoice.parse("metric").target(column).unit();
    String everyday = EVERYDAY_UNITS.getOrDefault(metric, metric);
    return everyday.isEmpty()
        || org.mesohub.observation.Units.conversion(column.unit(), everyday).isIdentity();
  }

  private static boolean isImpossible(Condition condition, Column column) {
    return VariableDictionary.range(column)
        .filter(
            range -> condition.values().stream().map(Double::valueOf).noneMatch(range::contains))
        .isPresent();
  }

  /** Why a condition probably does not test what its author means. */
  private static Optional<String> doubt(Condition condition, Column column, Duration window) {
    String unit = ConditionProbe.unit(condition);
    int seconds = window.isZero() ? column.intervalSeconds() : (int) window.toSeconds();
    if (seconds < column.intervalSeconds()) {
      return Optional.of(
          "it can never fire, as each %s covers more than the window; use a longer window"
              .formatted(condition.variable()));
    }
    Column tested = Column.decimal(column.variable(), seconds, unit);
    ValueRange range = VariableDictionary.range(tested).orElse(null);
    if (range != null) {
      boolean atMin = ConditionProbe.holds(condition, range.min());
      if (INEQUALITIES.contains(condition.op())
          ? atMin == ConditionProbe.holds(condition, range.max())
          : isImpossible(condition, tested)) {
        return Optional.of(
            "it can never %s, as valid values are from %s to %s; check the threshold and its unit"
                .formatted(
                    (INEQUALITIES.contains(condition.op())
                            ? atMin
                            : condition.op() == Condition.Op.NE)
                        ? "resolve"
                        : "fire",
                    Wording.rounded(range.min(), unit),
                    Wording.rounded(range.max(), unit)));
      }
    }
    return window.isZero() && Subject.isAmount(column.variable())
        ? Optional.of(
            "without a window it tests single reports, and misses what adds up over several; for a total, end the condition with a window such as 'in 1h'")
        : Optional.empty();
  }
}
