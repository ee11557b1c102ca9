package org.mesohub.storage.scan;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change.Describe;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;

/**
 * Where a station was at each time, from its records and the coordinates in its rows.
 *
 * <p>A move is a dated change of the recorded coordinates. It prevails over the coordinates that
 * rows repeat: those that they had before it, or those of a recorded site. Any other place in rows
 * prevails over the records, and so do all places of a {@linkplain #isMobile mobile} station.
 *
 * <p>The old coordinates are inferred and not stored with a move, because the moves that earlier
 * releases stored lack them.
 *
 * @param places the positions that rows have, in time order
 */
public record StationPositions(RecordHistory recorded, List<StationPlace> places) {
  /**
   * A time with one record and one place.
   *
   * @param position only its coordinates count
   * @param move what replaces the coordinates in rows; null if they stay
   */
  public record Stay(
      TimeRange range, Period record, Description position, @Nullable Describe move) {}

  /**
   * Whether rows have too many places to list, or more than two and on average a new one at least
   * daily.
   */
  public boolean isMobile() {
    int moves = places.size() - 1;
    return isTruncated()
        || (moves > 1
            && places.get(moves).sinceMicros() - places.get(0).sinceMicros() <= moves * Day.MICROS);
  }

  /** Whether earlier places may be missing. */
  public boolean isTruncated() {
    return places.size() >= StationPlace.PLACES_MAX;
  }

  /** Whether it has a move that can prevail over its rows. */
  public boolean followsMoves() {
    return recorded.hasMoved() && !isMobile();
  }

  /**
   * The description under which the station is listed at a time.
   *
   * @param observed with the latest coordinates of its rows
   */
  public Description listedAt(long timeMicros, Description observed) {
    for (Stay stay : followsMoves() ? stays() : List.<Stay>of()) {
      if (stay.move != null && stay.range.contains(timeMicros)) {
        return moved(observed, stay.move);
      }
    }
    return observed;
  }

  /** Whether a move replaces the coordinates in the rows of a time. */
  public boolean overridesRowsAt(long timeMicros) {
    return stays().stream().anyMatch(stay -> stay.move != null && stay.range.contains(timeMicros));
  }

  /** In time order; they cover all times. */
  public List<Stay> stays() {
    var stays = new ArrayList<Stay>();
    var repeated = new HashSet<StationPlace>();
    Period first = recorded.periods().get(0);
    long firstMove = start(one -> isMove(first, one));
    long firstNewSite =
        start(one ->
            !one.latitude().equals(first.latitude()) || !one.longitude().equals(first.longitude()));
    Period opening =
        recorded.periods().stream().filter(Period::hasPosition).findFirst().orElse(first);
    Period before = first;
    for (Period record : recorded.periods()) {
      long from = record.range().fromMicros();
      boolean isMove = isMove(before, record);
      places.stream()
          .filter(place -> place.isNear(record) || (isMove && predates(place, from)))
          .forEach(repeated::add);
      for (int i = -1; i < places.size(); i++) {
        TimeRange range = record.range().intersect(new TimeRange(since(i), since(i + 1)));
        if (range.isEmpty()) {
          continue;
        }
        StationPlace place = places.isEmpty() ? null : places.get(Math.max(0, i));
        // The start of the records is no move if all rows follow it, and agree with its site.
        boolean opens =
            !first.hasPosition()
                && !isMove(opening, record)
                && opening.range().fromMicros() <= since(0)
                && place != null
                && place.isNear(record);
        Describe move =
            from >= firstMove
                    && !opens
                    && !isMobile()
                    && (place == null || repeated.contains(place))
                ? move(record, from >= firstNewSite, place)
                : null;
        // The first place also stands for earlier times, unless the station has moved since.
        Description own =
            place == null || (i < 0 && (isMobile() || since(0) >= firstMove))
                ? record.description()
                : position(
                    place, from < firstMove || place.isNear(record) ? record.elevation() : "");
        stays.add(new Stay(range, record, move == null ? own : moved(own, move), move));
      }
      before = record;
    }
    return stays;
  }

  /** Whether two records differ in a coordinate. */
  public static boolean isMove(Period before, Period after) {
    return !after.description().withPositionOf(before.description()).equals(after.description());
  }

  private long since(int place) {
    return place < 0
        ? TimeRange.TIME_MIN_MICROS
        : place < places.size() ? places.get(place).sinceMicros() : TimeRange.TIME_END_MICROS;
  }

  private long start(Predicate<Period> test) {
    return recorded.periods().stream()
        .filter(test)
        .mapToLong(one -> one.range().fromMicros())
        .findFirst()
        .orElse(TimeRange.TIME_END_MICROS);
  }

  /**
   * Whether rows had a place before a time. Rows that begin later are assumed to have had their
   * first, unless they show several moves or the earlier site is recorded.
   */
  private boolean predates(StationPlace place, long timeMicros) {
    return (!recorded.periods().get(0).hasPosition()
            && places.size() <= 2
            && place.equals(places.get(0)))
        || places.stream()
            .anyMatch(other -> other.sinceMicros() < timeMicros && other.isNear(place));
  }

  /** Null if the record has no coordinates. The elevation of one site is not given to another. */
  private @Nullable Describe move(Period record, boolean isNewSite, @Nullable StationPlace place) {
    boolean placed = isNewSite && record.hasPosition();
    if (!placed && record.elevation().isEmpty()) {
      return null;
    }
    boolean isElsewhere =
        place == null ? recorded.periods().get(0).hasPosition() : !place.isNear(record);
    return new Describe(
        Description.of(
            placed ? record.latitude() : "", placed ? record.longitude() : "", record.elevation()),
        isElsewhere && record.elevation().isEmpty() ? Set.of(Field.ELEVATION) : Set.of(),
        Map.of(),
        Map.of(),
        false);
  }

  private static Description moved(Description own, Describe move) {
    Description filled = move.values().orElse(own);
    return Description.from(field -> move.cleared().contains(field) ? "" : filled.get(field));
  }

  private static Description position(StationPlace place, String recordedMetres) {
    return Description.of(
        BigDecimal.valueOf(place.latitude()).toPlainString(),
        BigDecimal.valueOf(place.longitude()).toPlainString(),
        place.elevation().isEmpty() ? recordedMetres : place.elevation());
  }
}
