package org.mesohub.format.table.layout.columns;

import java.util.List;
import org.mesohub.Internal;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.KeyHeadings;

/**
 * Whose stored series a table continues.
 *
 * @param network that of the first row
 * @param station the given one; empty if the rows may name others
 * @param stations those of the first rows; one empty id if only detection will show them
 */
@Internal
public record SeriesOwner(String network, String station, List<String> stations) {
  private static final int STATIONS_MAX = 16;

  static SeriesOwner of(Table table) {
    return of(table, table.indexOfKey(KeyHeadings.NETWORK), -1, "");
  }

  /**
   * @param networkIndex of the column that names the network; -1 for none
   * @param mappedStation the column that a mapping names for the station; -1 for none
   * @param named the station of the table's header; may be empty
   */
  public static SeriesOwner of(Table table, int networkIndex, int mappedStation, String named) {
    var given = table.context().settings();
    String first =
        networkIndex < 0 || table.rows().isEmpty() ? "" : table.rows().get(0).cell(networkIndex);
    String network = first.isEmpty() ? given.network() : first;
    int ids = mappedStation >= 0 ? mappedStation : table.indexOfKey(KeyHeadings.STATION);
    int detected = ids >= 0 ? ids : StationColumn.of(table, index -> true);
    List<String> stations =
        detected < 0 || !named.isEmpty()
            ? List.of()
            : table.values(detected).stream()
                .filter(id -> !id.isEmpty())
                .distinct()
                .limit(STATIONS_MAX)
                .toList();
    return new SeriesOwner(
        network.isEmpty() ? table.context().options().defaultNetwork() : network,
        ids >= 0 ? "" : given.station(),
        stations.isEmpty() ? List.of(named.isEmpty() ? given.station() : named) : stations);
  }
}
