package org.mesohub.grpc.wire;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.v1.Cells;
import org.mesohub.proto.v1.ColumnBatch;
import org.mesohub.proto.v1.Source;
import org.mesohub.proto.v1.Station;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.segment.Origin;

/** Writes result batches as {@code mesohub.v1.ColumnBatch}. Runs on worker threads. */
public final class BatchEncoder {
  private static final byte[] NONE = {};

  private static final int CELL_BYTES_GUESS = 3;

  private BatchEncoder() {}

  /**
   * The serialized message that holds a batch in its length-delimited field {@code field}.
   *
   * @param sources those of its rows, for another cluster; null for none
   * @param isReviewed whether failed values were removed from it
   */
  public static Buffer message(
      int field, AnswerBatch batch, @Nullable RowSources sources, boolean isReviewed) {
    int rows = batch.rows().rows();
    List<ColumnVector> columns = batch.rows().columns();
    int bytes =
        columns instanceof WireColumns wire && wire.station(batch.rows()) != null
            ? wire.messageBytes
            : rows * CELL_BYTES_GUESS * (columns.size() + 3);
    var out = new ReverseWriter(bytes + 1024);
    if (isReviewed) {
      out.integer(ColumnBatch.REVIEWED_FIELD_NUMBER, 1);
    }
    if (sources != null) {
      out.bytes(
          ColumnBatch.ROW_SOURCES_FIELD_NUMBER, SourceRunsCodec.write(sources, rows).toByteArray());
    }
    write(batch, out);
    out.close(field, 0);
    return out.toBuffer();
  }

  /** Serializes a batch without an enclosing message. */
  public static byte[] batch(AnswerBatch batch) {
    var out = new ReverseWriter(1024);
    write(batch, out);
    return out.toBytes();
  }

  private static void write(AnswerBatch result, ReverseWriter out) {
    ObservationBatch rows = result.rows();
    int count = rows.rows();
    int[] origin = result.origin();
    writeOrigins(result.origins(), origin, count, out);
    byte[] flags = result.flags();
    if (flags != null && count > 0) {
      out.bytes(ColumnBatch.FLAGS_FIELD_NUMBER, flags, count);
    }
    if (origin != null) {
      long[] commits = new long[count];
      for (int i = 0; i < count; i++) {
        commits[i] = result.origins().get(origin[i]).commit();
      }
      out.packed(ColumnBatch.COMMIT_FIELD_NUMBER, commits, count);
    }
    List<ColumnVector> columns = rows.columns();
    for (int i = columns.size() - 1; i >= 0; i--) {
      MessageBytes encoded = columns instanceof WireColumns wire ? wire.cells(i, count) : null;
      if (encoded != null) {
        out.bytes(ColumnBatch.COLUMNS_FIELD_NUMBER, encoded);
        continue;
      }
      int mark = out.size();
      cells(columns.get(i), count, out);
      out.close(ColumnBatch.COLUMNS_FIELD_NUMBER, mark);
    }
    keys(rows, out);
    out.integer(ColumnBatch.ROWS_FIELD_NUMBER, count);
  }

  private static void keys(ObservationBatch rows, ReverseWriter out) {
    int count = rows.rows();
    WireColumns wire = rows.columns() instanceof WireColumns received ? received : null;
    MessageBytes times = wire == null ? null : wire.timeDelta(rows);
    if (times == null) {
      out.packedDeltas(ColumnBatch.TIME_DELTA_US_FIELD_NUMBER, rows.timeMicros(), count);
    } else {
      out.bytes(ColumnBatch.TIME_DELTA_US_FIELD_NUMBER, times);
    }
    MessageBytes station = wire == null ? null : wire.station(rows);
    if (station == null) {
      int[] used = used(rows.stations().size(), rows.station(), NONE, count);
      out.packedMapped(ColumnBatch.STATION_FIELD_NUMBER, rows.station(), used, NONE, count);
      stations(rows.stations(), inverse(used), out);
    } else {
      out.bytes(ColumnBatch.STATION_FIELD_NUMBER, station);
      stations(rows.stations(), identity(rows.stations().size()), out);
    }
  }

  /**
   * Writes the origins. A table longer than the batch is reduced to the origins in use, since a
   * chunk's may have 65,536.
   */
  private static void writeOrigins(
      List<Origin> all, int @Nullable [] origin, int count, ReverseWriter out) {
    if (origin == null) {
      origins(all, out);
      return;
    }
    int[] written =
        count == 0 || all.size() <= count
            ? identity(all.size())
            : Arrays.stream(origin, 0, count).distinct().toArray();
    var position = new int[all.size()];
    for (int i = 0; i < written.length; i++) {
      position[written[i]] = i;
    }
    origins(Arrays.stream(written).mapToObj(all::get).toList(), out);
    out.packedMapped(ColumnBatch.SOURCE_FIELD_NUMBER, origin, position, NONE, count);
  }

  private static void origins(List<Origin> origins, ReverseWriter out) {
    for (int i = origins.size() - 1; i >= 0; i--) {
      Origin from = origins.get(i);
      Source source =
          Source.newBuilder()
              .setCluster(from.cluster())
              .setCommit(from.originCommit())
              .setCommitTimeUs(from.originTimeMicros())
              .setSource(from.source())
              .setLicence(from.licence())
              .build();
      out.bytes(ColumnBatch.SOURCES_FIELD_NUMBER, source.toByteArray());
    }
  }

  private static int[] identity(int size) {
    int[] identity = new int[size];
    Arrays.setAll(identity, i -> i);
    return identity;
  }

  /**
   * @param order the indices of the stations to write
   */
  private static void stations(List<StationKey> stations, int[] order, ReverseWriter out) {
    for (int i = order.length - 1; i >= 0; i--) {
      StationKey key = stations.get(order[i]);
      int mark = out.size();
      out.bytes(Station.ID_FIELD_NUMBER, key.station().getBytes(StandardCharsets.UTF_8));
      out.bytes(Station.NETWORK_FIELD_NUMBER, key.network().getBytes(StandardCharsets.UTF_8));
      out.close(ColumnBatch.STATIONS_FIELD_NUMBER, mark);
    }
  }

  private static void cells(ColumnVector vector, int count, ReverseWriter out) {
    byte[] states = vector.states();
    if (vector instanceof ColumnVector.Decimals decimals) {
      out.packedSigned(Cells.UNSCALED_FIELD_NUMBER, decimals.unscaled(), states, count);
    } else if (vector instanceof ColumnVector.Floats floats) {
      out.packedFloats(Cells.FLOAT32_FIELD_NUMBER, floats.values(), states, count);
    } else if (vector instanceof ColumnVector.Texts texts) {
      int[] used = used(texts.dictionary().length, texts.codes(), states, count);
      int[] order = inverse(used);
      for (int i = order.length - 1; i >= 0; i--) {
        String text = texts.dictionary()[order[i]];
        out.bytes(Cells.DICTIONARY_FIELD_NUMBER, text.getBytes(StandardCharsets.UTF_8));
      }
      out.packedMapped(Cells.TEXT_FIELD_NUMBER, texts.codes(), used, states, count);
    }
    if (count > 0) {
      out.bytes(Cells.STATE_FIELD_NUMBER, states, uniform(states, count) ? 1 : count);
    }
  }

  private static boolean uniform(byte[] states, int count) {
    return Arrays.mismatch(states, 0, count - 1, states, 1, count) < 0;
  }

  /** New index per dictionary entry, in order of first use; -1 for entries that no row uses. */
  private static int[] used(int size, int[] codes, byte[] states, int count) {
    int[] index = new int[size];
    Arrays.fill(index, -1);
    int next = 0;
    for (int i = 0; i < count; i++) {
      if ((states.length == 0 || states[i] >= 0) && index[codes[i]] < 0) {
        index[codes[i]] = next++;
      }
    }
    return index;
  }

  /** Maps each new dictionary index to its old one. */
  private static int[] inverse(int[] index) {
    int used = 0;
    for (int i : index) {
      used = Math.max(used, i + 1);
    }
    int[] order = new int[used];
    for (int i = 0; i < index.length; i++) {
      if (index[i] >= 0) {
        order[index[i]] = i;
      }
    }
    return order;
  }
}
