package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.RepeatedRain;

/** Refuses the sum of a column of precipitation if it would count some rain twice. */
final class RainSum {
  /** The reports of one station that wait for later ones, as {@link RowFunction#cells}. */
  private static final int STATION_CELLS = 64;

  private final int index;
  private final String name;
  private final Column quantity;
  private final Units.Conversion toMillimetres;
  private final Map<StationKey, RepeatedRain> stations = new TreeMap<>();
  private List<Column> header = List.of();
  private Channels sources;

  private RainSum(int index, String name, Column quantity) {
    this.index = index;
    this.name = name;
    this.quantity = quantity;
    this.toMillimetres = Units.conversion(quantity.unit(), "mm");
    this.sources = new Channels(header, List.of(quantity));
  }

  /**
   * One for each column whose reports a request adds up. Other functions before the sum may pick or
   * combine them.
   */
  static List<RainSum> of(TableRequest request) {
    Functions.Call first =
        request.calls().stream().filter(call -> !call.onlySorts()).findFirst().orElse(null);
    var sums = new ArrayList<RainSum>();
    for (int i = 0;
        first != null && first.name().equals("orderBySum") && i < request.columns().size();
        i++) {
      String name = request.columns().get(i).name();
      Column quantity = request.columns().get(i).quantity();
      if (quantity != null
          && RepeatedRain.appliesTo(quantity)
          && first.arguments().stream()
              .noneMatch(key -> key.split("/", -1)[0].strip().equals(name))) {
        sums.add(new RainSum(i, name, quantity));
      }
    }
    return sums;
  }

  /** An answer begins, with the columns of its header. */
  void begin(List<Column> columns) {
    header = columns;
    sources = Channels.withPlainNames(columns, List.of(quantity));
  }

  void add(ObservationBatch batch, Matching.Matched matched) {
    Cells amounts = matched.rows().cells().get(index);
    RepeatedRain reports = null;
    for (int row = 0, last = -1; row < matched.rows().count(); row++) {
      int at = matched.source().applyAsInt(row);
      if (!amounts.has(row)) {
        continue;
      }
      if (reports == null || batch.station()[at] != last) {
        last = batch.station()[at];
        reports = stations.computeIfAbsent(batch.stationAt(at), absent -> new RepeatedRain());
      }
      int source = sources.source(0, batch, at);
      double amount = amounts.number(row);
      reports.add(
          source < 0 ? quantity : header.get(source),
          batch.timeMicros()[at],
          Trace.is(quantity, amount) ? 0 : toMillimetres.apply(amount));
    }
  }

  /** After the last row. Throws {@link InvalidQueryException}. */
  void check() {
    stations.forEach((station, reports) -> {
      if (reports.finish()) {
        throw new InvalidQueryException(
            "orderBySum: the values of %s at %s overlap in time or are running totals, so their sum would count rain twice; request /stats.csv?var=precipitation&station=%s instead"
                .formatted(name, station, station));
      }
    });
  }

  /** As {@link RowFunction#cells}. */
  long cells() {
    return (long) STATION_CELLS * stations.size();
  }
}
