package org.mesohub.cli.read;

import java.time.ZoneOffset;
import java.util.List;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.RangeOptions;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.terminal.ListFormat;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.DayInfo;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.DaysResponse;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.QueryRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists days. */
@Command(name = "days", description = "List UTC days with rows.")
public final class DaysCommand extends ClientCommand {
  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin ListFormat format = new ListFormat();
  @Mixin StaleOption stale = new StaleOption();
  @Mixin ScopeOption scope = new ScopeOption();
  @Mixin RangeOptions range = new RangeOptions();

  public DaysCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    TimeRange bounds = range.bounds();
    var request = DaysRequest.newBuilder();
    request.setFromUs(bounds.fromMicros()).setToUs(bounds.toMicros());
    var listing = new ListOutput(format.value(console), "day,rows:number,version:number,networks");
    try (NodeClient client = connection.connect(console);
        var answer =
            ResponseReader.open(
                client,
                ObservationServiceGrpcClient.Days,
                request.setMaxStalenessMs(stale.millis()).setScope(scope.value()).build())) {
      List<PeerOutcome> peers = List.of();
      for (DaysResponse some = answer.next(); some != null; some = answer.next()) {
        some.getDaysList().forEach(day -> add(listing, day));
        peers = some.getPeersList();
      }
      listing.print(console, guard.value());
      if (listing.isEmpty() && !PeerOutcomeText.isIncomplete(peers)) {
        var rows =
            QueryRequest.newBuilder().setMaxStalenessMs(stale.millis()).setScope(scope.value());
        rows.getSelectionBuilder().setFromUs(request.getFromUs()).setToUs(request.getToUs());
        new NoticeLines(console, false)
            .print(
                new ResultContents(rows.build()).explain(client, rows.build(), ZoneOffset.UTC, ""));
      }
      return PeerOutcomeText.tell(console, peers, true);
    }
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
