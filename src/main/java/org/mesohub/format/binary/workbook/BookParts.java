package org.mesohub.format.binary.workbook;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.mesohub.format.binary.container.ArchiveMembers;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.container.ZipArchive;
import org.mesohub.format.binary.workbook.MergedRanges.Range;

/** The parts of an .xlsx file: the list of sheets, the styles and the shared strings. */
final class BookParts extends Book {
  private static final Pattern RANGE =
      Pattern.compile("([A-Z]{1,3})([0-9]{1,7}):([A-Z]{1,3})([0-9]{1,7})");

  private interface Elements {
    void accept(XmlPart element) throws IOException;
  }

  private final ZipArchive archive;
  private final Layer layer;
  private final Map<String, ZipArchiveEntry> entries = new HashMap<>();
  private final List<String> sheetPaths = new ArrayList<>();
  private long heldBytes;
  private String bookPath = "/xl/workbook.xml";
  private String stringsPath = "";
  private String stylesPath = "";
  private String styleList = "";
  private boolean calculatesOnLoad;

  BookParts(ZipArchive archive, Layer layer) {
    super("xlsx");
    this.archive = archive;
    this.layer = layer;
    this.heldBytes = layer.reserved();
    for (ZipArchiveEntry entry : archive.entries()) {
      entries.putIfAbsent(held(key(entry.getName())), entry);
    }
    read("/[Content_Types].xml", this::contentType);
    readBook();
    if (!stylesPath.isEmpty()) {
      readStyles();
    }
    // Some programs declare shared strings and write none.
    if (entries.containsKey(key(stringsPath))) {
      read(
          stringsPath,
          xml -> {
            if (xml.name().equals("si")) {
              strings.add(held(CellTexts.richText(xml)));
            }
          });
    }
  }

  @Override
  boolean calculatesOnLoad() {
    return calculatesOnLoad;
  }

  @Override
  Rows rows(Sheet sheet) {
    return new SheetRows(this, open(sheetPaths.get(sheet.index())));
  }

  /** They are listed after the rows (ECMA-376, 18.3.1.55). */
  @Override
  List<Range> merges(Sheet sheet) {
    String path = sheetPaths.get(sheet.index());
    List<Range> ranges = new ArrayList<>();
    if (mentions(path, "mergeCell")) {
      read(path, xml -> addRange(xml, ranges));
    }
    return ranges;
  }

  private void addRange(XmlPart xml, List<Range> ranges) throws IOException {
    if (xml.name().equals("mergeCell")) {
      Matcher range = RANGE.matcher(held(xml.attribute("ref")));
      if (range.matches()) {
        ranges.add(
            new Range(
                Integer.parseInt(range.group(2)),
                Integer.parseInt(range.group(4)),
                SheetRows.column(xml, range.group(1) + range.group(2)),
                SheetRows.column(xml, range.group(3) + range.group(4))));
      }
    }
  }

  private XmlPart open(String path) {
    ZipArchiveEntry entry = entries.get(key(path));
    if (entry == null) {
      throw Workbook.DECODING.damaged("it lacks the part " + ArchiveMembers.label(path));
    }
    return Workbook.DECODING.call(() -> new XmlPart(entry.getName(), archive.open(entry)));
  }

  /** Whether a part has an ASCII word; much faster than parsing it. */
  private boolean mentions(String path, String word) {
    try (XmlPart xml = open(path)) {
      return Workbook.DECODING.call(() -> xml.skipTo(word));
    }
  }

  /** Part names are case-insensitive. */
  private static String key(String path) {
    return path.replace('\\', '/').replaceFirst("^/*+", "/").toLowerCase(Locale.ROOT);
  }

  private void contentType(XmlPart xml) throws IOException {
    if (!xml.name().equals("Override")) {
      return;
    }
    String type = xml.attribute("ContentType");
    if (type.endsWith(".sheet.main+xml") || type.endsWith(".sheet.macroEnabled.main+xml")) {
      bookPath = xml.attribute("PartName");
    } else if (type.endsWith(".spreadsheetml.sharedStrings+xml")) {
      stringsPath = xml.attribute("PartName");
    } else if (type.endsWith(".spreadsheetml.styles+xml")) {
      stylesPath = xml.attribute("PartName");
    }
  }

  private void readBook() {
    String folder = bookPath.substring(0, bookPath.lastIndexOf('/') + 1);
    Map<String, String> targets = new HashMap<>();
    read(
        folder + "_rels/" + bookPath.substring(folder.length()) + ".rels",
        xml -> {
          String target = xml.attribute("Target");
          targets.put(
              held(xml.attribute("Id")), held(target.startsWith("/") ? target : folder + target));
        });
    Set<String> paths = new HashSet<>();
    read(
        bookPath,
        xml -> {
          switch (xml.name()) {
            case "workbookPr" -> date1904 |= xml.isSet("date1904");
            case "calcPr" -> calculatesOnLoad = xml.isSet("fullCalcOnLoad");
            case "sheet" -> {
              // Old macro modules are listed as sheets without a part.
              if (xml.attribute("id").isEmpty() && xml.attribute("state").equals("veryHidden")) {
                return;
              }
              String path = targets.get(xml.attribute("id"));
              if (path == null || !paths.add(held(key(path)))) {
                throw xml.invalid("a sheet has no part of its own");
              }
              addSheet(held(xml.attribute("name")), path, xml.attribute("state"));
            }
            default -> {}
          }
        });
  }

  private void addSheet(String name, String path, String state) {
    sheets.add(
        new Sheet(sheets.size(), name, state.equals("hidden") || state.equals("veryHidden")));
    sheetPaths.add(path);
  }

  private void readStyles() {
    Map<Integer, String> codes = new HashMap<>();
    List<Integer> ids = new ArrayList<>();
    read(
        stylesPath,
        xml -> {
          // Conditional formats and named styles have these elements too, in other lists.
          if (xml.depth() == XmlPart.ROOT + 1) {
            styleList = xml.name();
          } else if (styleList.equals("numFmts") && xml.name().equals("numFmt")) {
            codes.put(formatId(xml), held(xml.attribute("formatCode")));
          } else if (styleList.equals("cellXfs") && xml.name().equals("xf")) {
            heldBytes += 2 * ITEM_BYTES;
            ids.add(formatId(xml));
          }
        });
    addStyles(ids, codes);
  }

  private static int formatId(XmlPart xml) throws IOException {
    String id = xml.attribute("numFmtId");
    return id.isEmpty() ? 0 : Integer.parseInt(id);
  }

  /** Counts a text towards the memory that {@link #read} reserves. */
  private String held(String text) {
    heldBytes += ITEM_BYTES + 2L * text.length();
    return text;
  }

  /** Visits the elements below the root, and reserves what the visitor holds. */
  private void read(String path, Elements elements) {
    try (XmlPart xml = open(path)) {
      while (Workbook.DECODING.call(() -> visit(xml, elements))) {
        reserve();
      }
    }
    reserve();
  }

  /** Returns false at the end of the part, and true when memory must be reserved first. */
  private boolean visit(XmlPart xml, Elements elements) throws IOException {
    while (xml.nextIn(XmlPart.ROOT)) {
      elements.accept(xml);
      if (heldBytes > layer.reserved() + STEP_BYTES) {
        return true;
      }
    }
    xml.verify();
    return false;
  }

  private void reserve() {
    layer.reserve(heldBytes, "the text of the workbook", "save its sheets as CSV");
  }
}
