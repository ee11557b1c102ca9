package org.mesohub.weather.overview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.check.Reviews;

/**
 * The outcome of the last check of a station.
 *
 * @param version that of {@link Status#changed} which it includes
 * @param checkedMicros the clock at the check
 * @param lastMicros of the station's last row at that time
 * @param range the rows that were checked
 * @param events those that were open, with the evidence of all networks
 * @param failure why the check failed; empty if it did not
 * @param partial whether possible neighbours were unavailable, so that it may lack findings
 */
public record Checked(
    long version,
    long checkedMicros,
    long lastMicros,
    TimeRange range,
    List<Event> events,
    String failure,
    boolean partial) {
  /**
   * The rows that are checked if their number allows it, and so the time for which a finding stays.
   */
  public static final long RANGE_MICROS = 30 * Day.MICROS;

  /** Covers the longest limit of the persistence check. */
  private static final long RANGE_MICROS_MIN = TimeUnit.HOURS.toMicros(78);

  /** Bounds the heap of a station. Older findings appear when newer ones have been reviewed. */
  private static final int FINDINGS_MAX = 200;

  /** The appended rows by which a check may lag without counting as outdated. */
  private static final long LAG_MICROS_MAX = TimeUnit.MINUTES.toMicros(30);

  /** The rows to check, if those of so many days can be read. */
  public static TimeRange range(long days, long nowMicros) {
    long length =
        Math.max(RANGE_MICROS_MIN, Math.min(days, RANGE_MICROS / Day.MICROS) * Day.MICROS);
    return new TimeRange(nowMicros - length, Horizon.at(nowMicros));
  }

  public static Checked of(Status station, List<Finding> all, TimeRange range, long nowMicros) {
    List<Event> events = group(all.stream(), station, station.lastMicros(), range, any -> true);
    return new Checked(
        station.changed(), nowMicros, station.lastMicros(), range, events, "", false);
  }

  public static Checked failed(Status station, String failure, long nowMicros) {
    return new Checked(
        station.changed(),
        nowMicros,
        station.lastMicros(),
        TimeRange.ALL,
        List.of(),
        failure,
        false);
  }

  /** What the notices of an overview say of a check. */
  public static Checked withoutEvents(
      long fromMicros, long checkedMicros, String failure, boolean partial) {
    var range = new TimeRange(fromMicros, TimeRange.TIME_END_MICROS);
    return new Checked(0, checkedMicros, 0, range, List.of(), failure, partial);
  }

  /** Marks this check as partial, and keeps the earlier events that it could not repeat. */
  public Checked lacking(Set<StationKey> neighbours, @Nullable Checked earlier) {
    var all = new ArrayList<>(events);
    for (Event old : earlier == null ? List.<Event>of() : earlier.events) {
      if (old.cause().neighbours().stream().anyMatch(neighbours::contains)
          && range.contains(old.toMicros())
          && findings().noneMatch(one -> repeats(one, old.cause()))) {
        all.add(old);
      }
    }
    return new Checked(version, checkedMicros, lastMicros, range, all, failure, true);
  }

  private static boolean repeats(Finding one, Finding old) {
    return one.check() == old.check()
        && one.column().equals(old.column())
        && one.fromMicros() <= old.toMicros()
        && old.fromMicros() <= one.toMicros();
  }

  /** A copy that includes no version of the station, and so is due again. */
  public Checked outdated() {
    return new Checked(-1, checkedMicros, lastMicros, range, events, failure, partial);
  }

  public boolean hasFailed() {
    return !failure.isEmpty();
  }

  /** Whether a station has rows to check. */
  public static boolean appliesTo(Status station, long nowMicros) {
    return station.lastMicros() >= nowMicros - RANGE_MICROS
        && !station.listing().isRetiredAt(nowMicros);
  }

  public boolean includes(Status station) {
    return version >= station.changed();
  }

  /** Whether the station has changed by more than a few appended rows. */
  public boolean isOutdatedFor(Status station) {
    return version < station.revised()
        || station.lastMicros() - lastMicros > LAG_MICROS_MAX
        || lacksRowsAfterFlag(station);
  }

  /** Whether it lacks some of the first rows after a flag, which show if the sensor works again. */
  boolean lacksRowsAfterFlag(Status station) {
    return station.lastMicros() > lastMicros
        && station.flags().stream()
            .mapToLong(flag -> flag.period().toMicros())
            .anyMatch(end -> end > lastMicros - LAG_MICROS_MAX && end <= station.lastMicros());
  }

  /**
   * The events that are neither flagged nor dismissed, newest first.
   *
   * @param networks evidence from other networks is left out
   */
  List<Event> open(Status station, Predicate<String> networks) {
    boolean holds =
        events.isEmpty()
            || (version >= station.revised()
                && !partial
                && findings()
                    .flatMap(one -> one.neighbours().stream())
                    .map(StationKey::network)
                    .allMatch(networks));
    return holds ? events : group(findings(), station, lastMicros, range, networks);
  }

  private Stream<Finding> findings() {
    return events.stream().flatMap(event -> event.findings().stream());
  }

  private static List<Event> group(
      Stream<Finding> all,
      Status station,
      long lastMicros,
      TimeRange range,
      Predicate<String> networks) {
    Listing listing = station.listing();
    List<Finding> open =
        all.filter(one -> !Reviews.isReviewed(one, station.flags(), listing.history()))
            .sorted(Comparator.comparingLong(Finding::toMicros).reversed())
            .limit(FINDINGS_MAX)
            .toList();
    var context =
        new Event.Context(listing.zoneAt(lastMicros), listing.variables(), lastMicros, range);
    return Event.summarize(open, context, networks).stream()
        .sorted(Comparator.comparingLong(Event::toMicros).reversed())
        .toList();
  }

  /** The start of an event; 0 if it is so near that of the range that it may move with it. */
  long startOf(Event event) {
    return event.fromMicros() < range.fromMicros() + Day.MICROS ? 0 : event.fromMicros();
  }
}
