package org.mesohub.http.wire.edr;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.StationPlace;
import org.mesohub.storage.scan.StationTimeline;

/**
 * A station with its positions over time.
 *
 * @param track the latest positions in its rows, if it has moved; else empty
 */
record Location(Site site, List<StationPlace> track) {
  /** {@code NETWORK:STATION}; proxies do not preserve an encoded slash. */
  private static String id(StationKey key) {
    return key.network() + ":" + key.station();
  }

  String id() {
    return id(site.key());
  }

  String name() {
    return site.name().isEmpty() ? site.key().station() : site.name();
  }

  /**
   * Whether a text is its id, with or without the network, a former id, or an identifier such as
   * WIGOS.
   */
  boolean isNamed(String text) {
    return isNamed(site.key(), text)
        || (!site.timeline().equals(StationTimeline.NONE)
            && (site.timeline().history().otherIds().anyMatch(text::equals)
                || site.keys().anyMatch(key -> isNamed(key, text))));
  }

  private static boolean isNamed(StationKey key, String text) {
    for (String form : StationKey.unicodeForms(key.station())) {
      if (text.endsWith(form)) {
        var one = new StationKey(key.network(), form);
        if (List.of(form, id(one), one.toString()).contains(text)) {
          return true;
        }
      }
    }
    return false;
  }

  /** The position of a row that has no coordinates of its own; null if it is unknown. */
  @Nullable Point at(long timeMicros) {
    return Point.of(
        site.timeline().equals(StationTimeline.NONE)
            ? site
            : site.timeline().unplaced().at(timeMicros));
  }

  /** The first time after another at which {@link #at} may change. */
  long nextChange(long timeMicros) {
    long end = site.timeline().unplaced().at(timeMicros).range().toMicros();
    return end > timeMicros ? end : Long.MAX_VALUE;
  }

  /**
   * Its known positions in a range: those of rows without coordinates, then its own in time order.
   */
  Stream<Point> during(TimeRange range) {
    if (site.timeline().equals(StationTimeline.NONE)) {
      return Stream.ofNullable(range.isEmpty() ? null : Point.of(site));
    }
    return Stream.of(site.timeline().unplaced(), site.timeline().history())
        .flatMap(history -> history.periods().stream())
        .filter(period -> !period.range().intersect(range).isEmpty())
        .flatMap(period -> Stream.ofNullable(Point.of(period)));
  }

  /** All that a response may show of it, for cache keys. */
  @Override
  public String toString() {
    return site.key() + " " + site.description() + " " + site.timeline() + " " + track;
  }
}
