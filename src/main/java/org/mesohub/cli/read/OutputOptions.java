package org.mesohub.cli.read;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.option.Formats;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.OutputFile;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.http.wire.table.Headings;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import org.mesohub.observation.Wording;
import org.mesohub.proto.v1.Quality;
import org.mesohub.storage.scan.InvalidQueryException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where a result goes and in which form; mixed into the commands that read rows. */
public final class OutputOptions {
  @Mixin public OutputOption target;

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

  public OutputOptions(Formats formats) {
    target = new OutputOption(formats);
  }

  public FormulaGuard guard() {
    return guard.value();
  }

  /** The style of the rows that a query returns. */
  RowStyle style(OutputFormat chosen, ZoneId zone, Quality quality) {
    RowStyle style = style(chosen, zone);
    return quality == Quality.QUALITY_REMOVE ? style.withoutMissing() : style;
  }

  RowStyle style(OutputFormat chosen, ZoneId zone) {
    if (chosen.has(Trait.FIXED) && (headings != null || !zone.equals(ZoneOffset.UTC))) {
      throw CliException.usage(
          "--format "
              + chosen
              + " has fixed headings and UTC times; remove --headings and --zone, or"
              + " use csv");
    }
    Headings wanted = headings == null ? Headings.usualIn(chosen) : headings;
    boolean isLabelled = chosen == OutputFormat.table && wanted == Headings.readable;
    return new RowStyle(isLabelled ? Wording::caption : wanted::of, zone);
  }

  /**
   * Writes to the file or to standard output.
   *
   * @param rows the number written so far, for the message if the call fails
   */
  public <T> T write(Console console, LongSupplier rows, OutputFile.Content<T> content) {
    try {
      return target.write(console, content);
    } catch (InvalidQueryException e) {
      throw CliException.refused("--format " + e.getMessage());
    } catch (CallException e) {
      throw target.path() != null || rows.getAsLong() == 0
          ? e
          : new CliException(
              e.exitCodeOfRead(),
              "INCOMPLETE after " + Numbers.grouped(rows.getAsLong()) + " rows: " + e.getMessage());
    }
  }
}
