package org.mesohub.node.model;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Description;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.Place;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;

/** Station lists, and the commands that change records. Each step has its own name and place. */
final class RecordOperations {
  private RecordOperations() {}

  static Operation.@Nullable Action list(Step step, Oracle oracle) {
    List<Description> before = records(step, oracle);
    Edits.record(step, oracle, register -> register.list(step.id(), name(step), place(step)));
    if (records(step, oracle).equals(before)) {
      oracle.withdraw(step.number()); // a list that changes nothing is not stored
    }
    return putList(step, "name", name(step));
  }

  static Operation.Action listPeriod(Step step, Oracle oracle) {
    Span span = step.span();
    boolean open = span.to() == Span.NOW;
    Span period = open ? new Span(span.from(), Span.ALWAYS.to()) : span;
    Edits.record(step, oracle, register -> register.list(step.id(), period, place(step)));
    return putList(
        step, "from,to", Span.time(span.from()) + "," + (open ? "" : Span.time(span.to())));
  }

  static Operation.@Nullable Action set(Step step, Oracle oracle) {
    return describe(
        step,
        oracle,
        " --name " + name(step) + position(step),
        Span.ALWAYS,
        known -> known.withName(name(step)).withPlace(place(step)));
  }

  /** A move lasts until the next recorded one. */
  static Operation.@Nullable Action move(Step step, Oracle oracle) {
    int from = step.integer("from");
    Station station = oracle.station(step.id());
    int to =
        station
            .moves()
            .filter(slot -> slot > from && station.record(slot).place() != null)
            .min()
            .orElse(Span.ALWAYS.to());
    return describe(
        step,
        oracle,
        step.period() + position(step),
        new Span(from, to),
        known -> known.withPlace(place(step)));
  }

  static Operation.@Nullable Action retire(Step step, Oracle oracle) {
    return oracle.station(step.id()).record(Span.NOW).retired()
        ? null
        : describe(
            step,
            oracle,
            " --on " + Span.time(step.integer("from")),
            step.span(),
            known -> known.withRetired(true));
  }

  static Operation.@Nullable Action remove(Step step, Oracle oracle) {
    return oracle.station(step.id()).hasRecords()
        ? describe(step, oracle, "", Span.ALWAYS, known -> Description.NONE)
        : null;
  }

  private static Operation.@Nullable Action describe(
      Step step, Oracle oracle, String options, Span span, UnaryOperator<Description> change) {
    Station station = oracle.station(step.id());
    String command = "station " + step.operation() + " " + step.id() + options;
    return Edits.command(
        step, oracle, command, register -> register.describe(station, span, change));
  }

  private static Operation.Action putList(Step step, String headings, String cells) {
    Place place = place(step);
    String csv =
        "network,station,%s,latitude,longitude,elevation_m\n%s,%s,%s,%s,%s\n"
            .formatted(
                headings,
                step.id().replace('/', ','),
                cells,
                place.latitude(),
                place.longitude(),
                place.elevation());
    return clusters -> clusters.put(step, csv);
  }

  private static List<Description> records(Step step, Oracle oracle) {
    return Span.ALWAYS.slots().mapToObj(oracle.station(step.id())::record).toList();
  }

  private static String position(Step step) {
    Place place = place(step);
    return " --lat %s --lon %s --elevation %s"
        .formatted(place.latitude(), place.longitude(), place.elevation());
  }

  private static Place place(Step step) {
    return Place.numbered(step.number());
  }

  private static String name(Step step) {
    return "Site" + step.number();
  }
}
