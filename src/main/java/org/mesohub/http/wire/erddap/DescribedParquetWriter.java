package org.mesohub.http.wire.erddap;

import java.util.List;
import java.util.Map;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.table.ParquetWriter;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;

/** Parquet with all attributes, and the coverage of its rows, in the footer. */
final class DescribedParquetWriter implements TableWriter {
  private final Dataset dataset;
  private final List<TableColumn> columns;
  private final FileExtent coverage;
  private final ParquetWriter file;

  DescribedParquetWriter(Dataset dataset, List<TableColumn> columns) {
    this.dataset = dataset;
    this.columns = columns;
    this.coverage = new FileExtent(columns);
    this.file = new ParquetWriter(columns, Map.of());
  }

  @Override
  public String mediaType() {
    return file.mediaType();
  }

  @Override
  public boolean isSparse() {
    return file.isSparse();
  }

  @Override
  public long cells() {
    return file.cells();
  }

  @Override
  public void head(ByteBuilder out) {
    file.head(out);
  }

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    coverage.add(rows);
    file.rows(rows, out);
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    Map<String, String> footer = HeaderText.texts(coverage.of(dataset.licensedAs(notes)), columns);
    // Parquet has its own type for times, and its writer states the units.
    footer.keySet().removeIf(name -> name.startsWith("units:"));
    footer.putAll(notes);
    file.tail(out, footer);
  }
}
