package org.mesohub.http.wire.pages;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.mesohub.Internal;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.UnitSystem;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.Target;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.Suggestions;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.Derived;

/**
 * A variable at an instant, at every station.
 *
 * @param variable id in the dictionary, of a derived variable, or of a user's own column
 * @param timeMicros rows up to and with this instant count
 * @param withinMinutes how old a value may be
 */
public record FieldRequest(
    String variable,
    long timeMicros,
    int withinMinutes,
    UnitSystem units,
    DisplayUnits displayUnits) {
  private static final Set<String> NAMES =
      Set.of("variable", "network", "time", "within", "units", "scope", "partial", "token");

  /**
   * As a variable: precipitation, at the latest time of any gauge, also of one that is a counter.
   */
  private static final String RAIN_GAUGES = "(rain gauges)";

  private static final int WITHIN_DEFAULT = 90;
  private static final int WITHIN_MAX = 24 * 60;
  private static final long MINUTE = 60_000_000L;

  /** Share of the stations whose latest row decides what "latest" is. */
  private static final double REPORTED = 0.98;

  @Internal
  public FieldRequest {}

  /**
   * Reads {@code variable}, {@code time} (the latest when there is none), {@code within} and {@code
   * units}. With {@code network}, the latest time is that of this network.
   *
   * @param sites all stations
   */
  public static FieldRequest parse(Params params, List<Site> sites, long nowMicros) {
    params.allow(NAMES);
    String variable = variable(params, sites);
    DisplayUnits units = units(params);
    return new FieldRequest(
        variable,
        params.has("time")
            ? instant(params, "time")
            : newest(
                shown(inNetwork(sites, params.get("network")), deciding(params, variable)),
                nowMicros),
        within(params),
        units.system(),
        units);
  }

  /** The variables whose stations decide which time is the latest. */
  private static List<String> deciding(Params params, String variable) {
    return params.get("variable").equals(RAIN_GAUGES)
        ? new Target(variable, null, Target.ANY, Target.ANY).variables()
        : List.of(variable);
  }

  /**
   * The rows whose stations {@link #parse} needs. Without a time, the stations of all days decide
   * which one is the latest.
   */
  public static Selection stations(Params params) {
    params.allow(NAMES);
    return params.has("time")
        ? new Selection(
            range(instant(params, "time"), within(params)), List.of(), Set.of(), null, List.of())
        : Selection.ALL;
  }

  private static int within(Params params) {
    double within =
        params.has("within") ? params.numbers("within", "minutes", 1)[0] : WITHIN_DEFAULT;
    if (!(within >= 1 && within <= WITHIN_MAX)) {
      throw new InvalidQueryException("within: expected minutes from 1 to " + WITHIN_MAX);
    }
    return (int) within;
  }

  /** A stored variable of exactly that name comes before a common name. */
  private static String variable(Params params, List<Site> sites) {
    String name = params.has("variable") ? params.get("variable") : "air_temperature";
    if (name.equals(RAIN_GAUGES)) {
      return PlainNames.PRECIPITATION;
    }
    String meant = VariableNames.common(name).stream().findFirst().orElse(name);
    String id =
        sites.stream().anyMatch(site -> site.variables().contains(name))
            ? name
            : VariableDictionary.named(meant)
                .map(named -> named.variable().id())
                .or(() -> Derived.named(meant).map(Derived::variable))
                .orElseThrow(() ->
                    new InvalidQueryException(
                        "variable: '%s' is not known; the closest matches are %s"
                            .formatted(name, String.join(", ", nearest(name, sites)))));
    if (!FieldVariables.isMapped(id)) {
      throw new InvalidQueryException(
          "variable: '%s' is a text or a coordinate; choose a measured quantity".formatted(name));
    }
    return id;
  }

  private static List<String> nearest(String name, List<Site> sites) {
    var ids = new TreeSet<String>();
    VariableDictionary.variables().forEach(variable -> ids.add(variable.id()));
    sites.forEach(site -> ids.addAll(site.variables()));
    return Suggestions.nearest(name, List.copyOf(ids));
  }

  static DisplayUnits units(Params params) {
    return DisplayUnits.parse(params.choice("units", DisplayUnits.NAMES.toArray(String[]::new)))
        .orElseThrow();
  }

  static long instant(Params params, String name) {
    long micros = Timestamps.parse(params.get(name));
    if (micros == Timestamps.INVALID || !TimeRange.ALL.contains(micros)) {
      throw new InvalidQueryException(
          "%s: '%s' is not a time such as 2018-03-16T22:30Z".formatted(name, params.get(name)));
    }
    return micros;
  }

  static List<Site> inNetwork(List<Site> sites, String network) {
    return network.isEmpty()
        ? sites
        : sites.stream().filter(site -> site.key().network().equals(network)).toList();
  }

  /**
   * The time of the newest data. In old data the present does not rule out fast clocks, so the
   * stations of the last day vote; older ones do not, however many they are.
   */
  private static long newest(List<Site> sites, long nowMicros) {
    long last = lastTimes(sites, nowMicros).max().orElse(nowMicros);
    if (nowMicros - last <= WITHIN_MAX * MINUTE) {
      return wholeMinute(last);
    }
    long since = last - WITHIN_MAX * MINUTE;
    return latest(sites.stream().filter(site -> site.lastMicros() > since).toList(), nowMicros);
  }

  /** Those that can have a value on the map; all when none can. */
  private static List<Site> shown(List<Site> sites, List<String> variables) {
    var available = new FieldVariables();
    List<Site> shown =
        sites.stream()
            .filter(Site::hasPosition)
            .filter(site ->
                variables.stream()
                    .anyMatch(
                        id -> site.variables().contains(id) || available.of(site).contains(id)))
            .toList();
    return shown.isEmpty() ? sites : shown;
  }

  /**
   * When nearly all stations had their latest row, as a whole minute: a few clocks that are fast
   * would else make a map of nothing but themselves.
   */
  public static long latest(List<Site> sites, long nowMicros) {
    long[] last = lastTimes(sites, nowMicros).sorted().toArray();
    long newest =
        last.length == 0
            ? nowMicros
            : last[Math.min(last.length - 1, (int) (REPORTED * last.length))];
    return wholeMinute(newest);
  }

  /** An instant, or the next whole minute after it. */
  public static long wholeMinute(long micros) {
    return Math.floorDiv(micros + MINUTE - 1, MINUTE) * MINUTE;
  }

  /** When the rows that count were taken. */
  public TimeRange range() {
    return range(timeMicros, withinMinutes);
  }

  private static TimeRange range(long timeMicros, int withinMinutes) {
    return new TimeRange(timeMicros - withinMinutes * MINUTE, timeMicros + 1);
  }

  /** The variable, if it can be derived where it was not observed. */
  public List<Derived> derived() {
    return Derived.named(variable).stream().toList();
  }

  /** What to ask the store: values that cannot be right are on no map. */
  public Query query() {
    var names = new ArrayList<>(List.of(variable, "latitude", "longitude"));
    if (isWind()) {
      names.add("wind_from_direction");
    }
    if (variable.equals("wind_speed_of_gust")) {
      names.add("wind_speed"); // identifies calms
    }
    var selection = Selection.ALL.withRange(range());
    return Query.builder(selection).variables(names).quality(Quality.REMOVE).build();
  }

  /** Whether directions are shown with the values. */
  boolean isWind() {
    return Arrays.asList("wind_speed", "wind_speed_of_gust").contains(variable);
  }

  private static LongStream lastTimes(List<Site> sites, long nowMicros) {
    return sites.stream()
        .filter(site -> site.rows() > 0)
        .mapToLong(Site::lastMicros)
        .filter(micros -> micros <= nowMicros);
  }
}
