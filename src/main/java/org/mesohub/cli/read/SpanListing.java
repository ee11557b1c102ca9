package org.mesohub.cli.read;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.quality.check.Check;
import org.mesohub.quality.check.Finding;
import org.mesohub.quality.check.Unchecked;
import org.mesohub.web.table.OutputFormat;

/** Lists the outcomes of {@code check}. */
record SpanListing(OutputFormat format, RowStyle style) {
  private static final String SPAN_HEADING =
      "network,station,variable,check,from:time,to:time,rows:number,";

  ListOutput ofFindings(List<Finding> findings) {
    var list =
        new ListOutput(
            format, SPAN_HEADING + "value:number,next:number,expected:number,neighbours,evidence");
    for (Finding one : findings) {
      boolean isMean = one.check() == Check.OFFSET || one.check() == Check.LEVEL;
      list.row(
          line(
              one.station(),
              one.column(),
              one.check(),
              one.fromMicros(),
              one.toMicros(),
              one.rows(),
              number(one.value(), isMean ? 1e2 : 1e6),
              number(one.next(), 1e6),
              number(one.expected(), 1e2),
              one.neighbours().stream().map(StationKey::toString).collect(Collectors.joining(" ")),
              one.evidence()));
    }
    return list;
  }

  ListOutput ofUnchecked(List<Unchecked> unchecked) {
    var list = new ListOutput(format, SPAN_HEADING + "reason");
    for (Unchecked one : unchecked) {
      list.row(
          line(
              one.station(),
              one.column(),
              one.check(),
              one.fromMicros(),
              one.toMicros(),
              one.rows(),
              one.reason().toString()));
    }
    return list;
  }

  /** The cells of {@link #SPAN_HEADING}, then the further ones. */
  private String[] line(
      StationKey station,
      Column column,
      Check check,
      long from,
      long to,
      long rows,
      String... further) {
    var cells =
        new ArrayList<>(
            List.of(
                station.network(),
                station.station(),
                style.heading(column),
                check.toString(),
                style.time(from),
                style.time(to),
                Long.toString(rows)));
    cells.addAll(List.of(further));
    return cells.toArray(String[]::new);
  }

  private static String number(double value, double steps) {
    return Double.isNaN(value) ? "" : Double.toString(Math.rint(value * steps) / steps + 0.0);
  }
}
