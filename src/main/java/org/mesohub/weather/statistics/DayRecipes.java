package org.mesohub.weather.statistics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DaySummaries.Recipe;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.time.Micros;

/** Translates between requests and the recipes of stored daily summaries. */
public final class DayRecipes {
  private static final long EDGE = StatisticsRequest.DAY_MARGIN + 25 * Micros.HOUR;

  private DayRecipes() {}

  /** The recipes of some variables with default options. */
  public static List<Recipe> of(List<String> statistics, String... variables) {
    var options = new StatisticsOptions();

    options.statistics = statistics;
    options.variables = List.of(variables);
    return of(new StatisticsRequest(options, 0, false));
  }

  private static List<Recipe> of(StatisticsRequest request) {
    var recipes = new ArrayList<Recipe>();
    Query rows = request.query();
    for (Subject subject : request.subjects()) {
      boolean isAmount = subject.kind() == Subject.Kind.AMOUNT;
      String ofValues = request.extremes(subject).isEmpty() ? "mean" : "max";
      // The blocks of amounts serve every calendar.
      var words = new ArrayList<>(isAmount ? List.of("UTC", "", "") : request.calendarOptions);
      words.set(0, words.get(0).isEmpty() ? StationZones.OWN : words.get(0));
      Collections.addAll(
          words,
          rows.quality().name(),
          rows.rules().general().name(),
          subject.name(),
          isAmount ? "sum" : ofValues);
      recipes.add(new Recipe(List.copyOf(words)));
    }
    return recipes;
  }

  /** Empty unless they read the same cells as the query, which may have fewer stations. */
  static List<Recipe> replacing(StatisticsRequest request, Query query) {
    Query own = request.query();
    List<Recipe> recipes = of(request);
    var variables = new HashSet<String>();
    for (int i = 0; i < recipes.size(); i++) {
      Subject subject = request.subjects().get(i);
      StatisticsRequest daily = request(recipes.get(i), TimeRange.ALL);
      if (!daily.subjects().equals(List.of(subject))
          || subject.namesake().isPresent()
          || !(request.extremes(subject).isEmpty() || daily.query().hint().equals(own.hint()))) {
        return List.of();
      }
      variables.addAll(daily.query().variables());
    }

    return variables.equals(Set.copyOf(query.variables()))
            && request.derived().isEmpty()
            && !request.timing().isDailyCycle()
            && own.selection().range().equals(query.selection().range())
            && own.toBuilder()
                .selection(query.selection())
                .variables(query.variables())
                .hint(own.hint())
                .build()
                .equals(query)
        ? recipes
        : List.of();
  }

  /** The rows of these times affect only whole, past days that are requested in every zone. */
  static TimeRange replaceable(StatisticsRequest request) {
    TimeRange range = request.widestRange();
    return new TimeRange(
        range.fromMicros() + EDGE, Math.min(range.toMicros(), request.timing().now()) - EDGE);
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
