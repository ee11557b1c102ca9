package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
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
   * Writes the members of an object.
   *
   * @param values by the name of a statistic; {@code std} is divided by n
   */
  void write(JsonGenerator json, TimeText times, Site site, ToDoubleFunction<String> values)
      throws IOException {
    for (String name : ALL.stream().filter(wanted::contains).toList()) {
      double value = values.applyAsDouble(name);
      switch (name) {
        case "min" -> JsonValues.number(json, "minimum", value);
        case "max" -> JsonValues.number(json, "maximum", value);
        case "mean" -> JsonValues.number(json, "average", value);
        case "median" -> JsonValues.number(json, "median", value);
        case "std" -> JsonValues.number(json, "standard_deviation", value);
        case "count" -> json.writeNumberField("count", (long) value);
        default ->
            json.writeStringField(name.replace("_", ""), JsonValues.time(times, site, value));
      }
    }
    json.writeStringField(
        "start", JsonValues.time(times, site, values.applyAsDouble("first_time")));
    json.writeStringField("end", JsonValues.time(times, site, values.applyAsDouble("last_time")));
  }
}
