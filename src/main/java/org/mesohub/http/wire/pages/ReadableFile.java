package org.mesohub.http.wire.pages;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.SeparatedWriter;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.http.wire.table.XlsxWriter;

/** The headings of a CSV file or a workbook that people read, and its writer. */
final class ReadableFile {
  /** Without it, Excel reads a CSV file in the system's legacy encoding. */
  private static final byte[] BYTE_ORDER_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

  private final List<String> headings = new ArrayList<>(List.of("Network", "Station"));
  private final Set<Integer> clocks = new HashSet<>();

  void add(String name) {
    headings.add(title(name));
  }

  /** Adds a column of wall-clock texts. */
  void addClock(String heading) {
    clocks.add(headings.size());
    headings.add(heading);
  }

  /** A label or a file's own name at the start of a cell. */
  static String title(String name) {
    return Character.toUpperCase(name.charAt(0)) + name.substring(1).replace('_', ' ');
  }

  TableWriter writer(OutputFormat format) {
    TableWriter file =
        format == OutputFormat.xlsx
            ? new XlsxWriter(headings, clocks)
            : new SeparatedWriter(
                    headings.stream()
                        .map(name -> new TableColumn(name, TableColumn.Source.VALUE, null, ""))
                        .toList(),
                    ',',
                    SeparatedWriter.Heading.NAMES,
                    FormulaGuard.ON::apply)
                .withoutNaN();
    return new TableWriter() {
      @Override
      public String mediaType() {
        return file.mediaType();
      }

      @Override
      public void head(ByteBuilder out) {
        if (format == OutputFormat.csv) {
          out.append(BYTE_ORDER_MARK);
        }
        file.head(out);
      }

      @Override
      public void rows(Rows rows, ByteBuilder out) {
        file.rows(rows, out);
      }

      @Override
      public void tail(ByteBuilder out, Map<String, String> notes) {
        var about = new LinkedHashMap<String, String>();
        notes.forEach((name, text) -> about.put(title(name.replaceFirst("^mesohub_", "")), text));
        file.tail(out, about);
      }
    };
  }
}
