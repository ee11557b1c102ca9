package org.mesohub.format.records;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.LineReader;
import org.mesohub.format.source.noaa.IsdRecord;

/** Reads the fixed-width form of NOAA's Integrated Surface Database as its CSV form. */
public final class IsdRecordReader extends LineReader {
  private final NamedColumns table;
  private final Set<String> skipped = new TreeSet<>();

  public IsdRecordReader(ReaderOptions options, RowSink sink) {
    super(sink);
    var columns = IsdRecord.NAMES.stream().map(name -> new NamedColumns.Source(name, "", false));
    this.table = new NamedColumns("ISD file", columns.toList(), 1, options, sink);
  }

  /** Whether a text that begins with these bytes has this form. */
  public static boolean begins(byte[] head) {
    int length = Math.min(head.length, IsdRecord.CONTROL_CHARS);
    return IsdRecord.begins(new String(head, 0, length, StandardCharsets.ISO_8859_1));
  }

  @Override
  public String format() {
    return "isd";
  }

  @Override
  public void line(byte[] b, int off, int len, long line) {
    String text = new String(b, off, len, StandardCharsets.ISO_8859_1).stripTrailing();
    IsdRecord parsed = IsdRecord.parse(text, skipped::add);
    if (parsed != null) {
      table.row(parsed.cells(), line);
      if (parsed.fault() != null) {
        rejects.addCell(line, parsed.fault(), b, off, len);
      }
    } else if (!text.isEmpty()) {
      rejects.add(line, "the line lacks the 105 characters that begin an ISD record", b, off, len);
    }
  }

  @Override
  public void finish() {
    table.finish();
    if (!skipped.isEmpty()) {
      sink.note("not stored: " + String.join(", ", skipped));
    }
  }
}
