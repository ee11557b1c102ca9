package org.mesohub.format.records;

import java.util.List;
import org.mesohub.format.FormatReader;
import org.mesohub.format.RowSink;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.json.JsonParts;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.text.LineDecoder;

/** The base of readers that take a sequence of JSON values in parts. */
abstract class JsonPartsReader implements FormatReader, JsonParts.Parts {
  final RowSink sink;
  final JsonParts parts = JsonParts.sequence(this);
  final LineDecoder decoder = new LineDecoder(null);

  JsonPartsReader(RowSink sink) {
    this.sink = sink;
  }

  @Override
  public final void feed(byte[] buf, int off, int len) {
    parts.feed(buf, off, len);
  }

  @Override
  public final void growing(int bytes) {
    sink.reserve(3L * bytes);
  }

  /** The elements of an array as the cells of a table. */
  final List<String> cells(JsonCursor json) {
    return JsonRecord.elements(json, decoder).stream().map(JsonRecord.Value::cell).toList();
  }

  /** Rejects the current part. */
  final void reject(JsonCursor json, String reason) {
    new RejectReporter(sink).add(parts.line(), reason, json.bytes, 0, json.length());
  }
}
