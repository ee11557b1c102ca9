package org.mesohub.node.model;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Place;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;
import org.mesohub.node.model.oracle.View;
import org.mesohub.proto.v1.BoundingBox;
import org.mesohub.proto.v1.Selection;

/**
 * The rows that a question is about.
 *
 * @param network null for all networks
 * @param id a current or former id; null for all stations
 * @param north whether only rows in {@link #BOX} count
 */
record Filter(@Nullable String network, @Nullable String id, Span span, boolean north) {
  static final Filter ALL = new Filter(null, null, Span.ALWAYS, false);

  /**
   * West, south, east and north. Of the places of the model, only the southern edge excludes any.
   */
  static final String BOX = "0,47,40,60";

  private static final int SOUTH = 47;

  static Filter station(String id, Span span) {
    return new Filter(Ids.network(id), id, span, false);
  }

  static Filter box(Span span) {
    return new Filter(null, null, span, true);
  }

  /** The same filter within another network. */
  Filter in(String other) {
    return new Filter(other, id == null ? null : other + "/" + Ids.bare(id), span, north);
  }

  /** All rows of the network, unless that is named only as part of an id. */
  Filter networkOnly() {
    return id == null && network != null ? ALL.in(network) : ALL;
  }

  Filter stationOnly() {
    return new Filter(network, id, Span.ALWAYS, false);
  }

  Filter withoutBox() {
    return new Filter(network, id, span, false);
  }

  List<Station> stations(View view) {
    return view.stations().stream()
        .filter(one -> network == null || one.network().equals(network))
        .filter(one -> id == null || one.ids().contains(id))
        .toList();
  }

  List<Row> rows(View view) {
    return stations(view).stream().flatMap(station -> rows(station).stream()).toList();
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
            id == null ? "all stations" + (network == null ? "" : " of " + network) : id,
            span.from(),
            span.to(),
            north ? ", box " + BOX : "");
  }

  Selection selection() {
    var selection =
        Selection.newBuilder().setFromUs(Span.micros(span.from())).setToUs(Span.micros(span.to()));
    if (network != null) {
      selection.addNetworks(network);
    }
    if (id != null) {
      selection.addStations(Ids.bare(id));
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
        + (network == null ? "" : "&network=%22" + network + "%22")
        + (id == null ? "" : "&station=%22" + Ids.bare(id) + "%22");
  }

  /** The parameters of {@code /stats} and its kin. */
  String parameters() {
    return (id == null ? "" : "&station=" + id)
        + (id == null && network != null ? "&network=" + network : "")
        + (north ? "&bbox=" + BOX : "")
        + (span.equals(Span.ALWAYS) ? "" : "&from=" + from() + "&to=" + Span.time(span.to()));
  }
}
