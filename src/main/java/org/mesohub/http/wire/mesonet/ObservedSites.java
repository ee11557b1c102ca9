package org.mesohub.http.wire.mesonet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Quality;

/** Extends a station list by what rows show, for peers that have no list. Not thread-safe. */
public final class ObservedSites {
  static final List<Column> POSITION =
      List.of(
          Column.decimal("latitude", 0, "deg"),
          Column.decimal("longitude", 0, "deg"),
          Column.decimal("surface_altitude", 0, "m"));

  private final Map<StationKey, Site> observed = new HashMap<>();
  private final Channels positions;

  /**
   * @param columns of the batches to come
   */
  public ObservedSites(List<Column> columns) {
    positions = new Channels(columns, POSITION);
  }

  /** Takes rows in key order. */
  public void add(ObservationBatch batch) {
    ObservationBatch places = positions.apply(batch);
    int from = 0;
    for (int row = 1; row <= batch.rows(); row++) {
      if (row == batch.rows() || batch.station()[row] != batch.station()[from]) {
        observed.merge(
            batch.stationAt(from),
            site(batch, places, from, row),
            (a, b) -> merge(a, b, a.rows() + b.rows()));
        from = row;
      }
    }
  }

  /** Stations seen so far. */
  public int size() {
    return observed.size();
  }

  /** The listed and the observed stations, ascending; the list's descriptions take precedence. */
  public List<Site> mergedWith(List<Site> listed) {
    var all = new TreeMap<>(observed);
    for (Site site : listed) {
      all.merge(
          site.key(), site, (seen, own) -> merge(own, seen, Math.max(own.rows(), seen.rows())));
    }
    return List.copyOf(all.values());
  }

  /** Latitude, longitude and elevation in a batch of {@link #POSITION}; empty where missing. */
  static String[] position(ObservationBatch places, int row) {
    var text = new String[] {"", "", ""};
    for (int i = 0; i < text.length; i++) {
      if (places.columns().get(i) instanceof ColumnVector.Decimals cells && cells.isPresent(row)) {
        text[i] = new Decimal(cells.unscaled()[row], cells.states()[row]).toString();
      }
    }
    return text;
  }

  private static Site site(ObservationBatch batch, ObservationBatch places, int from, int to) {
    List<String> variables =
        batch.columns().stream()
            .filter(cells -> IntStream.range(from, to).anyMatch(cells::isPresent))
            .filter(cells -> !cells.column().equals(Quality.ADJUSTED))
            .map(cells -> cells.column().variable())
            .distinct()
            .toList();
    String[] at = position(places, to - 1);
    long[] times = batch.timeMicros();
    return new Site(
        batch.stationAt(from),
        Description.of(at),
        times[from],
        times[to - 1],
        to - from,
        variables);
  }

  private static Site merge(Site known, Site seen, long rows) {
    Site span = known.rows() == 0 ? seen : known;
    var variables = new TreeSet<>(known.variables());
    variables.addAll(seen.variables());
    return new Site(
        known.key(),
        known.description().orElse(seen.description()),
        Math.min(span.firstMicros(), seen.firstMicros()),
        Math.max(span.lastMicros(), seen.lastMicros()),
        rows,
        List.copyOf(variables),
        known.timeline(),
        known.gauges(),
        known.attributes());
  }
}
