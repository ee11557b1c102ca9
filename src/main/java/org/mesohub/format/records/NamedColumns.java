package org.mesohub.format.records;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.profile.Profile;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.CellRow;
import org.mesohub.format.table.DelimitedReader;
import org.mesohub.format.table.TableSections;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.OwnNames;
import org.mesohub.format.table.layout.TableLayouts;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.text.FieldText;

/**
 * A table whose format names its columns and separates its cells. They are understood like those of
 * a CSV file, with its options and mappings.
 */
public final class NamedColumns {
  /**
   * A column of the rows.
   *
   * @param unit empty if none is stated
   * @param isText whether the format declares that its cells are text, whatever they look like
   */
  public record Source(String name, String unit, boolean isText) {}

  private final DelimitedReader reader;
  private final CellRow row = new CellRow();

  /**
   * @param format names the input in messages
   * @param line where the input names its columns
   */
  public NamedColumns(
      String format, List<Source> columns, long line, ReaderOptions options, RowSink sink) {
    this(format, columns, line, false, null, options, sink);
  }

  /**
   * @param hasKeyedRecords whether the columns are only those that some records have
   * @param profile describes the columns; null if the sender's mapping or their names do
   */
  NamedColumns(
      String format,
      List<Source> columns,
      long line,
      boolean hasKeyedRecords,
      @Nullable Profile profile,
      ReaderOptions options,
      RowSink sink) {
    BatchFiller.checkColumns(columns.size() - OwnNames.KEYS.size());
    ColumnMapping mapping = ColumnMapping.parse(options.hints().mapping());
    ColumnMapping.Settings settings = mapping.settings();
    if (settings.separator() != null || !settings.hasHeading()) {
      throw new FormatException(
          "the mapping's separator and header do not apply to %s; remove these lines"
              .formatted(format));
    }
    List<String> names = columns.stream().map(Source::name).toList();
    this.reader =
        profile == null
            ? TableLayouts.reader(options, sink, hasKeyedRecords, first -> noTable(format, names))
            : TableLayouts.reader(profile, options, sink);
    row(names, line);
    boolean hasOwnKeys =
        names.containsAll(OwnNames.KEYS)
            && (!mapping.describesColumns() || mapping.layout() == ColumnMapping.Layout.PLAIN);
    List<String> units =
        columns.stream().map(c -> hasOwnKeys && isCustomText(c) ? OwnNames.TEXT : unit(c)).toList();
    if (units.stream().anyMatch(unit -> !unit.isEmpty())) {
      // The surplus cell marks the row as one of units, even if none of them is known.
      row(Stream.concat(units.stream(), Stream.of(OwnNames.TEXT)).toList(), line);
    }
  }

  private static FormatException noTable(String format, List<String> names) {
    return new FormatException(
        "the %s has no rows with a time and values: its fields are %s; check that it is the right file"
            .formatted(format, FieldText.quote(String.join(", ", names))));
  }

  private static boolean isCustomText(Source column) {
    return column.isText
        && column.unit.isEmpty()
        && !OwnNames.KEYS.contains(column.name)
        && OwnNames.variable(column.name).isEmpty()
        && HeadingVocabulary.column(Heading.of(column.name)).isEmpty();
  }

  /** A unit such as 1e-3 is bracketed, or the row would be taken for data. */
  private static String unit(Source column) {
    return CellKinds.isValue(column.unit) ? "(" + column.unit + ")" : column.unit;
  }

  /** Passes a row; an empty cell is absent. */
  public void row(List<String> cells, long line) {
    row.clear();
    cells.forEach(row::text);
    reader.cells(row, line);
  }

  public void finish() {
    reader.finish();
  }

  /** Whether the rows describe stations; known at the latest after {@link #finish}. */
  public boolean isStationList() {
    return reader.format().equals(TableSections.STATION_LIST);
  }
}
