package org.mesohub.cli.read;

import java.time.ZoneOffset;
import java.util.Map;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.RangeOptions;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.option.StationOptions;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.DayInfo;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.DaysResponse;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists days. */
@Command(name = "days", description = "List UTC days with rows.")
public final class DaysCommand extends ClientCommand implements RefusesOptions {
  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin OutputOption output = new OutputOption();
  @Mixin StaleOption stale = new StaleOption();
  @Mixin ScopeOption scope = new ScopeOption();
  @Mixin RangeOptions range = new RangeOptions();
  @Mixin StationOptions selected = new StationOptions();

  public DaysCommand(Console console) {
    super(console);
  }

  @Override
  public Map<String, String> refusedOptions() {
    return Map.of(
        "--zone",
        "rows are stored by UTC day; 'mesohub stats --stat count' counts the values of local days");
  }

  @Override
  public Integer call() {
    var request =
        DaysRequest.newBuilder().setMaxStalenessMs(stale.millis()).setScope(scope.value());
    var rows = QueryRequest.newBuilder().setMaxStalenessMs(stale.millis()).setScope(scope.value());
    rows.setSelection(selected.selection()).setQuality(Quality.QUALITY_KEEP);
    range
        .bounds()
        .ifPresent(bounds -> {
          RangeCodec.write(bounds, request);
          RangeCodec.write(wholeDays(bounds), rows.getSelectionBuilder());
        });
    var listing = new ListOutput(output.format(console), "day,rows:number,version:number,networks");
    try (NodeClient client = connection.connect(console)) {
      var contents = new ResultContents(rows.build());
      DaysResponse days = list(client, request.build());
      if (!selected.isEmpty()) {
        days = SelectedDays.read(client, rows.build(), days, contents);
      }
      days.getDaysList().forEach(day -> add(listing, day));
      output.write(console, listing, guard.value());
      if ((listing.isEmpty() || !selected.isEmpty())
          && !PeerOutcomeText.isIncomplete(days.getPeersList())) {
        new NoticeLines(console, false)
            .print(contents.explain(client, rows.build(), ZoneOffset.UTC, ""));
      }
      return PeerOutcomeText.tell(console, days.getPeersList(), true);
    }
  }

  /** A day that the range touches is listed with all its rows. */
  private static TimeRange wholeDays(TimeRange range) {
    return range.isEmpty()
        ? range
        : new TimeRange(range.firstDay().startMicros(), range.lastDay().endMicros());
  }

  private static DaysResponse list(NodeClient client, DaysRequest request) {
    var all = DaysResponse.newBuilder();
    client.forEach(
        ObservationServiceGrpcClient.Days,
        request,
        some -> all.addAllDays(some.getDaysList()).clearPeers().addAllPeers(some.getPeersList()));
    return all.build();
  }

  private static void add(ListOutput listing, DayInfo day) {
    String networks =
        listing.isTable()
            ? Integer.toString(day.getNetworksCount())
            : String.join(" ", day.getNetworksList());
    listing.row(
        day.getDay(), Long.toString(day.getRows()), Long.toString(day.getVersion()), networks);
  }
}
