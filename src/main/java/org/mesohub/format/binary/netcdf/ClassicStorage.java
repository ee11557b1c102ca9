package org.mesohub.format.binary.netcdf;

import static org.mesohub.format.binary.netcdf.NetcdfTableReader.DECODING;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.container.InputSpool;
import org.mesohub.format.binary.netcdf.Header.Dimension;
import org.mesohub.format.binary.netcdf.Header.Variable;

/** The data of a classic file; each variable is read through a window on it. */
final class ClassicStorage implements Storage {
  /** Length of a window unless one value is longer, bytes. */
  private static final int WINDOW_BYTES = 16 << 10;

  private final InputSpool input;
  private final long recordBytes;

  ClassicStorage(InputSpool input, Header header) {
    this.input = input;
    this.recordBytes = DECODING.call(header::recordBytes);
  }

  @Override
  public double capacityBytes() {
    return (double) input.length();
  }

  @Override
  public double heldBytes(Variable variable, @Nullable Dimension outer) {
    return WINDOW_BYTES + 4.0 * variable.valueBytes();
  }

  @Override
  public Elements open(Variable variable, @Nullable Dimension outer) {
    return DECODING.call(() -> new Window(variable));
  }

  private final class Window implements Elements {
    private final Variable variable;
    private final int valueBytes;

    /** Values in a record; all of them for a variable without records. */
    private final long perRecord;

    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowOffset;

    Window(Variable variable) {
      this.variable = variable;
      this.valueBytes = Math.toIntExact(variable.valueBytes());
      this.perRecord =
          variable.isRecord()
              ? variable.shape().stream()
                  .skip(1)
                  .mapToLong(Dimension::length)
                  .reduce(1, Math::multiplyExact)
              : Long.MAX_VALUE;
      if (perRecord == 0) {
        throw DECODING.damaged("a variable has the unlimited dimension twice");
      }
    }

    @Override
    public double number(long index) {
      ByteBuffer cell = at(index);
      return variable.type().read(cell.array(), cell.position());
    }

    @Override
    public String text(long index) {
      return Header.text(at(index), valueBytes);
    }

    private ByteBuffer at(long index) {
      long position =
          variable.begin() + index / perRecord * recordBytes + index % perRecord * valueBytes;
      if (position < windowOffset || position - windowOffset > window.limit() - valueBytes) {
        long length = Math.max(valueBytes, Math.min(WINDOW_BYTES, input.length() - position));
        window = DECODING.call(() -> input.read(position, (int) length));
        windowOffset = position;
      }
      return window.position((int) (position - windowOffset));
    }
  }
}
