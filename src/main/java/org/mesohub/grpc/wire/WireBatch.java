package org.mesohub.grpc.wire;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.v1.ColumnBatch;
import org.mesohub.proto.v1.Source;

/**
 * The fields of a {@code mesohub.v1.ColumnBatch} as they arrived, unchecked, with numbers in arrays
 * and bytes in the array of the message.
 *
 * <p>Parsing straight into arrays takes about half the time of parsing into protobuf's lists.
 */
public final class WireBatch implements WireReader.Fields {
  /** Most rows of a batch on the wire. */
  public static final int ROWS_MAX = 65_536;

  private static final int ROWS = WireReader.varint(ColumnBatch.ROWS_FIELD_NUMBER);
  private static final int STATIONS = WireReader.bytes(ColumnBatch.STATIONS_FIELD_NUMBER);
  private static final int STATION = WireReader.bytes(ColumnBatch.STATION_FIELD_NUMBER);
  private static final int ONE_STATION = WireReader.varint(ColumnBatch.STATION_FIELD_NUMBER);
  private static final int TIMES = WireReader.bytes(ColumnBatch.TIME_DELTA_US_FIELD_NUMBER);
  private static final int ONE_TIME = WireReader.varint(ColumnBatch.TIME_DELTA_US_FIELD_NUMBER);
  private static final int COLUMNS = WireReader.bytes(ColumnBatch.COLUMNS_FIELD_NUMBER);
  private static final int COMMIT = WireReader.bytes(ColumnBatch.COMMIT_FIELD_NUMBER);
  private static final int ONE_COMMIT = WireReader.varint(ColumnBatch.COMMIT_FIELD_NUMBER);
  private static final int FLAGS = WireReader.bytes(ColumnBatch.FLAGS_FIELD_NUMBER);
  private static final int SOURCE = WireReader.bytes(ColumnBatch.SOURCE_FIELD_NUMBER);
  private static final int ONE_SOURCE = WireReader.varint(ColumnBatch.SOURCE_FIELD_NUMBER);
  private static final int SOURCES = WireReader.bytes(ColumnBatch.SOURCES_FIELD_NUMBER);

  private static final int REVIEWED = WireReader.varint(ColumnBatch.REVIEWED_FIELD_NUMBER);
  private static final int ROW_SOURCES = WireReader.bytes(ColumnBatch.ROW_SOURCES_FIELD_NUMBER);

  /**
   * Most entries of the station and source dictionaries: each takes few bytes on the wire but an
   * object in memory.
   */
  private static final int ENTRIES_MAX = 4 * ROWS_MAX;

  public int rows;
  final List<StationKey> stations = new ArrayList<>();
  final WireNumbers station = new WireNumbers();
  final WireNumbers timeDelta = new WireNumbers();

  /**
   * The encoded fields of {@link #station} and {@link #timeDelta}; null when they arrived in parts.
   */
  @Nullable MessageBytes stationField;

  @Nullable MessageBytes timeField;
  final List<WireCells> columns = new ArrayList<>();

  /** The encoded columns, used instead of {@link #columns} when decoding is deferred. */
  final List<MessageBytes> cells = new ArrayList<>(0);

  /** The length of the message, if its columns stay encoded. */
  int messageBytes;

  /** Number of columns in the message, including those skipped beyond the expected number. */
  int columnsGiven;

  public final WireNumbers commit = new WireNumbers();
  public MessageBytes flags = MessageBytes.of(new byte[0]);
  public final WireNumbers source = new WireNumbers();
  public final List<Source> sources = new ArrayList<>(0);
  public @Nullable MessageBytes rowSources;
  public boolean isReviewed;

  /** The previous station's network, so that consecutive stations share one string. */
  private String network = "";

  private final int columnsExpected;
  private final boolean asBytes;

  private WireBatch(int columnsExpected, boolean asBytes) {
    this.columnsExpected = columnsExpected;
    this.asBytes = asBytes;
  }

  /** Parses a serialized batch, leaving its columns encoded. */
  public static WireBatch withoutColumns(MessageBytes message, int columnsExpected) {
    var batch = new WireBatch(columnsExpected, true);
    batch.messageBytes = message.length();
    WireReader.read(message, batch);
    return batch;
  }

  boolean hasColumnsAsBytes() {
    return asBytes;
  }

  /** Reads a serialized batch; fails as INVALID where it cannot be read. */
  public static WireBatch of(MessageBytes message, int columnsExpected) {
    var batch = new WireBatch(columnsExpected, false);
    WireReader.read(message, batch);
    return batch;
  }

  @Override
  public boolean read(int tag, WireReader in) throws IOException {
    if (tag == COLUMNS) {
      column(in);
    } else if (tag == STATIONS) {
      station(in);
    } else if (tag == ROWS) {
      rows = in.int32();
    } else if (tag == FLAGS) {
      flags = in.bytes();
    } else if (tag == REVIEWED) {
      isReviewed = in.int64() != 0;
    } else if (tag == ROW_SOURCES) {
      rowSources = in.bytes();
    } else if (tag == SOURCES) {
      sources.add(in.message(Source.parser()));
      checkEntries("sources", sources.size());
    } else {
      return numbers(tag, in);
    }
    return true;
  }

  private void column(WireReader in) throws IOException {
    if (columnsGiven++ >= columnsExpected) {
      in.bytes();
    } else if (asBytes) {
      cells.add(in.bytes());
    } else {
      var cells = new WireCells(rows);
      in.message(cells);
      columns.add(cells);
    }
  }

  private boolean numbers(int tag, WireReader in) throws IOException {
    if (tag == STATION) {
      MessageBytes field = in.bytes();
      stationField = station.size() == 0 ? field : null;
      station.varints(field, rows);
    } else if (tag == ONE_STATION) {
      stationField = null;
      station.add(in.int64());
    } else if (tag == TIMES) {
      MessageBytes field = in.bytes();
      timeField = timeDelta.size() == 0 ? field : null;
      timeDelta.zigzags(field, rows);
    } else if (tag == ONE_TIME) {
      timeField = null;
      timeDelta.add(WireNumbers.zigzag(in.int64()));
    } else if (tag == COMMIT) {
      commit.varints(in.bytes(), rows);
    } else if (tag == ONE_COMMIT) {
      commit.add(in.int64());
    } else if (tag == SOURCE) {
      source.varints(in.bytes(), rows);
    } else if (tag == ONE_SOURCE) {
      source.add(in.int64());
    } else {
      return false;
    }
    return true;
  }

  private void station(WireReader in) throws IOException {
    var given = new WireStation();
    in.message(given);
    if (!network.equals(given.network)) {
      network = given.network;
    }
    stations.add(new StationKey(network, given.id));
    checkEntries("stations", stations.size());
  }

  private static void checkEntries(String field, int count) {
    if (count > ENTRIES_MAX) {
      throw ApiException.invalid(
          "batch."
              + field
              + ": more than "
              + ENTRIES_MAX
              + " entries; list only those that rows use");
    }
  }
}
