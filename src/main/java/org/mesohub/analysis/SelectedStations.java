package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.BoundingBox;
import org.mesohub.query.Selection;
import org.mesohub.query.StationTimeline;
import org.mesohub.station.Located;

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
  static Future<Listed<Entry>> of(NodeApi node, Selection selection, long asOfCommit) {
    return of(node, selection, asOfCommit, TimeRange.ALL);
  }

  /** Asks only the peers that may have rows in a range. */
  static Future<Listed<Entry>> of(
      NodeApi node, Selection selection, long asOfCommit, TimeRange range) {
    var named = new Selection(range, selection.stations(), selection.networks(), null, List.of());
    BoundingBox box = selection.bbox();
    return (asOfCommit == 0
            ? node.listStations(named)
            : node.stationsAsOf(named, asOfCommit).map(Listed::own))
        .map(listed -> new Listed<>(inside(candidates(listed, box), box), listed.peers()));
  }

  /** Spares the timelines of the many stations that never were inside a box. */
  private static Stream<Entry> candidates(Listed<StationInfo> listed, @Nullable BoundingBox box) {
    return listed.items().stream()
        .filter(
            one ->
                box == null
                    || !StationTimeline.isPlain(one.history(), one.description(), one.places())
                    || isInside(one, box))
        .map(
            one ->
                new Entry(one, StationTimeline.of(one.history(), one.description(), one.places())));
  }

  private static List<Entry> inside(Stream<Entry> all, @Nullable BoundingBox box) {
    return box == null
        ? all.toList()
        : all.map(one -> new Entry(one.info, one.timeline.where(period -> isInside(period, box))))
            .filter(
                one ->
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
