package org.mesohub.cli.read;

import java.io.IOException;
import java.time.ZoneId;
import java.util.concurrent.Callable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.option.ExplainOption;
import org.mesohub.cli.option.ReadDefaults;
import org.mesohub.format.RowStyle;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Reads the latest row of each station. */
@Command(
    name = "latest",
    description =
        "Show the latest row of each station. Conditions apply before the latest row is selected.")
public final class LatestCommand implements Callable<Integer> {
  private final Console console;

  @Mixin ReadOptions read = new ReadOptions(ReadDefaults.ROWS);
  @Mixin ExplainOption explain = new ExplainOption();

  public LatestCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    ZoneId zone = read.zone(console);
    QueryRequest query = read.query(zone).build();
    OutputOptions output = read.output;
    OutputFormat format = output.target.format(console);
    RowStyle style = output.style(format, zone, query.getQuality());
    var contents = new ResultContents(query);
    try (NodeClient client = read.connect(console, query)) {
      var stations = StationTimelines.of(format, client, query);
      QueryEnd end =
          output.write(
              console,
              contents::rows,
              out ->
                  write(
                      client,
                      query,
                      new ResultWriter(
                          format,
                          output.guard(),
                          style,
                          output.target.width(console),
                          false,
                          contents,
                          stations,
                          out)));
      return new ReadNotices(console, client, query, style.zone(), output.quiet)
          .print(end, contents, "");
    }
  }

  private QueryEnd write(NodeClient client, QueryRequest query, ResultWriter writer)
      throws IOException {
    var request =
        LatestRequest.newBuilder()
            .setSelection(query.getSelection())
            .addAllVariables(query.getVariablesList())
            .setUnits(query.getUnits())
            .setQuality(query.getQuality())
            .setDerive(query.getDerive())
            .setRaw(query.getRaw())
            .setMaxStalenessMs(query.getMaxStalenessMs())
            .setAsOfCommit(query.getAsOfCommit())
            .setScope(query.getScope())
            .build();
    try (var answer =
        QueryResultReader.open(client, ObservationServiceGrpcClient.Latest, request)) {

      writer.write(answer);
      explain.print(console, answer.serverTiming());
      return answer.end();
    }
  }
}
