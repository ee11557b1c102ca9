package org.mesohub.query.series;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.quality.Rules;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.query.plan.RenamedIds;

/** Identifies the rules and renames that apply to each day in one state. Thread-safe. */
final class EditStamps {
  private final WeakReference<Object> edits;
  private final Map<TimeRange, long[]> byRange = new ConcurrentHashMap<>();

  private EditStamps(CatalogueState at) {
    this.edits = new WeakReference<>(at.edits());
  }

  /**
   * @param before is returned if its state has the same edits
   */
  static EditStamps of(CatalogueState at, @Nullable EditStamps before) {
    return before != null && before.edits.refersTo(at.edits()) ? before : new EditStamps(at);
  }

  long[] days(CatalogueState at, TimeRange range) {
    return byRange.computeIfAbsent(range, absent -> compute(at, range));
  }

  private static long[] compute(CatalogueState at, TimeRange range) {
    RenamedIds renamed = RenamedIds.of(at, Query.of(Selection.ALL));
    String ids = TilePeriod.hash(renamed.stations().stream().map(renamed::storedIds).toArray());
    Rules rules = at.edits().rules().select(range, List.of(), Set.of());
    var hashes = new HashMap<String, Long>();
    return IntStream.rangeClosed(range.firstDay().epochDay(), range.lastDay().epochDay())
        .mapToObj(day -> rules.select(new Day(day).range(), List.of(), Set.of()).hash())
        .mapToLong(own -> hashes.computeIfAbsent(own, absent -> stamp(ids, own)))
        .toArray();
  }

  /** 60 bits, which fit a packed sequence. */
  private static long stamp(String ids, String rules) {
    return HexFormat.fromHexDigitsToLong(TilePeriod.hash(ids, rules), 0, 15);
  }

  /** Changes whenever the zone or the interval in a station's record may have changed. */
  static String ofRecords(CatalogueState at) {
    return TilePeriod.hash(at.stationPages(), at.edits().commit());
  }
}
