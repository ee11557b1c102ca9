package org.mesohub.cli.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.option.AsOfOption;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.Formats;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.option.UnitsOption;
import org.mesohub.cli.option.ZoneOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.grpc.ReportCodec;
import org.mesohub.http.wire.report.ReportHtml;
import org.mesohub.http.wire.report.ReportXlsx;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.ReportResponse;
import org.mesohub.proto.v1.ReportServiceGrpcClient;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.report.ReportJson;
import org.mesohub.weather.report.ReportRequest;
import org.mesohub.weather.statistics.StationZones;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes the climate report of a station. */
@Command(
    name = "report",
    description =
        "A printable climate summary of one station for a month or a year: daily values, totals, departures, records, coverage and flags.")
public final class ReportCommand extends ClientCommand {
  @Option(
      names = {"--station", "-s"},
      paramLabel = "ID",
      description = "KSLC, or 1/KSLC with its network.")
  String station = "";

  @Option(
      names = {"--network", "-n"},
      paramLabel = "ID",
      description = "The station's network.")
  String network = "";

  @Option(
      names = "--month",
      paramLabel = "MONTH",
      description = "2024-05, or last (the default) for the last complete month.")
  String month = "";

  @Option(
      names = "--year",
      paramLabel = "YEAR",
      description = "2024, or last; with a row for each month.")
  String year = "";

  @Option(
      names = "--day-starts",
      paramLabel = "HH:MM",
      description = "Local time at which a day begins (default: 00:00).")
  String dayStarts = "";

  @Option(
      names = "--base-period",
      paramLabel = "YEARS",
      description = "Years of the normals (default: 1991-2020).")
  String basePeriod = "";

  @Option(
      names = "--max-missing",
      paramLabel = "MONTH,YEAR",
      description = "Days that a month and a year may lack (default: 3,15).")
  String maxMissing = "";

  @Mixin UnitsOption units = new UnitsOption(UnitsOption.Choice.SYSTEM, "metric");
  @Mixin ZoneOption zone = new ZoneOption(ZoneOption.Use.EACH, StationZones.OWN);
  @Mixin OutputOption output = new OutputOption(Formats.REPORT);
  @Mixin AsOfOption past = new AsOfOption();
  @Mixin StaleOption stale = new StaleOption();
  @Mixin ScopeOption scope = new ScopeOption();

  public ReportCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() throws IOException {
    OutputFormat chosen = output.format(console);
    ReportRequest request = request();
    var response = ReportResponse.newBuilder();
    int exitCode;
    try (NodeClient client = connection.connect(console)) {
      read(client, request, response);
    } catch (CallException e) {
      throw explained(e);
    } finally {
      exitCode = PeerOutcomeText.tell(console, response.getPeersList(), true);
    }
    if (!response.hasReport()) {
      throw CallException.lost("the response ended before its last message; try again");
    }
    Report report = ReportCodec.read(response.getReport());
    past.requireApplied(report.commit() != 0, "a report");
    output.write(
        console,
        switch (chosen) {
          case html -> ReportHtml.of(report);
          case xlsx -> ReportXlsx.of(report);
          case json -> ReportJson.of(report);
          default -> text(report, output.width(console)).getBytes(StandardCharsets.UTF_8);
        });
    if (!output.isTerminal(console)) {
      var lines = new NoticeLines(console, false);
      lines.sentences(report.warnings());
      lines.received(response.getTypedNoticesList());
    }
    return exitCode;
  }

  private ReportRequest request() {
    try {
      var request =
          new ReportRequest(
              ReportRequest.inNetwork(station, network),
              month,
              year,
              units.text(),
              zone.text(),
              dayStarts,
              basePeriod,
              maxMissing,
              0,
              SelectionOptions.nowMicros());
      request.validate();
      return request;
    } catch (InvalidQueryException e) {
      throw CliException.usage("--" + e.getMessage());
    }
  }

  private void read(NodeClient client, ReportRequest request, ReportResponse.Builder response) {
    try (var messages =
        ResponseReader.open(client, ReportServiceGrpcClient.Report, message(request))) {
      for (ReportResponse next = messages.next(); next != null; next = messages.next()) {
        response.mergeFrom(next);
      }
    }
  }

  private org.mesohub.proto.v1.ReportRequest message(ReportRequest request) {
    return org.mesohub.proto.v1.ReportRequest.newBuilder()
        .setStation(request.station())
        .setMonth(month)
        .setYear(year)
        .setUnits(request.units())
        .setZone(request.zone())
        .setDayStarts(dayStarts)
        .setBasePeriod(basePeriod)
        .setMaxMissing(maxMissing)
        .setAsOf(past.text())
        .setScope(scope.value())
        .setMaxStalenessMs(stale.millis())
        .build();
  }

  private static RuntimeException explained(CallException e) {

    Notice notice = e.notice();
    boolean namesOption = notice != null && !notice.field().isEmpty();
    return namesOption ? new CliException(e.exitCodeOfRead(), "--" + e.getMessage()) : e;
  }

  private static String text(Report report, int width) {
    var heading = new TextTable(false);
    Stream.concat(report.heading().stream(), report.warnings().stream()).forEach(heading::row);
    var text = new StringBuilder(heading.render());
    report.tables().forEach(table -> text.append('\n').append(text(table, width)));
    var notes = new TextTable(false);
    report.notes().forEach(note -> notes.row(note.topic(), note.text()));
    return text.append('\n').append(notes.render()).toString();
  }

  /**
   * Cells are aligned to the right, and the title of a group may reach over all its columns. The
   * groups that do not fit in a line continue below, after the first group again.
   */
  private static String text(Report.Table table, int lineWidth) {
    int count = table.headings().size();
    int[] widths = new int[count];
    List<List<String>> rows =
        Stream.concat(
                Stream.of(table.headings().stream().map(Report.Heading::name).toList()),
                table.rows().stream().map(row -> row.stream().map(Report.Cell::text).toList()))
            .toList();
    for (List<String> row : rows) {
      Arrays.setAll(widths, at -> Math.max(widths[at], row.get(at).length() + 2));
    }
    var parts = new ArrayList<List<Integer>>();
    int used = 0;
    for (int first : table.groups()) {
      int width = groupWidth(table, first, widths);
      widths[first] += Math.max(0, table.headings().get(first).group().length() + 2 - width);
      width = groupWidth(table, first, widths);
      if (parts.isEmpty() || (used + width > lineWidth && parts.getLast().size() > 1)) {
        parts.add(new ArrayList<>(List.of(0)));
        used = groupWidth(table, 0, widths);
      }
      if (first > 0) {
        parts.getLast().add(first);
        used += width;
      }
    }
    return parts.stream()
        .map(groups -> lines(table, groups, rows, widths))
        .collect(Collectors.joining("\n", table.title() + "\n", ""));
  }

  private static int groupWidth(Report.Table table, int first, int[] widths) {
    return Arrays.stream(widths, first, first + table.span(first)).sum();
  }

  /**
   * @param groups the first column of each
   */
  private static String lines(
      Report.Table table, List<Integer> groups, List<List<String>> rows, int[] widths) {
    var text = new StringBuilder();
    if (table.groups().size() > 1) {
      for (int first : groups) {
        String title = table.headings().get(first).group();
        text.append(" ".repeat(groupWidth(table, first, widths) - title.length())).append(title);
      }
      text.append('\n');
    }
    for (List<String> row : rows) {
      var line = new StringBuilder();
      for (int first : groups) {
        for (int at = first; at < first + table.span(first); at++) {
          String padding = " ".repeat(widths[at] - row.get(at).length());
          line.append(at == 0 ? row.get(at) + padding : padding + row.get(at));
        }
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }
}
