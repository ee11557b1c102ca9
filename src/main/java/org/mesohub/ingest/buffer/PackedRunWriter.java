package org.mesohub.ingest.buffer;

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
import org.mesohub.segment.Batches;
import org.mesohub.segment.Origin;
import org.mesohub.segment.RowKey;
import org.mesohub.segment.Sorter;

/** Writes {@link PackedRuns}. The file is open only during a call. Not thread-safe. */
final class PackedRunWriter {
  private static final int BUFFER_BYTES = 64 << 10;

  /** Heap of the text dictionary, bytes; further texts are written in their cells. */
  private static final int DICTIONARY_BYTES_MAX = 256 << 10;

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

  /** The vectors of a batch that have a cell, with their column numbers in the file. */
  private final class Source {
    final ColumnVector[] vectors;
    final byte[][] states;
    final int[] column;

    /** Position of the batch's first row among the rows being written. */
    final int start;

    Source(ObservationBatch batch, int start) {
      this.vectors = Batches.withoutEmptyColumns(batch).columns().toArray(ColumnVector[]::new);
      this.states = Arrays.stream(vectors).map(ColumnVector::states).toArray(byte[][]::new);
      this.column = Arrays.stream(vectors).mapToInt(v -> number(columns, v.column())).toArray();
      this.start = start;
    }
  }

  PackedRunWriter(Path folder) throws IOException {
    this.file = Files.createTempFile(folder, "runs-", ".spill");
  }

  /**
   * Appends at least one row in key order; only the keys are copied for sorting. The last run is
   * continued if none of the keys precedes its end.
   */
  void add(List<ObservationBatch> batches) throws IOException {
    Sorter.Sorted sorted =
        Sorter.sort(
            Sorter.concat(batches.stream().map(batch -> Batches.select(batch, List.of())).toList()),
            Origin.local("", ""));
    ObservationBatch keys = sorted.batch().rows();
    if (last != null && last.compareTo(RowKey.of(keys, 0)) > 0) {
      endRun();
    }
    last = RowKey.of(keys, keys.rows() - 1);
    var sourceOf = new Source[keys.rows()];
    int start = 0;
    for (ObservationBatch batch : batches) {
      Arrays.fill(sourceOf, start, start + batch.rows(), new Source(batch, start));
      start += batch.rows();
    }
    try (OutputStream opened = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
      out = opened;
      writeRows(keys, sorted.inputRow(), sourceOf);
      flush();
    }
  }

  private void writeRows(ObservationBatch keys, int[] inputRow, Source[] sourceOf)
      throws IOException {
    int[] station = keys.stations().stream().mapToInt(key -> number(stations, key)).toArray();
    for (int row = 0; row < keys.rows(); row++) {
      Source source = sourceOf[inputRow[row]];
      writeKey(station[keys.station()[row]], keys.timeMicros()[row]);
      writeCells(source, inputRow[row] - source.start);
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

  private void writeCells(Source source, int row) throws IOException {
    int expected = 0;
    for (int c = 0; c < source.vectors.length; c++) {
      int state = source.states[c][row];
      if (state == CellState.ABSENT) {
        continue;
      }
      if (source.column[c] != expected) {
        item(PackedRuns.COLUMN, source.column[c]);
      }
      expected = source.column[c] + 1;
      ColumnVector vector = source.vectors[c];
      int code = state + PackedRuns.STATE_BIAS;
      if (vector instanceof ColumnVector.Decimals decimals) {
        item(code, decimals.unscaled()[row]);
      } else if (vector instanceof ColumnVector.Floats floats) {
        item(code, Float.floatToRawIntBits(floats.values()[row]));
      } else if (state >= 0 && vector instanceof ColumnVector.Texts cells) {
        writeText(cells.dictionary()[cells.codes()[row]]);
      } else {
        item(code, 0);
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
