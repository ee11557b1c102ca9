package org.mesohub.format.binary.workbook;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.mesohub.format.binary.workbook.Book.Sheet;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.MappingLine;

/** Divides a {@code columns : detected} mapping among sheets that have different headings. */
final class SheetMappings {
  private static final int HEADING_ROWS_MAX = 100;

  private SheetMappings() {}

  /** By sheet, the mapping without the lines for columns that only other sheets have. */
  static Map<Sheet, String> of(String text, Book book, CellTexts cells) {
    ColumnMapping mapping = ColumnMapping.parse(text);
    if (book.sheets.size() < 2 || !mapping.source().detectsColumns()) {
      return Map.of();
    }
    Set<String> named = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    mapping.written().forEach(line -> named.addAll(line.columns()));
    mapping.filters().keySet().forEach(named::remove); // no sheet may escape a filter
    Set<String> anywhere = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    Map<Sheet, Set<String>> present = new HashMap<>();
    for (Sheet sheet : book.sheets) {
      Set<String> own = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
      try (Book.Rows rows = book.rows(sheet)) {
        for (int i = 0; i < HEADING_ROWS_MAX && rows.next(); i++) {
          List<String> texts = cells.of(rows.cells(), new Midnights());
          texts.stream().map(String::strip).filter(named::contains).forEach(own::add);
        }
      }
      present.put(sheet, own);
      anywhere.addAll(own);
    }
    Map<Sheet, String> mappings = new HashMap<>();
    present.forEach((sheet, own) ->
        mappings.put(
            sheet,
            mapping.written().stream()
                .filter(line ->
                    line.columns().isEmpty()
                        || line.columns().stream()
                            .anyMatch(name -> own.contains(name) || !anywhere.contains(name)))
                .map(MappingLine::text)
                .collect(Collectors.joining("\n"))));
    return mappings;
  }
}
