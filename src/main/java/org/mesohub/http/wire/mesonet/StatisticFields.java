package org.mesohub.http.wire.mesonet;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.storage.scan.InvalidQueryException;

/** The statistics of a whole series, as the services of 2018 name them. */
record StatisticFields(Set<String> wanted) {
  private static final List<String> ALL =
      List.of("min", "min_time", "max", "max_time", "mean", "median", "std", "count");

  /** All if the parameter is absent. */
  static StatisticFields parse(Params params, String name) {
    var wanted = new HashSet<>(Set.of("count"));
    for (String word : params.has(name) ? params.list(name) : List.of("all")) {
      wanted.addAll(
          switch (Choice.fold(word)) {
            case "all" -> ALL;
            case "min", "minimum" -> List.of("min", "min_time");
            case "max", "maximum" -> List.of("max", "max_time");
            case "avg", "average", "mean" -> List.of("mean");
            case "med", "median" -> List.of("median");
            case "std", "stdev", "standarddeviation" -> List.of("std");
            case "count" -> List.of("count");
            default ->
                throw new InvalidQueryException(
                    "%s: '%s' is not one of min, max, mean, median, stdev, count, all"
                        .formatted(name, word));
          });
    }
    return new StatisticFields(wanted);
  }

  /** Whether the median is named, and not merely among all. */
  boolean namesMedian() {
    return wanted.contains("median") && !wanted.containsAll(ALL);
  }

  /** The statistics to ask for. Deviations are joined by their means. */
  List<String> needed() {
    return Stream.concat(
            ALL.stream()
                .filter(
                    one -> wanted.contains(one) || (one.equals("mean") && wanted.contains("std"))),
            Stream.of("first_time", "last_time"))
        .toList();
  }

  /**
   * @param values by the name of a statistic; {@code std} is divided by n
   */
  JsonMembers json(TimeText times, Site site, ToDoubleFunction<String> values) {
    var json = new JsonMembers();
    for (String name : ALL.stream().filter(wanted::contains).toList()) {
      double value = values.applyAsDouble(name);
      switch (name) {
        case "min" -> json.number("minimum", value);
        case "max" -> json.number("maximum", value);
        case "mean" -> json.number("average", value);
        case "median" -> json.number("median", value);
        case "std" -> json.number("standard_deviation", value);
        case "count" -> json.json("count", (long) value);
        default -> json.json(name.replace("_", ""), JsonMembers.time(times, site, value));
      }
    }
    json.json("start", JsonMembers.time(times, site, values.applyAsDouble("first_time")));
    json.json("end", JsonMembers.time(times, site, values.applyAsDouble("last_time")));
    return json;
  }
}
