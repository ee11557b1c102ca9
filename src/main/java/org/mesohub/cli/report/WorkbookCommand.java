package org.mesohub.cli.report;

import java.io.IOException;
import java.io.OutputStream;
import org.mesohub.Internal;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.option.AsOfOption;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.Formats;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.option.StationOptions;
import org.mesohub.cli.option.UnitsOption;
import org.mesohub.cli.option.ZoneOption;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.proto.v1.ReportServiceGrpcClient;
import org.mesohub.proto.v1.WorkbookRequest;
import org.mesohub.weather.statistics.StationZones;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Saves the workbook of daily values that the node makes. */
@Internal
@Command(
    name = "workbook",
    description = "An Excel file with the high, low and rain of each station and local day.")
public final class WorkbookCommand extends ClientCommand {
  @Mixin StationOptions selected = new StationOptions();
  @Mixin UnitsOption units = new UnitsOption(UnitsOption.Choice.SYSTEM, "metric");
  @Mixin ZoneOption zone = new ZoneOption(ZoneOption.Use.EACH, StationZones.OWN);
  @Mixin OutputOption output = new OutputOption(Formats.WORKBOOK);
  @Mixin ScopeOption scope = new ScopeOption();
  @Mixin AsOfOption past = new AsOfOption();
  @Mixin StaleOption stale = new StaleOption();

  @Option(
      names = "--from",
      paramLabel = "DATE",
      description = "The first day, such as 2024-05 or yesterday.")
  String from = "";

  @Option(names = "--to", paramLabel = "DATE", description = "The day after the last.")
  String to = "";

  public WorkbookCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    var unused = output.format(console);
    WorkbookRequest request =
        WorkbookRequest.newBuilder()
            .addAllNetworks(selected.networks)
            .addAllStations(selected.selection().getStationsList())
            .addAllGroups(selected.groups)
            .setLocalFrom(from)
            .setLocalTo(to)
            .setUnits(units.text())
            .setZone(zone.text())
            .setAsOf(past.text())
            .setScope(scope.value())
            .setMaxStalenessMs(stale.millis())
            .build();
    return output.write(console, out -> copy(request, out));
  }

  private int copy(WorkbookRequest request, OutputStream out) throws IOException {

    try (var client = connection.connect(console);
        var parts = ResponseReader.open(client, ReportServiceGrpcClient.Workbook, request)) {
      for (var part = parts.next(); part != null; part = parts.next()) {

        past.requireApplied(part.getAppliesAsOf(), "a workbook");
        part.getData().writeTo(out);
        new NoticeLines(console, false).received(part.getTypedNoticesList());
      }
    }
    return ExitCode.OK;
  }
}
