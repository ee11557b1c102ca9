package org.mesohub.statistics;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.mesohub.Internal;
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
    UNKNOWN_PERIOD(
        "totals leave out precipitation of station %s: with a flag of MADIS and no interval, its period is unknown;"
            + " if the file is not from MADIS, put it again with a --mapping that has the line 'passed : CODE, CODE'"),
    TOO_COARSE(
        "totals leave out the amounts of station %s: each covers more than 1.5 periods;"
            + " choose a longer period, or the statistic long_sum of 'stats'"),
    JUMP_FROM_ZERO(
        "totals of station %s may be wrong: its running gauge jumps after days at zero, which may be rain or the end of an outage;"
            + " only a steep jump is left out; select that station alone, start the range before the gauge fell to zero, or flag the whole outage");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    private String about(SortedSet<StationKey> all) {
      return text.formatted(
          all.first() + (all.size() > 1 ? " and " + (all.size() - 1) + " more" : ""));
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

  /** A sentence for each kind. */
  public List<String> texts() {
    return stations.entrySet().stream().map(one -> one.getKey().about(one.getValue())).toList();
  }
}
