package org.mesohub.cli.read;

import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.Timestamps;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Reject;
import org.mesohub.proto.v1.RejectsRequest;
import org.mesohub.proto.v1.RejectsResponse;

/** Lists rejected rows. */
final class RejectsListing {
  /** So many a node tells that is not asked for more. */
  private static final int USUAL = 1_000;

  private RejectsListing() {}

  /**
   * @param putId empty for all puts
   * @param limit 0 for the node's default
   */
  static ListOutput of(
      NodeClient client, Console console, String putId, long limit, OutputFormat format) {
    RejectsResponse rejects =
        client.call(
            ObservationServiceGrpcClient.Rejects,
            RejectsRequest.newBuilder()
                .setPutId(putId)
                .setLimit((int) Math.min(limit, Integer.MAX_VALUE))
                .build());
    var out = new ListOutput(format, "put,time:time,source,line:number,reason,text");
    for (Reject r : rejects.getRejectsList()) {
      out.row(
          r.getPutId(),
          Timestamps.format(r.getTimeUs()),
          r.getSource(),
          Long.toString(r.getLine()),
          r.getReason(),
          r.getText());
    }
    if (limit == 0 && rejects.getRejectsCount() >= USUAL) {
      console.message("there may be more rejected rows: see --put and --limit");
    }
    return out;
  }
}
