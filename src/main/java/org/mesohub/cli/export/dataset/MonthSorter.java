package org.mesohub.cli.export.dataset;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.mesohub.format.ByteBuilder;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/**
 * Turns the rows of a month from key order into a Parquet file in order of network, station and
 * time. Each day is already a sorted run: the days are spilled and then merged, with one block of
 * each in memory.
 *
 * <p>A spilled row is a flag, the station if it differs from that of the day's previous row, the
 * time since that row, and its cells.
 */
public final class MonthSorter {
  private static final int BLOCK_BYTES = 256 << 10;
  private static final StationKey NO_STATION = new StationKey("", "");
  private static final char SAME_STATION = 0;
  private static final char NEW_STATION = 1;

  private final ExportSchema schema;
  private final RowCodec codec;
  private final SpillFile spill;
  private final List<Run> runs = new ArrayList<>();
  private final ByteBuilder block = new ByteBuilder(2 * BLOCK_BYTES);
  private int lastDay = Integer.MIN_VALUE;
  private StationKey lastStation = NO_STATION;
  private long lastTime;
  private long rows;

  /**
   * @param spill an empty temporary file
   */
  public MonthSorter(ExportSchema schema, SeekableByteChannel spill) {
    this.schema = schema;
    this.codec = new RowCodec(schema);
    this.spill = new SpillFile(spill);
  }

  public long rows() {
    return rows;
  }

  /** Adds the next rows in key order. */
  public void add(ObservationBatch batch) throws IOException {
    int[] positions = codec.positions(batch.columns());
    for (int row = 0; row < batch.rows(); row++) {
      addKey(batch.stationAt(row), batch.timeMicros()[row]);
      codec.write(batch.columns(), positions, row, block);
      if (block.size() >= BLOCK_BYTES) {
        flush();
      }
    }
    rows += batch.rows();
  }

  private void addKey(StationKey station, long time) throws IOException {
    int day = Day.epochDayOf(time);
    int order = day == lastDay ? station.compareTo(lastStation) : Integer.compare(day, lastDay);
    if (order < 0 || (order == 0 && time <= lastTime)) {
      throw new ExportException(
          "the node returned %s on %s twice or out of order; please report this"
              .formatted(station, new Day(day)));
    }
    if (day != lastDay) {
      flush();
      runs.add(new Run(day));
      lastDay = day;
      lastTime = 0;
    }
    block.append(order == 0 ? SAME_STATION : NEW_STATION);
    if (order != 0) {
      RowCodec.writeText(station.network(), block);
      RowCodec.writeText(station.station(), block);
    }
    RowCodec.writeLong(time - lastTime, block);
    lastStation = station;
    lastTime = time;
  }

  private void flush() throws IOException {
    if (block.size() > 0) {
      runs.getLast().blocks.add(spill.append(block.toBytes()));
      block.clear();
    }
  }

  /**
   * Writes the file, once. The same rows give the same bytes, however they were batched.
   *
   * @return its SHA-256
   * @throws InexactColumnsException before anything is written
   */
  public String writeTo(OutputStream out) throws IOException, InexactColumnsException {
    if (!codec.inexact().isEmpty()) {
      throw new InexactColumnsException(codec.inexact());
    }
    flush();
    var open =
        new PriorityQueue<Run>(
            Comparator.<Run, StationKey>comparing(run -> run.station)
                .thenComparingInt(run -> run.day));
    for (Run run : runs) {
      run.advance();
      open.add(run);
    }
    var writer = new PartitionWriter(schema, out);
    for (Run run = open.poll(); run != null; run = open.poll()) {
      if (run.copyStation(writer)) {
        open.add(run);
      }
    }
    return writer.finish();
  }

  /** The spilled rows of a day, and a cursor that stands between a row's key and its cells. */
  private final class Run {
    private final int day;
    private final Queue<SpillFile.Block> blocks = new ArrayDeque<>();
    private ByteBuffer in = ByteBuffer.allocate(0);
    private StationKey station = NO_STATION;
    private long time;

    Run(int day) {
      this.day = day;
    }

    /** Copies the rows of the current station; returns whether another follows. */
    boolean copyStation(PartitionWriter writer) throws IOException {
      StationKey copied = station;
      writer.station(copied);
      do {
        codec.read(in, writer);
        writer.endRow(time);
        if (!in.hasRemaining() && blocks.isEmpty()) {
          return false;
        }
        advance();
      } while (station.equals(copied));
      return true;
    }

    void advance() throws IOException {
      if (!in.hasRemaining()) {
        in = spill.read(blocks.remove());
      }
      if (in.get() == NEW_STATION) {
        station = new StationKey(text(), text());
      }
      time += RowCodec.readLong(in);
    }

    private String text() {
      return new String(RowCodec.readText(in), StandardCharsets.UTF_8);
    }
  }
}
