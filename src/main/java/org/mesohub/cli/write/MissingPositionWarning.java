package org.mesohub.cli.write;

import java.util.LongSummaryStatistics;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StationsRequest;

/**
 * The warning after a put of rows without coordinates. Its counts cover all stored rows, whichever
 * put they came with.
 */
record MissingPositionWarning(long stations, long rows) {
  static final MissingPositionWarning NONE = new MissingPositionWarning(0, 0);

  /** Asks the node. A note only: without an answer none. */
  static MissingPositionWarning of(NodeClient client) {
    var request = StationsRequest.newBuilder().setUnplaced(true).setScope(Scope.SCOPE_LOCAL);
    var rows = new LongSummaryStatistics();
    try {
      client.forEach(
          ObservationServiceGrpcClient.Stations,
          request.build(),
          page -> page.getStationsList().forEach(station -> rows.accept(station.getRows())));
    } catch (CallException e) {
      return NONE;
    }
    return new MissingPositionWarning(rows.getCount(), rows.getSum());
  }

  /**
   * @param put rows just put that do not tell where they are
   */
  void tell(Console console, long put) {
    if (stations > 0) {
      console.message(text(put));
    }
  }

  private String text(long put) {
    return "%s put without a position; the store has no coordinates for %s (%s): excluded from maps and --bbox until a station list with %s is put; see mesohub stations --unplaced"
        .formatted(
            Numbers.count(put, "row"),
            Numbers.count(stations, "station"),
            Numbers.count(rows, "row"),
            stations == 1 ? "it" : "them");
  }
}
