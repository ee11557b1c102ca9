package org.mesohub.cli.statistics;

import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.option.ExplainOption;
import org.mesohub.cli.option.ReadDefaults;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.read.ReadNotices;
import org.mesohub.cli.read.ReadOptions;
import org.mesohub.cli.read.ResultContents;
import org.mesohub.format.ByteBuilder;
import org.mesohub.grpc.StatisticsCodec;
import org.mesohub.http.wire.statistics.StatisticsFormats;
import org.mesohub.http.wire.statistics.StatisticsTable;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.StatsHeader;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatsResponse;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.statistics.OverStations;
import org.mesohub.weather.statistics.StatisticsOption;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.index.IndexColumn;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options and the call that {@code stats} and {@code indices} share. */
final class StatsRead {
  private final Console console;

  @Mixin ReadOptions read;
  @Mixin ExplainOption explain = new ExplainOption();

  /** The flags of the declared options. The node validates their values. */
  @Mixin CommandSpec flags = CommandSpec.create();

  private final List<StatisticsOption> declared;

  StatsRead(Console console, boolean ofIndices) {
    this.console = console;
    this.read = new ReadOptions(ofIndices ? ReadDefaults.INDICES : ReadDefaults.STATS);
    this.declared =
        StatisticsOption.of(ofIndices).stream().filter(one -> !one.declared().common()).toList();
    for (StatisticsOption option : declared) {
      flags.addOption(
          OptionSpec.builder("--" + option.name(), option.declared().aliases())
              .type(option.field().getType())
              .auxiliaryTypes(option.type())
              .splitRegex(option.isList() ? "," : "")
              .paramLabel(option.declared().label())
              .description(option.help(ofIndices))
              .build());
    }
  }

  private QueryRequest rows() {
    read.resolveAsOf(console);
    return read.queryOfAllTimes().setUnits(read.filter.units.text()).build();
  }

  /** The node resolves the range in each station's zone. */
  StatsRequest request() {
    QueryRequest rows = rows();
    SelectionOptions keys = read.filter.keys;
    var options = new StatisticsOptions();
    for (StatisticsOption option : declared) {
      Object value = flags.findOption(option.name()).getValue();
      if (value != null) {
        option.set(options, value);
      }
    }
    return StatisticsCodec.request(options)
        .setSelection(rows.getSelection())
        .addAllVariables(rows.getVariablesList())
        .setUnits(rows.getUnits())
        .setQuality(rows.getQuality())
        .setDerive(rows.getDerive())
        .setRaw(rows.getRaw())
        .setMaxStalenessMs(rows.getMaxStalenessMs())
        .setAsOfCommit(rows.getAsOfCommit())
        .setScope(rows.getScope())
        .setZone(keys.zone.text())
        .setLocalFrom(Objects.requireNonNullElse(keys.from, ""))
        .setLocalTo(Objects.requireNonNullElse(keys.to, ""))
        .build();
  }

  /**
   * Writes the result, and returns the exit code.
   *
   * @param unexplained why the result may be empty although rows match
   */
  int run(StatsRequest request, String unexplained) {
    OutputFormat format = read.output.target.format(console);
    var contents = new ResultContents(rows());
    QueryRequest tested = withImpliedDerive(rows());
    try (NodeClient client = read.connect(console, tested);
        var messages = ResponseReader.open(client, ObservationServiceGrpcClient.Stats, request)) {
      QueryEnd end =
          read.output.write(console, contents::rows, out -> write(messages, format, contents, out));
      explain.print(console, messages.serverTiming());
      // Pooled rows do not name the stations that have contributed.
      QueryRequest named =
          OverStations.isRequested(request.getBy()) && contents.rows() > 0
              ? tested.toBuilder().clearSelection().build()
              : tested;
      return notices(client, named).print(end, contents, unexplained);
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
    ZoneId zone = keys.zone.needsStations() ? ZoneOffset.UTC : keys.zone.fixed();
    QueryRequest.Builder ranged = rows.toBuilder();
    long now = SelectionOptions.nowMicros();
    var range =
        new TimeRange(
            bound(keys.from, TimeRange.TIME_MIN_MICROS, zone, now),
            bound(keys.to, TimeRange.TIME_END_MICROS, zone, now));
    RangeCodec.write(range, ranged.getSelectionBuilder());
    return new ReadNotices(console, client, ranged.build(), zone, read.output.quiet);
  }

  private static long bound(@Nullable String text, long unbounded, ZoneId zone, long nowMicros) {
    return text == null || text.isEmpty()
        ? unbounded
        : TimeArgument.bound("time", text, zone, nowMicros);
  }

  private QueryEnd write(
      ResponseReader<StatsResponse> messages,
      OutputFormat format,
      ResultContents contents,
      OutputStream out)
      throws IOException {
    StatsHeader header = next(messages).getHeader();

    List<IndexColumn> indices = StatisticsCodec.indexColumns(header);
    var table =
        !indices.isEmpty()
            ? StatisticsTable.ofIndices(indices)
            : new StatisticsTable(
                header.getColumnsList().stream()
                    .map(
                        column -> new StatisticsTable.Heading(column.getName(), column.getIsTime()))
                    .toList());
    TableWriter writer =
        format == OutputFormat.table
            ? new TerminalTable(table.columns(), indices, read.output.target.width(console))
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
    contents.sentences.addAll(header.getNoticesList());
    return message.getEnd().toBuilder().setRemovedValues(header.getRemovedValues()).build();
  }

  private static StatsResponse next(ResponseReader<StatsResponse> messages) {
    StatsResponse message = messages.next();
    if (message == null) {
      throw CallException.lost("the response ended before its last message; try again");
    }
    return message;
  }
}
