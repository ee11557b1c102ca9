package org.mesohub.cli.option;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.cli.terminal.OutputFile;
import org.mesohub.cli.terminal.TerminalWidth;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import picocli.CommandLine.Mixin;

/**
 * The options {@code --format} and {@code -o}, with the one rule by which they choose the format of
 * a result: the one that was typed, else the one that the file's extension names, else the usual
 * one. A name that ends in {@code .gz} is compressed. The methods throw {@link CliException}.
 */
public final class OutputOption {
  private static final String GZIP = ".gz";
  private static final int GZIP_BUFFER_BYTES = 1 << 16;

  @Mixin SharedOption<OutputFormat> format;
  @Mixin SharedOption<Path> path;

  private final Formats formats;
  private boolean json;

  /** For a list. */
  public OutputOption() {
    this(Formats.TABLES);
  }

  public OutputOption(Formats formats) {
    this.formats = formats;
    String help = SharedOption.help("Format", formats.names(), formats.describeDefault());
    format =
        new SharedOption<>(
            SharedOption.of(OutputFormat.class, "FORMAT", help, "--format", "-f")
                .completionCandidates(formats.offered.stream().map(Enum::name).toList()));
    String place =
        formats == Formats.DATA_SET
            ? "The folder of the data set."
            : "Write to this file, which appears when complete. A name that ends in .gz is compressed.";
    path =
        new SharedOption<>(
            SharedOption.of(Path.class, "PATH", place, "--output", "-o")
                .required(formats == Formats.WORKBOOK));
  }

  /** Null for standard output. */
  public @Nullable Path path() {
    return path.value();
  }

  /** The format that was typed, or null. */
  public @Nullable OutputFormat given() {
    return json ? OutputFormat.json : format.value();
  }

  /** Applies the option {@code --json}. */
  public void applyJson(boolean isSet) {
    OutputFormat given = given();
    if (isSet && given != null && given != OutputFormat.json) {
      throw CliException.usage("--json contradicts --format " + given + "; use one of them");
    }
    json = isSet;
  }

  /** The format that was typed, or else the offered one that the file's extension names. */
  public Optional<OutputFormat> requested() {
    OutputFormat given = given();
    if (given != null) {
      return Optional.of(given);
    }
    if (!formats.takesAnyName && fileName().endsWith(".txt")) {
      return Optional.of(OutputFormat.table);
    }
    return OutputFormat.ofFile(fileName()).filter(formats.offered::contains);
  }

  /** Chooses the format, and says so if the file's extension suggests another. Call it once. */
  public OutputFormat format(Console console) {
    OutputFormat chosen = requested().orElseGet(() -> unrequested(console));
    if (!formats.offered.contains(chosen)) {
      String cause = chosen.has(Trait.FIXED) ? "holds only observations" : "does not apply";
      throw CliException.usage(
          "--format %s %s; use one of %s".formatted(chosen, cause, formats.names()));
    }
    if (chosen.has(Trait.BINARY) && isTerminal(console)) {
      throw CliException.usage(
          "--format %s is binary and is not written to a terminal; add -o FILE.%s"
              .formatted(chosen, chosen));
    }
    return chosen;
  }

  private OutputFormat unrequested(Console console) {
    if (path() == null) {
      return console.outTerminal() ? OutputFormat.table : formats.usual;
    }
    if (!formats.takesAnyName) {
      boolean isPrintable = formats.usual == OutputFormat.html;
      throw CliException.usage(
          "-o %s: expected a name that ends in one of %s, or --format%s"
              .formatted(
                  path(),
                  formats.extensions(),
                  isPrintable ? "; for a PDF, print the HTML in a browser" : ""));
    }
    if (fileName().matches(".+\\.[a-z]\\w*")) {
      console.message(
          "-o %s is written as %s, since its extension names none of this command's formats: %s"
              .formatted(path(), formats.usual.name().toUpperCase(Locale.ROOT), formats.names()));
    }
    return formats.usual;
  }

  public boolean isTerminal(Console console) {
    return path() == null && console.outTerminal();
  }

  /** The width into which a table must fit. The terminal is asked only if it gets one. */
  public int width(Console console) {
    boolean isTable = requested().orElse(OutputFormat.table) == OutputFormat.table;
    return isTable && isTerminal(console) ? TerminalWidth.of(console) : TerminalWidth.UNLIMITED;
  }

  public void write(Console console, ListOutput list, FormulaGuard guard) {
    write(console, list.render(guard, width(console)));
  }

  /** Writes a result to the file or to standard output. */
  public <T> T write(Console console, OutputFile.Content<T> content) {
    if (!fullName().endsWith(GZIP)) {
      return OutputFile.write(console, path(), content);
    }
    return OutputFile.write(
        console,
        path(),
        out -> {
          var compressed = new GZIPOutputStream(out, GZIP_BUFFER_BYTES);
          T result = content.write(compressed);
          compressed.finish(); // not after a failure, when a pipe's reader must see an error
          return result;
        });
  }

  /** Writes a result that is complete. */
  public void write(Console console, byte[] result) {
    write(
        console,
        out -> {
          out.write(result);
          return result;
        });
  }

  public void print(Console console, String result) {
    write(console, result.getBytes(StandardCharsets.UTF_8));
  }

  /** The file's name in lower case; empty for standard output. */
  private String fullName() {
    Path file = path();
    return file == null ? "" : String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
  }

  /** The same without {@code .gz}. */
  private String fileName() {
    String name = fullName();
    return name.endsWith(GZIP) ? name.substring(0, name.length() - GZIP.length()) : name;
  }
}
