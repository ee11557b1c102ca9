package org.mesohub.format.binary.workbook;

import static org.mesohub.format.binary.workbook.Workbook.DECODING;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.workbook.MergedRanges.Range;

/** The workbook stream of an .xls file: BIFF8 of Excel 97-2003 ([MS-XLS]), or BIFF5 of Excel 95. */
final class BiffBook extends Book {
  static final String FORMAT = "xls";

  private static final int DATE_1904 = 0x22;
  private static final int FILE_PASS = 0x2F;
  private static final int CODE_PAGE = 0x42;
  private static final int BOUND_SHEET = 0x85;
  private static final int XF = 0xE0;
  private static final int MERGE_CELLS = 0xE5;
  private static final int SST = 0xFC;
  private static final int NUMBER_FORMAT = 0x41E;

  private static final int BIFF8 = 0x600;
  private static final int WORKSHEET_STREAM = 0x10;
  private static final int RANGE_BYTES = 8;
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

  BiffBook(byte[] stream, Layer layer) {
    super(FORMAT);
    this.stream = stream;
    this.layer = layer;
    this.heldBytes = layer.reserved();
    var in = new BiffRecords(stream, 0, stream.length);
    if (in.next() != BiffRecords.BOF) {
      throw XmlPart.unsupported("is older than Excel 95");
    }
    this.isBiff8 = in.u16() == BIFF8;
    // Simple exporters write one sheet and no workbook around it.
    if (in.u16() == WORKSHEET_STREAM) {
      addSheet(0, "Sheet1", false);
    }
    readGlobals(in);
  }

  static FormatException encrypted() {
    return new FormatException(
        "the workbook is password-protected; remove its password and protection and save it again, or save it as CSV");
  }

  private void readGlobals(BiffRecords in) {
    Map<Integer, String> codes = new HashMap<>();
    List<Integer> ids = new ArrayList<>();
    for (int type = in.next(); type != BiffRecords.EOF; type = in.next()) {
      switch (type) {
        case FILE_PASS -> throw encrypted();
        case DATE_1904 -> date1904 = in.u16() != 0;
        case CODE_PAGE -> charset = charset == null ? charset(in.u16()) : charset;
        case BOUND_SHEET -> readSheet(in);
        case NUMBER_FORMAT -> codes.put(in.u16(), held(text(in, isBiff8 ? in.u16() : in.u8())));
        case XF -> {
          in.skip(2);
          ids.add(in.u16());
          hold(ITEM_BYTES);
        }
        case SST -> {
          in.skip(4);
          for (int count = in.i32(); count > 0 && in.hasMore(); count--) {
            strings.add(held(in.unicode(in.u16())));
          }
        }
        default -> {}
      }
    }
    addStyles(ids, codes);
  }

  private void readSheet(BiffRecords in) {
    int offset = in.i32();
    boolean hidden = (in.u8() & 3) != 0;
    boolean isWorksheet = in.u8() == 0;
    if (isWorksheet) {
      addSheet(offset, held(text(in, in.u8())), hidden);
    }
  }

  private void addSheet(int offset, String name, boolean hidden) {
    if (!boundaries.add(offset)) {
      throw DECODING.damaged("a sheet has no records of its own");
    }
    sheets.add(new Sheet(sheets.size(), name, hidden));
    offsets.add(offset);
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
        (in, type) -> {
          if (BiffRows.isCell(type)) {
            cells.add(BiffRows.key(in.offset(), in.u16()));
          }
          if (type == BiffRows.FORMULA) {
            in.skip(4);
            storesResults |= !BiffRows.isEmptyResult(in.i64());
            asksForCalculation |= (in.u16() & BiffRows.CALCULATE_ON_LOAD) != 0;
          }
        });
    return new BiffRows(this, records(sheet), cells.build().sorted().toArray());
  }

  @Override
  List<Range> merges(Sheet sheet) {
    List<Range> ranges = new ArrayList<>();
    visit(
        sheet,
        (in, type) -> {
          if (type == MERGE_CELLS) {
            for (int count = in.u16(); count > 0 && in.remaining() >= RANGE_BYTES; count--) {
              ranges.add(new Range(in.u16() + 1, in.u16() + 1, in.u16(), in.u16()));
              hold(ITEM_BYTES);
            }
          }
        });
    return ranges;
  }

  private BiffRecords records(Sheet sheet) {
    int offset = offsets.get(sheet.index());
    int end = Objects.requireNonNullElse(boundaries.higher(offset), stream.length);
    return new BiffRecords(stream, offset, Math.min(end, stream.length));
  }

  /** Visits the records of a sheet, without those of its charts, which hold copies of cells. */
  private void visit(Sheet sheet, ObjIntConsumer<BiffRecords> visitor) {
    BiffRecords in = records(sheet);
    if (in.next() != BiffRecords.BOF) {
      throw DECODING.damaged("a sheet does not begin where it should");
    }
    for (int depth = 1; depth > 0; ) {
      int type = in.next();
      depth += type == BiffRecords.BOF ? 1 : type == BiffRecords.EOF ? -1 : 0;
      if (depth == 1) {
        visitor.accept(in, type);
      }
    }
  }

  /** The text that follows its length. */
  String text(BiffRecords in, int length) {
    return isBiff8
        ? in.unicode(length)
        : in.bytes(length, Objects.requireNonNullElse(charset, WESTERN));
  }

  private static Charset charset(int codePage) {
    String known =
        switch (codePage) {
          case 10_000, 32_768 -> "x-MacRoman";
          case 65_001 -> "UTF-8";
          default -> "windows-" + codePage;
        };
    return Stream.of(known, "cp" + codePage)
        .filter(Charset::isSupported)
        .map(Charset::forName)
        .findFirst()
        .orElse(WESTERN);
  }

  private String held(String text) {
    hold(ITEM_BYTES + 2L * text.length());
    return text;
  }

  private void hold(long bytes) {
    heldBytes += bytes;
    if (heldBytes > layer.reserved()) {
      XlsReader.reserve(layer, heldBytes + STEP_BYTES);
    }
  }
}
