package org.mesohub.format;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.source.mesowest.CsvLayout;
import org.mesohub.format.source.mesowest.CsvRowParser;
import org.mesohub.format.source.mesowest.MesoWestRowParser;
import org.mesohub.format.text.LineSplitter;

/**
 * Reads the messages of a put of the 2018 contract. Every message stands alone: its last line may
 * lack the line end, and a {@code PARM} heading holds to the message's end. Each line may be a row
 * of the 16-column CSV, a station row of 11 columns, or a raw MesoWest record; headings and blank
 * lines are skipped. Rows of many messages share batches; lines are counted through all messages. A
 * bad row is a reject and nothing here throws {@link FormatException}. Not thread-safe.
 */
public final class ContractText {
  private static final byte[] BOM = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

  private static final Pattern HEADING = Pattern.compile("(?i)[ \"]*+STN[ \"]*+,[ \"]*+\\D");

  private final BatchFiller filler;
  private final RejectReporter rejects;
  private final MesoWestRowParser mesowest;
  private final CsvRowParser csv;
  private final LineSplitter splitter;
  private boolean otherLayout;
  private boolean reordered;
  private @Nullable String badHeading;

  public ContractText(ReaderOptions options, RowSink sink) {
    filler = new BatchFiller(options, sink);
    rejects = new RejectReporter(sink);
    mesowest = new MesoWestRowParser(filler, rejects);
    csv = new CsvRowParser(filler, rejects);
    splitter =
        new LineSplitter(
            new LineSplitter.Lines() {
              @Override
              public void line(byte[] b, int off, int len, long line) {
                read(b, off, len, line);
              }

              @Override
              public void tooLong(byte[] b, int off, int len, long line) {
                rejects.tooLong(line, b, off, len);
              }
            });
  }

  /** Reads the rows of one message; the array may be reused after the call. */
  public void message(byte[] buf, int off, int len) {
    if (hasOnlyCrLineEnds(buf, off, len)) {
      String text = new String(buf, off, len, StandardCharsets.ISO_8859_1).replace('\r', '\n');
      message(text.getBytes(StandardCharsets.ISO_8859_1), 0, len);
      return;
    }
    if (otherLayout) {
      mesowest.standardLayout();
      otherLayout = false;
    }
    badHeading = null;
    reordered = false;
    int skip =
        Arrays.equals(buf, off, off + Math.min(len, BOM.length), BOM, 0, BOM.length)
            ? BOM.length
            : 0;
    splitter.feed(buf, off + skip, len - skip);
    splitter.finish();
  }

  /** Hands over the rows that are left. */
  public void finish() {
    filler.flush();
  }

  private void read(byte[] b, int off, int len, long line) {
    if (LineSplitter.indexOf(b, off, off + len, (byte) ',') >= 0) {
      csvLine(b, off, len, line);
      return;
    }
    String bad = mesowest.heading(b, off, len);
    if (bad == null) {
      otherLayout = true;
      badHeading = null;
    } else if (!bad.isEmpty()) {
      badHeading = bad;
    } else if (badHeading != null) {
      rejects.add(line, badHeading, b, off, len);
    } else {
      mesowest.record(b, off, len, line);
    }
  }

  private void csvLine(byte[] b, int off, int len, long line) {
    if (isContractHeading(b, off, len)) {
      reordered = isReordered(new String(b, off, len, StandardCharsets.UTF_8));
    } else if (reordered) {
      rejects.add(line, "the heading does not have the contract's column order", b, off, len);
    } else {
      csv.repairedRecord(b, off, len, line);
    }
  }

  /** Whether a heading names a column of the contract at another position. */
  private static boolean isReordered(String heading) {
    List<String> expected = CsvLayout.NAMES;
    String[] names = heading.toUpperCase(Locale.ROOT).split(",", -1);
    for (int i = 0; i < names.length; i++) {
      int position = expected.indexOf(names[i].replace("\"", "").strip());
      if (position >= 0 && position != i) {
        return true;
      }
    }
    return false;
  }

  /** Whether a CSV line is {@code STN,TIMESTAMP,...} or {@code STN,yyyy-MM-dd HH:mm:ss,...}. */
  private static boolean isContractHeading(byte[] b, int off, int len) {
    int at = off;
    while (at < off + len && (b[at] == ' ' || b[at] == '"')) {
      at++;
    }
    return at + 1 < off + len
        && (b[at] == 'S' || b[at] == 's')
        && (b[at + 1] == 'T' || b[at + 1] == 't')
        && HEADING.matcher(new String(b, off, len, StandardCharsets.UTF_8)).lookingAt();
  }

  /** Whether lines end with CR alone: there is no LF anywhere. */
  private static boolean hasOnlyCrLineEnds(byte[] b, int off, int len) {
    boolean cr = false;
    for (int i = off; i < off + len; i++) {
      if (b[i] == '\n') {
        return false;
      }
      cr |= b[i] == '\r';
    }
    return cr;
  }
}
