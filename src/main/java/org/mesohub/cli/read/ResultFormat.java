package org.mesohub.cli.read;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.format.BatchWriter;
import org.mesohub.format.CsvWriter;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.JsonWriter;
import org.mesohub.format.MesoWestWriter;
import org.mesohub.format.NdjsonWriter;
import org.mesohub.format.RowStyle;
import org.mesohub.format.Wis2boxWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.query.Channels;
import org.mesohub.station.RecordHistory;

/** The output formats of query results, named as on the command line. */
public enum ResultFormat {
  table,
  csv,
  tsv,
  json,
  ndjson,
  xlsx,
  parquet,
  mesowest,
  wis2box;

  /** The format that a file's extension names. */
  public static Optional<ResultFormat> ofFile(Path file) {
    String name = file.toString().toLowerCase(Locale.ROOT).replaceFirst("\\.jsonl$", ".ndjson");
    return Stream.of(csv, tsv, json, ndjson, xlsx, parquet)
        .filter(format -> name.endsWith("." + format))
        .findFirst();
  }

  boolean isBinary() {
    return this == xlsx || this == parquet;
  }

  /** Whether it has its own columns, for observations only, and UTC times. */
  boolean isFixed() {
    return this == mesowest || this == wis2box;
  }

  Headings defaultHeadings() {
    return switch (this) {
      case table -> Headings.readable;
      case xlsx -> Headings.dictionary;
      default -> Headings.mesowest;
    };
  }

  BatchWriter writer(
      List<Column> columns,
      FormulaGuard guard,
      RowStyle style,
      Function<StationKey, RecordHistory> stations) {
    return switch (this) {
      case table -> new ResultTableWriter(columns, style);
      case csv -> new CsvWriter(columns, guard, style, ',');
      case tsv -> new CsvWriter(columns, guard, style, '\t');
      case json -> new JsonWriter(columns, style);
      case ndjson -> new NdjsonWriter(columns, style);
      case xlsx, parquet -> new BinaryWriter(this, columns, style);
      case mesowest -> new MesoWestWriter();
      case wis2box -> new Wis2boxWriter(stations);
    };
  }

  /** Rows as the writer looks for them. */
  ObservationBatch rows(ObservationBatch answered) {
    return this == mesowest ? Channels.asMesowest(answered) : answered;
  }
}
