package org.mesohub.weather.check;

import java.time.ZoneId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.rules.FindingReason;

/**
 * The findings of a station that have one cause, such as a frozen logger, or a spike with its two
 * steps.
 *
 * @param findings the first one explains the others
 * @param ongoing whether it lasts until the station's last report
 * @param text a sentence in everyday words, the units of the findings and the station's local time
 */
public record Event(List<Finding> findings, boolean ongoing, String text, Notice notice) {

  /**
   * What the text of an event depends on beside its findings.
   *
   * @param variables the dictionary ids of the station's values
   * @param lastMicros the time of its last row
   * @param checked a lasting event at a bound of this range may extend beyond it
   */
  public record Context(
      ZoneId zone, Collection<String> variables, long lastMicros, TimeRange checked) {}

  /**
   * Groups the findings of one station, and returns the events in time order.
   *
   * @param networks evidence from other networks is removed
   */
  public static List<Event> group(
      Collection<Finding> findings, Context station, Predicate<String> networks) {
    return describe(occurrences(findings, networks), station);
  }

  /**
   * As {@link #group}, but a fault that recurs is one event, whose cause is its last occurrence.
   */
  public static List<Event> summarize(
      Collection<Finding> findings, Context station, Predicate<String> networks) {
    return describe(FindingGroup.joinRecurring(occurrences(findings, networks)), station);
  }

  private static List<FindingGroup> occurrences(
      Collection<Finding> findings, Predicate<String> networks) {
    return FindingGroup.of(findings.stream().map(one -> visible(one, networks)).toList());
  }

  private static List<Event> describe(List<FindingGroup> groups, Context station) {
    return groups.stream()
        .map(group -> new EventText(group, station).event())
        .sorted(Comparator.comparingLong(Event::fromMicros))
        .toList();
  }

  private static Finding visible(Finding one, Predicate<String> networks) {
    return one.neighbours().stream().map(StationKey::network).allMatch(networks)
        ? one
        : new Finding(
            one.station(),
            one.column(),
            one.check(),
            one.fromMicros(),
            one.toMicros(),
            one.rows(),
            one.value(),
            one.next(),
            Double.NaN,
            List.of(),
            FindingReason.WITHHELD,
            one.wrong());
  }

  /** The finding whose station, check and neighbours are those of the event. */
  public Finding cause() {
    return findings.get(0);
  }

  public long fromMicros() {
    return findings.stream()
        .mapToLong(one -> isEdge(one) ? one.toMicros() : one.fromMicros())
        .min()
        .orElseThrow();
  }

  /** Inclusive. */
  public long toMicros() {
    return findings.stream()
        .mapToLong(one -> isEdge(one) ? one.fromMicros() : one.toMicros())
        .max()
        .orElseThrow();
  }

  /** One end of a step into or out of a fault is a sound value. */
  private boolean isEdge(Finding one) {
    return one.check() == Check.STEP && cause().check() != Check.STEP;
  }

  /** Dictionary ids, that of the cause first. */
  public List<String> variables() {
    return findings.stream().map(one -> one.column().variable()).distinct().toList();
  }
}
