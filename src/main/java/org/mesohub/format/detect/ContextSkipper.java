package org.mesohub.format.detect;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.format.StationRecord;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/**
 * Drops the rows and rejects of an input's context: leading bytes that an earlier put stored.
 *
 * <p>The context is read alone first, and a row of the whole input is dropped if the context alone
 * has that row with the same cells. Neither keys nor counts would do, because readers merge,
 * replace and delay rows. A row that the rest of the input changes is kept: a corrected report, a
 * long table's row with another cell, or a row whose time or interval only later rows settle.
 */
public final class ContextSkipper implements FormatReader {
  static final int CONTEXT_BYTES_MAX = 8 << 20;
  private static final int CONTEXT_ROWS_MAX = 1 << 19;

  /** Heap for one remembered row or reject. */
  private static final int ROW_BYTES = 160;

  private record Key(StationKey station, long time) {}

  private record RejectKey(long line, String reason) {}

  private final ReaderOptions options;
  private final RowSink sink;
  private final BiFunction<ReaderOptions, RowSink, FormatReader> open;
  private final long contextBytes;

  /** Fingerprints of the context's rows that are still to come, in input order. */
  private final Map<Key, ArrayDeque<Long>> rows = new HashMap<>();

  private final Map<StationKey, ArrayDeque<StationRecord>> stations = new HashMap<>();
  private final Set<RejectKey> rejects = new HashSet<>();
  private long contextLines;
  private long remembered;

  /**
   * @param open makes a reader that ignores the context setting
   */
  public ContextSkipper(
      ReaderOptions options, RowSink sink, BiFunction<ReaderOptions, RowSink, FormatReader> open) {
    this.options = options;
    this.sink = sink;
    this.open = open;
    this.contextBytes = options.hints().settings().contextBytes();
  }

  @Override
  public String read(InputStream in) throws IOException {
    if (contextBytes > CONTEXT_BYTES_MAX) {
      throw tooLarge(CONTEXT_BYTES_MAX + " bytes");
    }
    byte[] context = in.readNBytes((int) contextBytes);
    if (context.length < contextBytes) {
      throw new FormatException(
          "context_bytes is %d, but the input has only %d bytes; send the context and the new lines"
              .formatted(contextBytes, context.length),
          context.length);
    }
    readAlone(context);
    return open.apply(options, new Filter(sink)).read(ArrayInput.rewound(context, in));
  }

  private static FormatException tooLarge(String limit) {
    return new FormatException(
        "the context (context_bytes) has more than " + limit + "; send fewer of the stored lines");
  }

  private void readAlone(byte[] bytes) {
    contextLines = lines(bytes);
    // A copy of the options without the known stations, which serve one reader at a time.
    FormatReader first =
        open.apply(options.withDefaultNetwork(options.defaultNetwork()), new Recorder());
    try {
      first.read(bytes);
    } catch (FormatException e) {
      // A context may be unreadable alone, such as half a header. The whole input decides.
      if (remembered > CONTEXT_ROWS_MAX) {
        throw e;
      }
    }
  }

  /** The fewest lines that any reader counts; some count a lone CR among LFs too. */
  private static long lines(byte[] bytes) {
    boolean utf16 = bytes.length >= 2 && (bytes[0] & 0xFE) == 0xFE && (bytes[0] ^ bytes[1]) == 1;
    var text = new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1);
    char end = text.indexOf('\n') >= 0 ? '\n' : '\r';
    return text.chars().filter(c -> c == end).count();
  }

  private static Key key(ObservationBatch batch, int row) {
    return new Key(batch.stationAt(row), batch.timeMicros()[row]);
  }

  /** A hash of a row's cells that does not depend on the order of the columns. */
  private static long fingerprint(ObservationBatch batch, int row) {
    long sum = 0;
    for (ColumnVector cells : batch.columns()) {
      byte state = cells.states()[row];
      if (state != CellState.ABSENT) {
        Column column = cells.column();
        long hash = mix(mix(hash(column.unit()), column.hashCode()), state);
        sum += state < 0 ? hash : mix(hash, value(cells, row));
      }
    }
    return sum;
  }

  private static long value(ColumnVector cells, int row) {
    if (cells instanceof ColumnVector.Decimals decimals) {
      return decimals.unscaled()[row];
    }
    if (cells instanceof ColumnVector.Floats floats) {
      return Float.floatToIntBits(floats.values()[row]);
    }
    var texts = (ColumnVector.Texts) cells;
    return hash(texts.dictionary()[texts.codes()[row]]);
  }

  private static long hash(String text) {
    long hash = 0;
    for (int i = 0; i < text.length(); i++) {
      hash = mix(hash, text.charAt(i));
    }
    return hash;
  }

  /** SplitMix64's finalizer. */
  private static long mix(long hash, long value) {
    long z = hash + value + 0x9E3779B97F4A7C15L;
    z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }

  /**
   * Whether a version of a key is the next one of the context. After one that is not, all later
   * versions are kept too, so that the last one still wins.
   */
  private static <K, V> boolean consume(Map<K, ArrayDeque<V>> known, K key, V version) {
    ArrayDeque<V> versions = known.get(key);
    boolean same = versions != null && versions.remove().equals(version);
    if (versions != null && (!same || versions.isEmpty())) {
      known.remove(key);
    }
    return same;
  }

  private static ObservationBatch without(ObservationBatch batch, BitSet dropped) {
    var kept = new BatchBuilder(batch.rows() - dropped.cardinality());
    for (int row = dropped.nextClearBit(0);
        row < batch.rows();
        row = dropped.nextClearBit(row + 1)) {
      kept.addRow(kept.station(batch.stationAt(row)), batch.timeMicros()[row]);
      for (ColumnVector cells : batch.columns()) {
        kept.copy(cells, row);
      }
    }
    return kept.build();
  }

  /** Remembers what the context alone yields. */
  private final class Recorder implements RowSink {
    @Override
    public void batch(ObservationBatch batch) {
      count(batch.rows());
      for (int row = 0; row < batch.rows(); row++) {
        rows.computeIfAbsent(key(batch, row), key -> new ArrayDeque<>(1))
            .add(fingerprint(batch, row));
      }
    }

    @Override
    public void stations(List<StationRecord> read) {
      count(read.size());
      read.forEach(one -> stations.computeIfAbsent(one.key(), key -> new ArrayDeque<>(1)).add(one));
    }

    @Override
    public void reject(Reject reject) {
      if (reject.line() == 0 || reject.line() > contextLines) {
        count(1);
        rejects.add(new RejectKey(reject.line(), reject.reason()));
      }
    }

    @Override
    public void rejectCell(Reject reject) {
      reject(reject);
    }

    @Override
    public void reserve(long bytes) {
      sink.reserve(bytes + remembered * ROW_BYTES);
    }

    @Override
    public void checkpoint(long unpackedBytes) {
      sink.checkpoint(unpackedBytes);
    }

    private void count(int more) {
      remembered += more;
      if (remembered > CONTEXT_ROWS_MAX) {
        throw tooLarge(CONTEXT_ROWS_MAX + " rows");
      }
      reserve(0);
    }
  }

  /** Forwards what the context alone did not yield. */
  private final class Filter extends ForwardingSink {
    Filter(RowSink sink) {
      super(sink);
    }

    @Override
    public void batch(ObservationBatch batch) {
      var dropped = new BitSet();
      for (int row = 0; row < batch.rows() && !rows.isEmpty(); row++) {
        Key key = key(batch, row);
        dropped.set(row, rows.containsKey(key) && consume(rows, key, fingerprint(batch, row)));
      }
      if (dropped.isEmpty()) {
        super.batch(batch);
      } else if (dropped.cardinality() < batch.rows()) {
        super.batch(without(batch, dropped));
      }
    }

    @Override
    public void stations(List<StationRecord> read) {
      var kept = new ArrayList<StationRecord>();
      for (StationRecord one : read) {
        if (!consume(stations, one.key(), one)) {
          kept.add(one);
        }
      }
      if (!kept.isEmpty()) {
        super.stations(kept);
      }
    }

    @Override
    public void reject(Reject reject) {
      if (isNew(reject)) {
        super.reject(reject);
      }
    }

    @Override
    public void rejectCell(Reject reject) {
      if (isNew(reject)) {
        super.rejectCell(reject);
      }
    }

    /** What the context's end rejects has line 0 there, and the next line in the whole input. */
    private boolean isNew(Reject reject) {
      return (reject.line() == 0 || reject.line() > contextLines)
          && !rejects.remove(new RejectKey(reject.line(), reject.reason()))
          && !rejects.remove(new RejectKey(0, reject.reason()));
    }
  }
}
