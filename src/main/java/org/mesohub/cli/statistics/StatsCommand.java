package org.mesohub.cli.statistics;

import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.option.ExplainOption;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.read.ReadNotices;
import org.mesohub.cli.read.ReadOptions;
import org.mesohub.cli.read.ResultContents;
import org.mesohub.cli.read.ResultFormat;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.format.ByteBuilder;
import org.mesohub.grpc.StatisticsCodec;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.StatsHeader;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatsResponse;
import org.mesohub.query.derived.Derived;
import org.mesohub.statistics.StatisticsRow;
import org.mesohub.web.statistics.StatisticsFormats;
import org.mesohub.web.statistics.StatisticsTable;
import org.mesohub.web.table.TableWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Reads statistics. */
@Command(
    name = "stats",
    description =
        "Statistics of each station by period: extremes, means, rain totals, degree days, wind, normals.")
public final class StatsCommand implements Callable<Integer>, RefusesOptions {
  private static final String NO_PERIOD =
      "no period has enough values, or periods are shorter than the reported amounts; try a longer"
          + " --every, a lower --min-coverage or --qc keep";

  private final Console console;

  @Mixin StatsOptions options = new StatsOptions();
  @Mixin ReadOptions read = new ReadOptions();
  @Mixin ExplainOption explain = new ExplainOption();

  public StatsCommand(Console console) {
    this.console = console;
  }

  @Override
  public Map<String, String> refusedOptions() {
    return Map.of("--headings", "statistics always name variables as the dictionary does");
  }

  @Override
  public Integer call() {
    if (read.filter.variables.isEmpty()) {
      throw CliException.usage("--var is required, as in --var air_temperature,precipitation,wind");
    }
    QueryRequest rows =
        read.queryOfAllTimes()
            .setUnits(read.filter.units(""))
            .setQuality(read.filter.summaryQuality(Quality.QUALITY_REMOVE))
            .build();
    StatsRequest request = options.request(rows, read.filter.keys);
    ResultFormat format = read.output.summaryFormat(console);
    var contents = new ResultContents(rows);
    QueryRequest tested = withImpliedDerive(rows);
    try (NodeClient client = read.connect(console, tested);
        var messages = ResponseReader.open(client, ObservationServiceGrpcClient.Stats, request)) {
      QueryEnd end =
          read.output.write(console, contents::rows, out -> write(messages, format, contents, out));
      explain.print(console, messages.serverTiming());
      return notices(client, tested).print(end, contents, NO_PERIOD);
    }
  }

  /** Statistics derive what no instrument measures even without {@code --derive}. */
  private static QueryRequest withImpliedDerive(QueryRequest rows) {
    boolean implied =
        rows.getSelection().getWhereList().stream()
            .flatMap(condition -> Derived.named(condition.getVariable()).stream())
            .anyMatch(derived -> !derived.isMeasured());
    return implied ? rows.toBuilder().setDerive(true).build() : rows;
  }

  /** Notices take the range in UTC where each station has its own zone. */
  private ReadNotices notices(NodeClient client, QueryRequest rows) {
    SelectionOptions keys = read.filter.keys;
    ZoneId zone = ZoneOffset.UTC;
    QueryRequest.Builder ranged = rows.toBuilder();
    try {
      zone = keys.zone();
    } catch (CliException perStation) {
      // The node has accepted the zone.
    }
    long now = SelectionOptions.nowMicros();
    ranged
        .getSelectionBuilder()
        .setFromUs(bound(keys.from, TimeRange.TIME_MIN_MICROS, zone, now))
        .setToUs(bound(keys.to, TimeRange.TIME_END_MICROS, zone, now));
    return new ReadNotices(console, client, ranged.build(), zone, read.output.quiet);
  }

  private static long bound(@Nullable String text, long unbounded, ZoneId zone, long nowMicros) {
    return text == null || text.isEmpty()
        ? unbounded
        : TimeArgument.bound("time", text, zone, nowMicros);
  }

  private QueryEnd write(
      ResponseReader<StatsResponse> messages,
      ResultFormat format,
      ResultContents contents,
      OutputStream out)
      throws IOException {
    StatsHeader header = next(messages).getHeader();
    ReadOptions.requireCommit(read.filter.asOf(), header.getAsOfCommit());
    var table =
        new StatisticsTable(
            header.getColumnsList().stream()
                .map(column -> new StatisticsTable.Heading(column.getName(), column.getIsTime()))
                .toList());
    TableWriter writer =
        format == ResultFormat.table
            ? new TerminalTable(table.columns())
            : StatisticsFormats.writer(format.name(), table.columns(), read.output.guard());
    var text = new ByteBuilder(1 << 16);
    writer.head(text);
    StatsResponse message = next(messages);
    for (; !message.hasEnd(); message = next(messages)) {
      List<StatisticsRow> rows =
          message.getRows().getRowsList().stream().map(StatisticsCodec::read).toList();
      writer.rows(table.rows(rows), text);
      out.write(text.array(), 0, text.size());
      text.clear();
      rows.forEach(row -> contents.add(row.station(), row.variable()));
    }
    writer.tail(text, Map.of());
    out.write(text.array(), 0, text.size());
    messages.next(); // the status; closing before it would cancel the call
    if (header.getRemovedValues() > 0 && !read.output.quiet) {
      console.message(
          (read.filter.summaryQuality(Quality.QUALITY_REMOVE) == Quality.QUALITY_KEEP
                  ? "flags removed %d bad %s; --raw ignores flags and adjustments"
                  : "quality checks removed %d %s; --qc keep leaves all values in, except those flagged as bad")
              .formatted(
                  header.getRemovedValues(), header.getRemovedValues() == 1 ? "value" : "values"));
    }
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
