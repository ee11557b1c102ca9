package org.mesohub.format.table;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.text.LineCutter;
import org.mesohub.format.text.LineDecoder;
import org.mesohub.format.text.LineRules;
import org.mesohub.format.text.LineSplitter;
import org.mesohub.observation.notice.PutCode;

/**
 * The reader of all delimited tables. It detects the separator from the first lines, samples the
 * first records, has a planner turn their header into a {@link TableSection}, and streams the rows
 * through that. A header among the rows starts a new section. The result does not depend on how the
 * input is cut into pieces.
 */
public final class DelimitedReader implements FormatReader, LineSplitter.Lines {
  /** The format of tables that describe stations. */
  public static final String STATION_LIST = "station-list";

  private static final int DIALECT_LINES = 150;
  private static final int DIALECT_BYTES = 256 << 10;

  /** Heap of the first sample, and of the longest that a planner may ask for, bytes. */
  private static final int SAMPLE_WEIGHT = 512 << 10;

  private static final int SAMPLE_WEIGHT_MAX = 8 << 20;

  private final TableContext context;
  private final Function<TableSample, TableSection> planner;
  private final LineSplitter lines = new LineSplitter(this);
  private final LineDecoder decoder;
  private final @Nullable LineCutter cutter;
  private final List<byte[]> firstLines = new ArrayList<>();
  private final List<Long> firstLineNumbers = new ArrayList<>();
  private final Deque<TableRow> unread = new ArrayDeque<>();
  private int firstBytes;
  private @Nullable RecordSplitter records;
  private char separator;
  private List<TableRow> sample = new ArrayList<>();
  private int sampleWeight;
  private int sampleWeightMax = SAMPLE_WEIGHT;
  private boolean sampleHasRows;
  private String headingText = "";
  private String titleText = "";
  private @Nullable TableSection section;
  private String format = "";

  /**
   * @param planner throws {@link FormatException} for a table that it cannot read
   */
  public DelimitedReader(TableContext context, Function<TableSample, TableSection> planner) {
    this.context = context;
    this.planner = planner;
    this.decoder = context.decoder;
    LineRules rules = context.settings().lines();
    this.cutter =
        rules.isEmpty() ? null : new LineCutter(rules, context.settings().missing(), this::split);
  }

  @Override
  public String format() {
    return format;
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    lines.feed(buf, off, len);
  }

  @Override
  public void finish() {
    lines.finish();
    if (cutter != null) {
      cutter.flush();
    }
    records().flush();
    while (!sample.isEmpty()) {
      plan(false);
      drain();
    }
    if (section == null) {
      throw new FormatException("input holds only blank lines");
    }
    section.finish();
    context.filler.flush();
    if (decoder.isImplausible()) {
      context.warn(PutCode.ENCODING_UNKNOWN.of());
    } else if (decoder.fellBack()) {
      context.note("the text is not UTF-8, and was read as Windows-1252");
    }
  }

  @Override
  public void line(byte[] raw, int off, int len, long line) {
    byte[] decoded = decoder.decode(raw, off, len);
    byte[] b = decoded == null ? raw : decoded;
    int from = decoded == null ? off : 0;
    int to = decoded == null ? off + len : decoded.length;
    if (cutter == null) {
      split(b, from, to, line);
    } else {
      cutter.line(b, from, to, line);
    }
  }

  private void split(byte[] b, int from, int to, long line) {
    if (records != null) {
      records.line(b, from, to, line);
      return;
    }
    firstLines.add(Arrays.copyOfRange(b, from, to));
    firstLineNumbers.add(line);
    firstBytes += to - from;
    if (firstLines.size() == DIALECT_LINES || firstBytes >= DIALECT_BYTES) {
      records();
    }
  }

  @Override
  public void tooLong(byte[] b, int off, int len, long line) {
    if (records == null && firstBytes == 0) {
      int commas = 0;
      for (int i = off; i < off + len; i++) {
        commas += b[i] == ',' ? 1 : 0;
      }
      BatchFiller.checkColumns(commas - 2);
      throw new FormatException(
          "the CSV heading is longer than "
              + LineSplitter.LINE_BYTES_MAX
              + " bytes; nothing was stored: split the file by columns");
    }
    context.rejectLongLine(line, b, off, len);
  }

  private RecordSplitter records() {
    RecordSplitter known = records;
    if (known != null) {
      return known;
    }
    Dialect dialect =
        Dialect.detect(
            firstLines.stream().map(DelimitedReader::withoutCr).toList(),
            context.settings().separator());
    separator = dialect.separator();
    known = new RecordSplitter(dialect, this::record);
    records = known;
    for (int i = 0; i < firstLines.size(); i++) {
      known.line(firstLines.get(i), 0, firstLines.get(i).length, firstLineNumbers.get(i));
    }
    firstLines.clear();
    return known;
  }

  private static byte[] withoutCr(byte[] line) {
    int end = line.length;
    while (end > 0 && line[end - 1] == '\r') {
      end--;
    }
    return Arrays.copyOf(line, end);
  }

  private void record(TableRow row) {
    accept(row);
    drain();
  }

  private void drain() {
    for (TableRow row = unread.poll(); row != null; row = unread.poll()) {
      accept(row);
    }
  }

  private void accept(TableRow row) {
    TableSection current = section;
    if (current == null) {
      addToSample(row.copy());
      return;
    }
    String fault = current.read(row);
    if (fault == null) {
      return;
    }
    if (beginsTable(row, headingText)
        || (!titleText.isEmpty() && row.firstCell().equals(titleText))) {
      current.finish();
      section = null;
      addToSample(row.copy());
    } else if (!row.isComment()) {
      context.reject(row, fault);
    }
  }

  private void addToSample(TableRow row) {
    // After the first section, the sample ends with its own, so that many short ones stay cheap.
    // Title lines have values too, so a table with them takes a whole sample.
    if (!format.isEmpty() && titleText.isEmpty()) {
      if (sampleHasRows && beginsTable(row, headingText)) {
        unread.push(row);
        plan(false);
        return;
      }
      sampleHasRows |= !row.isComment() && !beginsTable(row, headingText) && row.hasValues();
    }
    sample.add(row);
    sampleWeight += row.weight();
    if (sampleWeight >= sampleWeightMax) {
      plan(sampleWeightMax < SAMPLE_WEIGHT_MAX);
    }
  }

  private void plan(boolean mayGrow) {
    TableSection planned;
    try {
      planned = planner.apply(new TableSample(context, sample, separator, mayGrow));
    } catch (TableSample.TooShort e) {
      sampleWeightMax *= 4;
      return;
    }
    if (format.isEmpty()) {
      format = planned.format();
    } else if (format.equals(STATION_LIST) != planned.format().equals(STATION_LIST)) {
      throw new FormatException(
          "the input has both a station list and observations, from line %d on; nothing was stored: put them as two files"
              .formatted(sample.get(0).line));
    }
    for (int i = sample.size() - 1; i >= planned.table().firstRow(); i--) {
      unread.push(sample.get(i));
    }
    section = planned;
    headingText = planned.table().headingText();
    titleText = planned.titleText();
    sample = new ArrayList<>();
    sampleWeight = 0;
    sampleWeightMax = SAMPLE_WEIGHT;
    sampleHasRows = false;
  }

  /**
   * Whether a record among the rows is the start of another header.
   *
   * @param headingText a cell of the current heading; empty if there is none
   */
  static boolean beginsTable(TableRow row, String headingText) {
    String first = row.firstCell();
    if (first.isEmpty() || Character.isDigit(first.charAt(0)) || headingText.isEmpty()) {
      return false;
    }
    if (first.equalsIgnoreCase("TOA5")
        || first.startsWith("# STATION:")
        || first.startsWith("#DEBUG:")) {
      return true;
    }
    return first.equals(headingText)
        ? !row.hasValues() && !row.isEmptyFrom(1)
        : !row.isComment() && TableSample.isHeading(row);
  }
}
