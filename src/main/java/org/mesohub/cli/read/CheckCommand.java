package org.mesohub.cli.read;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.ReadDefaults;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.format.RowStyle;
import org.mesohub.grpc.CheckCodec;
import org.mesohub.http.wire.statistics.CheckTable;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.proto.v1.CheckRequest;
import org.mesohub.proto.v1.CheckResponse;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.query.question.CheckQuery;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Finding;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists values that fail a quality check, and can flag them. */
@Command(
    name = "check",
    description =
        "Find faulty sensors: stuck, jumping or inconsistent values, and those that disagree with"
            + " the station's history or its neighbours. Reads every selected row, so limit the"
            + " time range.")
public final class CheckCommand implements Callable<Integer>, RefusesOptions {
  private final Console console;

  @Mixin ReadOptions read = new ReadOptions(ReadDefaults.CHECK);

  @Option(
      names = "--unchecked",
      description = "List what could not be checked, and why, instead of the findings.")
  boolean unchecked;

  enum RowKind {
    event,
    span
  }

  @Option(
      names = "--by",
      paramLabel = "ROW",
      description =
          "event: a row for each fault (the default of a table). span: a row for each variable and check (the default of other formats).")
  @Nullable RowKind by;

  @Option(names = "--flag", description = "Store the findings as flags, which can be withdrawn.")
  boolean flag;

  @Option(
      names = "--as",
      paramLabel = "GRADE",
      description =
          "With --flag: bad (the default) or suspect. Values that are only rare are always suspect.")
  @Nullable String grade;

  @Option(names = "--dry-run", description = "With --flag: count the flags without storing them.")
  boolean dryRun;

  public CheckCommand(Console console) {
    this.console = console;
  }

  @Override
  public Map<String, String> refusedOptions() {
    return Map.of(
        "--where", "the checks compare consecutive rows, and a condition would remove some",
        "--derive", "the checks test sensors, not computed values");
  }

  @Override
  public Integer call() {
    requireChecks();
    Grade flagged = grade();
    ZoneId zone = read.zone(console);
    QueryRequest query = read.query(zone).build();
    OutputOptions output = read.output;
    OutputFormat format = output.target.format(console);
    RowStyle style = output.style(format, zone);
    try (NodeClient client = read.connect(console, query)) {
      CheckResponse result = StationCalls.check(client, request(query, style));
      List<Event> events = result.getEventsList().stream().map(CheckCodec::read).toList();
      CheckTable table =
          unchecked
              ? CheckTable.ofUnchecked(
                  result.getUncheckedList().stream().map(CheckCodec::read).toList(), style)
              : table(events, format, style);
      var listing = new ListOutput(format, table.heading());
      table.rows().forEach(listing::row);
      output.target.write(
          console,
          listing.renderLikeStatistics(style, output.guard(), output.target.width(console)));
      QueryEnd end = result.getEnd();
      var lines = new NoticeLines(console, output.quiet);
      lines.sentences(result.getWarningsList());
      lines.received(end.getTypedNoticesList());
      if (!output.quiet) {
        lines.sentences(end.getNoticesList());
        summarize(end);
      }
      if (flag && PeerOutcomeText.isIncomplete(end.getPeersList())) {
        console.message("nothing flagged: a peer failed; try again, or add --scope local");
      } else if (flag) {
        var findings = events.stream().flatMap(one -> one.findings().stream());
        new FindingFlags(console, client, flagged, dryRun)
            .store(findings.sorted(Finding.ORDER).toList());
      }
      result.getFailuresList().forEach(line -> console.message("INCOMPLETE: " + line));
      int code = PeerOutcomeText.tell(console, end.getPeersList(), output.quiet);
      return result.getFailuresCount() == 0 ? code : ExitCode.PARTIAL;
    } catch (CallException e) {
      throw e.isTooLarge() ? CliException.usage(String.valueOf(e.getMessage())) : e;
    }
  }

  private CheckRequest request(QueryRequest query, RowStyle style) {
    return CheckRequest.newBuilder()
        .setSelection(query.getSelection())
        .addAllVariables(query.getVariablesList())
        .setUnits(query.getUnits())
        .setAsOfCommit(query.getAsOfCommit())
        .setMaxStalenessMs(query.getMaxStalenessMs())
        .setScope(query.getScope())
        .setQuality(query.getQuality())
        .setRaw(query.getRaw())
        .setZone(style.zone().getId())
        .setUnchecked(unchecked)
        .build();
  }

  private CheckTable table(List<Event> events, OutputFormat format, RowStyle style) {
    if (format == OutputFormat.table && by != RowKind.span) {
      var rows =
          events.stream().map(one -> new String[] {one.cause().station().toString(), one.text()});
      return new CheckTable("station,finding", rows.toList());
    }
    return by == RowKind.event
        ? CheckTable.ofEvents(events, style)
        : CheckTable.ofSpans(events, style);
  }

  private void summarize(QueryEnd end) {
    if (!unchecked
        && NoticeCodec.read(end.getTypedNoticesList()).stream()
            .anyMatch(one -> one.code() == ReadCode.NOT_CHECKED)) {
      console.message("--unchecked lists what was not checked");
    }
    LicenceNotes.lines(end).forEach(console::message);
  }

  private Grade grade() {
    if (!flag && (grade != null || dryRun)) {
      throw CliException.usage((dryRun ? "--dry-run" : "--as") + " applies to --flag; add it");
    }
    if (flag && (read.filter.raw || read.filter.asOf() != 0)) {
      throw CliException.usage(
          "--flag must judge the values as they are now; remove --raw and --as-of");
    }
    return switch (grade == null ? "bad" : grade) {
      case "bad" -> Grade.BAD;
      case "suspect" -> Grade.SUSPECT;
      default -> throw CliException.usage("--as " + grade + ": use bad or suspect");
    };
  }

  private void requireChecks() {
    try {
      CheckQuery.variables(read.filter.variables());
    } catch (InvalidQueryException e) {
      throw CliException.usage("--" + e.getMessage());
    }
  }
}
