package org.mesohub.http.wire.statistics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.StationKey;
import org.mesohub.weather.check.Check;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.check.Unchecked;

/**
 * The outcomes of a check as a table.
 *
 * @param heading as {@link org.mesohub.http.wire.table.TypedTable#write} takes it
 */
public record CheckTable(String heading, List<String[]> rows) {
  private static final String SPAN_HEADING =
      "network,station,variable,check,from:time,to:time,rows:number,";

  public static CheckTable ofEvents(List<Event> events, RowStyle style) {
    var rows = new ArrayList<String[]>();
    for (Event one : events) {
      Finding cause = one.cause();
      rows.add(
          new String[] {
            cause.station().network(),
            cause.station().station(),
            String.join(" ", one.variables()),
            cause.check().toString(),
            style.time(one.fromMicros()),
            style.time(one.toMicros()),
            Boolean.toString(one.ongoing()),
            neighbours(cause),
            one.text()
          });
    }
    return new CheckTable(
        "network,station,variables,check,from:time,to:time,ongoing,neighbours,text", rows);
  }

  /** A row for each finding, with the number of its event, from 1. */
  public static CheckTable ofSpans(List<Event> events, RowStyle style) {
    var rows = new ArrayList<Map.Entry<Finding, String[]>>();
    for (int at = 0; at < events.size(); at++) {
      for (Finding one : events.get(at).findings()) {
        boolean isMean = one.check() == Check.OFFSET || one.check() == Check.LEVEL;
        String[] cells = {
          one.station().network(),
          one.station().station(),
          style.heading(one.column()),
          one.check().toString(),
          style.time(one.fromMicros()),
          style.time(one.toMicros()),
          Long.toString(one.rows()),
          number(one.value(), isMean ? 1e2 : 1e6),
          number(one.next(), 1e6),
          number(one.expected(), 1e2),
          neighbours(one),
          one.evidence(),
          Integer.toString(at + 1),
          events.get(at).text()
        };
        rows.add(Map.entry(one, cells));
      }
    }
    rows.sort(Map.Entry.comparingByKey(Finding.ORDER));
    return new CheckTable(
        SPAN_HEADING
            + "value:number,next:number,expected:number,neighbours,evidence,event:number,text",
        rows.stream().map(Map.Entry::getValue).toList());
  }

  public static CheckTable ofUnchecked(List<Unchecked> unchecked, RowStyle style) {
    var rows = new ArrayList<String[]>();
    for (Unchecked one : unchecked) {
      rows.add(
          new String[] {
            one.station().network(),
            one.station().station(),
            style.heading(one.column()),
            one.check().toString(),
            style.time(one.fromMicros()),
            style.time(one.toMicros()),
            Long.toString(one.rows()),
            one.reason().toString()
          });
    }
    return new CheckTable(SPAN_HEADING + "reason", rows);
  }

  private static String neighbours(Finding one) {
    return one.neighbours().stream().map(StationKey::toString).collect(Collectors.joining(" "));
  }

  private static String number(double value, double steps) {
    return Double.isNaN(value) ? "" : Double.toString(Math.rint(value * steps) / steps + 0.0);
  }
}
