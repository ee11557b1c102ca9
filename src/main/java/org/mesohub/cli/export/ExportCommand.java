package org.mesohub.cli.export;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.export.dataset.ExportException;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.option.ReadDefaults;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.read.ReadNotices;
import org.mesohub.cli.read.ReadOptions;
import org.mesohub.cli.read.ResultContents;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.cli.terminal.ProgressText;
import org.mesohub.grpc.ListCodec;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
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
public final class ExportCommand implements Callable<Integer>, RefusesOptions {
  private static final String USE_GET = "; 'mesohub get -o FILE' takes the same options";

  private final Console console;

  @Mixin ReadOptions read = new ReadOptions(ReadDefaults.EXPORT);

  @Parameters(
      paramLabel = "DIR",
      defaultValue = Parameters.NULL_VALUE,
      description = "Folder of the data set, here or as -o; created if missing.")
  @Nullable Path folder;

  @Option(
      names = "--overwrite",
      description =
          "Rewrite every month, even if DIR was exported from another cluster, or at a commit that a restore has lost.")
  boolean overwrite;

  @Option(
      names = "--package",
      description =
          "Add what a repository needs: station records, flags, adjustments, licences, sources,"
              + " datapackage.json, a citation and checksums. It has only what visitors would get. The same options at the same commit"
              + " give the same bytes.")
  boolean packaged;

  public ExportCommand(Console console) {
    this.console = console;
  }

  @Override
  public Map<String, String> refusedOptions() {
    String lists = "it depends on station lists, whose changes an update cannot detect" + USE_GET;
    return Map.of(
        "--bbox",
        lists,
        "--derive",
        lists,
        "--headings",
        "a data set keeps its column names from run to run" + USE_GET,
        "--no-formula-guard",
        "Parquet has no formula guard",
        "--scope",
        "a data set holds the rows of one cluster" + USE_GET,
        "--max-copy-age",
        "an export reads no peer",
        "--max-stale",
        "all months are read at one commit",
        "--no-cache",
        "an export never uses the result cache");
  }

  @Override
  public Integer call() {
    Path root = root();
    ZoneId zone = read.zone(console, Scope.SCOPE_LOCAL);
    QueryRequest.Builder query =
        read.query(zone)
            .setScope(Scope.SCOPE_LOCAL)
            .setQuality(read.filter.quality(/* copies= */ !packaged));
    try (NodeClient client = read.connect(console, query.build())) {
      resolveGroups(client, query);
      ExportRun.Outcome outcome = export(client, query.build(), root);
      console.line(
          "%s: %s rows at commit %s; months: %s written, %s unchanged, %s removed"
              .formatted(
                  root,
                  Numbers.grouped(outcome.rows()),
                  outcome.commit(),
                  outcome.written(),
                  outcome.unchanged(),
                  outcome.removed()));
      outcome.notes().forEach(console::message);
      new NoticeLines(console, read.output.quiet)
          .removedValues(outcome.removedValues(), query.getQuality());
      var source = new ExportSource(client, query.build());
      source.warnings().forEach(warning -> console.message("warning: " + warning));
      for (String cluster : source.otherHolders()) {
        console.message(
            "warning: cluster "
                + cluster
                + " may have rows of these stations that are not exported"
                + USE_GET);
      }
      return outcome.rows() > 0
          ? ExitCode.OK
          : new ReadNotices(console, client, query.build(), zone, read.output.quiet)
              .print(QueryEnd.getDefaultInstance(), new ResultContents(query.build()), "");
    }
  }

  /** A data set names its stations, so that a change of a group is a change of its options. */
  private void resolveGroups(NodeClient client, QueryRequest.Builder query) {
    if (query.getSelection().getGroupsCount() == 0) {
      return;
    }
    var request = StationCalls.stations(query.getSelection()).setScope(Scope.SCOPE_LOCAL).build();
    var members = query.getSelectionBuilder().clearGroups().clearStations();
    try (var pages = ResponseReader.open(client, ObservationServiceGrpcClient.Stations, request)) {
      for (var page = pages.next(); page != null; page = pages.next()) {
        page.getStationsList()
            .forEach(one -> members.addStations(ListCodec.station(one).key().toString()));
        new NoticeLines(console, false).print(NoticeCodec.read(page.getTypedNoticesList()));
      }
    }
    if (members.getStationsCount() == 0) {
      throw CliException.usage("--group selects no station; nothing was exported");
    }
  }

  private Path root() {
    Path output = read.output.target.path();
    Path root = output == null ? folder : output;
    if (root == null || (output != null && folder != null)) {
      throw CliException.usage("name the folder of the data set once, as DIR or with -o");
    }
    OutputFormat format = read.output.target.given();
    if (format == null && output != null) {
      // Existing data sets may have folders that end in .html or .arrow.
      format =
          OutputFormat.ofFile(output.toString())
              .filter(one -> one != OutputFormat.html && one != OutputFormat.arrow)
              .orElse(null);
    }
    if (format != null && format != OutputFormat.parquet) {
      throw CliException.usage("export writes a folder of Parquet files, not " + format + USE_GET);
    }
    return root;
  }

  private ExportRun.Outcome export(NodeClient client, QueryRequest query, Path root) {
    var rows = new AtomicLong();
    try (var target = new ExportFolder(root.toAbsolutePath(), () -> {});
        var meter =
            new ProgressMeter(
                console,
                !read.output.quiet,
                seconds -> ProgressText.download(rows.get(), seconds))) {
      client.fresh(); // whole months would only displace other results from the cache
      var run =
          new ExportRun(
              new ExportSource(client, query.toBuilder().setOutside(packaged).build()),
              target,
              overwrite,
              rows::addAndGet);
      return packaged ? run.runPackaged() : run.run();
    } catch (ExportException e) {
      throw failed(root, ExitCode.REFUSED, e.getMessage());
    } catch (CallException e) {
      throw failed(root, e.exitCodeOfRead(), e.getMessage());
    } catch (IOException e) {
      throw new CliException(
          ExitCode.PARTIAL,
          root
              + " cannot be written: "
              + e
              + "; check its space and permissions, and export again");
    }
  }

  private static CliException failed(Path root, int exitCode, @Nullable String cause) {
    return new CliException(exitCode, root + " was not updated: " + cause);
  }
}
