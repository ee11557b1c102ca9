package org.mesohub.cli.read;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.object.ObjectGet;
import org.mesohub.cli.option.CacheOption;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.DeriveOption;
import org.mesohub.cli.option.FilterOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.OutputFile;
import org.mesohub.cli.terminal.Progress;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.cli.terminal.QuietOption;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.query.HistoryColumns;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reads rows. */
@Command(
    name = "get",
    description =
        "Read rows, in order of UTC day, network, station and time. Ranges are half-open: --to is"
            + " excluded.")
public final class GetCommand implements Callable<Integer> {
  private final Console console;

  @Mixin ConnectionOptions connection = new ConnectionOptions();
  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin StaleOption stale = new StaleOption();
  @Mixin ScopeOption scope = new ScopeOption();
  @Mixin CacheOption cache = new CacheOption();
  @Mixin FilterOptions filter = new FilterOptions();
  @Mixin DeriveOption derive = new DeriveOption();
  @Mixin ObjectGet object = new ObjectGet();

  @Option(
      names = "--as-of",
      paramLabel = "COMMIT",
      description = "Read the snapshot as of this commit.")
  long asOf;

  @Option(
      names = "--history",
      description = "Every version of each row, with its commit and source.")
  boolean history;

  @Option(names = "--principal", description = "With --history: show who made each commit.")
  boolean principal;

  @Option(
      names = "--deletions",
      description =
          "With --history: include deleted and reverted versions, with the commit that removed them.")
  boolean deletions;

  @Option(names = "--limit", paramLabel = "N", description = "Stop after N rows.")
  long limit;

  @Option(names = "--count", description = "Print only the number of rows.")
  boolean count;

  @Option(
      names = {"--format", "-f"},
      paramLabel = "FORMAT",
      description =
          "table (the default on a terminal), csv (the default elsewhere), json, ndjson or"
              + " mesowest.")
  @Nullable ResultFormat format;

  @Option(
      names = {"--output", "-o"},
      paramLabel = "FILE",
      description =
          "Write to this file instead of to standard output; the file appears when complete.")
  @Nullable Path output;

  @Option(names = "--rejects", description = "List rows that puts rejected.")
  boolean rejects;

  @Option(
      names = "--put",
      paramLabel = "ID",
      description = "With --rejects: only those of one put.")
  String putId = "";

  @Mixin QuietOption quiet = new QuietOption();

  public GetCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    if (limit < 0 || asOf < 0) {
      throw CliException.usage("--limit and --as-of: expected a positive number");
    }
    if ((principal || deletions) && (!history || count || format == ResultFormat.mesowest)) {
      throw CliException.usage(
          "--principal and --deletions require --history, without --count or --format mesowest");
    }
    if (!rejects && !putId.isEmpty()) {
      throw CliException.usage("--put requires --rejects");
    }
    if (rejects && !(filter.isEmpty() && (format == null || format == ResultFormat.csv))) {
      throw CliException.usage(
          "--rejects lists all rejected rows, or those of one --put, as csv: remove row filters"
              + " and other formats");
    }
    String id = object.id;
    if (id == null && object.range != null) {
      throw CliException.usage("--range requires --object");
    }
    if (id != null) {
      try (NodeClient client = connection.connect(console)) {
        return object.run(client, console, id, scope.value(), output, quiet.quiet);
      }
    }
    QueryRequest query = query();
    try (NodeClient client = cache.tell(connection.connect(console))) {
      if (rejects) {
        tell(RejectsListing.of(client, console, putId, limit, guard.value()));
      } else if (count) {
        try (var answer =
            QueryResultReader.open(client, ObservationServiceGrpcClient.Query, query)) {
          tell(answer.header().getCount() + "\n");
          answer.next(); // no rows, but what came of other clusters
          return PeerOutcomeText.tell(console, answer.peers(), quiet.quiet);
        }
      } else {
        QueryEnd end = output == null ? toConsole(client, query) : toFile(client, query, output);
        if (!quiet.quiet) {
          LicenceNotes.lines(end).forEach(console::message);
        }
        return PeerOutcomeText.tell(console, end.getPeersList(), quiet.quiet);
      }
      return ExitCode.OK;
    }
  }

  /** Gives a short answer to where it is wanted. */
  private void tell(String text) {
    Path target = output;
    if (target == null) {
      console.print(text);
      return;
    }
    try (OutputFile file = OutputFile.create(target)) {
      file.stream().write(text.getBytes(StandardCharsets.UTF_8));
      file.commit();
    } catch (IOException e) {
      throw notWritten(target, e);
    }
  }

  private static CliException notWritten(Path target, IOException e) {
    return new CliException(ExitCode.PARTIAL, "-o " + target + ": cannot be written: " + e);
  }

  private QueryRequest query() {
    return QueryRequest.newBuilder()
        .setSelection(filter.selection())
        .addAllVariables(filter.variables)
        .setUnits(filter.units)
        .setQuality(filter.quality())
        .setDerive(derive.value)
        .setAsOfCommit(asOf)
        .setHistory(history)
        .setDeletions(deletions)
        .setLimit(limit)
        .setCountOnly(count)
        .setMaxStalenessMs(stale.millis())
        .setScope(scope.value())
        .build();
  }

  private QueryEnd toConsole(NodeClient client, QueryRequest query) {
    var writer =
        new ResultWriter(
            ResultFormat.chosen(format, console.outTerminal()),
            guard.value(),
            history,
            console.out());
    try {
      return write(client, query, writer, !console.outTerminal());
    } catch (IOException e) {
      throw Console.notWritten(e);
    } catch (CallException e) {
      throw incomplete(e, writer.rows());
    }
  }

  private QueryEnd toFile(NodeClient client, QueryRequest query, Path target) {
    try (OutputFile file = OutputFile.create(target)) {
      var writer =
          new ResultWriter(
              ResultFormat.chosen(format, false), guard.value(), history, file.stream());
      QueryEnd end = write(client, query, writer, true);
      file.commit();
      return end;
    } catch (IOException e) {
      throw notWritten(target, e);
    }
  }

  private QueryEnd write(
      NodeClient client, QueryRequest query, ResultWriter writer, boolean showProgress)
      throws IOException {
    try (QueryResultReader answer =
            QueryResultReader.open(client, ObservationServiceGrpcClient.Query, query);
        var meter =
            new ProgressMeter(
                console,
                showProgress && !quiet.quiet,
                seconds -> Progress.download(writer.rows(), seconds))) {
      if (deletions && !answer.columns().contains(HistoryColumns.DELETED)) {
        throw new CliException(
            ExitCode.REFUSED, "--deletions: the node's release cannot show them; upgrade it");
      }
      writer.write(answer, principal ? principals() : null);
      if (showProgress && !quiet.quiet && console.errTerminal()) {
        double seconds = meter.seconds();
        meter.aside(() -> console.message(Progress.download(writer.rows(), seconds)));
      }
      return answer.end();
    }
  }

  /** Uses its own connection, since unread rows may fill the window of the query's. */
  private PrincipalColumns principals() {
    try (NodeClient client = connection.connect(console)) {
      return new PrincipalColumns(client, deletions);
    }
  }

  private static RuntimeException incomplete(CallException e, long rows) {
    return rows == 0
        ? e
        : new CliException(
            e.exitCodeOfRead(),
            "INCOMPLETE after " + Numbers.grouped(rows) + " rows: " + e.getMessage());
  }
}
