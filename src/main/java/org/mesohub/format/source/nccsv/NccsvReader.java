package org.mesohub.format.source.nccsv;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.cf.CfVariable;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.LineReader;
import org.mesohub.format.table.TableSections;
import org.mesohub.format.table.heading.CfFlags;
import org.mesohub.format.text.CsvFields;
import org.mesohub.format.text.FieldText;
import org.mesohub.format.text.LineSplitter;

/**
 * Reads NCCSV 1.0 to 1.2, also as a spreadsheet saves it: with padded lines, and with semicolons or
 * tabs. Of the metadata it keeps only what affects the values.
 */
public final class NccsvReader extends LineReader {
  private static final String GLOBAL = "*GLOBAL*";
  private static final String END_METADATA = "*END_METADATA*";
  private static final String END_DATA = "*END_DATA*";
  private static final Pattern FIRST_LINE = Pattern.compile("\"?\\*GLOBAL\\*\"?([,;\t])");

  /** Characters of all names and attributes that are kept. */
  private static final int KEPT_CHARS_MAX = 1 << 20;

  private enum Section {
    METADATA,
    HEADING,
    DATA,
    END
  }

  private final ReaderOptions options;
  private final char separator;
  private final CsvFields fields;
  private final Map<String, NccsvVariable> variables = new LinkedHashMap<>();
  private Section section = Section.METADATA;
  private int keptChars;
  private @Nullable NccsvData data;
  private boolean isStationList;

  /** Whether an input with this first line is NCCSV. */
  public static boolean begins(String firstLine) {
    return FIRST_LINE.matcher(firstLine).lookingAt();
  }

  public NccsvReader(String firstLine, ReaderOptions options, RowSink sink) {
    super(sink);
    Matcher first = FIRST_LINE.matcher(firstLine);
    this.options = options;
    this.separator = first.lookingAt() ? first.group(1).charAt(0) : ',';
    this.fields = new CsvFields(separator);
  }

  @Override
  public String format() {
    return isStationList ? TableSections.STATION_LIST : "nccsv";
  }

  @Override
  public void finish() {
    if (section != Section.END) {
      throw section == Section.HEADING ? onlyMetadata() : truncated();
    }
  }

  private FormatException truncated() {
    return new FormatException(
        "the NCCSV has no %s: the file is truncated; put the complete file"
            .formatted(section == Section.METADATA ? END_METADATA : END_DATA));
  }

  private static FormatException onlyMetadata() {
    return new FormatException(
        "the NCCSV has only metadata, as ERDDAP's .nccsvMetadata has; request .nccsv instead");
  }

  @Override
  public void line(byte[] b, int off, int len, long line) {
    int from = LineSplitter.afterMark(b, off, off + len);
    int to = off + len;
    while (to > from && (b[to - 1] == '\r' || b[to - 1] == 0x1A)) {
      to--;
    }
    boolean isWellFormed = fields.split(b, from, to) >= 0;
    if (!isWellFormed) {
      fields.splitPlain(b, from, to);
    }
    List<String> cells = fields.strings();
    List<String> filled = withoutPadding(cells);
    if (filled.isEmpty()) {
      return;
    }
    switch (section) {
      case METADATA -> metadata(filled, isWellFormed, line);
      case HEADING -> heading(filled, line);
      case END -> afterEnd(filled);
      case DATA -> {
        String fault =
            isWellFormed
                ? row(cells, filled, line)
                : "a double quote is not closed or stands inside a field";
        if (fault != null) {
          rejects.add(line, fault, b, from, to - from);
        }
      }
    }
  }

  private static List<String> withoutPadding(List<String> cells) {
    int count = cells.size();
    while (count > 0 && cells.get(count - 1).isEmpty()) {
      count--;
    }
    return cells.subList(0, count);
  }

  /** Lines of other attributes are skipped unread, so they may be broken in any way. */
  private void metadata(List<String> cells, boolean isWellFormed, long line) {
    if (cells.equals(List.of(END_METADATA))) {
      section = Section.HEADING;
    } else if (isKept(cells)) {
      if (!isWellFormed) {
        throw unreadable(cells, line);
      }
      keptChars += cells.stream().mapToInt(cell -> cell.length() + 1).sum();
      if (keptChars > KEPT_CHARS_MAX) {
        throw new FormatException(
            "the names, units and missing values of the NCCSV variables have more than %d characters; split the file by variables"
                .formatted(KEPT_CHARS_MAX));
      }
      variables
          .computeIfAbsent(
              Escapes.decode(cells.get(0)), name -> new NccsvVariable(name, separator != ','))
          .set(cells.get(1), List.copyOf(cells.subList(2, cells.size())));
      BatchFiller.checkColumns(variables.size() - 3);
    }
  }

  private static boolean isKept(List<String> cells) {
    return cells.size() >= 2
        && !cells.get(0).equals(GLOBAL)
        && (NccsvVariable.ATTRIBUTES.contains(cells.get(1))
            || CfVariable.ATTRIBUTES.contains(cells.get(1))
            || CfFlags.ATTRIBUTES.contains(cells.get(1)));
  }

  private static FormatException unreadable(List<String> cells, long line) {
    return new FormatException(
        "the attribute %s of the NCCSV variable %s in line %d is too long or has a stray quote; correct it"
            .formatted(cells.get(1), FieldText.quote(cells.get(0)), line));
  }

  private void heading(List<String> cells, long line) {
    if (cells.equals(List.of(END_DATA))) {
      throw onlyMetadata();
    }
    List<String> names = cells.stream().map(Escapes::decode).toList();
    data = new NccsvData(variables, names, line, options, sink);
    section = Section.DATA;
  }

  private @Nullable String row(List<String> cells, List<String> filled, long line) {
    NccsvData current = Objects.requireNonNull(data);
    if (filled.equals(List.of(END_DATA))) {
      isStationList = current.finish();
      section = Section.END;
      return null;
    }
    if (beginsFile(cells)) {
      throw truncated();
    }
    return current.row(cells, line);
  }

  private static boolean beginsFile(List<String> cells) {
    return cells.size() > 1 && cells.get(0).equals(GLOBAL) && cells.get(1).equals("Conventions");
  }

  private void afterEnd(List<String> cells) {
    if (cells.get(0).equals(GLOBAL)) {
      variables.clear();
      keptChars = 0;
      section = Section.METADATA;
    } else {
      sink.warn("the text after " + END_DATA + " is not read");
    }
  }

  @Override
  public void tooLong(byte[] b, int off, int len, long line) {
    if (section == Section.DATA) {
      rejects.tooLong(line, b, off, len);
    } else if (section == Section.HEADING) {
      throw new FormatException(
          "the NCCSV heading is longer than %d bytes; split the file by variables"
              .formatted(LineSplitter.LINE_BYTES_MAX));
    } else if (section == Section.METADATA) {
      fields.splitPlain(b, off, off + len);
      if (isKept(fields.strings())) {
        throw unreadable(fields.strings(), line);
      }
    }
  }
}
