package org.mesohub.cli.overview;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.option.BboxArgument;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.Formats;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.SearchOption;
import org.mesohub.cli.option.StationOptions;
import org.mesohub.cli.option.UnitsOption;
import org.mesohub.cli.read.OutputOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.format.ByteBuilder;
import org.mesohub.grpc.OverviewCodec;
import org.mesohub.http.wire.overview.OverviewWriter;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.OverviewHeader;
import org.mesohub.proto.v1.OverviewRequest;
import org.mesohub.proto.v1.OverviewResponse;
import org.mesohub.proto.v1.OverviewServiceGrpcClient;
import org.mesohub.proto.v1.Selection;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.State;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the state of each station. */
@Command(
    name = "overview",
    description =
        "Show which stations are ok, late, silent or suspect, with their current values, today's"
            + " extremes and rain, battery and open findings. Those that need attention come first.")
public final class OverviewCommand extends ClientCommand implements RefusesOptions {
  @Mixin StationOptions stations = new StationOptions();
  @Mixin ScopeOption scope = new ScopeOption();
  @Mixin OutputOptions output = new OutputOptions(Formats.TABLES);
  @Mixin SearchOption search = new SearchOption();

  @Mixin
  UnitsOption units = new UnitsOption(UnitsOption.Choice.ANY, "source; metric if stations differ");

  @Option(
      names = "--bbox",
      paramLabel = "W,S,E,N",
      description = "Only stations in this bounding box, in degrees.")
  @Nullable String bbox;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      split = ",",
      description = "Only stations in these states: ok, late, silent, suspect, maintenance.")
  List<String> states = new ArrayList<>();

  @Option(
      names = {"--var", "-v"},
      paramLabel = "NAME",
      split = ",",
      description = "The current values to show (default: temperature, humidity, wind, pressure).")
  List<String> variables = new ArrayList<>();

  @Option(
      names = "--sort",
      paramLabel = "COLUMN",
      description =
          "A column of the csv output; --sort=-today_rain is descending (default: state).")
  String sort = "";

  @Option(names = "--limit", paramLabel = "N", description = "At most this many stations.")
  @Nullable Integer limit;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description =
          "How long to wait for outdated checks (default: 15 for up to 1,000 stations, else 0).")
  @Nullable Integer waitSeconds;

  public OverviewCommand(Console console) {
    super(console);
  }

  @Override
  public Map<String, String> refusedOptions() {
    return Map.of(
        "--headings",
        "an overview always names variables as the dictionary does",
        "--max-copy-age",
        "a copy does not show the present state of a station");
  }

  @Override
  public Integer call() {
    OutputFormat format = output.target.format(console);
    OverviewRequest request = request();
    var notices = new ArrayList<Notice>();
    Overview overview;
    try (NodeClient client = connection.connect(console)) {
      overview = read(client, request, notices);
    }
    output.write(console, () -> 0, out -> write(overview, format, out));
    var lines = new NoticeLines(console, output.quiet);
    lines.sentences(overview.notices());
    lines.print(notices);
    if (!output.quiet) {
      console.message(summary(overview));
    }
    return overview.incomplete().isEmpty() ? ExitCode.OK : ExitCode.PARTIAL;
  }

  private OverviewRequest request() {
    Selection.Builder selection = stations.selection();
    if (bbox != null) {
      selection.setBbox(BboxArgument.parse(bbox));
    }
    OverviewRequest.Builder request =
        OverviewRequest.newBuilder()
            .setSelection(selection)
            .addAllStates(states)
            .setSearch(search.words)
            .addAllVariables(variables)
            .setUnits(units.text())
            .setSort(sort)
            .setScope(scope.value());
    if (limit != null) {
      request.setLimit(count("--limit", limit));
    }
    if (waitSeconds != null) {
      request.setWaitMs((int) Math.min(Integer.MAX_VALUE, 1_000L * count("--wait", waitSeconds)));
    }
    return request.build();
  }

  private static int count(String option, int value) {
    if (value < 0) {
      throw CliException.usage(option + " " + value + ": use 0 or more");
    }
    return value;
  }

  private static Overview read(NodeClient client, OverviewRequest request, List<Notice> notices) {
    OverviewHeader header = OverviewHeader.getDefaultInstance();
    var rows = new ArrayList<List<@Nullable Object>>();
    try (var pages = ResponseReader.open(client, OverviewServiceGrpcClient.List, request)) {
      for (OverviewResponse page = pages.next(); page != null; page = pages.next()) {
        header = page.hasHeader() ? page.getHeader() : header;
        page.getRowsList().forEach(row -> rows.add(OverviewCodec.cells(row)));
      }
    }
    notices.addAll(NoticeCodec.read(header.getRequestNoticesList()));
    return OverviewCodec.read(header, rows);
  }

  private Overview write(Overview overview, OutputFormat format, OutputStream out)
      throws IOException {
    if (format == OutputFormat.table) {
      var table = new OverviewText(overview, !units.text().matches(".*(=|source).*"));
      out.write(table.render(output.target.width(console)).getBytes(StandardCharsets.UTF_8));
      return overview;
    }
    var writer = new OverviewWriter(overview, format.name(), output.guard(), NoticeCodec::json);
    var text = new ByteBuilder(1 << 16);
    for (boolean more = true; more; text.clear()) {
      more = writer.write(text);
      out.write(text.array(), 0, text.size());
    }
    return overview;
  }

  private static String summary(Overview overview) {
    int all = overview.counts().values().stream().mapToInt(Integer::intValue).sum();
    if (all == 0) {
      return "no active station matches; 'mesohub stations' lists all, including retired ones";
    }
    int shown = overview.rows().size();
    return "%s: %s%s"
        .formatted(
            Numbers.count(all, "station"),
            overview.counts().entrySet().stream()
                .filter(count -> count.getKey() != State.MAINTENANCE || count.getValue() > 0)
                .map(count -> Numbers.grouped(count.getValue()) + " " + count.getKey())
                .collect(Collectors.joining(", ")),
            shown < all ? "; " + Numbers.grouped(shown) + " shown" : "");
  }
}
