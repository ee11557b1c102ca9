package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VersionRead;

/** Finds the rules that other clusters have made. A version read reports them. */
public final class PeerRules {
  private PeerRules() {}

  /**
   * The adjustments and joins in force for some rows. Fails if it finds none and a peer has not
   * responded.
   */
  public static Future<List<Edit>> adjustments(NodeApi node, Selection rows) {
    return node.query(Query.of(rows).asVersions(VersionRead.UNFILTERED))
        .map(result -> {
          result.close();
          List<Edit> found =
              ledger(result).inForce().stream()
                  // An own edit under another id may apply only through a peer's rename.
                  .filter(edit -> !edit.stamp().cluster().isEmpty() || !rows.covers(edit.station()))
                  .filter(edit ->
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

  /** The rules in force for some rows, by their current stations, at the clusters that respond. */
  public static Future<List<Edit>> inForce(NodeApi node, Selection rows) {
    Query marked = Query.builder(rows).quality(Quality.MARK).build();
    return node.query(marked.asVersions(VersionRead.UNFILTERED))
        .map(result -> {
          result.close();
          Ledger ledger = ledger(result);
          return ledger.inForce().stream()
              .filter(edit -> edit.change() instanceof Change.Rule)
              .filter(edit -> !edit.stamp().cluster().isEmpty())
              .flatMap(edit -> ledger.renames().byStation(edit).stream())
              .toList();
        });
  }

  private static Ledger ledger(AnswerStream result) {
    VersionRead.Context context = result.header().context();
    return new Ledger(context == null ? List.of() : context.edits());
  }

  public static String notCompared(Throwable failure) {
    return "the adjustments of other clusters were not compared: " + failure.getMessage();
  }
}
