package org.mesohub.cli.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.Progress;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.cli.terminal.QuietOption;
import org.mesohub.export.ExportException;
import org.mesohub.proto.v1.QueryRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes and updates a partitioned data set. */
@Command(
    name = "export",
    description =
        "Write this cluster's rows at one commit as a Parquet data set, partitioned by month. Later"
            + " runs rewrite only the months that changed, and remove those that are no longer"
            + " selected or have no rows.")
public final class ExportCommand implements Callable<Integer> {
  private final Console console;

  @Mixin ConnectionOptions connection = new ConnectionOptions();
  @Mixin SelectionOptions selection = new SelectionOptions();
  @Mixin QuietOption quiet = new QuietOption();

  @Parameters(paramLabel = "DIR", description = "Folder of the data set; created if missing.")
  Path root = Path.of("");

  @Option(
      names = {"--format", "-f"},
      paramLabel = "FORMAT",
      description = "parquet (the default).")
  String format = "parquet";

  @Option(
      names = {"--var", "-v"},
      paramLabel = "NAME",
      split = ",",
      description = "Variables to export, by source name (TMPF) or dictionary id (default: all).")
  List<String> variables = new ArrayList<>();

  @Option(
      names = "--units",
      paramLabel = "UNITS",
      description =
          "source (as stored, the default), dictionary, metric or english; for single variables:"
              + " metric,air_temperature=degF,SKNT=km/h.")
  String units = "source";

  @Option(
      names = "--overwrite",
      description =
          "Rewrite every month, even if DIR was exported from another cluster or before a restore.")
  boolean overwrite;

  public ExportCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    if (!format.equalsIgnoreCase("parquet")) {
      throw CliException.usage(
          "--format '" + format + "': expected parquet; get writes the others");
    }
    QueryRequest query =
        QueryRequest.newBuilder()
            .setSelection(selection.selection(SelectionOptions.nowMicros()))
            .addAllVariables(variables)
            .setUnits(units)
            .build();
    ExportRun.Outcome outcome;
    try {
      outcome = export(query);
    } catch (ExportException e) {
      throw failed(ExitCode.REFUSED, e.getMessage());
    } catch (CallException e) {
      throw failed(e.exitCodeOfRead(), e.getMessage());
    } catch (IOException e) {
      throw new CliException(
          ExitCode.PARTIAL,
          root
              + " cannot be written: "
              + e
              + "; check its space and permissions, and export again");
    }
    console.line(
        "%s: %s rows at commit %s; months: %s written, %s unchanged, %s removed"
            .formatted(
                root,
                Numbers.grouped(outcome.rows()),
                outcome.commit(),
                outcome.written(),
                outcome.unchanged(),
                outcome.removed()));
    return ExitCode.OK;
  }

  private ExportRun.Outcome export(QueryRequest query) throws IOException {
    var rows = new AtomicLong();
    try (NodeClient client = connection.connect(console);
        var folder = new ExportFolder(root.toAbsolutePath(), () -> {});
        var meter =
            new ProgressMeter(
                console, !quiet.quiet, seconds -> Progress.download(rows.get(), seconds))) {
      client.fresh(); // whole months would only displace other results from the cache
      return new ExportRun(new ExportSource(client, query), folder, overwrite, rows::addAndGet)
          .run();
    }
  }

  private CliException failed(int exitCode, @Nullable String cause) {
    return new CliException(exitCode, root + " was not updated: " + cause);
  }
}
