package org.mesohub.format.workbook;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.container.Layer;
import org.mesohub.format.container.ZipArchive;

/**
 * The parts of a workbook that hold its cells, verified before the library sees them. It checks no
 * checksums, and allocates whatever a cell reference, a string index or a text asks for.
 */
final class CheckedParts {
  /** Longest row, string or other element with its content, bytes. */
  private static final int ELEMENT_BYTES_MAX = 4 << 20;

  /** Heap of a shared string, a style or a shared formula besides its text, bytes. */
  private static final int ITEM_BYTES = 64;

  private static final int ROWS_MAX = 1 << 20;
  private static final int DEPTH_MAX = 100;
  private static final String STRICT_NAMESPACE = "http://purl.oclc.org/ooxml/";
  private static final String STYLES_TYPE =
      "application/vnd.openxmlformats-officedocument.spreadsheetml.styles+xml";
  private static final Pattern REFERENCE = Pattern.compile("[A-Z]{1,3}[0-9]{1,7}");
  private static final Set<String> SHEETS =
      Set.of("worksheet", "chartsheet", "dialogsheet", "macrosheet");

  /** Root elements of the parts that the library keeps in memory. */
  private static final Set<String> HELD =
      Set.of("Types", "Relationships", "workbook", "styleSheet", "sst");

  private final ZipArchive archive;
  private final Layer layer;
  private final XMLInputFactory xml = new InputFactoryImpl();
  private final List<ZipArchiveEntry> checked = new ArrayList<>();
  private long heldBytes;
  private long strings;
  private long stringIndexMax = -1;
  private boolean hasStyles;
  private boolean calculatesOnLoad;
  private boolean hasFormulas;
  private boolean hasResults;
  private boolean lacksResults;

  CheckedParts(ZipArchive archive, Layer layer) {
    this.archive = archive;
    this.layer = layer;
    this.heldBytes = layer.reserved();
    xml.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    xml.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    for (ZipArchiveEntry entry : archive.entries()) {
      String name = entry.getName().toLowerCase(Locale.ROOT);
      if ((name.endsWith(".xml") || name.endsWith(".rels"))
          && !name.startsWith("customxml/")
          && Workbook.DECODING.call(() -> check(entry))) {
        checked.add(entry);
      }
    }
    if (stringIndexMax >= strings) {
      throw Workbook.DECODING.damaged("a cell refers to a text that is missing");
    }
    layer.reserve(heldBytes, "the text of the workbook", "save its sheets as CSV");
  }

  boolean hasStyles() {
    return hasStyles;
  }

  /** Whether the results of formulas are the placeholders of a program that cannot calculate. */
  boolean uncalculated() {
    return calculatesOnLoad && hasFormulas && !hasResults;
  }

  /** Whether a formula has no stored result. */
  boolean lacksResults() {
    return lacksResults;
  }

  /** Writes a workbook of these parts alone, without compressing them again. */
  void copyTo(Path file) throws IOException {
    try (var zip = new ZipArchiveOutputStream(file)) {
      for (ZipArchiveEntry entry : checked) {
        var copy = new ZipArchiveEntry(entry.getName());
        copy.setMethod(entry.getMethod());
        copy.setCrc(entry.getCrc());
        copy.setSize(entry.getSize());
        copy.setCompressedSize(entry.getCompressedSize());
        copy.setTime(0);
        zip.addRawArchiveEntry(copy, archive.openRaw(entry));
      }
    }
  }

  /** Returns whether the part is needed. */
  private boolean check(ZipArchiveEntry entry) throws IOException {
    try (var in = new BoundedElements(archive.open(entry))) {
      XMLStreamReader reader = xml.createXMLStreamReader(in);
      reader.nextTag();
      String root = reader.getLocalName();
      if (!SHEETS.contains(root) && !HELD.contains(root)) {
        return false;
      }
      if (String.valueOf(reader.getNamespaceURI()).startsWith(STRICT_NAMESPACE)) {
        throw unsupported("is in the Strict Open XML variant");
      }
      scan(reader, in, HELD.contains(root));
      in.transferTo(OutputStream.nullOutputStream());
      return true;
    } catch (XMLStreamException e) {
      throw new IOException(entry.getName() + ": " + e.getMessage(), e);
    }
  }

  private void scan(XMLStreamReader reader, BoundedElements in, boolean held)
      throws XMLStreamException {
    int depth = 1;
    int itemDepth = 0;
    var cell = new CellState();
    while (reader.hasNext()) {
      int event = reader.next();
      if (event == XMLStreamConstants.START_ELEMENT) {
        String name = reader.getLocalName();
        if (++depth > DEPTH_MAX) {
          throw new XMLStreamException("its elements are nested too deeply");
        }
        if (itemDepth == 0 && (name.equals("row") || name.equals("si"))) {
          itemDepth = depth;
        }
        if (name.equals("v") && !held) {
          cell.value = reader.getElementText();
          depth--;
        } else if (held) {
          heldElement(name, reader);
        } else {
          sheetElement(name, reader, cell);
        }
      } else if (event == XMLStreamConstants.END_ELEMENT) {
        if (!held && reader.getLocalName().equals("c")) {
          endCell(cell);
        }
        itemDepth = depth-- == itemDepth ? 0 : itemDepth;
      } else if (held && event != XMLStreamConstants.END_DOCUMENT && reader.hasText()) {
        heldBytes += 2L * reader.getTextLength();
      }
      if (itemDepth == 0) {
        in.sinceBoundary = 0;
      }
    }
  }

  private void heldElement(String name, XMLStreamReader reader) {
    heldBytes += name.equals("t") ? 0 : ITEM_BYTES;
    for (int i = 0; i < reader.getAttributeCount(); i++) {
      heldBytes += 2L * reader.getAttributeValue(i).length();
    }
    if (name.equals("si")) {
      strings++;
    } else if (name.equals("Override")) {
      hasStyles |= STYLES_TYPE.equals(reader.getAttributeValue(null, "ContentType"));
    } else if (name.equals("calcPr")) {
      String flag = reader.getAttributeValue(null, "fullCalcOnLoad");
      calculatesOnLoad = "1".equals(flag) || "true".equals(flag);
    }
  }

  private void sheetElement(String name, XMLStreamReader reader, CellState cell)
      throws XMLStreamException {
    switch (name) {
      case "row" -> {
        String number = reader.getAttributeValue(null, "r");
        if (number != null && Integer.parseInt(number) > ROWS_MAX) {
          throw new XMLStreamException("it has a row " + number);
        }
      }
      case "c" -> {
        String reference = reader.getAttributeValue(null, "r");
        if (reference != null && !REFERENCE.matcher(reference).matches()) {
          throw new XMLStreamException("it has an invalid cell reference");
        }
        cell.type = reader.getAttributeValue(null, "t");
        cell.value = "";
        cell.formula = false;
        if ("d".equals(cell.type)) {
          throw unsupported("stores dates in the ISO 8601 variant");
        }
      }
      case "f" -> {
        cell.formula = true;
        heldBytes += reader.getAttributeValue(null, "ref") == null ? 0 : 4 * ITEM_BYTES;
      }
      default -> {}
    }
  }

  private void endCell(CellState cell) {
    if ("s".equals(cell.type) && !cell.value.isEmpty()) {
      stringIndexMax = Math.max(stringIndexMax, Integer.parseInt(cell.value));
    }
    if (cell.formula) {
      boolean text = "str".equals(cell.type) || "inlineStr".equals(cell.type);
      hasFormulas = true;
      lacksResults |= cell.value.isEmpty() && !text;
      hasResults |= !cell.value.isEmpty() && !cell.value.equals("0");
    }
  }

  private static FormatException unsupported(String what) {
    return new FormatException(
        "the workbook " + what + ", which is not supported; save it as an ordinary .xlsx or as CSV",
        0);
  }

  private static final class CellState {
    @Nullable String type;
    String value = "";
    boolean formula;
  }

  /** Fails when too much is read between two boundaries that the scan marks. */
  private static final class BoundedElements extends FilterInputStream {
    long sinceBoundary;

    BoundedElements(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] into, int off, int len) throws IOException {
      int count = super.read(into, off, len);
      sinceBoundary += count;
      if (sinceBoundary > ELEMENT_BYTES_MAX) {
        throw new FormatException(
            "the workbook has a row or text of more than %d bytes; remove it, or save the sheets as CSV"
                .formatted(ELEMENT_BYTES_MAX),
            0);
      }
      return count;
    }
  }
}
