package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.check.Observations.DailyTotal;

/** Some rows of one station that are already in memory, in time order. */
public record SingleStation(ObservationBatch batch) implements Observations {
  /** Runs the checks that need neither neighbours nor further history. */
  public List<Finding> check() {
    var stored = new TimeRange(batch.timeMicros()[0], batch.timeMicros()[batch.rows() - 1] + 1);
    Set<String> variables = Limits.BY_VARIABLE.keySet();
    double perDay =
        batch.rows()
            / Math.max(1.0, (stored.toMicros() - stored.fromMicros()) / (double) Day.MICROS);
    var site =
        new CheckedSite(
            batch.stationAt(0),
            TimeRange.ALL,
            stored,
            Double.NaN,
            Double.NaN,
            Double.NaN,
            variables,
            perDay);
    var found = new ArrayList<Finding>();
    new CheckSuite(this, List.of(site), List.of()).run(any -> true, variables, stored, found::add);
    return found;
  }

  @Override
  public void read(
      Set<StationKey> stations,
      Set<String> variables,
      TimeRange range,
      Consumer<ObservationBatch> rows) {
    rows.accept(batch);
  }

  @Override
  public void readTotals(Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> totals) {
    // Totals are only compared with neighbours.
  }
}
