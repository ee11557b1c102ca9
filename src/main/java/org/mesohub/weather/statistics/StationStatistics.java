package org.mesohub.weather.statistics;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.weather.statistics.series.PeriodStore;
import org.mesohub.weather.statistics.series.Series;
import org.mesohub.weather.statistics.series.SeriesInput;
import org.mesohub.weather.statistics.series.SharedWorkspace;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Computes plain periods of one variable in a fixed zone, for one whole station after another.
 * Unlike an {@link Aggregation}, it can be used again. Not thread-safe.
 */
public final class StationStatistics {
  private final StatisticsRequest request;
  private final List<SeriesInput> inputs;
  private final Periods periods;

  public StationStatistics(StatisticsRequest request, List<Column> header) {
    this.request = request;
    this.inputs = SeriesInput.of(request, request.subjects().get(0), header);
    this.periods = request.timing().in(Objects.requireNonNull(request.timing().zone().fixed()));
  }

  /**
   * Takes all rows of a station, at least one, and holds them until the next call.
   *
   * @param zone the recorded one, in which its counters reset; empty for none
   */
  public List<StatisticsRow> of(
      ObservationBatch batch, String zone, GaugeRecord gauges, AmountNotices notices) {
    periods
        .withGauges(gauges)
        .aligningOnly(zone.isEmpty() ? null : StationZones.recordedOrUtc(batch.stationAt(0), zone));
    var store = new PeriodStore(new SharedWorkspace(new HeapWorkspace(), 1));
    var rows = new ArrayList<StatisticsRow>();
    for (SeriesInput input : inputs) {
      input.read(batch);
      input.select(0, batch.rows());
      Series series = input.open(0, batch.rows(), () -> periods, store);
      if (series != null) {
        series.add(0, batch.rows());
        series.end();
        notices.add(series, batch.stationAt(0));
        if (!series.isEmpty()) {
          new PeriodRows(
                  request,
                  batch.stationAt(0),
                  periods,
                  input.name(),
                  series.unit(),
                  series.finish())
              .forEachRemaining(rows::add);
        }
      }
    }
    return rows;
  }
}
