package org.mesohub.input.ingest.buffer;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Sorter;

/** Writes {@link PackedRuns}. The file is open only during a call. Not thread-safe. */
final class PackedRunWriter {
  private static final int BUFFER_BYTES = 64 << 10;

  /** Heap of the text dictionary, bytes; further texts are written in their cells. */
  private static final int DICTIONARY_BYTES_MAX = 256 << 10;

  /** Rows that are brought into order at once, column by column; they stay in the CPU cache. */
  private static final int STEP_ROWS = 1_024;

  private final Path file;
  private final Map<StationKey, Integer> stations = new LinkedHashMap<>();
  private final Map<Column, Integer> columns = new LinkedHashMap<>();
  private final Map<String, Integer> texts = new LinkedHashMap<>();
  private final List<PackedRuns.Run> runs = new ArrayList<>();
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private final CRC32C checksum = new CRC32C();
  private OutputStream out = OutputStream.nullOutputStream();
  private int buffered;
  private int dictionaryBytes;
  private long fileBytes;
  private long runStart;
  private long previousMicros;
  private @Nullable RowKey last;

  PackedRunWriter(Path folder) throws IOException {
    this.file = Files.createTempFile(folder, "runs-", ".spill");
  }

  /**
   * Appends at least one row, in key order. The last run is continued if none of the keys precedes
   * its end.
   */
  void add(ObservationBatch rows) throws IOException {
    int[] order = Sorter.sort(Batches.select(rows, List.of()), Origin.local("", "")).inputRow();
    if (last != null && last.compareTo(RowKey.of(rows, order[0])) > 0) {
      endRun();
    }
    last = RowKey.of(rows, order[order.length - 1]);
    ObservationBatch used = Batches.withoutEmptyColumns(rows);
    int[] station = used.stations().stream().mapToInt(key -> number(stations, key)).toArray();
    int[] column = used.columns().stream().mapToInt(v -> number(columns, v.column())).toArray();
    int step = CellLimits.batchRows(column.length, STEP_ROWS);
    try (OutputStream opened = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
      out = opened;
      for (int from = 0; from < order.length; from += step) {
        int[] next = Arrays.copyOfRange(order, from, Math.min(order.length, from + step));
        writeRows(Batches.gather(used, next, next.length), station, column);
      }
      flush();
    }
  }

  /**
   * @param station the file's numbers of the batch's stations
   * @param column the file's numbers of the batch's columns
   */
  private void writeRows(ObservationBatch sorted, int[] station, int[] column) throws IOException {
    var states = new byte[column.length][];
    var decimals = new long[column.length][];
    for (int c = 0; c < column.length; c++) {
      ColumnVector vector = sorted.columns().get(c);
      states[c] = vector.states();
      if (vector instanceof ColumnVector.Decimals cells) {
        decimals[c] = cells.unscaled();
      }
    }
    for (int row = 0; row < sorted.rows(); row++) {
      writeKey(station[sorted.station()[row]], sorted.timeMicros()[row]);
      writeCells(sorted, row, column, states, decimals);
    }
  }

  private void writeKey(int station, long micros) throws IOException {
    long step = micros - previousMicros;
    previousMicros = micros;
    item(PackedRuns.STATION, station);
    if (step % PackedRuns.SECOND_MICROS == 0) {
      item(PackedRuns.SECONDS, step / PackedRuns.SECOND_MICROS);
    } else {
      item(PackedRuns.MICROS, step);
    }
  }

  private void writeCells(
      ObservationBatch sorted, int row, int[] column, byte[][] states, long[][] decimals)
      throws IOException {
    int expected = 0;
    for (int c = 0; c < column.length; c++) {
      int state = states[c][row];
      if (state == CellState.ABSENT) {
        continue;
      }
      if (column[c] != expected) {
        item(PackedRuns.COLUMN, column[c]);
      }
      expected = column[c] + 1;
      int code = state + PackedRuns.STATE_BIAS;
      if (decimals[c] != null) {
        item(code, decimals[c][row]);
      } else if (state < 0) {
        item(code, 0);
      } else if (sorted.columns().get(c) instanceof ColumnVector.Floats floats) {
        item(code, Float.floatToRawIntBits(floats.values()[row]));
      } else if (sorted.columns().get(c) instanceof ColumnVector.Texts cells) {
        writeText(cells.dictionary()[cells.codes()[row]]);
      }
    }
  }

  private void writeText(String text) throws IOException {
    Integer known = texts.get(text);
    if (known == null && dictionaryBytes < DICTIONARY_BYTES_MAX) {
      dictionaryBytes += CellLimits.TEXT_OVERHEAD_BYTES + text.length();
      known = number(texts, text);
    }
    if (known != null) {
      item(PackedRuns.STATE_BIAS, known);
    } else {
      writeString(text);
    }
  }

  private void writeString(String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    item(PackedRuns.TEXT, bytes.length);
    for (int from = 0; from < bytes.length; ) {
      if (buffered == buffer.length) {
        flush();
      }
      int length = Math.min(bytes.length - from, buffer.length - buffered);
      System.arraycopy(bytes, from, buffer, buffered, length);
      buffered += length;
      from += length;
    }
  }

  private void item(int code, long number) throws IOException {
    if (buffered > BUFFER_BYTES - PackedRuns.ITEM_BYTES_MAX) {
      flush();
    }
    int bytesBeyondFirst = (Long.SIZE - Long.numberOfLeadingZeros(number ^ (number >> 63))) >> 3;
    int widthLog = Integer.SIZE - Integer.numberOfLeadingZeros(bytesBeyondFirst);
    buffer[buffered] = (byte) (code << 2 | widthLog);
    PackedRuns.LONG.set(buffer, buffered + 1, number);
    buffered += 1 + (1 << widthLog);
  }

  private void flush() throws IOException {
    checksum.update(buffer, 0, buffered);
    out.write(buffer, 0, buffered);
    fileBytes += buffered;
    buffered = 0;
  }

  private void endRun() {
    runs.add(new PackedRuns.Run(runStart, fileBytes, (int) checksum.getValue()));
    checksum.reset();
    runStart = fileBytes;
    previousMicros = 0;
  }

  private static <T> int number(Map<T, Integer> numbers, T key) {
    return numbers.computeIfAbsent(key, added -> numbers.size());
  }

  /** Appends the station dictionary, so that a put does not hold it while it waits. */
  PackedRuns finish() throws IOException {
    endRun();
    try (OutputStream opened = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
      out = opened;
      for (StationKey key : stations.keySet()) {
        writeString(key.network());
        writeString(key.station());
      }
      flush();
    }
    var dictionary = new PackedRuns.Run(runStart, fileBytes, (int) checksum.getValue());
    return new PackedRuns(
        file,
        List.copyOf(runs),
        dictionary,
        List.copyOf(columns.keySet()),
        List.copyOf(texts.keySet()));
  }

  void delete() {
    file.toFile().delete();
  }
}
