package org.mesohub.cli.report;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.Internal;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.OutputFile;
import org.mesohub.proto.v1.ReportServiceGrpcClient;
import org.mesohub.proto.v1.WorkbookRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Saves the workbook of daily values that the node makes. */
@Internal
@Command(
    name = "workbook",
    description = "An Excel file with the high, low and rain of each station and local day.")
public final class WorkbookCommand extends ClientCommand {
  @Option(
      names = {"--network", "-n"},
      split = ",",
      paramLabel = "ID",
      description = "All stations of these networks.")
  List<String> networks = new ArrayList<>();

  @Option(
      names = {"--station", "-s"},
      split = ",",
      paramLabel = "ID",
      description = "KSLC, or 1/KSLC with its network.")
  List<String> stations = new ArrayList<>();

  @Option(names = "--from", paramLabel = "DATE", description = "The first day.")
  String from = "";

  @Option(names = "--to", paramLabel = "DATE", description = "The day after the last.")
  String to = "";

  @Option(names = "--units", paramLabel = "UNITS", description = "metric (the default) or english.")
  String units = "";

  @Option(
      names = {"--output", "-o"},
      required = true,
      paramLabel = "PATH",
      description = "The file to write.")
  Path path = Path.of("");

  public WorkbookCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() throws IOException {
    var request = WorkbookRequest.newBuilder().addAllNetworks(networks).addAllStations(stations);
    request.setLocalFrom(from).setLocalTo(to).setUnits(units);
    try (var client = connection.connect(console);
        var file = OutputFile.create(path);
        var parts =
            ResponseReader.open(client, ReportServiceGrpcClient.Workbook, request.build())) {
      for (var part = parts.next(); part != null; part = parts.next()) {
        part.getData().writeTo(file.stream());
        new NoticeLines(console, false).received(part.getTypedNoticesList());
      }
      file.commit();
    }
    return ExitCode.OK;
  }
}
