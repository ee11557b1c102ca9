package org.mesohub.node.model;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.Place;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;
import org.mesohub.proto.v1.BoundingBox;
import org.mesohub.proto.v1.Selection;

/**
 * The rows that a question is about.
 *
 * @param id a current or former id; null for all stations
 * @param north whether only rows in {@link #BOX} count
 */
record Filter(@Nullable String id, Span span, boolean north) {
  static final Filter ALL = new Filter(null, Span.ALWAYS, false);

  /**
   * West, south, east and north. Of the places of the model, only the southern edge excludes any.
   */
  static final String BOX = "0,47,40,60";

  private static final int SOUTH = 47;

  Filter stationOnly() {
    return new Filter(id, Span.ALWAYS, false);
  }

  Filter withoutBox() {
    return new Filter(id, span, false);
  }

  List<Station> stations(Oracle oracle) {
    return oracle.stations().stream().filter(one -> id == null || one.ids().contains(id)).toList();
  }

  List<Row> rows(Oracle oracle) {
    return stations(oracle).stream().flatMap(station -> rows(station).stream()).toList();
  }

  List<Row> rows(Station station) {
    return rows(station, Row::place);
  }

  List<Row> rows(Station station, Function<Row, @Nullable Place> place) {
    return station.rows().stream()
        .filter(row -> span.contains(row.slot()) && covers(place.apply(row)))
        .toList();
  }

  boolean covers(@Nullable Place place) {
    return !north || (place != null && place.latitude() > SOUTH);
  }

  Instant from() {
    return Span.time(span.from());
  }

  /** The end for interfaces that include it. */
  Instant last() {
    return Span.time(span.to()).minusSeconds(60);
  }

  @Override
  public String toString() {
    return "%s, slots %d to %d%s"
        .formatted(
            id == null ? "all stations" : id, span.from(), span.to(), north ? ", box " + BOX : "");
  }

  Selection selection() {
    var selection =
        Selection.newBuilder().setFromUs(Span.micros(span.from())).setToUs(Span.micros(span.to()));
    if (id != null) {
      selection.addNetworks(Ids.network(id)).addStations(Ids.bare(id));
    }
    if (north) {
      selection.setBbox(BoundingBox.newBuilder().setSouth(SOUTH).setEast(40).setNorth(60));
    }
    return selection.build();
  }

  /** The constraints of ERDDAP. */
  String constraints() {
    return "&time%%3E=%s&time%%3C=%s".formatted(from(), last())
        + (north ? "&latitude%3E" + SOUTH : "")
        + (id == null
            ? ""
            : "&network=%%22%s%%22&station=%%22%s%%22".formatted(Ids.network(id), Ids.bare(id)));
  }

  /** The parameters of {@code /stats} and its kin. */
  String parameters() {
    return (id == null ? "" : "&station=" + id)
        + (north ? "&bbox=" + BOX : "")
        + (span.equals(Span.ALWAYS) ? "" : "&from=" + from() + "&to=" + Span.time(span.to()));
  }
}
