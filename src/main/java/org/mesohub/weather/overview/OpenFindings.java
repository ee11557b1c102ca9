package org.mesohub.weather.overview;

import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.weather.check.Event;

/** The phrases of a station's findings, with the events that the last of them describe. */
public final class OpenFindings extends AbstractList<String> {
  private final List<String> faults;
  private final List<Event> events;

  public OpenFindings(List<String> faults, List<Event> events) {
    this.faults = faults;
    this.events = events;
  }

  /** The events in a cell of an overview. */
  public static List<Event> eventsOf(@Nullable Object cell) {
    return cell instanceof OpenFindings open ? open.events : List.of();
  }

  List<String> faults() {
    return faults;
  }

  /** The phrases, with the values of the events in some units. */
  public List<String> inUnits(DisplayUnits units) {
    return new OpenFindings(
        faults,
        events.stream()
            .map(one ->
                new Event(
                    one.findings(),
                    one.ongoing(),
                    one.notice().inUnits(units).text(),
                    one.notice()))
            .toList());
  }

  @Override
  public String get(int index) {
    return index < faults.size() ? faults.get(index) : events.get(index - faults.size()).text();
  }

  @Override
  public int size() {
    return faults.size() + events.size();
  }
}
