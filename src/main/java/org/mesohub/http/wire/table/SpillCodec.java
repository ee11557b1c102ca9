package org.mesohub.http.wire.table;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.format.ByteBuilder;
import org.mesohub.storage.scan.AnswerSources;

/**
 * Encodes blocks of rows for a spill file, which only the same instance reads.
 *
 * <p>A block has its counts of rows and columns, each column's type and cells, and the credits. All
 * are zigzag varints. Numbers and times are differences from the row before, and a text is spelled
 * out at its first use in the block.
 */
final class SpillCodec {
  private static final int VARINT_BYTES_MAX = 10;

  /** Heap of an entry of a {@link Numbering}, in cells. */
  private static final int ENTRY_CELLS = 6;

  private final Numbering<String> networks = new Numbering<>();
  private final Numbering<List<AnswerSources.Source>> sources = new Numbering<>();

  private static final class Numbering<T> {
    final List<T> values = new ArrayList<>();
    private final Map<T, Integer> numbers = new HashMap<>();

    int of(T value) {
      Integer known = numbers.get(value);
      if (known != null) {
        return known;
      }
      numbers.put(value, values.size());
      values.add(value);
      return values.size() - 1;
    }
  }

  /** As {@link RowFunction#cells}. */
  long cells() {
    return (long) ENTRY_CELLS * (networks.values.size() + sources.values.size());
  }

  /** Appends rows {@code from} to {@code to - 1} as one block. */
  void write(Rows rows, int from, int to, ByteBuilder out) {
    TableColumn.Type[] types = rows.types();
    put(to - from, out);
    put(types.length, out);
    for (int i = 0; i < types.length; i++) {
      put(types[i].ordinal(), out);
      Cells cells = rows.cells().get(i);
      if (cells instanceof Cells.Numbers numbers) {
        out.append(Arrays.copyOfRange(numbers.states(), from, to));
        putLongs(numbers.unscaled(), from, to, out);
      } else if (cells instanceof Cells.Times times) {
        putLongs(times.micros(), from, to, out);
      } else {
        putTexts(cells, from, to, out);
      }
    }
    for (int row = from; row < to && !rows.credits().isEmpty(); row++) {
      Set<Credit> credits = rows.credits().get(row);
      put(credits.size(), out);
      for (Credit credit : credits) {
        put(networks.of(credit.network()), out);
        put(sources.of(credit.sources()), out);
      }
    }
  }

  /** The rows of a buffer that holds exactly one block. */
  Rows read(ByteBuffer in) {
    int rows = (int) get(in);
    var cells = new ArrayList<Cells>();
    for (long left = get(in); left > 0; left--) {
      cells.add(
          switch (TableColumn.Type.values()[(int) get(in)]) {
            case NUMBER -> {
              var states = new byte[rows];
              in.get(states);
              yield new Cells.Numbers(states, getLongs(rows, in));
            }
            case TIME -> new Cells.Times(getLongs(rows, in));
            case TEXT -> getTexts(rows, in);
          });
    }
    var credits = new ArrayList<Set<Credit>>();
    while (in.hasRemaining()) {
      var own = new Credit[(int) get(in)];
      for (int i = 0; i < own.length; i++) {
        own[i] = new Credit(networks.values.get((int) get(in)), sources.values.get((int) get(in)));
      }
      credits.add(Set.of(own));
    }
    return new Rows(rows, cells, credits);
  }

  private static void putTexts(Cells cells, int from, int to, ByteBuilder out) {
    var texts = new Numbering<String>();
    int[] codes = ((Cells.Texts) cells).codes;
    for (int row = from, code = -1; row < to; row++) {
      int known = texts.values.size();
      if (row == from || codes[row] != codes[row - 1]) {
        code = cells.has(row) ? texts.of(cells.text(row)) : -1;
      }
      put(code, out);
      if (code == known) {
        byte[] bytes = cells.text(row).getBytes(StandardCharsets.UTF_8);
        put(bytes.length, out);
        out.append(bytes);
      }
    }
  }

  private static Cells getTexts(int rows, ByteBuffer in) {
    var codes = new int[rows];
    var texts = new ArrayList<String>();
    for (int row = 0; row < rows; row++) {
      codes[row] = (int) get(in);
      if (codes[row] == texts.size()) {
        var bytes = new byte[(int) get(in)];
        in.get(bytes);
        texts.add(new String(bytes, StandardCharsets.UTF_8));
      }
    }
    return new Cells.Texts(codes, texts.toArray(String[]::new));
  }

  private static void putLongs(long[] values, int from, int to, ByteBuilder out) {
    long before = 0;
    for (int row = from; row < to; row++) {
      put(values[row] - before, out);
      before = values[row];
    }
  }

  private static long[] getLongs(int rows, ByteBuffer in) {
    var values = new long[rows];
    long value = 0;
    for (int row = 0; row < rows; row++) {
      value += get(in);
      values[row] = value;
    }
    return values;
  }

  private static void put(long value, ByteBuilder out) {
    byte[] to = out.reserve(VARINT_BYTES_MAX);
    int at = out.size();
    long bits = (value << 1) ^ (value >> 63);
    for (; (bits & ~0x7FL) != 0; bits >>>= 7) {
      to[at++] = (byte) (bits | 0x80);
    }
    to[at] = (byte) bits;
    out.advance(at + 1);
  }

  private static long get(ByteBuffer in) {
    long bits = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      bits |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return (bits >>> 1) ^ -(bits & 1);
      }
    }
  }
}
