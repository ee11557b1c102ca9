package org.mesohub.format.table.layout.columns;

import org.mesohub.Internal;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.KeyHeadings;

/**
 * Whose stored series a table continues.
 *
 * @param network that of the first row
 * @param station the given one; empty if the rows may name others
 */
@Internal
public record SeriesOwner(String network, String station) {
  static SeriesOwner of(Table table) {
    return of(table, table.indexOfKey(KeyHeadings.NETWORK), false);
  }

  /**
   * @param networkIndex of the column that names the network; -1 for none
   * @param isStationMapped whether a mapping names a column for the station
   */
  public static SeriesOwner of(Table table, int networkIndex, boolean isStationMapped) {
    var given = table.context().settings();
    String first =
        networkIndex < 0 || table.rows().isEmpty() ? "" : table.rows().get(0).cell(networkIndex);
    String network = first.isEmpty() ? given.network() : first;
    boolean rowsNameStations = isStationMapped || table.indexOfKey(KeyHeadings.STATION) >= 0;
    return new SeriesOwner(
        network.isEmpty() ? table.context().options().defaultNetwork() : network,
        rowsNameStations ? "" : given.station());
  }
}
