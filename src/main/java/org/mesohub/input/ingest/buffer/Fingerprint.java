package org.mesohub.input.ingest.buffer;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PutOptions;
import org.mesohub.format.InputTable;
import org.mesohub.observation.ColumnLabels;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.internal.v1.TableReading;

/**
 * Hashes a file and how it is read. A file may have grown, so the hashes are also taken where its
 * earlier readings ended. One thread at a time.
 */
public final class Fingerprint {
  /** The stations that the journal names for a file. */
  private static final int STATIONS_MAX = 5;

  private final CRC32C content = new CRC32C();
  private final Set<String> columns = new HashSet<>();
  private final NavigableMap<Long, Long> contentByBytes = new TreeMap<>();
  private final NavigableMap<Long, Long> readingByRows = new TreeMap<>();

  /** The first ids, and one more if there are further ones. */
  private final Set<String> stations = new LinkedHashSet<>();

  private long bytes;
  private long rows;
  private long reading;
  private @Nullable TableOutline outline;

  /** A source without the folder that each archived input has for itself. */
  public static String fileName(String source) {
    String folder = NodeApi.Erased.SOURCE_FOLDER;
    return source.startsWith(folder)
        ? source.substring(source.indexOf('/', folder.length()) + 1)
        : source;
  }

  public static int nameHash(PutOptions put, String network) {
    return List.of(fileName(put.source()), network, put.hints().settings().sheets()).hashCode();
  }

  /** Prepares {@link #beginsWith} and {@link #differsFrom}; must precede the input. */
  public void compareWith(TableReading earlier) {
    contentByBytes.put(earlier.getBytes(), -1L);
    readingByRows.put(earlier.getRows(), -1L);
  }

  /** Whether the input is an earlier file, or has grown from it. */
  public boolean beginsWith(TableReading earlier) {
    return Objects.equals(contentByBytes.get(earlier.getBytes()), earlier.getContentHash());
  }

  /** Whether the input begins with an earlier table, and that part is now read differently. */
  public boolean differsFrom(TableReading earlier) {
    long now =
        earlier.getBytes() == bytes ? reading : readingByRows.getOrDefault(earlier.getRows(), -1L);
    return !columns.isEmpty()
        && earlier.getRows() > 0
        && beginsWith(earlier)
        && now != earlier.getReadingHash();
  }

  public void add(byte[] data, int from, int length) {
    int done = 0;
    for (var end : contentByBytes.subMap(bytes, false, bytes + length, true).entrySet()) {
      int upTo = (int) (end.getKey() - bytes);
      content.update(data, from + done, upTo - done);
      end.setValue(content.getValue());
      done = upTo;
    }
    content.update(data, from + done, length - done);
    bytes += length;
  }

  /** Whether a table with the same hash, perhaps of another file, was read differently. */
  public boolean conflicts(TableReading now, TableReading earlier) {
    return outline != null
        && outline.conflicts(now, earlier)
        && (beginsWith(earlier) ? differsFrom(earlier) : reading != earlier.getReadingHash());
  }

  void startTable(Supplier<InputTable> table) {
    if (outline == null) {
      outline = new TableOutline(table.get());
    }
  }

  void add(ObservationBatch batch) {
    for (int row = 0; row < batch.rows() && stations.size() <= STATIONS_MAX; row++) {
      if (row == 0 || batch.station()[row] != batch.station()[row - 1]) {
        stations.add(batch.stationAt(row).station());
      }
    }
    TableOutline table = outline;
    if (table == null) {
      return;
    }
    int done = 0;
    for (var end : readingByRows.subMap(rows, false, rows + batch.rows(), true).entrySet()) {
      int upTo = (int) (end.getKey() - rows);
      addRows(table, batch, done, upTo);
      end.setValue(reading);
      done = upTo;
    }
    addRows(table, batch, done, batch.rows());
    rows += batch.rows();
  }

  /** A column counts from its first value, so that later rows do not affect the hash. */
  private void addRows(TableOutline table, ObservationBatch batch, int from, int to) {
    for (ColumnVector cells : batch.columns()) {
      int row = from;
      while (row < to && !cells.isPresent(row)) {
        row++;
      }
      String label = ColumnLabels.write(cells.column());
      if (row < to && columns.add(label)) {
        reading += mix(label.hashCode());
        table.addColumn(cells.column());
      }
    }
    for (int row = from; row < to; row++) {
      int station = batch.stationAt(row).station().hashCode();
      reading += mix(mix(batch.timeMicros()[row]) + station);
      table.addRow(station, batch.timeMicros()[row]);
    }
  }

  /** The record for the journal; empty unless the input is a file. */
  public TableReading toProto(PutOptions put) {
    if (bytes == 0) {
      return TableReading.getDefaultInstance();
    }
    var record = TableReading.newBuilder().setNameHash(nameHash(put, put.defaultNetwork()));
    if (put.hints().settings().contextBytes() == 0) {
      record.setBytes(bytes).setContentHash(content.getValue());
      record
          .addAllStations(stations.stream().limit(STATIONS_MAX).toList())
          .setHasMoreStations(stations.size() > STATIONS_MAX);
      if (outline != null && !columns.isEmpty()) {
        record.setRows(rows).setReadingHash(reading);
        outline.addTo(record, put.hints().zone());
      }
    }
    return record.setReplaces(put.hints().settings().replace()).build();
  }

  private static long mix(long value) {
    long product = value * 0x9E3779B97F4A7C15L;
    return product ^ (product >>> 29);
  }
}
