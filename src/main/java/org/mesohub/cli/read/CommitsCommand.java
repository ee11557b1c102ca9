package org.mesohub.cli.read;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.option.ZoneOption;
import org.mesohub.cli.station.CommitEdits;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.grpc.MessageJson;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.Timestamps;
import org.mesohub.proto.v1.CommitInfo;
import org.mesohub.proto.v1.CommitsRequest;
import org.mesohub.proto.v1.CommitsResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code commits} command. */
@Command(
    name = "commits",
    description =
        "List commits, newest first, with time, principal, source and row counts. Each put of a"
            + " shared commit has its own line. Commits of stations, flags and adjustments count edits.")
public final class CommitsCommand extends ClientCommand {
  private static final String HEADING =
      "commit:number,time:time,kind,principal,source,stored:number,corrected:number,"
          + "unchanged:number,rejected:number,deleted:number,put,reverts,reverted_by:number";

  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin OutputOption output = new OutputOption();

  @Mixin ZoneOption zone = new ZoneOption(ZoneOption.Use.FIXED);

  @Option(names = "--commit", paramLabel = "N", description = "Only this commit.")
  @Nullable Long commit;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description = "Only commits made at or after this time, such as now-6h.")
  @Nullable String from;

  @Option(names = "--to", paramLabel = "TIME", description = "Only commits made before this time.")
  @Nullable String to;

  @Option(names = "--source", paramLabel = "NAME", description = "Only puts of this source.")
  String source = "";

  @Option(
      names = "--principal",
      paramLabel = "NAME",
      description = "Only this principal's commits.")
  String principal = "";

  @Option(
      names = {"--network", "-n"},
      paramLabel = "ID",
      description = "Only changes to this network.")
  String network = "";

  @Option(names = "--skip-feeds", description = "Omit consoles, feeds, peers and objects.")
  boolean skipFeeds;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Stop after N commits; 0 for all (default: 50 in a table, otherwise all).")
  @Nullable Long limit;

  @Option(names = "--json", description = "The same as --format json.")
  boolean json;

  public CommitsCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    if ((limit != null && limit < 0) || (commit != null && commit < 1)) {
      throw CliException.usage("--limit and --commit: expected a positive number");
    }
    output.applyJson(json);
    OutputFormat chosen = output.format(console);
    long wanted = limit != null ? limit : chosen == OutputFormat.table ? 50 : 0;
    CommitsRequest request = request();
    List<CommitInfo> commits = new ArrayList<>();
    CommitsResponse last;
    Map<Long, String> edits;
    try (NodeClient client = connection.connect(console)) {
      last = CommitPages.read(client, request, wanted == 0 ? Long.MAX_VALUE : wanted, commits::add);
      edits = chosen == OutputFormat.table ? CommitEdits.describe(client, commits) : Map.of();
    }
    print(commits, chosen, edits);
    if (last.getNextCommit() > 0) {
      console.message("earlier commits match too; --limit 0 lists all");
    } else if (last.getRecordedFrom() > Math.max(1, request.getFirstCommit())) {
      console.message(
          "commits before %d are not recorded; get --history shows the commit of each row"
              .formatted(last.getRecordedFrom()));
    }
    return ExitCode.OK;
  }

  private CommitsRequest request() {
    var request =
        CommitsRequest.newBuilder()
            .setSource(source)
            .setPrincipal(principal)
            .setNetwork(network)
            .setSkipFeeds(skipFeeds);
    if (commit != null) {
      request.setFirstCommit(commit).setLastCommit(commit);
    }
    long now = SelectionOptions.nowMicros();
    if (from != null) {
      request.setFromUs(TimeArgument.bound("--from", from, zone.fixed(), now));
    }
    if (to != null) {
      request.setToUs(TimeArgument.bound("--to", to, zone.fixed(), now));
    }
    if (request.hasFromUs() && request.hasToUs() && request.getFromUs() >= request.getToUs()) {
      throw CliException.usage("--from must be before --to, which is excluded");
    }
    return request.build();
  }

  private void print(List<CommitInfo> commits, OutputFormat chosen, Map<Long, String> edits) {
    var list = new ListOutput(chosen, HEADING + (edits.isEmpty() ? "" : ",edits"), zone.fixed());
    if (list.isJson()) {
      output.print(console, list.json(commits.stream().map(one -> json(one, list))));
      return;
    }
    for (CommitInfo one : commits) {
      list.row(
          Long.toString(one.getCommit()),
          Timestamps.format(one.getTimeUs()),
          one.getKind(),
          one.getPrincipal(),
          one.getSource(),
          Long.toString(one.getStored()),
          Long.toString(one.getCorrected()),
          Long.toString(one.getUnchanged()),
          Long.toString(one.getRejected()),
          Long.toString(one.getDeleted()),
          one.getPutId(),
          one.getReverts(),
          one.getRevertedBy() == 0 ? "" : Long.toString(one.getRevertedBy()),
          edits.getOrDefault(one.getCommit(), ""));
    }
    output.write(console, list, guard.value());
  }

  private static JsonObject json(CommitInfo commit, ListOutput list) {
    JsonObject object = MessageJson.object(commit);
    object.put("time", list.time(commit.getTimeUs()));
    return object;
  }
}
