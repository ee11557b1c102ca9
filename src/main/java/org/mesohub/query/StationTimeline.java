package org.mesohub.query;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.station.Change;
import org.mesohub.station.Description;
import org.mesohub.station.Description.Field;
import org.mesohub.station.Edit;
import org.mesohub.station.History;
import org.mesohub.station.Located;
import org.mesohub.station.Period;

/**
 * The description that applies to a station's rows at each time. A row's own coordinates come
 * first, then the record of its time; otherwise they are unknown. The status is that of the record.
 * Any other field that a record lacks, such as the zone, is the listed one.
 *
 * <p>It has neither notes nor attributes, and equal timelines have equal texts, for cache keys.
 *
 * @param selected the periods that a request concerns, in time order; at first all
 */
@Internal(shared = true)
public record StationTimeline(History history, List<Period> selected) {
  /** Of a station of which nothing is known. */
  public static final StationTimeline NONE = of(Description.NONE);

  private static final ValueRange POSSIBLE_METRES =
      VariableDictionary.range(Column.decimal("surface_altitude", 0, "m")).orElseThrow();

  private static final StationKey ANY = new StationKey("", "");

  private StationTimeline(History history) {
    this(history, history.periods());
  }

  /** Of a station that has always had one description. */
  public static StationTimeline of(Description description) {
    return new StationTimeline(History.of(description));
  }

  /**
   * @param listed the current description, with the latest coordinates of rows
   * @param places the positions that rows have, in time order
   */
  public static StationTimeline of(
      History recorded, Description listed, List<StationPlace> places) {
    boolean moved = recorded.hasMoved();
    var periods = new ArrayList<Period>();
    for (Period period : (moved ? observed(recorded, listed, places) : recorded).periods()) {
      Description own = period.description();
      Description filled = own.orElse(listed).withPositionOf(moved ? own : listed);
      periods.add(
          new Period(
              period.range(),
              recorded.periods().size() == 1 ? listed : withStatus(filled, period.status()),
              Collections.unmodifiableMap(new TreeMap<>(period.identifiers())),
              Map.of(),
              period.sensors()));
    }
    return new StationTimeline(new History(List.copyOf(periods), List.of(), recorded.formerIds()));
  }

  /** Overrides records with the positions of rows. Of their elevations only the last is known. */
  private static History observed(History recorded, Description listed, List<StationPlace> places) {
    String metres = listed.get(Field.ELEVATION);
    boolean isRecorded = recorded.periods().stream().anyMatch(p -> p.elevation().equals(metres));
    History history = recorded;
    for (int i = 0; i < places.size(); i++) {
      StationPlace place = places.get(i);
      Description position =
          i == places.size() - 1
              ? Description.of(
                  listed.get(Field.LATITUDE), listed.get(Field.LONGITUDE), isRecorded ? "" : metres)
              : Description.of(text(place.latitude()), text(place.longitude()));
      var since = new TimeRange(place.sinceMicros(), TimeRange.TIME_END_MICROS);
      var change = new Change.Describe(position, Set.of(), Map.of(), Map.of(), false);
      history = history.with(new Edit(ANY, since, change, ""));
    }
    return history;
  }

  private static String text(double degrees) {
    return BigDecimal.valueOf(degrees).toPlainString();
  }

  public static Description withStatus(Description description, String status) {
    return Description.from(field -> field == Field.STATUS ? status : description.get(field));
  }

  /** The former ids of a station, and its identifiers of other schemes at any time. */
  public static Stream<String> otherIds(History history) {
    return Stream.concat(
        history.formerIds().stream(),
        history.periods().stream().flatMap(period -> period.identifiers().values().stream()));
  }

  /** Whether it has several periods. */
  public boolean varies() {
    return history.periods().size() > 1;
  }

  public Period at(long timeMicros) {
    return history.at(timeMicros);
  }

  /** Metres; NaN if the elevation is unknown or impossible. */
  public static double metres(Located site) {
    double metres = site.elevation().isEmpty() ? Double.NaN : Double.parseDouble(site.elevation());
    return POSSIBLE_METRES.contains(metres) ? metres : Double.NaN;
  }

  /** Selects only the periods that overlap a range. */
  public StationTimeline during(TimeRange range) {
    return where(period -> !period.range().intersect(range).isEmpty());
  }

  /** Selects only the periods that pass a test. */
  public StationTimeline where(Predicate<Period> test) {
    return new StationTimeline(history, selected.stream().filter(test).toList());
  }

  public boolean isSelected(long timeMicros) {
    return selected.stream().anyMatch(period -> period.range().contains(timeMicros));
  }

  /** Whether all periods that overlap a range are selected. */
  public boolean covers(TimeRange range) {
    return selected.containsAll(new StationTimeline(history).during(range).selected);
  }

  /** The selected periods, of which neighbours with one position and zone are joined. */
  public List<Period> sitings() {
    var sitings = new ArrayList<Period>();
    for (Period period : selected) {
      Description site =
          Description.from(
              field ->
                  field.isCoordinate() || field == Field.TIME_ZONE
                      ? period.description().get(field)
                      : "");
      long from = period.range().fromMicros();
      int last = sitings.size() - 1;
      if (last >= 0
          && sitings.get(last).range().toMicros() == from
          && sitings.get(last).description().equals(site)) {
        from = sitings.remove(last).range().fromMicros();
      }
      var range = new TimeRange(from, period.range().toMicros());
      sitings.add(new Period(range, site, Map.of(), Map.of(), List.of()));
    }
    return sitings;
  }

  /**
   * A period whose zone the station had throughout a range of local times. Throws {@link
   * InvalidQueryException} if there is none: local days cannot follow a change of zone.
   *
   * @param zone of a period
   * @param range the requested times in a zone
   */
  public Period inOneZone(
      StationKey station, Function<Period, ZoneId> zone, Function<ZoneId, TimeRange> range) {
    List<Period> periods = selected.isEmpty() ? history.periods() : selected;
    Period before = periods.get(0);
    Period after = before;
    for (Period candidate : periods) {
      ZoneId own = zone.apply(candidate);
      Period other =
          during(range.apply(own)).selected.stream()
              .filter(period -> !zone.apply(period).normalized().equals(own.normalized()))
              .findFirst()
              .orElse(null);
      if (other == null) {
        return candidate;
      }
      if (before.equals(after) && periods.indexOf(other) > periods.indexOf(candidate)) {
        before = candidate;
        after = other;
      } else if (before.equals(after)) {
        before = other;
        after = candidate;
      }
    }
    throw new InvalidQueryException(
        "zone: station %s changed from %s to %s at %s, and local periods cannot span that; request the times before and after it separately, or name one zone"
            .formatted(
                station,
                zone.apply(before),
                zone.apply(after),
                Timestamps.format(after.range().fromMicros())));
  }

  /** The height of a variable's sensor, if it is the same in all selected periods; else empty. */
  public String sensorHeight(String variable) {
    List<List<String>> heights =
        selected.stream()
            .map(
                period ->
                    period.sensors().stream()
                        .filter(sensor -> sensor.variable().equals(variable))
                        .map(Change.Sensor::height)
                        .toList())
            .distinct()
            .toList();
    return heights.size() == 1 && heights.get(0).size() == 1 ? heights.get(0).get(0) : "";
  }
}
