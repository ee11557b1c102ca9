package org.mesohub.storage.scan.series;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Rules;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.plan.RenamedIds;

/** Identifies the renames and the rules of one state. Thread-safe. */
final class EditStamps {
  /** Covers all stations, because a rename changes which stations there are. */
  final String renames;

  private final WeakReference<Object> edits;
  private final Rules rules;
  private final Map<TimeRange, String> byRange = new ConcurrentHashMap<>();

  private EditStamps(CatalogueState at) {
    RenamedIds renamed = RenamedIds.of(at, Query.of(Selection.ALL));
    this.renames = TilePeriod.hash(renamed.stations().stream().map(renamed::storedIds).toArray());
    this.edits = new WeakReference<>(at.edits());
    this.rules = at.edits().rules();
  }

  /**
   * @param before is returned if its state has the same edits
   */
  static EditStamps of(CatalogueState at, @Nullable EditStamps before) {
    return before != null && before.edits.refersTo(at.edits()) ? before : new EditStamps(at);
  }

  /** The rules of all stations in a range. */
  String rules(TimeRange range) {
    return byRange.computeIfAbsent(range, any -> rules.select(range, List.of(), Set.of()).hash());
  }

  /** The rules of one station in a range. */
  String rules(TimeRange range, StationKey station) {
    var named = List.of(new StationSelector(station.network(), station.station()));
    return rules.select(range, named, Set.of()).hash();
  }

  /** Changes whenever the zone or the interval in a station's record may have changed. */
  static String ofRecords(CatalogueState at) {
    return TilePeriod.hash(at.stationPages(), at.edits().commit());
  }
}
