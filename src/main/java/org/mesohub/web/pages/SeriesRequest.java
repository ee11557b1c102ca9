package org.mesohub.web.pages;

import java.util.List;
import java.util.Set;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.UnitSystem;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.web.Params;

/** All rows of a station in some time. */
public record SeriesRequest(StationKey station, TimeRange range, UnitSystem units) {
  private static final long HOUR = 3_600_000_000L;
  private static final int HOURS_DEFAULT = 24;
  private static final int HOURS_MAX = 24 * 366;

  /**
   * Reads {@code station=NETWORK/STATION}, {@code to} (with it; else the minute that is not over)
   * and {@code hours} before it.
   *
   * @param more names of further parameters
   */
  public static SeriesRequest parse(Params params, long nowMicros, Set<String> more) {
    var names =
        new java.util.HashSet<>(Set.of("station", "to", "hours", "units", "scope", "partial"));
    names.add("token");
    names.addAll(more);
    params.allow(names);
    StationSelector wanted = StationSelector.parse(params.get("station"));
    if (wanted.network().isEmpty() || wanted.station().isEmpty()) {
      throw new InvalidQueryException(
          "station: '%s' is not NETWORK/STATION such as 1/KSLC".formatted(params.get("station")));
    }
    double hours =
        params.has("hours") ? params.numbers("hours", "a number of hours", 1)[0] : HOURS_DEFAULT;
    if (!(hours > 0 && hours <= HOURS_MAX)) {
      throw new InvalidQueryException("hours: expected more than 0 and at most " + HOURS_MAX);
    }
    long to =
        params.has("to") ? FieldRequest.instant(params, "to") : FieldRequest.wholeMinute(nowMicros);
    return new SeriesRequest(
        new StationKey(wanted.network(), wanted.station()),
        new TimeRange(to - (long) (hours * HOUR), to + 1),
        FieldRequest.units(params));
  }

  /**
   * What to ask the store.
   *
   * @param history whether for every version of every row
   */
  public Query query(boolean history) {
    var selector = new StationSelector(station.network(), station.station());
    var selection = new Selection(range, List.of(selector), Set.of(), null, List.of());
    var query = Query.builder(selection).history(history).build();
    return history ? query : query.with(Quality.MARK);
  }
}
