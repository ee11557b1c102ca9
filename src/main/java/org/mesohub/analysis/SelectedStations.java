package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.BoundingBox;
import org.mesohub.query.Selection;
import org.mesohub.query.StationPositions;
import org.mesohub.query.StationTimeline;
import org.mesohub.station.Description;
import org.mesohub.station.History;
import org.mesohub.station.Located;
import org.mesohub.station.Period;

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
   * @param asOfCommit the records after this commit apply; 0 for the latest
   */
  static Future<Listed<Entry>> of(NodeApi node, Selection selection, long asOfCommit) {
    var named =
        new Selection(TimeRange.ALL, selection.stations(), selection.networks(), null, List.of());
    return node.listStations(named)
        .compose(
            listed ->
                timelines(node, named, asOfCommit, candidates(listed, selection.bbox(), asOfCommit))
                    .map(all -> new Listed<>(inside(all, selection.bbox()), listed.peers())));
  }

  /** Spares the timelines of the many stations that never were inside a box. */
  private static Stream<StationInfo> candidates(
      Listed<StationInfo> listed, @Nullable BoundingBox box, long asOfCommit) {
    return listed.items().stream()
        .filter(
            one ->
                box == null
                    || asOfCommit != 0
                    || !StationTimeline.isPlain(one.history(), one.description(), one.places())
                    || isInside(one, box));
  }

  private static Future<Stream<Entry>> timelines(
      NodeApi node, Selection named, long asOfCommit, Stream<StationInfo> stations) {
    if (asOfCommit == 0) {
      return Future.succeededFuture(
          stations.map(one -> entry(one, one.history(), one.description())));
    }
    return node.edits()
        .histories(new StationEdits.Filter(named, Set.of(), false, asOfCommit, network -> true))
        .map(
            histories -> {
              var byKey = new HashMap<StationKey, History>();
              histories.forEach((key, history) -> byKey.put(folded(key), history));
              byKey.putAll(histories);
              return stations.map(one -> earlier(one, byKey));
            });
  }

  /** Records may spell a network in another letter case than rows. */
  private static StationKey folded(StationKey key) {
    return new StationKey(key.network().toLowerCase(Locale.ROOT), key.station());
  }

  /** A station with its earlier records, which may be under a former id. */
  private static Entry earlier(StationInfo now, Map<StationKey, History> histories) {
    History history =
        ids(now)
            .flatMap(id -> Stream.of(id, folded(id)))
            .filter(histories::containsKey)
            .findFirst()
            .map(histories::get)
            .orElse(History.NONE);
    // The listed position may be that of a later move.
    Located rows =
        now.history().hasMoved()
            ? Period.always(
                new StationPositions(History.NONE, now.places())
                    .stays().stream()
                        .map(StationPositions.Stay::position)
                        .reduce(Description.NONE, (earlier, later) -> later))
            : now;
    Description observed =
        Description.of(
            now.places().isEmpty() ? "" : rows.latitude(),
            now.places().isEmpty() ? "" : rows.longitude(),
            rows.elevation().equals(now.listed().elevationMetres()) ? "" : rows.elevation());
    return entry(now, history, observed.orElse(history.listedAt(now.lastMicros())));
  }

  /** The current id of a station, then its former ones. */
  static Stream<StationKey> ids(StationInfo station) {
    return Stream.concat(
        Stream.of(station.key()),
        station.history().formerIds().stream()
            .map(id -> new StationKey(station.key().network(), id)));
  }

  private static Entry entry(StationInfo info, History history, Description listed) {
    return new Entry(info, StationTimeline.of(history, listed, info.places()));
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
