package org.mesohub.read;

import io.vertx.core.Future;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.query.Selection;
import org.mesohub.routing.Scope;
import org.mesohub.station.RecordHistory;

/** Finds the histories that partners have recorded for their stations. */
@Internal(shared = true)
public final class PartnerHistories {
  private PartnerHistories() {}

  /**
   * Adds those of the named stations that are not this cluster's own. Fails as UNAVAILABLE if a
   * cluster that may have one does not respond.
   *
   * @param stored the histories that this cluster has of the named stations
   */
  public static Future<SortedMap<StationKey, RecordHistory>> add(
      ReadContext context, Selection named, SortedMap<StationKey, RecordHistory> stored) {
    ReadContext all = context.within(Scope.AUTO);
    return all.hasPeers()
        .compose(
            any ->
                any
                    ? all.select(named, 0).compose(selected -> ofPartners(all, selected))
                    : Future.succeededFuture(List.<StationInfo>of()))
        .map(
            listed -> {
              var histories = new TreeMap<>(stored);
              listed.stream()
                  .filter(one -> QualifiedName.isQualified(one.key().network()))
                  .filter(one -> !one.history().equals(RecordHistory.NONE))
                  .forEach(one -> histories.put(one.key(), one.history()));
              return histories;
            });
  }

  private static Future<List<StationInfo>> ofPartners(ReadContext context, Selected selected) {
    if (!selected.namesPartners()) {
      return Future.succeededFuture(List.of());
    }
    return context
        .stations(selected.selection())
        .map(
            listed -> {
              List<PeerOutcome> failures = context.notices().failures();
              if (!failures.isEmpty()) {
                throw ApiException.unavailable(
                    "cluster %s did not respond: try again, or use scope local"
                        .formatted(failures.get(0).cluster()));
              }
              return listed;
            });
  }
}
