package org.mesohub.format.binary.workbook;

import static org.mesohub.format.binary.workbook.Workbook.DECODING;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.CodepageRecord;
import org.apache.poi.hssf.record.ContinueRecord;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.ExtendedFormatRecord;
import org.apache.poi.hssf.record.FilePassRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.MergeCellsRecord;
import org.apache.poi.hssf.record.RecordInputStream;
import org.apache.poi.hssf.record.SSTRecord;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.util.LittleEndian;
import org.apache.poi.util.LittleEndianByteArrayInputStream;
import org.apache.poi.util.RecordFormatException;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.workbook.MergedRanges.Range;
import org.mesohub.format.read.LongValues;

/**
 * The workbook stream of an .xls file: BIFF8 of Excel 97-2003 ([MS-XLS]), or BIFF5 of Excel 95. POI
 * decodes only the records that are needed, one at a time. A record is identified by its offset.
 */
final class XlsBook extends Book {
  static final String FORMAT = "xls";

  private static final int HEADER_BYTES = 4;
  private static final int WIDE = 1;
  private static final int PHONETIC = 4;
  private static final int RICH = 8;
  private static final Charset WESTERN = Charset.forName("windows-1252");

  private final byte[] stream;
  private final Layer layer;
  private final boolean isBiff8;
  private final List<Integer> offsets = new ArrayList<>();

  /** The offsets in order. A sheet ends before the next, so that no record is read for two. */
  private final TreeSet<Integer> boundaries = new TreeSet<>();

  private @Nullable Charset charset;
  private long heldBytes;
  private boolean asksForCalculation;
  private boolean storesResults;

  XlsBook(byte[] stream, Layer layer) {
    super(FORMAT);
    this.stream = stream;
    this.layer = layer;
    this.heldBytes = layer.reserved();
    if (type(whole(0, stream.length)) != BOFRecord.sid) {
      throw XmlPart.unsupported("is older than Excel 95");
    }
    BOFRecord first = decode(0, BOFRecord::new);
    this.isBiff8 = first.getVersion() == BOFRecord.VERSION;
    // Simple exporters write one sheet and no workbook around it.
    if (first.getType() == BOFRecord.TYPE_WORKSHEET) {
      addSheet(0, "Sheet1", false);
    }
    readGlobals();
  }

  static FormatException encrypted() {
    return new FormatException(
        "the workbook is password-protected; remove its password and protection and save it again, or save it as CSV");
  }

  static void reserve(Layer layer, long bytes) {
    layer.reserve(bytes, "the workbook", "save it as .xlsx, or its sheets as CSV");
  }

  /** POI's classes for formats, styles and sheets lack Excel 95's layout or fields that we need. */
  private void readGlobals() {
    Map<Integer, String> codes = new HashMap<>();
    List<Integer> ids = new ArrayList<>();
    for (int at = 0; type(whole(at, stream.length)) != EOFRecord.sid; at = next(at)) {
      switch (type(at)) {
        case FilePassRecord.sid -> throw encrypted();
        case DateWindow1904Record.sid ->
            date1904 = decode(at, DateWindow1904Record::new).getWindowing() != 0;
        case CodepageRecord.sid ->
            charset = charset == null ? charset(decode(at, CodepageRecord::new)) : charset;
        case BoundSheetRecord.sid -> hold(decode(at, this::readSheet));
        case FormatRecord.sid -> {
          var code =
              decode(
                  at,
                  in ->
                      Map.entry(
                          in.readUShort(), text(in, isBiff8 ? in.readUShort() : in.readUByte())));
          codes.put(code.getKey(), hold(code.getValue()));
        }
        case ExtendedFormatRecord.sid -> {
          // The id of the number format follows that of the font.
          ids.add(decode(at, RecordInputStream::readInt) >>> Short.SIZE);
          hold("");
        }
        case SSTRecord.sid -> readStrings(decode(at, Function.identity()));
        default -> {}
      }
    }
    addStyles(ids, codes);
  }

  /** POI's SSTRecord would hold all texts before their memory could be reserved. */
  private void readStrings(RecordInputStream in) {
    // The number of texts follows that of the references to them.
    int count = (int) (call(in::readLong) >> Integer.SIZE);
    for (; count > 0 && call(() -> hasMore(in)); count--) {
      strings.add(hold(call(() -> text(in))));
    }
  }

  private String readSheet(RecordInputStream in) {
    int offset = in.readInt();
    boolean hidden = (in.readByte() & 3) != 0;
    boolean isWorksheet = in.readByte() == 0;
    return isWorksheet ? addSheet(offset, text(in, in.readUByte()), hidden) : "";
  }

  private String addSheet(int offset, String name, boolean hidden) {
    if (!boundaries.add(offset)) {
      throw DECODING.damaged("a sheet has no records of its own");
    }
    sheets.add(new Sheet(sheets.size(), name, hidden));
    offsets.add(offset);
    return name;
  }

  @Override
  boolean calculatesOnLoad() {
    return asksForCalculation || !storesResults;
  }

  /** Some programs write by columns, so the records of the cells are sorted by row. */
  @Override
  Rows rows(Sheet sheet) {
    LongStream.Builder cells = LongStream.builder();
    visit(
        sheet,
        at -> {
          if (XlsRows.isCell(type(at))) {
            cells.add(XlsRows.key(at, decode(at, RecordInputStream::readUShort)));
          }
          if (type(at) == FormulaRecord.sid) {
            FormulaRecord formula = decode(at, FormulaRecord::new);
            // Some programs store the empty text for every formula.
            storesResults |=
                formula.getCachedResultType() != CellType.STRING || formula.hasCachedResultString();
            asksForCalculation |= formula.isCalcOnLoad();
          }
        });
    return new XlsRows(this, cells.build().sorted().toArray());
  }

  @Override
  List<Range> merges(Sheet sheet) {
    List<Range> ranges = new ArrayList<>();
    visit(
        sheet,
        at -> {
          if (type(at) == MergeCellsRecord.sid) {
            for (Range range : decode(at, XlsBook::ranges)) {
              ranges.add(range);
              hold("");
            }
          }
        });
    return ranges;
  }

  /** POI's MergeCellsRecord would allocate as many ranges as the record claims. */
  private static List<Range> ranges(RecordInputStream in) {
    int count = Math.min(in.readUShort(), in.remaining() / CellRangeAddress.ENCODED_SIZE);
    return Stream.generate(() -> new CellRangeAddress(in))
        .limit(count)
        .map(r ->
            new Range(
                r.getFirstRow() + 1, r.getLastRow() + 1, r.getFirstColumn(), r.getLastColumn()))
        .toList();
  }

  /** Visits the records of a sheet, without those of its charts, which hold copies of cells. */
  private void visit(Sheet sheet, IntConsumer visitor) {
    int at = offsets.get(sheet.index());
    int end =
        Math.min(stream.length, Objects.requireNonNullElse(boundaries.higher(at), stream.length));
    if (type(whole(at, end)) != BOFRecord.sid) {
      throw DECODING.damaged("a sheet does not begin where it should");
    }
    for (int depth = 1; depth > 0; ) {
      at = whole(next(at), end);
      depth += type(at) == BOFRecord.sid ? 1 : type(at) == EOFRecord.sid ? -1 : 0;
      if (depth == 1) {
        visitor.accept(at);
      }
    }
  }

  /** Returns a record after checking that it does not reach beyond an offset. */
  private int whole(int record, int end) {
    if (record < 0 || record > end - HEADER_BYTES || next(record) > end) {
      throw DECODING.damaged("its records end unexpectedly");
    }
    return record;
  }

  int type(int record) {
    return LittleEndian.getUShort(stream, record);
  }

  int next(int record) {
    return record + HEADER_BYTES + LittleEndian.getUShort(stream, record + Short.BYTES);
  }

  <T> T decode(int record, Function<RecordInputStream, T> decoder) {
    return call(() -> {
      var in = new RecordInputStream(new LittleEndianByteArrayInputStream(stream, record));
      in.nextRecord();
      return decoder.apply(in);
    });
  }

  private static <T> T call(Supplier<T> decoder) {
    return DECODING.call(() -> {
      try {
        return decoder.get();
      } catch (RecordFormatException e) {
        throw DECODING.damaged("a record is too short or invalid");
      }
    });
  }

  /** Whether a record has unread bytes; enters a continuation if they are there. */
  private static boolean hasMore(RecordInputStream in) {
    while (in.remaining() == 0 && in.hasNextRecord() && in.getNextSid() == ContinueRecord.sid) {
      in.nextRecord();
    }
    return in.remaining() > 0;
  }

  String text(RecordInputStream in) {
    return text(in, in.readUShort());
  }

  /**
   * The text that follows its length. POI refuses missing or repeated flags, and logs odd hints.
   */
  private String text(RecordInputStream in, int length) {
    // Some programs write no flags for an empty text.
    if (!isBiff8 || (length == 0 && !hasMore(in))) {
      var bytes = new byte[length];
      for (int i = 0; i < length; i++) {
        bytes[i] = in.readByte();
      }
      return LongValues.truncate(new String(bytes, Objects.requireNonNullElse(charset, WESTERN)));
    }
    int flags = in.readByte();
    long trailing = (flags & RICH) == 0 ? 0 : 4L * in.readUShort();
    trailing += (flags & PHONETIC) == 0 ? 0 : Integer.toUnsignedLong(in.readInt());
    var text = new StringBuilder();
    while (text.length() < length) {
      // Each continuation states the width of its characters again.
      if (in.remaining() == 0 && hasMore(in)) {
        flags = in.readByte();
      } else {
        text.append((char) ((flags & WIDE) == 0 ? in.readUByte() : in.readUShort()));
      }
    }
    for (; trailing > 0; trailing--) {
      in.readByte();
    }
    return LongValues.truncate(text.toString());
  }

  private static Charset charset(CodepageRecord record) {
    int codePage = Short.toUnsignedInt(record.getCodepage());
    String known =
        switch (codePage) {
          case 10_000, 32_768 -> "x-MacRoman";
          case 65_001 -> "UTF-8";
          default -> "windows-" + codePage;
        };
    return Charset.forName(known, Charset.forName("cp" + codePage, WESTERN));
  }

  /** Reserves the memory of an item with a text, and returns the text. */
  private String hold(String text) {
    heldBytes += ITEM_BYTES + 2L * text.length();
    if (heldBytes > layer.reserved()) {
      reserve(layer, heldBytes + STEP_BYTES);
    }
    return text;
  }
}
