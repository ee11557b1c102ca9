package org.mesohub.cli.statistics;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.option.CacheOption;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.read.LicenceNotes;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.OutputFile;
import org.mesohub.format.ByteBuilder;
import org.mesohub.grpc.StatisticsCodec;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatsResponse;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.web.statistics.StatisticsFormats;
import org.mesohub.web.statistics.StatisticsTable;
import org.mesohub.web.table.TableWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reads statistics. */
@Command(
    name = "stats",
    description =
        "Statistics of each station by period: extremes, means, rain totals, degree days, wind, normals.")
public final class StatsCommand implements Callable<Integer> {
  private final Console console;
  private long rows;

  @Mixin StatsOptions options = new StatsOptions();
  @Mixin ConnectionOptions connection = new ConnectionOptions();
  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin StaleOption stale = new StaleOption();
  @Mixin ScopeOption scope = new ScopeOption();
  @Mixin CacheOption cache = new CacheOption();

  @Option(
      names = {"--format", "-f"},
      paramLabel = "FORMAT",
      description =
          "table (the default on a terminal), csv (the default elsewhere), tsv, json, ndjson, xlsx or parquet.")
  @Nullable Format format;

  @Option(
      names = {"--output", "-o"},
      paramLabel = "FILE",
      description =
          "Write to this file instead of to standard output; the file appears when complete.")
  @Nullable Path output;

  @Option(
      names = {"--quiet", "-q"},
      description = "Do not show licences and hints.")
  boolean quiet;

  enum Format {
    table,
    csv,
    tsv,
    json,
    ndjson,
    xlsx,
    parquet
  }

  public StatsCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    StatsRequest request =
        options.request().setMaxStalenessMs(stale.millis()).setScope(scope.value()).build();
    QueryEnd end;
    try (NodeClient client = cache.tell(connection.connect(console));
        var messages = ResponseReader.open(client, ObservationServiceGrpcClient.Stats, request)) {
      end = output == null ? toConsole(messages) : toFile(messages, output);
    } catch (InvalidQueryException e) {
      throw new CliException(ExitCode.REFUSED, "--format " + e.getMessage());
    }
    if (!quiet) {
      LicenceNotes.lines(end).forEach(console::message);
      if (rows == 0) {
        console.message(
            "no period has enough values, or periods are shorter than the reported amounts; 'mesohub stations' shows what is stored, and --derive computes dew point, humidity and pressures");
      }
    }
    return PeerOutcomeText.tell(console, end.getPeersList(), quiet);
  }

  private QueryEnd toConsole(ResponseReader<StatsResponse> messages) {
    try {
      return write(messages, console.outTerminal() ? Format.table : Format.csv, console.out());
    } catch (IOException e) {
      throw Console.notWritten(e);
    } catch (CallException e) {
      throw rows == 0
          ? e
          : new CliException(
              e.exitCodeOfRead(), "INCOMPLETE after " + rows + " rows: " + e.getMessage());
    }
  }

  private QueryEnd toFile(ResponseReader<StatsResponse> messages, Path target) {
    try (OutputFile file = OutputFile.create(target)) {
      QueryEnd end = write(messages, Format.csv, file.stream());
      file.commit();
      return end;
    } catch (IOException e) {
      throw new CliException(ExitCode.PARTIAL, "-o " + target + ": cannot be written: " + e);
    }
  }

  private QueryEnd write(ResponseReader<StatsResponse> messages, Format usual, OutputStream out)
      throws IOException {
    var table =
        new StatisticsTable(
            next(messages).getHeader().getColumnsList().stream()
                .map(column -> new StatisticsTable.Heading(column.getName(), column.getIsTime()))
                .toList());
    Format chosen = format == null ? usual : format;
    TableWriter writer =
        chosen == Format.table
            ? new TerminalTable(table.columns())
            : StatisticsFormats.writer(chosen.name(), table.columns(), guard.value());
    var text = new ByteBuilder(1 << 16);
    writer.head(text);
    StatsResponse message = next(messages);
    for (; !message.hasEnd(); message = next(messages)) {
      writer.rows(
          table.rows(message.getRows().getRowsList().stream().map(StatisticsCodec::read).toList()),
          text);
      out.write(text.array(), 0, text.size());
      text.clear();
      rows += message.getRows().getRowsCount();
    }
    writer.tail(text, Map.of());
    out.write(text.array(), 0, text.size());
    messages.next(); // the status; closing before it would cancel the call
    return message.getEnd();
  }

  private static StatsResponse next(ResponseReader<StatsResponse> messages) {
    StatsResponse message = messages.next();
    if (message == null) {
      throw CallException.lost("the response ended before its last message; try again");
    }
    return message;
  }
}
