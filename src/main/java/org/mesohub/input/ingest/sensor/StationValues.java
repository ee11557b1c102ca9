package org.mesohub.input.ingest.sensor;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationSelector;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredVersions;

/** What one station has stored, by column. */
final class StationValues {
  /** The values of one column. */
  static final class Tally {
    long count;
    String latest = "";
  }

  /** By network, for an id that several have. */
  private final SortedMap<String, Map<Column, Tally>> byNetwork = new TreeMap<>();

  /** Reads all rows of a station. Blocks. */
  StationValues(StoredVersions stored, StationSelector station) {
    Query query =
        Query.builder(Selection.ALL.withStations(List.of(station)).withUnicodeForms())
            .rules(RuleMode.RAW)
            .build();
    try (Answer answer = stored.engine().open(stored.at(), query)) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        for (ColumnVector cells : batch.rows().columns()) {
          add(batch.rows(), cells);
        }
      }
    }
  }

  private void add(ObservationBatch rows, ColumnVector cells) {
    Tally tally = null;
    int station = -1;
    for (int row = rows.rows() - 1; row >= 0; row--) {
      if (cells.isPresent(row)) {
        if (tally == null || rows.station()[row] != station) {
          station = rows.station()[row];
          tally =
              byNetwork
                  .computeIfAbsent(rows.stationAt(row).network(), any -> new TreeMap<>())
                  .computeIfAbsent(cells.column(), any -> new Tally());
          tally.latest = text(cells, row);
        }
        tally.count++;
      }
    }
  }

  static String text(ColumnVector cells, int row) {
    if (cells instanceof ColumnVector.Texts texts) {
      return texts.dictionary()[texts.codes()[row]];
    }
    return cells instanceof ColumnVector.Decimals decimals
        ? new Decimal(decimals.unscaled()[row], decimals.states()[row]).toString()
        : Float.toString(((ColumnVector.Floats) cells).values()[row]);
  }

  Set<String> networks() {
    return byNetwork.keySet();
  }

  Map<Column, Tally> of(String network) {
    return byNetwork.getOrDefault(network, Map.of());
  }
}
