package org.mesohub.http.wire.pages;

import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.Internal;
import org.mesohub.http.wire.Params;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.UnitSystem;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.statistics.RequestZone;

/**
 * The rows of a station in some time.
 *
 * @param zone of the times shown
 * @param variables empty for all
 * @param asOfCommit 0 for the latest
 * @param showsRejected whether values that their source rejects are marked instead of left out
 * @param raw whether flags and adjustments are ignored
 * @param derived those of the variables that are computed where a row lacks them
 */
public record SeriesRequest(
    StationKey station,
    TimeRange range,
    UnitSystem units,
    DisplayUnits displayUnits,
    @Internal ZoneId zone,
    @Internal List<String> variables,
    @Internal long asOfCommit,
    boolean showsRejected,
    @Internal boolean raw,
    List<Derived> derived) {
  /** The parameter with which the pages read derived variables, and no others. */
  public static final String DERIVED = "derived";

  private static final long HOUR = 3_600_000_000L;
  private static final int HOURS_DEFAULT = 24;
  private static final int HOURS_MAX = 24 * 366;

  /** Named as the options of the commands that read rows. */
  private static final String NAMES =
      "station network from to hours zone var units qc raw as-of scope partial token";

  /** Options of those commands that cannot apply, each with its reason. */
  private static final Map<String, String> REFUSED =
      Map.of(
          "bbox", "a plot shows one station",
          "where", "a plot shows consecutive rows",
          "derive", "a plot shows observed values",
          "format", "a plot is a PNG image");

  @Internal
  public SeriesRequest {}

  /**
   * Reads {@code station=NETWORK/STATION}, two of {@code from}, {@code to} and {@code hours}, and
   * the optional parameters.
   *
   * @param more names of further parameters
   */
  public static SeriesRequest parse(Params params, long nowMicros, Set<String> more) {
    return parse(params, nowMicros, more, station(params), RequestZone.parse(params.get("zone")));
  }

  /** As the other {@code parse}, with the station and the zone that the caller has resolved. */
  public static SeriesRequest parse(
      Params params, long nowMicros, Set<String> more, StationSelector station, ZoneId zone) {
    REFUSED.forEach((name, reason) -> {
      if (params.has(name)) {
        throw new InvalidQueryException(name + ": does not apply, as " + reason + "; remove it");
      }
    });
    var names = new HashSet<>(List.of(NAMES.split(" ", -1)));
    names.addAll(more);
    params.allow(names);
    DisplayUnits units = FieldRequest.units(params);
    List<Derived> derived = params.has(DERIVED) ? Derived.among(params.list(DERIVED)) : List.of();
    return new SeriesRequest(
        key(params, station),
        range(params, zone, nowMicros),
        units.system(),
        units,
        zone,
        derived.isEmpty()
            ? PlotVariables.of(params.list("var"))
            : derived.stream().map(Derived::variable).toList(),
        params.commit("as-of"),
        params.has("qc")
            ? params.choice("qc", "remove", "mark").equals("mark")
            : params.isSet("raw"),
        params.isSet("raw"),
        derived);
  }

  /** Throws {@link InvalidQueryException} unless a selector names one station. */
  public static StationKey key(Params params, StationSelector station) {
    if (station.network().isEmpty() || station.station().isEmpty()) {
      throw new InvalidQueryException(
          "station: '%s' is not NETWORK/STATION such as 1/KSLC".formatted(params.get("station")));
    }
    return new StationKey(station.network(), station.station());
  }

  /**
   * Reads {@code station} and {@code network}; the result's network is empty if neither has one.
   */
  public static StationSelector station(Params params) {
    StationSelector named = StationSelector.parse(params.get("station"));
    String network = params.get("network");
    if (!named.network().isEmpty() && !network.isEmpty() && !network.equals(named.network())) {
      throw new InvalidQueryException(
          "network: '%s' is not that of station %s; remove it"
              .formatted(network, params.get("station")));
    }
    return network.isEmpty() ? named : new StationSelector(network, named.station());
  }

  /** With {@code from} the end is exclusive, as everywhere; without it, {@code to} is included. */
  private static TimeRange range(Params params, ZoneId zone, long nowMicros) {
    double hours =
        params.has("hours") ? params.numbers("hours", "a number of hours", 1)[0] : HOURS_DEFAULT;
    if (!(hours > 0 && hours <= HOURS_MAX)) {
      throw new InvalidQueryException("hours: expected more than 0 and at most " + HOURS_MAX);
    }
    long length = (long) (hours * HOUR);
    long to =
        params.has("to")
            ? RequestZone.bound("to", params.get("to"), zone, nowMicros)
            : FieldRequest.wholeMinute(nowMicros);
    if (!params.has("from")) {
      return new TimeRange(to - length, to + 1);
    }
    if (params.has("to") && params.has("hours")) {
      throw new InvalidQueryException("hours: from and to give the period already; remove one");
    }
    long from = RequestZone.bound("from", params.get("from"), zone, nowMicros);
    long end = params.has("hours") ? from + length : to;
    if (end <= from || end - from > HOURS_MAX * HOUR) {
      throw new InvalidQueryException(
          "from: must be before the end (default: now), by at most %d days; set to or hours"
              .formatted(HOURS_MAX / 24));
    }
    return new TimeRange(from, end);
  }

  /**
   * What to ask the store.
   *
   * @param history whether for every version of every row
   */
  public Query query(boolean history) {
    var selector = new StationSelector(station.network(), station.station());
    var selection = Selection.ALL.withRange(range).withStations(List.of(selector));
    var query =
        Query.builder(selection)
            .variables(variables)
            .asOfCommit(asOfCommit)
            .history(history)
            .rules(raw ? RuleMode.RAW : RuleMode.APPLY)
            .build();
    // The table leaves out what is marked, but no value may be derived from it.
    return history ? query : query.with(derived.isEmpty() ? Quality.MARK : Quality.REMOVE);
  }
}
