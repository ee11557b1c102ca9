package org.mesohub.storage.scan;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;

/**
 * The description of a station at each time. The position is that of {@link StationPositions}, and
 * the status is that of the record. Any other field that a record lacks, such as the zone, is the
 * listed one.
 *
 * <p>It has neither notes nor attributes, and equal timelines have equal texts, for cache keys.
 *
 * @param selected the periods that a request concerns, in time order; at first all
 * @param unplaced the positions of rows without coordinates: the recorded ones, else the station's
 */
public record StationTimeline(
    RecordHistory history, List<Period> selected, RecordHistory unplaced) {
  /** Of a station of which nothing is known. */
  public static final StationTimeline NONE = of(Description.NONE);

  private static final ValueRange POSSIBLE_METRES =
      VariableDictionary.range(Column.decimal("surface_altitude", 0, "m")).orElseThrow();

  private StationTimeline(RecordHistory history) {
    this(history, history.periods(), history);
  }

  /** Of a station that has always had one description. */
  public static StationTimeline of(Description description) {
    return new StationTimeline(RecordHistory.of(description));
  }

  /**
   * @param listed the current description, with the latest coordinates of rows
   * @param places the positions that rows have, in time order
   */
  public static StationTimeline of(
      RecordHistory recorded, Description listed, List<StationPlace> places) {
    if (isPlain(recorded, listed, places)) {
      return of(listed);
    }
    var positions = new StationPositions(recorded, withLastElevation(recorded, listed, places));
    // Without a move, the listed coordinates are the latest spelling of the last place.
    long listedSince =
        recorded.hasMoved()
            ? TimeRange.TIME_END_MICROS
            : places.size() > 1 ? places.getLast().sinceMicros() : TimeRange.TIME_MIN_MICROS;
    var periods = new ArrayList<Period>();
    var unplaced = new ArrayList<Period>();
    for (StationPositions.Stay stay : positions.stays()) {
      Period record = stay.record();
      Description position = stay.range().fromMicros() >= listedSince ? listed : stay.position();
      Description filled =
          recorded.periods().size() == 1
              ? listed
              : withStatus(record.description().orElse(listed), record.status())
                  .with(listed.implied());
      append(periods, stay, filled.withPositionOf(positions.isTruncated() ? listed : position));
      append(unplaced, stay, filled.withPositionOf(record.description().orElse(position)));
    }
    RecordHistory history = recorded.withOnly(List.copyOf(periods));
    return new StationTimeline(
        history,
        history.periods(),
        unplaced.equals(periods)
            ? history
            : new RecordHistory(List.copyOf(unplaced), List.of(), List.of()));
  }

  /**
   * A place lacks an elevation that only later rows have. A listed one that no record has is of the
   * last place.
   */
  private static List<StationPlace> withLastElevation(
      RecordHistory recorded, Description listed, List<StationPlace> places) {
    String metres = listed.get(Field.ELEVATION);
    if (places.isEmpty()
        || places.stream().anyMatch(place -> !place.elevation().isEmpty())
        || recorded.periods().stream().anyMatch(period -> period.elevation().equals(metres))) {
      return places;
    }
    var all = new ArrayList<>(places);
    StationPlace last = all.removeLast();
    all.add(new StationPlace(last.sinceMicros(), last.latitude(), last.longitude(), metres));
    return all;
  }

  /** Whether records and rows say no more than the listed description, apart from rounding. */
  public static boolean isPlain(
      RecordHistory recorded, Description listed, List<StationPlace> places) {
    Period record = recorded.periods().get(0);
    return !recorded.isDetailed()
        && places.size() <= 1
        && (places.isEmpty() || !record.hasPosition() || places.get(0).isNear(record))
        && !(Math.abs(metres(record) - metres(Period.always(listed))) >= 1);
  }

  /** Extends the last period if it has the same facts. */
  private static void append(
      List<Period> periods, StationPositions.Stay stay, Description description) {
    Map<String, String> identifiers =
        Collections.unmodifiableMap(new TreeMap<>(stay.record().identifiers()));
    Function<TimeRange, Period> during =
        range -> new Period(range, description, identifiers, Map.of(), stay.record().sensors());
    int last = periods.size() - 1;
    boolean continues =
        last >= 0 && periods.get(last).equals(during.apply(periods.get(last).range()));
    long from = (continues ? periods.remove(last).range() : stay.range()).fromMicros();
    periods.add(during.apply(new TimeRange(from, stay.range().toMicros())));
  }

  public static Description withStatus(Description description, String status) {
    return Description.from(field -> field == Field.STATUS ? status : description.get(field));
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
    return new StationTimeline(history, selected.stream().filter(test).toList(), unplaced);
  }

  public boolean isSelected(long timeMicros) {
    return Collections.binarySearch(
            selected,
            at(timeMicros),
            Comparator.comparingLong(period -> period.range().fromMicros()))
        >= 0;
  }

  /** Whether all periods that overlap a range are selected. */
  public boolean covers(TimeRange range) {
    return during(range).selected.size()
        == new StationTimeline(history).during(range).selected.size();
  }

  /** The selected periods, of which neighbours with one position and zone are joined. */
  public List<Period> sitings() {
    var sitings = new ArrayList<Period>();
    for (Period period : selected) {
      Description site =
          Description.from(field ->
                  field.isCoordinate() || field == Field.TIME_ZONE
                      ? period.description().get(field)
                      : "")
              .with(period.description().implied());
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
   * The last selected period in the zone that the station had longest in a range. Local days cannot
   * follow a change of zone, so a request uses this one throughout.
   *
   * @param zone of a period
   * @param range the requested times in a zone
   */
  public Period inMainZone(Function<Period, ZoneId> zone, Function<ZoneId, TimeRange> range) {
    var micros = new HashMap<ZoneId, Long>();
    Period main = selected.isEmpty() ? at(TimeRange.TIME_END_MICROS) : selected.get(0);
    long longest = 0;
    for (Period period : selected) {
      ZoneId own = zone.apply(period);
      TimeRange part = period.range().intersect(range.apply(own));
      long total =
          part.isEmpty()
              ? -1
              : micros.merge(own.normalized(), part.toMicros() - part.fromMicros(), Long::sum);
      if (total >= longest) {
        main = period;
        longest = total;
      }
    }
    return main;
  }

  /** The height of a variable's sensor, if it is the same in all selected periods; else empty. */
  public String sensorHeight(String variable) {
    List<List<String>> heights =
        selected.stream()
            .map(period ->
                period.sensors().stream()
                    .filter(sensor -> sensor.variable().equals(variable))
                    .map(Change.Sensor::height)
                    .toList())
            .distinct()
            .toList();
    return heights.size() == 1 && heights.get(0).size() == 1 ? heights.get(0).get(0) : "";
  }
}
