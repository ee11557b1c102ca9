package org.mesohub.http.wire.mesonet;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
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
    if (sensors.isEmpty()) {
      return null;
    }
    return JsonText.member(
        "STATISTICS",
        json -> {
          for (Map.Entry<Sensor, List<Figures>> sensor : sensors.entrySet()) {
            Figures whole = sensor.getValue().get(0);
            json.writeObjectFieldStart(sensor.getKey().series());
            fields.write(
                json,
                request.times(),
                site,
                name -> name.equals("std") ? whole.populationDeviation() : whole.get(name));
            json.writeEndObject();
          }
        });
  }

  @Override
  public String emptyMembers() {
    return "\"STATISTICS\":{}";
  }
}
