package org.mesohub.cli.read;

import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.OutputFile;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.web.table.OutputFormat;
import org.mesohub.web.table.OutputFormat.Trait;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where a result goes and in which form; mixed into the commands that read rows. */
public final class OutputOptions {
  @Option(
      names = {"--format", "-f"},
      paramLabel = "FORMAT",
      description =
          "${COMPLETION-CANDIDATES}; mesowest and wis2box only for get and latest; export only"
              + " parquet (default: by the extension of -o, else table on a terminal and csv elsewhere).")
  public @Nullable OutputFormat format;

  @Option(
      names = {"--output", "-o"},
      paramLabel = "PATH",
      description =
          "Write to this file, which appears when complete, instead of to standard output; for"
              + " export, the folder.")
  public @Nullable Path path;

  @Option(
      names = "--headings",
      paramLabel = "STYLE",
      description =
          "Names of variables: readable (the default in a table), dictionary"
              + " (relative_humidity[%%]; the default in xlsx) or mesowest (RELH; the default"
              + " elsewhere).")
  @Nullable Headings headings;

  @Option(
      names = {"--quiet", "-q"},
      description = "Do not show progress, licences and hints.")
  public boolean quiet;

  @Mixin FormulaGuardOption guard = new FormulaGuardOption();

  public FormulaGuard guard() {
    return guard.value();
  }

  boolean isTerminal(Console console) {
    return path == null && console.outTerminal();
  }

  /** The format that was typed, or else the one that suits the destination. */
  OutputFormat format(Console console) {
    if (format == null) {
      return path != null
          ? OutputFormat.ofFile(path.toString()).orElse(OutputFormat.csv)
          : console.outTerminal() ? OutputFormat.table : OutputFormat.csv;
    }
    if (format.has(Trait.BINARY) && isTerminal(console)) {
      throw CliException.usage(
          "--format %s is binary and is not written to a terminal; add -o FILE.%s"
              .formatted(format, format));
    }
    return format;
  }

  /** As {@link #format}, for a result that does not consist of observations. */
  public OutputFormat summaryFormat(Console console) {
    if (format != null && format.has(Trait.FIXED)) {
      throw CliException.usage(
          "--format " + format + " holds only observations; use it with get or latest, or use csv");
    }
    return format(console);
  }

  RowStyle style(OutputFormat chosen, ZoneId zone) {
    if (chosen.has(Trait.FIXED) && (headings != null || !zone.equals(ZoneOffset.UTC))) {
      throw CliException.usage(
          "--format "
              + chosen
              + " has fixed headings and UTC times; remove --headings and --zone, or"
              + " use csv");
    }
    Headings usual =
        switch (chosen) {
          case table -> Headings.readable;
          case xlsx -> Headings.dictionary;
          default -> Headings.mesowest;
        };
    return new RowStyle((headings == null ? usual : headings)::of, zone);
  }

  /**
   * Writes to the file or to standard output.
   *
   * @param rows the number written so far, for the message if the call fails
   */
  public <T> T write(Console console, LongSupplier rows, OutputFile.Content<T> content) {
    try {
      return OutputFile.write(console, path, content);
    } catch (InvalidQueryException e) {
      throw CliException.refused("--format " + e.getMessage());
    } catch (CallException e) {
      throw path != null || rows.getAsLong() == 0
          ? e
          : new CliException(
              e.exitCodeOfRead(),
              "INCOMPLETE after " + Numbers.grouped(rows.getAsLong()) + " rows: " + e.getMessage());
    }
  }

  /** Writes a short result that is complete. */
  void write(Console console, byte[] result) {
    write(
        console,
        () -> 0,
        out -> {
          out.write(result);
          return result;
        });
  }
}
