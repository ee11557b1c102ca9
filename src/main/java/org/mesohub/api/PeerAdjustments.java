package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import org.mesohub.Internal;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.query.VersionRead;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.Ledger;

/** Finds the adjustments that other clusters have made. A version read reports them. */
@Internal(shared = true)
public final class PeerAdjustments {
  private PeerAdjustments() {}

  /**
   * The adjustments and joins in force for some rows. Fails if it finds none and a peer has not
   * responded.
   */
  public static Future<List<Edit>> of(NodeApi node, Selection rows) {
    return node.query(Query.of(rows).asVersions(VersionRead.UNFILTERED))
        .map(
            result -> {
              result.close();
              VersionRead.Context context = result.header().context();
              List<Edit> found =
                  new Ledger(context == null ? List.of() : context.edits())
                      .inForce().stream()
                          // An own edit under another id may apply only through a peer's rename.
                          .filter(
                              edit ->
                                  !edit.stamp().cluster().isEmpty() || !rows.covers(edit.station()))
                          .filter(
                              edit ->
                                  edit.change() instanceof Change.Adjust
                                      || (edit.change() instanceof Change.Rename rename
                                          && rename.join() != null))
                          .toList();
              for (PeerOutcome peer : result.peers()) {
                if (found.isEmpty() && peer.isIncomplete()) {
                  throw ApiException.unavailable("cluster " + peer.cluster() + " did not respond");
                }
              }
              return found;
            });
  }

  public static String notCompared(Throwable failure) {
    return "the adjustments of other clusters were not compared: " + failure.getMessage();
  }
}
