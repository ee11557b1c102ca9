package org.mesohub.ingest.buffer;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;
import org.mesohub.api.PutOptions;
import org.mesohub.observation.ColumnLabels;
import org.mesohub.observation.ObservationBatch;

/**
 * Identifies a file and how it was read. The journal stores both hashes.
 *
 * @param input of the bytes, their source name, the network and the choice of sheets
 * @param reading of the columns, stations and times, in any order
 */
public record Fingerprint(long input, long reading) {
  public static final Fingerprint NONE = new Fingerprint(0, 0);

  /** One thread at a time. */
  public static final class Builder {
    private final CRC32C content = new CRC32C();
    private final Set<String> columns = new HashSet<>();
    private long keys;
    private boolean isTable;

    public void add(byte[] data, int from, int length) {
      content.update(data, from, length);
    }

    void startTable() {
      isTable = true;
    }

    void add(ObservationBatch batch) {
      if (!isTable) {
        return;
      }
      batch.columns().forEach(cells -> columns.add(ColumnLabels.write(cells.column())));
      for (int row = 0; row < batch.rows(); row++) {
        keys += mix(mix(batch.timeMicros()[row]) + batch.stationAt(row).station().hashCode());
      }
    }

    /** {@link #NONE} unless the input is a whole table. */
    public Fingerprint build(PutOptions put) {
      var settings = put.hints().settings();
      if (columns.isEmpty() || settings.contextBytes() > 0) {
        return NONE;
      }
      long name = List.of(put.source(), put.defaultNetwork(), settings.sheets()).hashCode();
      return new Fingerprint(
          name << 32 | content.getValue(),
          keys + columns.stream().mapToLong(label -> mix(label.hashCode())).sum());
    }

    private static long mix(long value) {
      long product = value * 0x9E3779B97F4A7C15L;
      return product ^ (product >>> 29);
    }
  }
}
