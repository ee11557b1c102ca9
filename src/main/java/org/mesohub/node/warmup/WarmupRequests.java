package org.mesohub.node.warmup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.Resources;
import org.mesohub.observation.Day;

/** Fills the templates in {@code requests.txt} with stations, variables and days that have rows. */
final class WarmupRequests {
  static final List<String> TEMPLATES =
      Resources.lines(WarmupRequests.class, "requests.txt").toList();

  /** Rows that a request for all stations reads: enough for tiles, and for compiling its loops. */
  private static final long WIDE_ROWS = 1_500_000;

  private static final int WIDE_DAYS_MAX = 400;
  private static final int NARROW_DAYS = 3 * 365;
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
  private static final Pattern UNSAFE = Pattern.compile("[\"<>|]");
  private static final Set<String> POSITION =
      Set.of("latitude", "longitude", "altitude", "elevation");

  /** A numeric variable, and its highest value in the sample. */
  private record Variable(String name, long values, double highest) {}

  private final Day last;
  private final Day wideStart;
  private final List<String> stations = new ArrayList<>();
  private final List<Variable> variables = new ArrayList<>();

  /**
   * @param rows of each day; at least one
   */
  WarmupRequests(NavigableMap<Day, Long> rows) {
    long most = rows.values().stream().mapToLong(Long::longValue).max().orElseThrow();
    // Not the very last day, which may have only a row from a logger with a wrong clock.
    last =
        rows.descendingMap().entrySet().stream()
            .filter(day -> 4 * day.getValue() >= most)
            .findFirst()
            .orElseThrow()
            .getKey();
    Day start = last;
    long total = 0;
    for (Map.Entry<Day, Long> day : rows.headMap(last, true).descendingMap().entrySet()) {
      if (total >= WIDE_ROWS || last.epochDay() - day.getKey().epochDay() >= WIDE_DAYS_MAX) {
        break;
      }
      start = day.getKey();
      total += day.getValue();
    }
    wideStart = start;
  }

  /** The request for the rows that {@link #learn} takes. */
  String sampleRequest() {
    return escaped(
        "/erddap/tabledap/observations.json?&time>=%s&time<%s&orderByLimit(\"200\")"
            .formatted(time(last.startMicros()), time(last.endMicros())));
  }

  /** Takes stations and variables from an ERDDAP table. Returns whether it has both. */
  boolean learn(JsonObject response) {
    JsonObject table = response.getJsonObject("table");
    JsonArray names = table.getJsonArray("columnNames");
    List<JsonArray> rows = table.getJsonArray("rows").stream().map(JsonArray.class::cast).toList();
    for (int i = 0; i < names.size(); i++) {
      int column = i;
      String name = names.getString(column);
      List<Object> cells = rows.stream().map(row -> row.getValue(column)).toList();
      if (name.equals("station")) {
        cells.stream().map(String::valueOf).distinct().forEach(stations::add);
      } else if (!POSITION.contains(name)) {
        var numbers =
            cells.stream()
                .filter(Number.class::isInstance)
                .mapToDouble(cell -> ((Number) cell).doubleValue())
                .summaryStatistics();
        if (numbers.getCount() > 0) {
          variables.add(new Variable(name, numbers.getCount(), numbers.getMax()));
        }
      }
    }
    variables.sort(
        Comparator.comparing((Variable one) -> !one.name.equals("air_temperature"))
            .thenComparing(one -> !one.name.equals("wind_speed"))
            .thenComparingLong(one -> -one.values));
    return !stations.isEmpty() && !variables.isEmpty();
  }

  String station(int round) {
    return stations.get(round % stations.size());
  }

  /** Every second round has the most used variable, and the others take turns. */
  String variable(int round) {
    return first(round).name;
  }

  private Variable first(int round) {
    return variables.get(round % 2 == 1 ? 0 : round / 2 % variables.size());
  }

  /** Round 0 reads a single day. */
  long wideStartMicros(int round) {
    return (round == 0 ? last : wideStart).startMicros();
  }

  /** The path and query of a template in one round. */
  String fill(String template, int round) {
    String station = station(round);
    var values = new HashMap<String, String>();
    values.put("station", station);
    values.put("other", station(round + 1));
    values.put("prefix", station.substring(0, station.length() - 1));
    values.put("month", time(last.startMicros()).substring(0, "yyyy-mm".length()));
    values.put("a", variable(round));
    values.put("b", variables.get((variables.indexOf(first(round)) + 1) % variables.size()).name);
    values.put("value", BigDecimal.valueOf(first(round).highest).toPlainString());
    Map.of(
            "years", new Day(last.epochDay() - (round == 0 ? 0 : NARROW_DAYS)).startMicros(),
            "weeks", wideStartMicros(round),
            "day", last.startMicros(),
            "end", last.endMicros())
        .forEach((name, micros) -> {
          values.put(name, time(micros));
          values.put(name + "_v2", time(micros).replaceAll("\\D", "").substring(0, 12));
        });
    return PLACEHOLDER
        .matcher(escaped(template))
        .replaceAll(found ->
            Matcher.quoteReplacement(
                URLEncoder.encode(Objects.requireNonNull(values.get(found.group(1))), UTF_8)
                    .replace("+", "%20")));
  }

  private static String escaped(String url) {
    return UNSAFE.matcher(url).replaceAll(found -> URLEncoder.encode(found.group(), UTF_8));
  }

  private static String time(long micros) {
    return Instant.ofEpochMilli(micros / 1_000).toString();
  }
}
