package org.mesohub.format.text;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormulaGuard;

/**
 * A CSV tokenizer: splits a record into trimmed fields at commas, at another separator, or at runs
 * of blanks. A field in double quotes may contain separators, line breaks and doubled quotes (RFC
 * 4180). A record without quotes is split in place.
 */
public final class CsvFields {
  /** The separator that stands for any run of spaces and tabs. */
  public static final char BLANKS = ' ';

  /** Result of {@link #split}: a quote is not closed. */
  public static final int OPEN_QUOTE = -1;

  /** Result of {@link #split}: text follows a closing quote. */
  public static final int MALFORMED = -2;

  /** A factor that moves the top bit of each byte of a word into its highest byte. */
  private static final long GATHER_TOP_BITS = 0x0002040810204081L;

  private final byte separator;
  private int[] starts;
  private int[] ends;
  private int count;

  /** Where the fields lie: the line itself, or {@link #unquoted}. */
  private byte[] bytes = new byte[0];

  private byte[] unquoted = new byte[0];
  private int unquotedLen;
  private @Nullable QuotedLineParser quotedParser;

  public CsvFields() {
    this(',');
  }

  public CsvFields(char separator) {
    this(separator, new int[32], new int[32]);
  }

  private CsvFields(char separator, int[] starts, int[] ends) {
    this.separator = (byte) separator;
    this.starts = starts;
    this.ends = ends;
  }

  /** Splits a record; returns the number of fields, {@link #OPEN_QUOTE} or {@link #MALFORMED}. */
  public int split(byte[] b, int off, int end) {
    boolean hasQuote = LineSplitter.indexOf(b, off, end, (byte) '"') >= 0;
    return hasQuote ? splitQuoted(b, off, end) : splitPlain(b, off, end);
  }

  /** Splits at every separator, quotes or not. */
  public int splitPlain(byte[] b, int off, int end) {
    bytes = b;
    count = 0;
    if (separator == BLANKS) {
      return splitAtBlanks(b, off, end);
    }
    int from = off;
    for (int base = off; base < end; base += Long.SIZE) {
      for (long bits = separators(b, base, Math.min(end - base, Long.SIZE));
          bits != 0;
          bits &= bits - 1) {
        int at = base + Long.numberOfTrailingZeros(bits);
        add(from, at);
        from = at + 1;
      }
    }
    add(from, end);
    return count;
  }

  /** Takes fields that are already separated: each begins one byte after the end of the last. */
  public void wrap(byte[] b, int[] fieldEnds, int fields) {
    bytes = b;
    count = 0;
    for (int i = 0; i < fields; i++) {
      put(i == 0 ? 0 : fieldEnds[i - 1] + 1, fieldEnds[i]);
    }
  }

  /** One bit for each of up to 64 bytes, set at separators; compares eight bytes at a time. */
  private long separators(byte[] b, int off, int length) {
    long pattern = LineSplitter.ONES * (separator & 0xFF);
    long low = LineSplitter.ONES * 0x7F;
    long bits = 0;
    int i = 0;
    for (; i < length && off + i <= b.length - Long.BYTES; i += Long.BYTES) {
      long word = LineSplitter.word(b, off + i) ^ pattern;
      long zeroBytes = ~(((word & low) + low) | word | low);
      bits |= ((zeroBytes * GATHER_TOP_BITS) >>> 56) << i;
    }
    for (; i < length; i++) {
      bits |= (b[off + i] == separator ? 1L : 0L) << i;
    }
    return bits & (-1L >>> (Long.SIZE - length));
  }

  private int splitAtBlanks(byte[] b, int off, int end) {
    int from = off;
    for (int i = off; i <= end; i++) {
      if (i == end || isBlank(b[i])) {
        if (i > from) {
          put(from, i);
        }
        from = i + 1;
      }
    }
    return count;
  }

  public int count() {
    return count;
  }

  /** Joins a field with the next one and the separator between them. */
  public void joinWithNext(int field) {
    ends[field] = ends[field + 1];
    count--;
    System.arraycopy(starts, field + 2, starts, field + 1, count - field - 1);
    System.arraycopy(ends, field + 2, ends, field + 1, count - field - 1);
  }

  /** The current fields, independent of the line and of later calls. */
  public CsvFields copy() {
    int size = Math.max(count, 1);
    var copy =
        new CsvFields((char) separator, Arrays.copyOf(starts, size), Arrays.copyOf(ends, size));
    if (count > 0) {
      int from = starts[0];
      copy.count = count;
      copy.bytes = Arrays.copyOfRange(bytes, from, ends[count - 1]);
      for (int i = 0; i < count; i++) {
        copy.starts[i] -= from;
        copy.ends[i] -= from;
      }
    }
    return copy;
  }

  /** Drops the apostrophes that {@link FormulaGuard} added to the fields of the current line. */
  public void removeFormulaGuards() {
    for (int i = 0; i < count; i++) {
      if (!isEmpty(i) && bytes[starts[i]] == '\'' && FormulaGuard.isGuarded(string(i))) {
        starts[i]++;
      }
    }
  }

  public byte[] bytes() {
    return bytes;
  }

  public int start(int field) {
    return starts[field];
  }

  public int end(int field) {
    return ends[field];
  }

  public boolean isEmpty(int field) {
    return starts[field] == ends[field];
  }

  public boolean is(int field, byte[] text) {
    return Arrays.equals(bytes, starts[field], ends[field], text, 0, text.length);
  }

  public String string(int field) {
    return new String(bytes, starts[field], ends[field] - starts[field], StandardCharsets.UTF_8);
  }

  public List<String> strings() {
    List<String> strings = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      strings.add(string(i));
    }
    return strings;
  }

  private int splitQuoted(byte[] b, int off, int end) {
    if (quotedParser == null) {
      quotedParser = new QuotedLineParser((char) separator, new Unquoted());
    }
    if (unquoted.length < end - off + 2) {
      unquoted = new byte[2 * (end - off + 2)];
    }
    bytes = unquoted;
    return switch (quotedParser.parse(b, off, end)) {
      case PARSED -> count;
      case OPEN_QUOTE -> OPEN_QUOTE;
      case MALFORMED -> MALFORMED;
    };
  }

  /** Collects parsed fields into {@link #unquoted}, with a separator after each. */
  private final class Unquoted implements QuotedLineParser.Fields {
    @Override
    public void clear() {
      count = 0;
      unquotedLen = 0;
    }

    @Override
    public void add(char[] chars, int off, int len, boolean quoted) {
      int from = unquotedLen;
      for (int i = 0; i < len; i++) {
        unquoted[from + i] = (byte) chars[off + i];
      }
      unquoted[from + len] = separator;
      unquotedLen += len + 1;
      if (quoted) {
        put(from, from + len);
      } else if (len > 0 || separator != BLANKS) {
        CsvFields.this.add(from, from + len);
      }
    }
  }

  private static boolean isBlank(byte b) {
    return b == ' ' || b == '\t';
  }

  private void add(int from, int to) {
    if (from == to || (bytes[from] > ' ' && bytes[to - 1] > ' ')) {
      put(from, to);
      return;
    }
    int start = from;
    int end = to;
    while (start < end && isBlank(bytes[start])) {
      start++;
    }
    while (end > start && isBlank(bytes[end - 1])) {
      end--;
    }
    put(start, end);
  }

  private void put(int start, int end) {
    if (count == starts.length) {
      starts = Arrays.copyOf(starts, count * 2);
      ends = Arrays.copyOf(ends, count * 2);
    }
    starts[count] = start;
    ends[count] = end;
    count++;
  }
}
