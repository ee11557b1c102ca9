package org.mesohub.http.wire.table;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.table.SeparatedWriter.Heading;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * The registry of output formats, named as in URLs, file extensions and {@code --format}. An entry
 * with a writer is available for rows, statistics, the overview and lists, in the CLI and over
 * HTTP.
 */
@SuppressWarnings("ImmutableEnumChecker") // the factories have no state
public enum OutputFormat {
  table(null),
  csv(
      (columns, guard) -> new SeparatedWriter(columns, ',', Heading.NAMES, guard::apply),
      Trait.UNTYPED),
  tsv(
      (columns, guard) -> new SeparatedWriter(columns, '\t', Heading.NAMES, guard::apply),
      Trait.UNTYPED),
  json((columns, guard) -> new JsonTableWriter(columns, false)),
  ndjson((columns, guard) -> new JsonLinesWriter(columns, true, false)),
  html((columns, guard) -> new HtmlWriter(columns, false), Trait.UNTYPED, Trait.NOTES),
  parquet(
      (columns, guard) -> new ParquetWriter(columns, Map.of()),
      Trait.BINARY,
      Trait.SCHEMA,
      Trait.NOTES),
  arrow((columns, guard) -> new ArrowWriter(columns), Trait.BINARY, Trait.SCHEMA),
  xlsx((columns, guard) -> new XlsxWriter(columns), Trait.BINARY, Trait.NOTES),
  mesowest(null, Trait.FIXED),
  wis2box(null, Trait.FIXED),
  shef(null, Trait.FIXED);

  /** What callers must know about a format. */
  public enum Trait {
    /** Must not be written to a terminal. */
    BINARY,
    /** Does not distinguish numbers from text. */
    UNTYPED,
    /** Stores units apart from headings, and times as instants that readers show in any zone. */
    SCHEMA,
    /** Has room for the notes of {@link TableWriter#tail}. */
    NOTES,
    /** Has its own columns, for observations only, and UTC times. */
    FIXED
  }

  /** Null for a format that only the CLI writes. */
  private final @Nullable BiFunction<List<TableColumn>, FormulaGuard, TableWriter> factory;

  private final Set<Trait> traits;

  OutputFormat(
      @Nullable BiFunction<List<TableColumn>, FormulaGuard, TableWriter> factory, Trait... traits) {
    this.factory = factory;
    this.traits = Set.of(traits);
  }

  /** The names of the formats that have a {@link #writer}. */
  public static List<String> names() {
    return Stream.of(values()).filter(one -> one.factory != null).map(Enum::name).toList();
  }

  /** Throws {@link InvalidQueryException} unless the name is among {@link #names}. */
  public static OutputFormat parse(String name) {
    if (!names().contains(name)) {
      throw new InvalidQueryException(
          "format: '" + name + "' is not one of " + String.join(", ", names()));
    }
    return valueOf(name);
  }

  /** The format that a file's extension names. */
  public static Optional<OutputFormat> ofFile(String file) {
    String name =
        file.toLowerCase(Locale.ROOT)
            .replaceFirst("\\.jsonl$", ".ndjson")
            .replaceFirst("\\.htm$", ".html");
    return names().stream()
        .filter(one -> name.endsWith("." + one))
        .findFirst()
        .map(OutputFormat::valueOf);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** Creates a writer; the format must be among {@link #names}. */
  public TableWriter writer(List<TableColumn> columns, FormulaGuard guard) {
    return Objects.requireNonNull(factory, name()).apply(columns, guard);
  }
}
