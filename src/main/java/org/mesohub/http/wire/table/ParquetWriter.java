package org.mesohub.http.wire.table;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.ParquetFile;

/**
 * Apache Parquet: plain pages and a row group for each piece of rows, so that it can be written
 * while it is read. Times are microseconds UTC, numbers doubles, texts UTF-8.
 */
public final class ParquetWriter implements TableWriter {
  /** The footer is copied while it is encoded and sent. */
  private static final long FOOTER_COPIES = 4;

  private final List<TableColumn> columns;
  private final Map<String, String> attributes;
  private final ParquetFile file;

  /**
   * @param attributes what the footer tells beside the units of columns: name → text
   */
  public ParquetWriter(List<TableColumn> columns, Map<String, String> attributes) {
    this.columns = columns;
    this.attributes = attributes;
    this.file = new ParquetFile(columns.stream().map(ParquetWriter::field).toList());
  }

  private static ParquetFile.Field field(TableColumn column) {
    return new ParquetFile.Field(
        column.name(),
        switch (column.type()) {
          case TIME -> ParquetFile.Type.TIME;
          case NUMBER -> ParquetFile.Type.DOUBLE;
          case TEXT -> ParquetFile.Type.TEXT;
        });
  }

  @Override
  public String mediaType() {
    return "application/parquet;charset=UTF-8"; // as ERDDAP sends it
  }

  @Override
  public boolean isSparse() {
    return true;
  }

  /** The footer describes every column of every piece. */
  @Override
  public long cells() {
    return FOOTER_COPIES * file.footerBytes() / RowFunction.CELL_BYTES;
  }

  @Override
  public void head(ByteBuilder out) {
    file.head(out);
  }

  @Override
  public void rows(Rows some, ByteBuilder out) {
    file.rowGroup(some.count(), column -> chunk(some.cells().get(column), some.count()), out);
  }

  private static ParquetFile.Chunk chunk(Cells cells, int rows) {
    var values = new ByteBuilder(rows * Double.BYTES + 1_024);
    for (int row = 0; row < rows; row++) {
      if (!cells.has(row)) {
        continue;
      }
      if (cells instanceof Cells.Texts texts) {
        byte[] text = texts.encoded(row, Binary::utf8);
        Binary.little(values, text.length, Integer.BYTES);
        values.append(text);
      } else if (cells instanceof Cells.Times times) {
        Binary.little(values, times.micros()[row]);
      } else {
        Binary.little(values, Double.doubleToRawLongBits(cells.number(row)));
      }
    }
    return new ParquetFile.Chunk(Binary.present(cells, rows), values, null, null);
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    Map<String, String> metadata = new LinkedHashMap<>(attributes);
    columns.stream()
        .filter(column -> !column.units().isEmpty())
        .forEach(column -> metadata.put("units:" + column.name(), SeparatedWriter.units(column)));
    metadata.putAll(notes);
    file.tail(metadata, out);
  }
}
