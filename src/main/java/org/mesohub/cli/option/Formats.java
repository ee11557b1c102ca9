package org.mesohub.cli.option;

import static org.mesohub.http.wire.table.OutputFormat.csv;
import static org.mesohub.http.wire.table.OutputFormat.html;
import static org.mesohub.http.wire.table.OutputFormat.json;
import static org.mesohub.http.wire.table.OutputFormat.parquet;
import static org.mesohub.http.wire.table.OutputFormat.table;
import static org.mesohub.http.wire.table.OutputFormat.xlsx;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.OutputFormat.Trait;

/** The output formats of each kind of result. */
@SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
public enum Formats {
  ROWS(csv, true, List.of(OutputFormat.values())),
  /** Lists, statistics and other results that do not consist of observations. */
  TABLES(csv, true, Stream.of(OutputFormat.values()).filter(one -> !one.has(Trait.FIXED)).toList()),
  REPORT(html, false, List.of(table, html, xlsx, json)),
  STATUS(table, false, List.of(table, json)),
  WORKBOOK(xlsx, true, List.of(xlsx)),
  /** A folder, which {@code -o} names. */
  DATA_SET(parquet, true, List.of(parquet));

  /** The format if nothing chooses one, and the result is not shown on a terminal. */
  final OutputFormat usual;

  /** Whether a file whose extension names no offered format gets the usual one, or is refused. */
  final boolean takesAnyName;

  final List<OutputFormat> offered;

  Formats(OutputFormat usual, boolean takesAnyName, List<OutputFormat> offered) {
    this.usual = usual;
    this.takesAnyName = takesAnyName;
    this.offered = offered;
  }

  String names() {
    return offered.stream().map(Enum::name).collect(Collectors.joining(", "));
  }

  /** The extensions that name the offered formats. */
  String extensions() {
    return offered.stream()
        .map(one -> one == table ? ".txt" : "." + one)
        .collect(Collectors.joining(", "));
  }

  String describeDefault() {
    if (offered.size() == 1) {
      return usual.name();
    }
    return "by the extension of -o, else "
        + (usual == table ? table : "table on a terminal and " + usual + " elsewhere");
  }
}
