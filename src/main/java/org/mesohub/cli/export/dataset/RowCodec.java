package org.mesohub.cli.export.dataset;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.ParquetFile;
import org.mesohub.format.ParquetFile.Type;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.VariableDictionary;

/**
 * The cells of a row in the spill file: for each value the position of its column, its state if it
 * is a decimal, and its content; then a zero. Integers are zigzag varints.
 */
final class RowCodec {
  private static final int END = 0;
  private static final int VARINT_BYTES_MAX = 10;

  private final ExportSchema schema;
  private final Type[] types;
  private final Set<String> inexact = new TreeSet<>();

  RowCodec(ExportSchema schema) {
    this.schema = schema;
    this.types = schema.fields().stream().map(ParquetFile.Field::type).toArray(Type[]::new);
  }

  /** Names of the double columns for which a value was written that a double cannot hold. */
  Set<String> inexact() {
    return inexact;
  }

  /** The positions of vectors in the schema, for {@link #write}. */
  int[] positions(List<ColumnVector> vectors) {
    return vectors.stream().mapToInt(vector -> schema.position(vector.column())).toArray();
  }

  void write(List<ColumnVector> vectors, int[] positions, int row, ByteBuilder out) {
    for (int i = 0; i < positions.length; i++) {
      ColumnVector vector = vectors.get(i);
      byte state = vector.states()[row];
      if (state < 0) {
        continue;
      }
      if (positions[i] < 0) {
        throw new ExportException(
            "the column %s appeared during the export; run it again"
                .formatted(VariableDictionary.label(vector.column())));
      }
      writeLong(positions[i], out);
      if (vector instanceof ColumnVector.Decimals decimals) {
        long unscaled = decimals.unscaled()[row];
        if (types[positions[i]] == Type.DOUBLE && Double.isNaN(Doubles.of(unscaled, state))) {
          inexact.add(schema.fields().get(positions[i]).name());
        }
        out.append((char) state);
        writeLong(unscaled, out);
      } else if (vector instanceof ColumnVector.Floats floats) {
        writeLong(Float.floatToRawIntBits(floats.values()[row]), out);
      } else if (vector instanceof ColumnVector.Texts texts) {
        writeText(texts.dictionary()[texts.codes()[row]], out);
      }
    }
    writeLong(END, out);
  }

  /** Reads the cells of a row into the writer's current row. */
  void read(ByteBuffer in, PartitionWriter out) {
    for (int position = (int) readLong(in); position != END; position = (int) readLong(in)) {
      out.cell(position, value(types[position], in));
    }
  }

  private static Object value(Type type, ByteBuffer in) {
    if (type == Type.TEXT) {
      return ByteBuffer.wrap(readText(in));
    }
    if (type == Type.FLOAT) {
      return Float.intBitsToFloat((int) readLong(in));
    }
    int state = in.get();
    long unscaled = readLong(in);
    if (type == Type.DOUBLE) {
      return Doubles.of(unscaled, state);
    }
    return BigDecimal.valueOf(unscaled, CellState.scale(state))
        .setScale(ParquetFile.DECIMAL_SCALE)
        .unscaledValue();
  }

  static void writeText(String text, ByteBuilder out) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    writeLong(bytes.length, out);
    out.append(bytes);
  }

  static byte[] readText(ByteBuffer in) {
    var bytes = new byte[(int) readLong(in)];
    in.get(bytes);
    return bytes;
  }

  static void writeLong(long value, ByteBuilder out) {
    byte[] to = out.reserve(VARINT_BYTES_MAX);
    int at = out.size();
    long rest = value << 1 ^ value >> 63;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      to[at++] = (byte) (rest | 0x80);
    }
    to[at] = (byte) rest;
    out.advance(at + 1);
  }

  static long readLong(ByteBuffer in) {
    long zigzag = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      zigzag |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return zigzag >>> 1 ^ -(zigzag & 1);
      }
    }
  }
}
