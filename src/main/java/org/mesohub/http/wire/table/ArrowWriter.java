package org.mesohub.http.wire.table;

import com.google.flatbuffers.FlatBufferBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.arrow.flatbuf.Buffer;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.FieldNode;
import org.apache.arrow.flatbuf.FloatingPoint;
import org.apache.arrow.flatbuf.KeyValue;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.MessageHeader;
import org.apache.arrow.flatbuf.MetadataVersion;
import org.apache.arrow.flatbuf.Precision;
import org.apache.arrow.flatbuf.RecordBatch;
import org.apache.arrow.flatbuf.Schema;
import org.apache.arrow.flatbuf.TimeUnit;
import org.apache.arrow.flatbuf.Timestamp;
import org.apache.arrow.flatbuf.Type;
import org.apache.arrow.flatbuf.Utf8;
import org.mesohub.format.ByteBuilder;

/**
 * Apache Arrow's IPC stream, metadata version 5: times as microseconds UTC, numbers as doubles,
 * texts as UTF-8.
 */
public final class ArrowWriter implements TableWriter {
  /** Precedes the length of every message. */
  private static final long CONTINUATION = 0xFFFFFFFFL;

  /** Buffers begin at multiples of this. */
  private static final int ALIGNMENT = 8;

  /** Location of a buffer in the body of a record batch, bytes. */
  private record Extent(int offset, int length) {}

  private final List<TableColumn> columns;

  public ArrowWriter(List<TableColumn> columns) {
    this.columns = columns;
  }

  @Override
  public String mediaType() {
    return "application/vnd.apache.arrow.stream";
  }

  @Override
  public void head(ByteBuilder out) {
    var flat = new FlatBufferBuilder();
    int[] fields = columns.stream().mapToInt(column -> field(flat, column)).toArray();
    int fieldVector = Schema.createFieldsVector(flat, fields);
    Schema.startSchema(flat);
    Schema.addFields(flat, fieldVector);
    message(out, flat, MessageHeader.Schema, Schema.endSchema(flat), 0);
  }

  private static int field(FlatBufferBuilder flat, TableColumn column) {
    int name = string(flat, column.name());
    int children = Field.createChildrenVector(flat, new int[0]);
    int metadata = column.units().isEmpty() ? 0 : unitsMetadata(flat, column.units());
    byte kind;
    int type;
    switch (column.type()) {
      case TIME -> {
        kind = Type.Timestamp;
        type = Timestamp.createTimestamp(flat, TimeUnit.MICROSECOND, string(flat, "UTC"));
      }
      case NUMBER -> {
        kind = Type.FloatingPoint;
        type = FloatingPoint.createFloatingPoint(flat, Precision.DOUBLE);
      }
      default -> {
        kind = Type.Utf8;
        Utf8.startUtf8(flat);
        type = Utf8.endUtf8(flat);
      }
    }
    return Field.createField(
        flat,
        name,
        /* nullable= */ true,
        kind,
        type,
        /* dictionaryOffset= */ 0,
        children,
        metadata);
  }

  private static int unitsMetadata(FlatBufferBuilder flat, String units) {
    int pair = KeyValue.createKeyValue(flat, string(flat, "units"), string(flat, units));
    return Field.createCustomMetadataVector(flat, new int[] {pair});
  }

  /** The builder's own encoder throws on an unpaired surrogate, which a truncated unit can have. */
  private static int string(FlatBufferBuilder flat, String text) {
    return flat.createString(ByteBuffer.wrap(Binary.utf8(text)));
  }

  private static void message(
      ByteBuilder out, FlatBufferBuilder flat, byte kind, int header, long bodyLength) {
    flat.finish(Message.createMessage(flat, MetadataVersion.V5, kind, header, bodyLength, 0));
    byte[] bytes = flat.sizedByteArray();
    int padding = Math.floorMod(-bytes.length, ALIGNMENT);
    Binary.little(out, CONTINUATION, Integer.BYTES);
    Binary.little(out, bytes.length + padding, Integer.BYTES);
    out.append(bytes);
    out.append(new byte[padding]);
  }

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    var body = new ByteBuilder(rows.count() * columns.size() * Double.BYTES + 1_024);
    var buffers = new ArrayList<Extent>();
    for (int i = 0; i < columns.size(); i++) {
      Cells cells = rows.cells().get(i);
      int from = body.size();
      body.append(Binary.present(cells, rows.count()));
      buffer(body, from, buffers);
      values(cells, rows.count(), body, buffers);
    }
    var flat = new FlatBufferBuilder();
    message(out, flat, MessageHeader.RecordBatch, recordBatch(flat, rows, buffers), body.size());
    out.append(body.array(), 0, body.size());
  }

  /** FlatBuffers vectors are built from the last element to the first. */
  private int recordBatch(FlatBufferBuilder flat, Rows rows, List<Extent> buffers) {
    RecordBatch.startBuffersVector(flat, buffers.size());
    for (int i = buffers.size() - 1; i >= 0; i--) {
      Buffer.createBuffer(flat, buffers.get(i).offset(), buffers.get(i).length());
    }
    int bufferVector = flat.endVector();
    RecordBatch.startNodesVector(flat, columns.size());
    for (int i = columns.size() - 1; i >= 0; i--) {
      FieldNode.createFieldNode(flat, rows.count(), missing(rows.cells().get(i), rows.count()));
    }
    int nodeVector = flat.endVector();
    RecordBatch.startRecordBatch(flat);
    RecordBatch.addLength(flat, rows.count());
    RecordBatch.addNodes(flat, nodeVector);
    RecordBatch.addBuffers(flat, bufferVector);
    return RecordBatch.endRecordBatch(flat);
  }

  private static long missing(Cells cells, int rows) {
    long missing = 0;
    for (int row = 0; row < rows; row++) {
      missing += cells.has(row) ? 0 : 1;
    }
    return missing;
  }

  private static void values(Cells cells, int rows, ByteBuilder body, List<Extent> buffers) {
    int from = body.size();
    if (cells instanceof Cells.Texts texts) {
      var bytes = new ByteBuilder(rows * ALIGNMENT);
      Binary.little(body, 0, Integer.BYTES);
      for (int row = 0; row < rows; row++) {
        if (cells.has(row)) {
          bytes.append(texts.encoded(row, Binary::utf8));
        }
        Binary.little(body, bytes.size(), Integer.BYTES);
      }
      buffer(body, from, buffers);
      from = body.size();
      body.append(bytes.array(), 0, bytes.size());
    } else {
      for (int row = 0; row < rows; row++) {
        Binary.little(
            body,
            cells instanceof Cells.Times times
                ? times.micros()[row]
                : cells.has(row) ? Double.doubleToRawLongBits(cells.number(row)) : 0);
      }
    }
    buffer(body, from, buffers);
  }

  /** Notes where a buffer is and how long, and fills up to where the next may begin. */
  private static void buffer(ByteBuilder body, int from, List<Extent> buffers) {
    buffers.add(new Extent(from, body.size() - from));
    Binary.pad(body, ALIGNMENT);
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    Binary.little(out, CONTINUATION, Long.BYTES);
  }
}
