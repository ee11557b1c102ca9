package org.mesohub.format.parquet;

import java.io.IOException;
import java.io.InputStream;
import shaded.parquet.org.apache.thrift.TBase;
import shaded.parquet.org.apache.thrift.TException;
import shaded.parquet.org.apache.thrift.protocol.TCompactProtocol;
import shaded.parquet.org.apache.thrift.transport.TIOStreamTransport;

/** Reads Parquet's structures with a limit on what their declared lengths may allocate. */
final class Thrift {
  private Thrift() {}

  static <T extends TBase<?, ?>> T read(T structure, InputStream in, int lengthMax)
      throws IOException {
    try {
      structure.read(new TCompactProtocol(new TIOStreamTransport(in), lengthMax, lengthMax));
      return structure;
    } catch (TException e) {
      throw new IOException("its metadata is invalid", e);
    }
  }
}
