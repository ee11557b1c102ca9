package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Located;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationTimeline;

/** Lists the stations that a read may return, with their timelines. */
final class SelectedStations {
  private SelectedStations() {}

  /**
   * @param timeline selects the periods in which the station was inside the box
   */
  record Entry(StationInfo info, StationTimeline timeline) {}

  /**
   * The stations of a selection, at any time. The box is tested here, as a listing would test only
   * current positions.
   *
   * @param asOfCommit the rows and records of this commit count; 0 for the latest
   */
  static Future<List<Entry>> of(ReadContext context, Selection selection, long asOfCommit) {
    return of(context, selection, asOfCommit, TimeRange.ALL);
  }

  /** Asks only the peers that may have rows in a range. */
  static Future<List<Entry>> of(
      ReadContext context, Selection selection, long asOfCommit, TimeRange range) {
    var named = new Selection(range, selection.stations(), selection.networks(), null, List.of());
    BoundingBox box = selection.bbox();
    return (asOfCommit == 0 ? context.stations(named) : context.stationsAsOf(named, asOfCommit))
        .map(listed -> inside(candidates(listed, box), box));
  }

  /**
   * The stations of a report or a workbook. At a past commit it refuses a partner's, since a copy
   * does not have the history of its owner.
   *
   * @param asOfCommit 0 for the latest
   */
  static Future<List<StationInfo>> ofProduct(
      ReadContext context, Selection selection, long asOfCommit) {
    if (asOfCommit == 0) {
      return context.stations(selection);
    }
    return context
        .stationsAsOf(selection, asOfCommit)
        .compose(listed -> {
          for (StationInfo one : listed) {
            if (one.rows() > 0 && QualifiedName.isQualified(one.key().network())) {
              throw new ApiException(
                  ApiException.Reason.INVALID,
                  ReadCode.PAST_OF_OTHER_CLUSTER.of(one.key().toString()));
            }
          }
          // A bare id means the stations that were found, and no namesake at a peer.
          Set<String> networks =
              listed.stream().map(one -> one.key().network()).collect(Collectors.toSet());
          return context
              .asksPeers(
                  selection.stations().isEmpty() ? selection : selection.withNetworks(networks))
              .map(asks -> {
                if (asks) {
                  context.notices().add(ReadCode.PAST_WITHOUT_PEERS.of());
                }
                return listed;
              });
        });
  }

  /**
   * Whether the commit that a product reads determines it, so that the product can name it.
   *
   * @param listed its stations
   */
  static Future<Boolean> isCitable(
      ReadContext context, Selection selection, long asOfCommit, Stream<StationKey> listed) {
    if (asOfCommit != 0) {
      return Future.succeededFuture(true);
    }
    return listed.anyMatch(key -> QualifiedName.isQualified(key.network()))
        ? Future.succeededFuture(false)
        : context.asksPeers(selection).map(asks -> !asks);
  }

  /** Spares the timelines of the many stations that never were inside a box. */
  private static Stream<Entry> candidates(List<StationInfo> listed, @Nullable BoundingBox box) {
    return listed.stream()
        .filter(one ->
            box == null
                || !StationTimeline.isPlain(one.history(), one.description(), one.places())
                || isInside(one, box))
        .map(one ->
            new Entry(one, StationTimeline.of(one.history(), one.description(), one.places())));
  }

  private static List<Entry> inside(Stream<Entry> all, @Nullable BoundingBox box) {
    return box == null
        ? all.toList()
        : all.map(one -> new Entry(one.info, one.timeline.where(period -> isInside(period, box))))
            .filter(one ->
                !one.timeline.selected().isEmpty()
                    || one.timeline.unplaced().periods().stream()
                        .anyMatch(period -> isInside(period, box)))
            .toList();
  }

  private static boolean isInside(Located site, BoundingBox box) {
    return site.hasPosition()
        && box.contains(Double.parseDouble(site.longitude()), Double.parseDouble(site.latitude()));
  }
}
