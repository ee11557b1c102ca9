package org.mesohub.statistics;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.mesohub.Internal;
import org.mesohub.notice.Notice;
import org.mesohub.notice.ReadCode;
import org.mesohub.observation.StationKey;
import org.mesohub.statistics.series.AmountSeries;
import org.mesohub.statistics.series.Series;

/** The stations whose totals omit or assume something. Not thread-safe. */
@Internal(shared = true)
public final class AmountNotices {
  /** In the basis of the period that has a {@link Kind#JUMP_FROM_ZERO}. */
  public static final String POSSIBLE_OUTAGE = "possible_outage";

  @Internal(shared = true)
  public enum Kind {
    UNKNOWN_PERIOD(ReadCode.UNKNOWN_RAIN_PERIOD),
    TOO_COARSE(ReadCode.COARSE_AMOUNTS),
    JUMP_FROM_ZERO(ReadCode.JUMP_FROM_ZERO);

    private final ReadCode code;

    Kind(ReadCode code) {
      this.code = code;
    }

    private Notice about(SortedSet<StationKey> all) {
      return code.of(all.first(), all.size() > 1 ? " and " + (all.size() - 1) + " more" : "");
    }
  }

  private final Map<Kind, SortedSet<StationKey>> stations = new EnumMap<>(Kind.class);

  public void add(Kind kind, StationKey station) {
    stations.computeIfAbsent(kind, absent -> new TreeSet<>()).add(station);
  }

  /** Adds those of a series that has ended. */
  void add(Series series, StationKey station) {
    if (series instanceof AmountSeries amounts) {
      if (amounts.isTooCoarse()) {
        add(Kind.TOO_COARSE, station);
      }
      if (amounts.needsEarlierRows()) {
        add(Kind.JUMP_FROM_ZERO, station);
      }
    }
  }

  boolean has(Kind kind, StationKey station) {
    return stations.getOrDefault(kind, Collections.emptySortedSet()).contains(station);
  }

  void addAll(AmountNotices other) {
    other.stations.forEach((kind, all) -> all.forEach(station -> add(kind, station)));
  }

  /** A notice for each kind. */
  public List<Notice> notices() {
    return stations.entrySet().stream().map(one -> one.getKey().about(one.getValue())).toList();
  }
}
