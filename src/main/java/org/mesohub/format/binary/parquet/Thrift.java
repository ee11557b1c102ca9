package org.mesohub.format.binary.parquet;

import java.io.IOException;
import java.io.InputStream;
import shaded.parquet.org.apache.thrift.TBase;
import shaded.parquet.org.apache.thrift.TException;
import shaded.parquet.org.apache.thrift.protocol.TCompactProtocol;
import shaded.parquet.org.apache.thrift.protocol.TStruct;
import shaded.parquet.org.apache.thrift.transport.TIOStreamTransport;

/** Reads Parquet's structures with a limit on what their declared lengths may allocate. */
final class Thrift {
  /** Structures and strings that metadata of any length may have. */
  private static final int OBJECTS_BASE = 100_000;

  /** Input for each further one, bytes. Its heap is then within what is reserved for a footer. */
  private static final int BYTES_PER_OBJECT = 6;

  private Thrift() {}

  static <T extends TBase<?, ?>> T read(T structure, InputStream in, int lengthMax)
      throws IOException {
    try {
      structure.read(new Bounded(in, lengthMax));
      return structure;
    } catch (TException e) {
      throw new IOException("its metadata is invalid", e);
    }
  }

  private static final class Bounded extends TCompactProtocol {
    private int objectsLeft;

    Bounded(InputStream in, int lengthMax) throws TException {
      super(new TIOStreamTransport(in), lengthMax, lengthMax);
      this.objectsLeft = OBJECTS_BASE + lengthMax / BYTES_PER_OBJECT;
    }

    @Override
    public TStruct readStructBegin() throws TException {
      countObject();
      return super.readStructBegin();
    }

    @Override
    public String readString() throws TException {
      countObject();
      return super.readString();
    }

    private void countObject() throws TException {
      if (--objectsLeft < 0) {
        throw new TException("too many objects");
      }
    }
  }
}
