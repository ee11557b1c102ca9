package org.mesohub.http.wire.mesonet;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;

/** The statistics of a whole series, as the services of 2018 name them. */
record StatisticFields(Set<String> wanted) {
  private static final List<String> ALL =
      List.of("min", "min_time", "max", "max_time", "mean", "median", "std", "count");

  /** All if the parameter is absent. */
  static StatisticFields parse(Params params, String name) {
    var wanted = new HashSet<String>();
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

  /** Empty for a sensor without numbers. */
  JsonMembers of(
      MesonetRequest request,
      Site site,
      StationColumns series,
      int sensor,
      SeriesStatistics engine) {
    var json = new JsonMembers();
    List<String> names =
        ALL.stream().filter(one -> wanted.contains(one) || one.equals("count")).toList();
    var options = SeriesStatistics.options(TimeRange.ALL, "all", Times.UTC, names);
    for (var period :
        engine.of(site, series, sensor, request.checks(), options, SeriesStatistics.NO_FUTURE)) {
      for (String name : names) {
        double value = period.get(name);
        switch (name) {
          case "min" -> json.number("minimum", value);
          case "max" -> json.number("maximum", value);
          case "mean" -> json.number("average", value);
          case "median" -> json.number("median", value);
          case "std" -> json.number("standard_deviation", populationDeviation(period));
          case "count" -> json.json("count", (long) value);
          default ->
              json.json(name.replace("_", ""), JsonMembers.time(request.times(), site, value));
        }
      }
      int first = 0;
      int last = series.rows - 1;
      while (series.states[sensor][first] < 0) {
        first++;
      }
      while (series.states[sensor][last] < 0) {
        last--;
      }
      json.text("start", request.times().text(series.time[first], site));
      json.text("end", request.times().text(series.time[last], site));
    }
    return json;
  }

  /** Synoptic divides by n, the engine by n - 1. */
  private static double populationDeviation(SeriesStatistics.Period period) {
    double count = period.get("count");
    return count == 1 && period.names().contains("std")
        ? 0
        : Math.rint(period.get("std") * Math.sqrt((count - 1) / count) * 1e6) / 1e6;
  }
}
