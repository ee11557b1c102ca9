package org.mesohub.http.wire.mesonet;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.TimeRange;

/**
 * The older statistics service: one object for each sensor.
 *
 * @param season the part of each year that counts; null for all of the range
 */
record RangeStatistics(TimeRange range, @Nullable Climatology season, StatisticFields fields)
    implements Product.OfStatistics {
  private static final long USUAL_YEARS = 30;

  @Override
  public Stream<Span> spans(Site site, TimeRange times) {
    return (season == null ? Stream.of(range) : season.ranges(site))
        .flatMap(part -> Span.whole(0, part).within(times));
  }

  @Override
  public List<String> statistics() {
    return fields.needed();
  }

  @Override
  public long periods() {
    return season == null ? 1 : USUAL_YEARS;
  }

  @Override
  public @Nullable String members(
      MesonetRequest request, Site site, List<Figures> all, Map<Sensor, List<Figures>> sensors) {
    var json = new JsonMembers();
    sensors.forEach(
        (sensor, own) -> {
          Figures whole = own.get(0);
          json.json(
              sensor.series(),
              fields.json(
                  request.times(),
                  site,
                  name -> name.equals("std") ? whole.populationDeviation() : whole.get(name)));
        });
    return json.isEmpty() ? null : "\"STATISTICS\":" + json;
  }

  @Override
  public String emptyMembers() {
    return "\"STATISTICS\":{}";
  }
}
