package org.mesohub.query.question;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.api.Packed;
import org.mesohub.api.StatisticsSeries;
import org.mesohub.observation.StationKey;
import org.mesohub.weather.statistics.StatisticsRow;

/**
 * Consecutive rows of statistics of one network, compressed as they travel between clusters.
 *
 * @param size the number of rows
 * @param packed must not be modified
 */
@SuppressWarnings("ArrayRecordComponent")
public record StatisticsPage(String network, int size, byte[] packed) {
  /** Several times the largest page that a result has. */
  private static final int BYTES_MAX = 8 << 20;

  /** A page for each run of rows of one network. */
  static List<StatisticsPage> of(List<StatisticsRow> rows) {
    var pages = new ArrayList<StatisticsPage>();
    for (int from = 0, to = 0; from < rows.size(); from = to) {
      String network = rows.get(from).station().network();
      while (to < rows.size() && rows.get(to).station().network().equals(network)) {
        to++;
      }
      var series =
          StatisticsSeries.write(rows.subList(from, to), key -> new StationKey("", key.station()));
      pages.add(new StatisticsPage(network, to - from, Packed.pack(series.toByteArray())));
    }
    return pages;
  }

  /**
   * A page that another cluster has sent. Throws INVALID if it is malformed.
   *
   * @param values the number of statistics in a row
   */
  public static StatisticsPage validated(String network, byte[] packed, int values) {
    return new StatisticsPage(
        network, new StatisticsPage(network, 0, packed).rows(values).size(), packed);
  }

  List<StatisticsRow> rows(int values) {
    return StatisticsSeries.read(
        Packed.unpack(packed, BYTES_MAX), values, key -> new StationKey(network, key.station()));
  }
}
