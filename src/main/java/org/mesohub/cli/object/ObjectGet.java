package org.mesohub.cli.object;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.OutputFile;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.cli.terminal.ProgressText;
import org.mesohub.proto.v1.Scope;
import picocli.CommandLine.Option;

/** Reads one object, to standard output or a file. */
public final class ObjectGet {
  private static final int RETRIES = 6;

  @Option(
      names = "--object",
      paramLabel = "ID",
      description = "Read an object instead of rows; it is verified against its stored hash.")
  public @Nullable String id;

  @Option(
      names = "--range",
      paramLabel = "FROM-TO",
      description =
          "With --object: byte range from FROM (inclusive) to TO (exclusive; default: the end).")
  public @Nullable String range;

  /**
   * @param scope whom to ask beyond the cluster of the node
   * @param output null: standard output
   */
  public int run(
      NodeClient client,
      Console console,
      String object,
      Scope scope,
      @Nullable Path output,
      boolean quiet) {
    long[] bounds = bounds();
    var read = new AtomicLong();
    var download = new ObjectDownload(client, console, RETRIES, scope, read::addAndGet);
    boolean progress = !quiet && (output != null || !console.outTerminal());
    try (var meter =
        new ProgressMeter(
            console,
            progress,
            seconds ->
                ProgressText.upload(
                    read.get(), range == null ? download.size() : 0, 0, seconds, 0, 1))) {
      OutputFile.write(
          console,
          output,
          out -> {
            if (range == null) {
              download.whole(object, out);
            } else {
              download.range(object, bounds[0], bounds[1], out);
            }
            return true;
          });
    }
    if (!quiet && !download.cluster().isEmpty()) {
      console.message(object + " comes from cluster " + download.cluster());
    }
    return ExitCode.OK;
  }

  private long[] bounds() {
    if (range == null) {
      return new long[2];
    }
    if (!range.matches("[0-9]{1,18}-([0-9]{1,18})?")) {
      throw CliException.usage("--range " + range + ": expected FROM-TO, such as 0-1000 or 1000-");
    }
    int dash = range.indexOf('-');
    long from = Long.parseLong(range.substring(0, dash));
    long to = dash + 1 == range.length() ? 0 : Long.parseLong(range.substring(dash + 1));
    if (dash + 1 < range.length() && to <= from) {
      throw CliException.usage("--range " + range + ": the range is empty");
    }
    return new long[] {from, to};
  }
}
