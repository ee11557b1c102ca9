package org.mesohub.format.text;

import de.siegmar.fastcsv.reader.CsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.RecordType;
import java.io.Reader;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Splits one record that contains quotes, with FastCSV. The library pulls characters while our
 * input is pushed, so it reads from a source that holds exactly one record; if it asks for more, a
 * quote is open. Bytes travel as the characters of the same value, which leaves UTF-8 intact.
 */
final class QuotedLineParser {
  /** Stands for a CR, which would end the record; its low byte is CR. */
  private static final char HIDDEN_CR = 0x100 | '\r';

  /** Receives the fields; each character's low byte is a byte of the input. */
  interface Fields {
    void clear();

    void add(char[] chars, int off, int len, boolean quoted);
  }

  enum Result {
    PARSED,
    OPEN_QUOTE,
    MALFORMED
  }

  private final char separator;
  private final Fields fields;
  private final Source source = new Source();
  private final Handler handler = new Handler();
  private @Nullable Iterator<Boolean> records;
  private boolean sawPaddedQuote;

  QuotedLineParser(char separator, Fields fields) {
    this.separator = separator;
    this.fields = fields;
  }

  Result parse(byte[] b, int from, int to) {
    Iterator<Boolean> strict = records == null ? open(false) : records;
    sawPaddedQuote = false;
    Result result = next(strict, b, from, to);
    records = result == Result.PARSED ? strict : null;
    if (result == Result.MALFORMED || sawPaddedQuote) {
      return parsePadded(b, from, to);
    }
    return result;
  }

  /** Allows blanks around quotes. This mode of the library reads ahead, so it is not reused. */
  private Result parsePadded(byte[] b, int from, int to) {
    Result result = next(open(true), b, from, to);
    if (result == Result.MALFORMED || separator == ' ') {
      return Result.MALFORMED;
    }
    int quotes = 0;
    for (int i = from; i < to; i++) {
      quotes += b[i] == '"' ? 1 : 0;
    }
    return quotes % 2 == 0 ? Result.PARSED : Result.OPEN_QUOTE;
  }

  private Result next(Iterator<Boolean> parser, byte[] b, int from, int to) {
    source.load(b, from, to);
    try {
      if (!parser.hasNext() || !parser.next()) {
        return Result.MALFORMED;
      }
    } catch (CsvParseException e) {
      return Result.MALFORMED;
    }
    return source.exhausted ? Result.OPEN_QUOTE : Result.PARSED;
  }

  private Iterator<Boolean> open(boolean padded) {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .skipEmptyLines(false)
        .allowUnclosedQuote(true)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
        .trimWhitespacesAroundQuotes(padded)
        .build(handler, source)
        .iterator();
  }

  /** One record and its line end. */
  private final class Source extends Reader {
    private byte[] bytes = new byte[0];
    private int at;
    private int end;
    private boolean inQuotes;
    boolean exhausted;

    void load(byte[] b, int from, int to) {
      bytes = b;
      at = from;
      end = to;
      inQuotes = false;
      exhausted = false;
    }

    @Override
    public int read(char[] out, int off, int len) {
      if (at > end) {
        exhausted = true;
        return -1;
      }
      int count = Math.min(len, end - at);
      boolean blanks = separator == ' ';
      for (int i = 0; i < count; i++) {
        int c = bytes[at + i] & 0xFF;
        out[off + i] = c == '\r' ? HIDDEN_CR : blanks && c == '\t' && !inQuotes ? ' ' : (char) c;
        inQuotes ^= c == '"';
      }
      at += count;
      if (at == end && count < len) {
        out[off + count++] = '\n';
        at++;
      }
      return count;
    }

    @Override
    public void close() {}
  }

  private final class Handler extends CsvCallbackHandler<Boolean> {
    private int count;

    @Override
    protected void beginRecord(long line) {
      count = 0;
      fields.clear();
    }

    @Override
    protected void addField(char[] chars, int off, int len, boolean quoted) {
      if (!quoted) {
        int first = off;
        while (first < off + len && chars[first] == ' ') {
          first++;
        }
        sawPaddedQuote |= first < off + len && chars[first] == '"';
      }
      count++;
      fields.add(chars, off, len, quoted);
    }

    @Override
    protected RecordType getRecordType() {
      return RecordType.DATA;
    }

    @Override
    protected int getFieldCount() {
      return count;
    }

    @Override
    protected void setComment(char[] chars, int off, int len) {}

    @Override
    protected void setEmpty() {}

    @Override
    protected Boolean buildRecord() {
      return true;
    }
  }
}
