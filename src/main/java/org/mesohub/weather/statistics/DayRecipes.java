package org.mesohub.weather.statistics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.DaySummaries.Recipe;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.time.Micros;

/** Translates between requests and the recipes of stored daily summaries. */
public final class DayRecipes {

  /** Includes {@link StatisticsRequest#DAY_MARGIN}, and half a day for the zone. */
  private static final int SUMMARY_DAYS = 3;

  private DayRecipes() {}

  /** The recipes of some variables with default options. */
  public static List<Recipe> of(List<String> statistics, String... variables) {
    var options = new StatisticsOptions();

    options.statistics = statistics;
    options.variables = List.of(variables);
    return of(new StatisticsRequest(options, 0, false));
  }

  private static List<Recipe> of(StatisticsRequest request) {
    return request.subjects().stream().map(subject -> of(request, subject)).toList();
  }

  private static Recipe of(StatisticsRequest request, Subject subject) {
    boolean isAmount = subject.kind() == Subject.Kind.AMOUNT;
    Query rows = request.query();
    var words = new ArrayList<>(request.calendarOptions);
    words.set(0, words.get(0).isEmpty() ? StationZones.OWN : words.get(0));
    words.set(2, isAmount ? "" : words.get(2));
    // Each name of a variable has the same recipe.
    String name = subject.intervalSeconds() == 0 ? subject.label() : subject.name();
    Collections.addAll(
        words,
        rows.quality().name(),
        rows.rules().general().name(),
        subject.kind() == Subject.Kind.UNKNOWN ? subject.name() : name,
        isAmount ? "sum" : "mean");
    return new Recipe(List.copyOf(words));
  }

  /**
   * Empty unless they read the same cells as the query, which may have fewer stations.
   *
   * @param subjects those of the series that the result's columns can have
   */
  static List<Recipe> replacing(StatisticsRequest request, List<Subject> subjects, Query query) {
    Query own = request.query();
    var recipes = new LinkedHashSet<Recipe>();
    for (Subject subject : subjects) {
      // A recipe cannot name a file's own column whose heading is also the name of a variable.
      if (subject.kind() == Subject.Kind.UNKNOWN && !request.subjects().contains(subject)) {
        return List.of();
      }
      Recipe recipe = of(request, subject);
      Subject built = request(recipe, TimeRange.ALL).subjects().get(0);
      if (!built.label().equals(subject.label())
          || built.kind() != subject.kind()
          || !built.variables().equals(subject.variables())
          || built.intervalSeconds() != subject.intervalSeconds()) {
        return List.of();
      }
      recipes.add(recipe);
    }
    return Set.copyOf(own.variables()).containsAll(query.variables())
            && request.derived().isEmpty()
            && request.selection().where().isEmpty()
            && request.selection().bbox() == null
            && own.selection().range().equals(query.selection().range())
            && own.toBuilder()
                .selection(query.selection())
                .variables(query.variables())
                .hint(own.hint())
                .build()
                .equals(query)
            && own.asOfCommit() == 0
        ? List.copyOf(recipes)
        : List.of();
  }

  /** The rows from which the days of some times are computed, in every zone. */
  static TimeRange rowsFor(StatisticsRequest request, TimeRange days) {
    boolean hasAmounts =
        request.subjects().stream().anyMatch(one -> one.kind() == Subject.Kind.AMOUNT);
    long before = hasAmounts ? DaySummaries.DAYS_BEFORE : SUMMARY_DAYS;
    long after = hasAmounts ? DaySummaries.DAYS_AFTER : SUMMARY_DAYS;
    return new TimeRange(
        days.fromMicros() - before * Micros.DAY, days.toMicros() + after * Micros.DAY);
  }

  /** The request from which a recipe is built. */
  public static StatisticsRequest request(Recipe recipe, TimeRange range) {
    Iterator<String> words = recipe.words().iterator();
    var options = new StatisticsOptions();
    options.selection = Selection.ALL.withRange(range);
    options.zone = words.next();
    options.dayStarts = words.next();
    options.cadence = words.next();
    options.quality = Quality.valueOf(words.next());
    options.raw = RuleMode.valueOf(words.next()) == RuleMode.RAW;
    options.variables = List.of(words.next());
    options.statistics = List.of(words.next());

    return new StatisticsRequest(options, 0, false);
  }
}
