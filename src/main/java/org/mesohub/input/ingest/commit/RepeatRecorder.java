package org.mesohub.input.ingest.commit;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.proto.internal.v1.RepeatedStation;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.PutCounts;
import org.mesohub.storage.segment.RowHistory;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;

/** Records which cells the puts of a commit have for stored keys, so that a revert keeps them. */
public final class RepeatRecorder {
  /** The record of a put is incomplete beyond about this size. */
  private static final int PUT_BYTES_MAX = 16 << 10;

  private static final int SPAN_BYTES = 16;

  /**
   * @param keysHash order-independent hash of the put's keys
   * @param repeats the repeated cells, without the put's id and source; null if it has only new
   *     rows
   */
  public record Recorded(long keysHash, @Nullable Repeats repeats) {}

  private final Map<String, String> licences;
  private final long[] keysHashes;
  private final Map<Integer, Put> puts = new HashMap<>();

  /**
   * @param licences network → licence of rows whose put names none
   */
  RepeatRecorder(int puts, Map<String, String> licences) {
    this.licences = licences;
    this.keysHashes = new long[puts];
  }

  /** Identifies a column in any unit. Part of the stored format. */
  public static long hash(Column column) {
    String name =
        String.join(
            "\n",
            column.variable(),
            column.level(),
            Integer.toString(column.sensor()),
            Integer.toString(column.intervalSeconds()),
            column.kind() == ValueKind.TEXT ? "text" : "");
    return name.chars().asLongStream().reduce(0, (hash, c) -> (hash ^ c) * 0x100000001B3L);
  }

  /** The columns that a put had at a time of one of its stations, as positions in its hashes. */
  public static BitSet columnsAt(Repeats put, RepeatedStation station, long time) {
    var columns = new BitSet();
    long start = 0;
    for (int i = 0; i < station.getSpansCount(); i += 4) {
      start += station.getSpans(i);
      long step = station.getSpans(i + 1);
      long offset = time - start;
      if (offset >= 0 && offset % step == 0 && offset / step < station.getSpans(i + 2)) {
        columns.or(BitSet.valueOf(put.getColumnSets((int) station.getSpans(i + 3)).toByteArray()));
      }
    }
    return columns;
  }

  /** What a recorded put has said about a key; null for nothing. */
  static RowHistory.@Nullable Confirmation confirmation(Repeats put, RowKey key) {
    long time = key.timeMicros();
    if (time < put.getFromUs() || time >= put.getToUs()) {
      return null;
    }
    for (RepeatedStation station : put.getStationsList()) {
      if (station.getStation().equals(key.station().station())
          && station.getNetwork().equals(key.station().network())) {
        BitSet columns = columnsAt(put, station, time);
        return new RowHistory.Confirmation(
            new Origin(
                put.getCommit(),
                "",
                put.getCommit(),
                put.getTimeUs(),
                put.getSource(),
                station.getLicence()),
            put.getChanged(),
            column -> columns.stream().anyMatch(c -> put.getColumns(c) == hash(column)));
      }
    }
    return null;
  }

  /** Adds rows whose keys are all new. */
  void addNew(ObservationBatch rows, int[] putOf) {
    int[] stations = rows.stations().stream().mapToInt(StationKey::hashCode).toArray();
    for (int row = 0; row < rows.rows(); row++) {
      long key =
          (31 * rows.timeMicros()[row] + stations[rows.station()[row]]) * 0x9E3779B97F4A7C15L;
      keysHashes[putOf[row]] += key ^ (key >>> 29);
    }
  }

  /** Adds sorted rows with the result of their comparison. */
  void add(VersionBatch incoming, int[] putOf, PutChanges diff) {
    ObservationBatch rows = incoming.rows();
    addNew(rows, putOf);
    if (diff.counts().stream().allMatch(c -> c.unchanged() + c.corrected() == 0)) {
      return;
    }
    long[] hashes = rows.columns().stream().mapToLong(cells -> hash(cells.column())).toArray();
    IntFunction<String> licence =
        row -> {
          String own = incoming.origins().get(incoming.origin()[row]).licence();
          return own.isEmpty() ? licences.getOrDefault(rows.stationAt(row).network(), "") : own;
        };
    VersionBatch changed = diff.changed();
    int next = 0;
    for (int row = 0; row < rows.rows(); row++) {
      boolean created = false;
      for (; changed != null && next < changed.rows().rows(); next++) {
        int order = RowKey.of(changed.rows(), next).compareTo(RowKey.of(rows, row));
        if (order >= 0) {
          created = order == 0 && diff.created()[next];
          break;
        }
      }
      PutCounts counts = diff.counts().get(putOf[row]);
      if (counts.unchanged() + counts.corrected() > 0) {
        Put put = puts.computeIfAbsent(putOf[row], added -> new Put());
        if (!created) {
          put.add(rows, row, hashes, licence);
        }
      }
    }
  }

  /** Returns one record per put. */
  List<Recorded> finish() {
    List<Recorded> all = new ArrayList<>();
    for (int i = 0; i < keysHashes.length; i++) {
      Put put = puts.get(i);
      all.add(new Recorded(keysHashes[i], put == null ? null : put.build()));
    }
    return all;
  }

  private static final class Put {
    private final Map<Long, Integer> columns = new LinkedHashMap<>();
    private final Map<BitSet, Integer> sets = new LinkedHashMap<>();
    private final Map<StationKey, Spans> stations = new LinkedHashMap<>();
    private long from = Long.MAX_VALUE;
    private long to = Long.MIN_VALUE;
    private int bytes;
    private boolean incomplete;

    /**
     * The index of the column set of the previous row, and its columns as positions in the batch of
     * that row.
     */
    private int set;

    private final BitSet present = new BitSet();
    private long @Nullable [] presentIn;

    void add(ObservationBatch rows, int row, long[] hashes, IntFunction<String> licence) {
      long time = rows.timeMicros()[row];
      from = Math.min(from, time);
      to = Math.max(to, time + 1);
      if (bytes > PUT_BYTES_MAX || !findSet(rows, row, hashes)) {
        incomplete = true;
        return;
      }
      StationKey key = rows.stationAt(row);
      Spans spans = stations.get(key);
      if (spans == null) {
        spans = new Spans(key, licence.apply(row));
        stations.put(key, spans);
        bytes += spans.station.build().getSerializedSize();
      }
      bytes += spans.add(time, set) ? SPAN_BYTES : 0;
    }

    /**
     * Selects the column set of a row. Returns false for a row without cells, such as a report that
     * lost to another.
     */
    private boolean findSet(ObservationBatch rows, int row, long[] hashes) {
      boolean same = presentIn == hashes;
      presentIn = hashes;
      present.clear(hashes.length, Math.max(hashes.length, present.length()));
      for (int c = 0; c < hashes.length; c++) {
        if ((rows.columns().get(c).states()[row] != CellState.ABSENT) != present.get(c)) {
          present.flip(c);
          same = false;
        }
      }
      if (!same) {
        int known = columns.size();
        var bits = new BitSet();
        present.stream()
            .forEach(c -> bits.set(columns.computeIfAbsent(hashes[c], h -> columns.size())));
        bytes += Long.BYTES * (columns.size() - known);
        bytes += sets.containsKey(bits) ? 0 : 3 + bits.length() / Byte.SIZE;
        set = sets.computeIfAbsent(bits, added -> sets.size());
      }
      return !present.isEmpty();
    }

    Repeats build() {
      var repeats = Repeats.newBuilder().setIncomplete(incomplete).addAllColumns(columns.keySet());
      if (from < to) {
        repeats.setFromUs(from).setToUs(to);
      }
      sets.keySet().forEach(bits -> repeats.addColumnSets(ByteString.copyFrom(bits.toByteArray())));
      stations.values().forEach(spans -> repeats.addStations(spans.flush()));
      return repeats.build();
    }
  }

  private static final class Spans {
    private final RepeatedStation.Builder station;
    private long previousStart;
    private long start;
    private long step;
    private long rows;
    private int set;

    Spans(StationKey key, String licence) {
      this.station =
          RepeatedStation.newBuilder()
              .setNetwork(key.network())
              .setStation(key.station())
              .setLicence(licence);
    }

    /** Adds a row; returns whether it starts a new span. */
    boolean add(long time, int ofRow) {
      if (rows > 0 && ofRow == set && time > start && (rows == 1 || time == start + rows * step)) {
        step = (time - start) / rows++;
        return false;
      }
      flush();
      start = time;
      step = 1;
      rows = 1;
      set = ofRow;
      return true;
    }

    RepeatedStation.Builder flush() {
      if (rows > 0) {
        station.addSpans(start - previousStart).addSpans(step).addSpans(rows).addSpans(set);
        previousStart = start;
        rows = 0;
      }
      return station;
    }
  }
}
