package org.mesohub.cli.read;

import java.time.ZoneId;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.format.ControlCodes;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.storage.catalog.EditCodec;

/**
 * Prints the notices of a finished read on standard error, for every command that reads rows.
 *
 * @param request the rows that the result is made of
 * @param zone of the times in notices
 */
public record ReadNotices(
    Console console, NodeClient client, QueryRequest request, ZoneId zone, boolean quiet) {
  /**
   * Prints the licences, the reasons for what is missing, and the outcomes of peers.
   *
   * @param unexplained why a result may be empty although rows match; empty if it cannot be
   * @return the exit code
   */
  public int print(QueryEnd end, ResultContents contents, String unexplained) {
    if (contents.hidesAdjustments) {
      console.message(
          "some values are adjusted, which this format cannot mark; --raw returns the originals, as needed for a file that is put again");
    }
    if (request.getRaw() && contents.hasCounter && contents.rows() > 1) {
      warnOfJoins();
    }
    contents.losses.forEach(console::message);
    var lines = new NoticeLines(console, quiet);
    lines.print(contents.unadjustable.notices());
    lines.removedValues(end.getRemovedValues(), request.getQuality());
    lines.sentences(contents.sentences);
    lines.received(end.getTypedNoticesList());
    if (!quiet) {
      if (contents.isTable || console.errTerminal()) {
        contents.split.hint().ifPresent(console::message);
      }
      LicenceNotes.lines(end).forEach(console::message);
      // What a failed peer would have contributed is unknown.
      if (!PeerOutcomeText.isIncomplete(end.getPeersList())) {
        lines.print(contents.explain(client, request, zone, unexplained));
      }
    }
    return PeerOutcomeText.tell(console, end.getPeersList(), quiet);
  }

  private void warnOfJoins() {
    var renames =
        ListEditsRequest.newBuilder()
            .addKinds("rename")
            // A listing of renames alone also scans the rows for unmarked joins.
            .addKinds("withdraw")
            .setScope(request.getScope())
            .addAllStations(request.getSelection().getStationsList())
            .addAllNetworks(request.getSelection().getNetworksList());
    try {
      for (StationEdit listed : StationCalls.list(client, renames.build())) {
        Edit edit = EditCodec.read(listed);
        if (edit.change() instanceof Change.Rename rename && rename.join() != null) {
          console.message(
              ControlCodes.inLine(
                  "%s was joined with %s, and these rows do not show where a counter changes gauges; to copy them with the right totals, put each gauge's rows under its own id, and join those"
                      .formatted(edit.station(), rename.id())));
          return;
        }
      }
    } catch (CallException e) {
      // The rows are complete, and a hint must not change the exit code.
    }
  }
}
