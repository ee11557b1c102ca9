package org.mesohub.http.wire.mesonet;

import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.TimeRange;

/**
 * The older statistics service: one object per sensor, over the observations of another product.
 */
record RangeStatistics(Product rows, StatisticFields fields) implements Product.Summary {
  @Override
  public TimeRange range() {
    return rows.range();
  }

  @Override
  public int find(boolean needed, long[] times, int from, int to) {
    return rows.find(needed, times, from, to);
  }

  @Override
  public Inputs.Kind inputs() {
    return Inputs.Kind.SPEEDS;
  }

  @Override
  public @Nullable String members(
      MesonetRequest request, Site site, StationColumns read, SeriesStatistics engine) {
    StationColumns series = rows.observations(request, site, read, engine.notices);
    var json = new JsonMembers();
    for (int i = 0; i < series.sensors.size(); i++) {
      JsonMembers statistics = fields.of(request, site, series, i, engine);
      if (!statistics.isEmpty()) {
        json.json(series.sensors.get(i).series(), statistics);
      }
    }
    return json.isEmpty() ? null : "\"STATISTICS\":" + json;
  }

  @Override
  public String emptyMembers() {
    return "\"STATISTICS\":{}";
  }
}
