package org.mesohub.format.records;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.mesohub.format.FormatReader;
import org.mesohub.format.RowSink;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.json.JsonParts;
import org.mesohub.format.read.RejectReporter;

/** The base of readers that take a sequence of JSON values in parts. */
abstract class JsonPartsReader implements FormatReader, JsonParts.Parts {
  final RowSink sink;
  final JsonParts parts = JsonParts.sequence(this);

  JsonPartsReader(RowSink sink) {
    this.sink = sink;
  }

  /** Hands over what is left after the last part. */
  abstract void finish();

  abstract String format();

  @Override
  public final String read(InputStream in) throws IOException {
    parts.read(in);
    finish();
    return format();
  }

  @Override
  public final void growing(int bytes) {
    sink.reserve(3L * bytes);
  }

  /** The elements of an array as the cells of a table. */
  final List<String> cells(JsonCursor json) {
    return JsonRecord.elements(json).stream().map(JsonRecord.Value::cell).toList();
  }

  /** Rejects the current part. */
  final void reject(JsonCursor json, String reason) {
    new RejectReporter(sink).add(parts.line(), reason, json.bytes, 0, json.length());
  }
}
