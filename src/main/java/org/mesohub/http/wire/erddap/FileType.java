package org.mesohub.http.wire.erddap;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.table.GeoJsonWriter;
import org.mesohub.http.wire.table.HtmlWriter;
import org.mesohub.http.wire.table.JsonLinesWriter;
import org.mesohub.http.wire.table.JsonTableWriter;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.SeparatedWriter;
import org.mesohub.http.wire.table.SeparatedWriter.Heading;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.storage.scan.InvalidQueryException;

/** ERDDAP's file types, named as in URLs. Other formats belong in {@link OutputFormat}. */
public enum FileType {
  csv,
  csvp,
  csv0,
  tsv,
  tsvp,
  tsv0,
  json,
  jsonlCSV,
  jsonlCSV1,
  jsonlKVP,
  geoJson,
  nccsv,
  nccsvMetadata,
  nc,
  ncCF,
  htmlTable,
  parquet,
  parquetWMeta,
  arrow,
  das,
  dds,
  xlsx;

  /** The type with a name. Throws {@link InvalidQueryException}. */
  public static FileType parse(String name) {
    for (FileType type : values()) {
      if (type.name().equals(name)) {
        return type;
      }
    }
    throw new InvalidQueryException(
        "fileType=.%s isn't supported by this dataset; supported types are .%s"
            .formatted(
                name, Stream.of(values()).map(FileType::name).collect(Collectors.joining(", ."))));
  }

  /** Whether it tells of columns only. */
  public boolean isHeader() {
    return this == nccsvMetadata || this == das || this == dds;
  }

  /** Whether it tells of the dataset beside its rows. */
  public boolean isDescribing() {
    return this == nccsv || this == nc || this == ncCF || this == parquetWMeta;
  }

  /** Whether it has room for the notes of {@link TableWriter#tail}. */
  boolean hasNotes() {
    return List.of(geoJson, nc, ncCF, htmlTable, parquet, parquetWMeta, xlsx).contains(this);
  }

  /** A fresh writer; the guard concerns CSV, TSV and NCCSV. */
  public TableWriter writer(Dataset dataset, List<TableColumn> columns, FormulaGuard guard) {
    return switch (this) {
      case csv -> new SeparatedWriter(columns, ',', Heading.TWO_LINES, guard::apply);
      case csvp -> new SeparatedWriter(columns, ',', Heading.UNITS_IN_BRACKETS, guard::apply);
      case csv0 -> new SeparatedWriter(columns, ',', Heading.NONE, guard::apply);
      case tsv -> new SeparatedWriter(columns, '\t', Heading.TWO_LINES, guard::apply);
      case tsvp -> new SeparatedWriter(columns, '\t', Heading.UNITS_IN_BRACKETS, guard::apply);
      case tsv0 -> new SeparatedWriter(columns, '\t', Heading.NONE, guard::apply);
      case json -> new JsonTableWriter(columns, true);
      case jsonlCSV -> new JsonLinesWriter(columns, false, false);
      case jsonlCSV1 -> new JsonLinesWriter(columns, false, true);
      case jsonlKVP -> OutputFormat.ndjson.writer(columns, guard);
      case geoJson -> new GeoJsonWriter(columns);
      case nccsv -> new NccsvWriter(dataset, columns, guard);
      case nc -> NetcdfWriter.flat(dataset, columns);
      case ncCF -> new RaggedLayout(dataset, columns).writer();
      case htmlTable -> new HtmlWriter(columns, true);

      case parquetWMeta -> new DescribedParquetWriter(dataset, columns);
      case parquet, xlsx, arrow -> OutputFormat.parse(name()).writer(columns, guard);
      case nccsvMetadata, das, dds -> throw new IllegalStateException(this + " has no rows");
    };
  }
}
