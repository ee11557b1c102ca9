package org.mesohub.weather.statistics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.Doubt;
import org.mesohub.weather.statistics.series.AmountSeries;
import org.mesohub.weather.statistics.series.Series;

/** The stations whose totals omit or assume something. Not thread-safe. */
public final class AmountNotices {

  public enum Kind {
    UNKNOWN_PERIOD(ReadCode.UNKNOWN_RAIN_PERIOD),
    TOO_COARSE(ReadCode.COARSE_AMOUNTS),
    LEFT_OVER(ReadCode.RAIN_LEFT_OVER),
    DOUBTFUL(ReadCode.DOUBTFUL_RAIN);

    private final ReadCode code;

    Kind(ReadCode code) {
      this.code = code;
    }

    /** Has the details of the first station. */
    private Notice about(NavigableMap<StationKey, List<Object>> all) {
      var arguments =
          new ArrayList<Object>(
              List.of(all.firstKey(), all.size() > 1 ? " and " + (all.size() - 1) + " more" : ""));
      arguments.addAll(all.firstEntry().getValue());
      return code.of(arguments.toArray());
    }
  }

  /** With the further arguments of each station's notice. */
  private final Map<Kind, NavigableMap<StationKey, List<Object>>> stations =
      new EnumMap<>(Kind.class);

  public void add(Kind kind, StationKey station) {
    add(kind, station, List.of());
  }

  private void add(Kind kind, StationKey station, List<Object> details) {
    stations.computeIfAbsent(kind, absent -> new TreeMap<>()).putIfAbsent(station, details);
  }

  /** Adds the doubtful steps of a station, in time order. */
  public void add(StationKey station, List<Doubt> doubts) {
    if (!doubts.isEmpty()) {
      Doubt last = doubts.getLast();
      String earlier = doubts.size() > 1 ? ", and " + (doubts.size() - 1) + " earlier" : "";
      add(
          Kind.DOUBTFUL,
          station,
          List.of(
              last.cause().text,
              depth(last.millimetres()),
              time(last.end()),
              last.isCounted() ? "counted" : "not counted",
              earlier));
    }
  }

  /** Adds those of a series that has ended. */
  void add(Series series, StationKey station) {
    if (series instanceof AmountSeries amounts) {
      Amount over = amounts.leftOver();
      if (amounts.isTooCoarse()) {
        add(Kind.TOO_COARSE, station);
      } else if (over != null) {
        add(
            Kind.LEFT_OVER,
            station,
            List.of(depth(over.millimetres()), time(over.start()), time(over.end())));
      }
      add(station, amounts.doubts());
    }
  }

  private static Argument depth(double millimetres) {
    String text = String.format(Locale.ROOT, "%.1f mm", millimetres);
    return new Argument.Quantity(
        millimetres, "mm", "lwe_thickness_of_precipitation_amount", false, text);
  }

  private static Argument time(long micros) {
    return new Argument.Time(micros, Timestamps.format(micros));
  }

  boolean has(Kind kind, StationKey station) {
    return stations.getOrDefault(kind, Collections.emptyNavigableMap()).containsKey(station);
  }

  void addAll(AmountNotices other) {
    other.stations.forEach(
        (kind, all) -> all.forEach((station, details) -> add(kind, station, details)));
  }

  /** A notice for each kind. */
  public List<Notice> notices() {
    return stations.entrySet().stream().map(one -> one.getKey().about(one.getValue())).toList();
  }
}
