package org.mesohub.input.ingest.buffer;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.Merge;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/** Merges {@link PackedRuns} with a heap, and unpacks each row straight into its batch. */
final class PackedRunMerge implements VersionCursor {
  /** Total size of the read buffers, exceeded only to give each run the minimum. */
  private static final int BUFFERS_BYTES = 4 << 20;

  private static final int BUFFER_BYTES_MIN = 256;
  private static final int BUFFER_BYTES_MAX = 64 << 10;

  /** Heap of the distinct texts at which a batch ends with its current key, bytes. */
  private static final int TEXT_BYTES_MAX = 1 << 20;

  private final PackedRuns spill;
  private final Origin origin;
  private final FileChannel file;

  /** The stations of the file, in ascending order. */
  private final List<StationKey> stations;

  /** By a station's number in the file, its index in {@link #stations}. */
  private final int[] rankOf;

  private final PriorityQueue<Head> heap = new PriorityQueue<>();

  /** By rank of a station, its index in the batch plus one; all zero between batches. */
  private final int[] indexInBatch;

  /** The run with the smallest key, which is not in {@link #heap}; null at the end. */
  private @Nullable Head first;

  /** A run, and the key of the row whose cells come next. */
  private final class Head implements Comparable<Head> {
    final PackedRunReader items;
    final int run;
    int day;
    int rank;
    long micros;

    Head(PackedRunReader items, int run) {
      this.items = items;
      this.run = run;
    }

    /** Reads a row's time; its station must be the last item read. */
    void readKey() throws IOException {
      rank = rankOf[(int) items.number];
      long unit = items.next() == PackedRuns.SECONDS ? PackedRuns.SECOND_MICROS : 1;
      micros += unit * items.number;
      day = Day.epochDayOf(micros);
    }

    @Override
    public int compareTo(Head other) {
      if (day != other.day) {
        return Integer.compare(day, other.day);
      }
      if (rank != other.rank) {
        return Integer.compare(rank, other.rank);
      }
      return micros != other.micros
          ? Long.compare(micros, other.micros)
          : Integer.compare(run, other.run);
    }
  }

  PackedRunMerge(PackedRuns spill, Origin origin) throws IOException {
    this.spill = spill;
    this.origin = origin;
    this.file = FileChannel.open(spill.file());
    try {
      ObservationBatch dictionary =
          readStations(new PackedRunReader(file, spill.stations(), BUFFER_BYTES_MAX));
      this.stations = dictionary.stations();
      this.rankOf = dictionary.station();
      this.indexInBatch = new int[stations.size()];
      int share = BUFFERS_BYTES / spill.runs().size();
      int bufferBytes = Math.clamp(share, BUFFER_BYTES_MIN, BUFFER_BYTES_MAX);
      for (PackedRuns.Run run : spill.runs()) {
        var head = new Head(new PackedRunReader(file, run, bufferBytes), heap.size());
        head.items.next();
        head.readKey();
        heap.add(head);
      }
      this.first = heap.poll();
    } catch (IOException | RuntimeException | Error e) {
      file.close();
      throw e;
    }
  }

  /** A row for each station of the file, in its order, over an ascending dictionary. */
  private static ObservationBatch readStations(PackedRunReader items) throws IOException {
    var keys = new ArrayList<StationKey>();
    String network = "";
    while (items.next() != PackedRuns.END) {
      String next = items.text();
      network = next.equals(network) ? network : next; // keys compare networks by identity first
      items.next();
      keys.add(new StationKey(network, items.text()));
    }
    int count = keys.size();
    int[] station = IntStream.range(0, count).toArray();
    return Sorter.concat(
        List.of(new ObservationBatch(count, keys, station, new long[count], List.of())));
  }

  @Override
  public @Nullable VersionBatch next() {
    if (first == null) {
      return null;
    }
    var batch = new Batch(CellLimits.batchRows(spill.columns().size(), RebatchingCursor.ROWS_MIN));
    try {
      while (first != null && batch.accepts(first)) {
        first = batch.addRow(first) ? smallest(first) : heap.poll();
      }
    } catch (IOException e) {
      throw spill.unreadable(e);
    }
    return new VersionBatch(batch.build(), List.of(origin), new int[batch.rows]);
  }

  private @Nullable Head smallest(Head advanced) {
    Head other = heap.peek();
    if (other == null || advanced.compareTo(other) < 0) {
      return advanced;
    }
    heap.add(advanced);
    return heap.poll();
  }

  /** A batch being filled. It has only the columns and stations of its rows. */
  private final class Batch {
    private final int rowsMax;
    private final @Nullable ColumnBuilder[] byColumn = new ColumnBuilder[spill.columns().size()];
    private final List<ColumnBuilder> columns = new ArrayList<>();

    /** The arrays of the builders of decimals, by column. */
    private final byte[][] states = new byte[byColumn.length][];

    private final long[][] unscaled = new long[byColumn.length + 1][];
    private int[] rank;
    private long[] timeMicros;
    private long textBytes;
    private int rows;

    /** The first row of the last key. */
    private int keyRow;

    Batch(int rowsMax) {
      this.rowsMax = rowsMax;
      this.rank = new int[rowsMax];
      this.timeMicros = new long[rowsMax];
    }

    /** Whether the next row belongs here: the batch is not full, or it repeats the last key. */
    boolean accepts(Head head) {
      if (rows == 0 || head.micros != timeMicros[rows - 1] || head.rank != rank[rows - 1]) {
        keyRow = rows;
        return rows < rowsMax && textBytes < TEXT_BYTES_MAX;
      }
      var key = new RowKey(stations.get(head.rank), head.micros);
      Merge.checkKey(key, rows - keyRow, columns.size(), textBytes);
      if (rows == rank.length) {
        int capacity = rows + rows / 4 + 1;
        rank = Arrays.copyOf(rank, capacity);
        timeMicros = Arrays.copyOf(timeMicros, capacity);
        columns.forEach(cells -> cells.grow(capacity));
        Arrays.fill(unscaled, null);
      }
      return true;
    }

    /** Appends the next row of a run; returns whether the run has another. */
    boolean addRow(Head head) throws IOException {
      PackedRunReader items = head.items;
      int row = rows++;
      rank[row] = head.rank;
      timeMicros[row] = head.micros;
      for (int column = 0; ; ) {
        column = items.copyDecimals(column, row, states, unscaled);
        int code = items.next();
        if (code == PackedRuns.STATION) {
          head.readKey();
          return true;
        } else if (code == PackedRuns.END) {
          return false;
        } else if (code == PackedRuns.COLUMN) {
          column = (int) items.number;
        } else {
          set(builder(column++), row, code, items);
        }
      }
    }

    private ColumnBuilder builder(int column) {
      ColumnBuilder cells = byColumn[column];
      if (cells == null) {
        cells = new ColumnBuilder(spill.columns().get(column), rank.length);
        byColumn[column] = cells;
        columns.add(cells);
      }
      if (cells.column().kind() == ValueKind.DECIMAL
          && cells.vector(rows) instanceof ColumnVector.Decimals arrays) {
        states[column] = arrays.states();
        unscaled[column] = arrays.unscaled();
      }
      return cells;
    }

    private void set(ColumnBuilder cells, int row, int code, PackedRunReader items)
        throws IOException {
      if (code < PackedRuns.STATE_BIAS) {
        cells.missing(row);
      } else if (cells.column().kind() == ValueKind.DECIMAL) {
        cells.decimal(row, items.number, code - PackedRuns.STATE_BIAS);
      } else if (cells.column().kind() == ValueKind.FLOAT32) {
        cells.float32(row, Float.intBitsToFloat((int) items.number));
      } else {
        long before = cells.textBytes();
        cells.text(
            row, code == PackedRuns.TEXT ? items.text() : spill.texts().get((int) items.number));
        textBytes += cells.textBytes() - before;
      }
    }

    ObservationBatch build() {
      int[] ranks = distinctRanks();
      for (int index = 0; index < ranks.length; index++) {
        indexInBatch[ranks[index]] = index + 1;
      }
      var station = new int[rows];
      for (int row = 0; row < rows; row++) {
        station[row] = indexInBatch[rank[row]] - 1;
      }
      for (int used : ranks) {
        indexInBatch[used] = 0;
      }
      return new ObservationBatch(
          rows,
          Arrays.stream(ranks).mapToObj(stations::get).toList(),
          station,
          timeMicros,
          columns.stream().map(cells -> cells.vector(rows)).toList());
    }

    /** Returns the ranks of this batch's stations, in ascending order. */
    private int[] distinctRanks() {
      var ranks = new int[rows];
      int count = 0;
      for (int row = 0; row < rows; row++) {
        if (indexInBatch[rank[row]] == 0) {
          indexInBatch[rank[row]] = 1;
          ranks[count++] = rank[row];
        }
      }
      Arrays.sort(ranks, 0, count);
      return Arrays.copyOf(ranks, count);
    }
  }

  @Override
  public void close() {
    first = null;
    heap.clear();
    try {
      file.close();
    } catch (IOException e) {
      throw spill.unreadable(e);
    }
  }
}
