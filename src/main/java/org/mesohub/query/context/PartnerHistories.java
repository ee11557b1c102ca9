package org.mesohub.query.context;

import io.vertx.core.Future;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.Selection;

/** Finds the histories that partners have recorded for their stations. */
public final class PartnerHistories {
  private PartnerHistories() {}

  /**
   * Adds those of the named stations that are not this cluster's own. Fails as UNAVAILABLE if a
   * cluster that may have one does not respond, unless each of the stations has a history here.
   *
   * @param stored the histories that this cluster has of the named stations
   */
  public static Future<SortedMap<StationKey, RecordHistory>> add(
      ReadContext context, Selection named, SortedMap<StationKey, RecordHistory> stored) {
    ReadContext all = context.within(Scope.AUTO);
    return all.hasPeers()
        .compose(any ->
            any
                ? all.select(named, 0).compose(selected -> ofPartners(all, selected))
                : Future.succeededFuture(List.<StationInfo>of()))
        .map(listed -> {
          if (!isAnswered(all.notices()) && !isStored(all.canonical(named), stored)) {
            throw ApiException.unavailable(
                "stations: a partner that may have one of them did not respond, or does not share its network; try again, or use scope local");
          }
          var histories = new TreeMap<>(stored);
          listed.stream()
              .filter(one -> QualifiedName.isQualified(one.key().network()))
              .filter(one -> !one.history().equals(RecordHistory.NONE))
              .forEach(one -> histories.put(one.key(), one.history()));
          return histories;
        });
  }

  private static Future<List<StationInfo>> ofPartners(ReadContext context, Selected selected) {
    return selected.namesPartners()
        ? context.stations(selected.selection())
        : Future.succeededFuture(List.of());
  }

  private static boolean isAnswered(Notices notices) {
    return notices.failures().isEmpty()
        && notices.all().stream().noneMatch(one -> one.code() == ReadCode.UNCONFIRMED_NAME);
  }

  private static boolean isStored(Selection named, SortedMap<StationKey, RecordHistory> stored) {
    List<StationKey> ids =
        stored.entrySet().stream()
            .flatMap(one ->
                Stream.concat(
                        Stream.of(one.getKey().station()), one.getValue().formerIds().stream())
                    .map(id -> new StationKey(one.getKey().network(), id)))
            .toList();
    return named.stations().stream().allMatch(station -> ids.stream().anyMatch(station::matches));
  }
}
