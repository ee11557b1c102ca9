package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Period;
import org.mesohub.storage.scan.StationTimeline;

/** Selects and describes stations by their records of the requested period. */
final class Sitings {
  private Sitings() {}

  /**
   * A station as it was at {@code attime} or its last row, with the periods in which it passes a
   * test; null if there is none. Its status is that at the end of the range.
   *
   * @param test null for a description that the request does not select
   */
  static @Nullable Found select(
      MesonetRequest request, Site site, Function<Site, @Nullable Found> test) {
    TimeRange range = request.range();
    if (!site.timeline().varies()
        || range.isEmpty()
        || (request.kind() == Kind.METADATA && range.equals(TimeRange.ALL))) {
      return test.apply(site);
    }
    StationTimeline all = site.timeline().during(range);
    String status =
        range.toMicros() < TimeRange.TIME_END_MICROS
            ? all.at(range.toMicros() - 1).status()
            : site.status();
    long preferred =
        request.kind() == Kind.NEAREST
            ? request.attimeMicros()
            : site.rows() > 0 ? site.lastMicros() : range.toMicros() - 1;
    var passed = new LinkedHashMap<Period, Found>();
    Found shown = null;
    for (Period period : all.selected()) {
      Found found =
          test.apply(site.with(StationTimeline.withStatus(period.description(), status), all));
      if (found != null) {
        passed.put(period, found);
        shown = shown == null || period.range().fromMicros() <= preferred ? found : shown;
      }
    }
    // The latest row of a station that has left is not one of the selected site.
    if (shown == null || (request.isAnyAge() && !passed.containsKey(all.at(preferred)))) {
      return null;
    }
    return new Found(
        site.with(shown.site().description(), all.where(passed::containsKey)), shown.miles());
  }

  /** The timelines of the stations that are selected for a part of the range only. */
  static Map<StationKey, StationTimeline> partial(List<Found> found, TimeRange range) {
    return found.stream()
        .map(Found::site)
        .filter(site -> site.timeline().varies() && !site.timeline().covers(range))
        .collect(Collectors.toMap(Site::key, Site::timeline));
  }

  /** The times in which a request selects a station; all times if that is its whole range. */
  static List<TimeRange> selectedTimes(Site site, MesonetRequest request) {
    StationTimeline timeline = site.timeline();
    if (!timeline.varies() || timeline.covers(request.range())) {
      return List.of(TimeRange.ALL);
    }
    var times = new ArrayList<TimeRange>();
    for (Period period : timeline.selected()) {
      int last = times.size() - 1;
      boolean continues = last >= 0 && times.get(last).toMicros() == period.range().fromMicros();
      times.add(continues ? times.remove(last).span(period.range()) : period.range());
    }
    return times;
  }

  /** The positions and zones of a station in a response; empty if it has only one. */
  static List<Period> changes(Site site) {
    List<Period> sitings = site.timeline().varies() ? site.timeline().sitings() : List.of();
    return sitings.stream().map(Period::description).distinct().count() > 1 ? sitings : List.of();
  }

  /** The members of one siting, in the order in which they are written; empty where unknown. */
  static Map<String, String> members(Period siting, Site site, TimeText times) {
    long from = siting.range().fromMicros();
    long to = siting.range().toMicros();
    var members = new LinkedHashMap<String, String>();
    members.put("START", from > TimeRange.TIME_MIN_MICROS ? times.text(from, site) : "");
    members.put("END", to < TimeRange.TIME_END_MICROS ? times.text(to, site) : "");
    members.put("LATITUDE", siting.latitude());
    members.put("LONGITUDE", siting.longitude());
    members.put("ELEVATION", StationAttributes.feet(siting.elevation()));
    members.put("TIMEZONE", Times.name(Times.zone(site, site.asAt(from))));
    return members;
  }
}
