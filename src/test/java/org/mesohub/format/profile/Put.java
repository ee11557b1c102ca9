package org.mesohub.format.profile;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;

/** Reads an input with a sender's options, and shows each row as a map. */
final class Put {
  final Collected sink = new Collected();
  String format = "";

  private SourceHints hints = SourceHints.NONE.withArrival(1_790_000_000_000_000L);
  private Profiles profiles = Profiles.SHIPPED;

  Put zone(String id) {
    hints = hints.withZone(ZoneId.of(id));
    return this;
  }

  Put station(String id) {
    hints = hints.withSettings(hints.settings().withStation(id));
    return this;
  }

  Put mapping(String text) {
    hints = hints.withMapping(text);
    return this;
  }

  Put profiles(Profiles others) {
    profiles = others;
    return this;
  }

  Put format(String name) {
    return profiles(profiles.select(name));
  }

  List<Map<String, String>> read(String text) {
    return read(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The measurements by column, and the station and time under {@code key}. */
  List<Map<String, String>> read(byte[] bytes) {
    FormatReader reader =
        FormatReaders.detect(ReaderOptions.DEFAULTS.withHints(hints).withProfiles(profiles), sink);
    format = reader.read(bytes);
    List<Map<String, String>> rows = new ArrayList<>();
    for (ObservationBatch batch : sink.batches) {
      for (int row = 0; row < batch.rows(); row++) {
        Map<String, String> cells = new HashMap<>();
        Instant time = Instant.ofEpochSecond(batch.timeMicros()[row] / 1_000_000);
        cells.put("key", batch.stationAt(row).station() + " " + time);
        for (ColumnVector vector : batch.columns()) {
          if (vector.states()[row] != CellState.ABSENT && !vector.column().equals(Day.TABLE_DATE)) {
            cells.put(ColumnNames.describe(vector.column()), Collected.cell(vector, row));
          }
        }
        rows.add(cells);
      }
    }
    return rows;
  }
}
