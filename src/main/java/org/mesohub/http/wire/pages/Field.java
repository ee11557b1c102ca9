package org.mesohub.http.wire.pages;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.observation.station.Located;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.Derived;

/**
 * The latest value of a variable at each station, out of the rows of an answer. Amounts over
 * different intervals are different things: that which most stations report is shown, and the plain
 * name (see {@link PlainNames}) counts as one of them. Used by one thread at a time.
 */
public final class Field {
  private static final long MINUTE = 60_000_000L;

  private final FieldRequest request;
  private final Map<Integer, Map<StationKey, Value>> byInterval = new TreeMap<>();
  private List<Column> answer = List.of();
  private List<Column> targets = List.of();
  private @Nullable Channels channels;

  /** Position in the response of the column that marks derived values; -1 without one. */
  private int marks = -1;

  /** What a station said last. */
  private record Value(
      long timeMicros,
      Column source,
      boolean derived,
      double number,
      double direction,
      double latitude,
      double longitude) {
    boolean hasPosition() {
      return !Double.isNaN(latitude) && !Double.isNaN(longitude);
    }

    /** Observed before derived, then the newer; of one instant, the first sensor counts. */
    boolean replaces(Value other) {
      return derived == other.derived ? timeMicros > other.timeMicros : other.derived;
    }
  }

  /** A dot of the map. */
  private record Dot(
      StationKey key, double latitude, double longitude, String name, @Nullable Value value) {}

  public Field(FieldRequest request) {
    this.request = request;
  }

  /** An answer begins. */
  public void begin(List<Column> columns) {
    answer = columns;
    marks = columns.indexOf(Derivation.MARKS);
    var offered = new ArrayList<>(columns);
    offered.addAll(PlainNames.offered(columns));
    targets = new ArrayList<>(Quantities.of(offered, request.displayUnits()));
    targets.removeIf(target -> !target.variable().equals(request.variable()));
    // A map has one unit, which is the first of each quantity.
    targets.retainAll(
        Channels.byQuantity(targets).values().stream().map(units -> units.get(0)).toList());
    targets.replaceAll(this::inDisplayUnit);
    var all = new ArrayList<>(targets);
    all.add(Quantities.LATITUDE);
    all.add(Quantities.LONGITUDE);
    all.add(Column.decimal("wind_from_direction", 0, "deg"));
    all.add(Column.decimal("wind_speed", 0, "m/s"));
    channels = Channels.withPlainNames(columns, all);
  }

  /** Wind components are not in the dictionary, and take the unit of the speed. */
  private Column inDisplayUnit(Column target) {
    return VariableDictionary.variable(Derived.unitVariable(target.variable()))
        .map(variable -> Wording.unit(variable, request.displayUnits()))
        .filter(unit -> Units.convertible(target.unit(), unit))
        .map(target::withUnit)
        .orElse(target);
  }

  /** Takes rows of the answer. */
  public void rows(ObservationBatch batch) {
    Channels wanted = channels;
    if (wanted == null) {
      throw new IllegalStateException("no response has begun");
    }
    List<ColumnVector> cells = wanted.applyPrecisely(batch).columns();
    int others = targets.size();
    for (int row = 0; row < batch.rows(); row++) {
      for (int i = 0; i < others; i++) {
        double number = Compact.value(cells.get(i), row);
        if (!Double.isNaN(number)) {
          boolean calm = Compact.value(cells.get(others + 3), row) == 0;
          int source = wanted.source(i, batch, row);
          add(
              targets.get(i).intervalSeconds(),
              batch.stationAt(row),
              new Value(
                  batch.timeMicros()[row],
                  source < 0 ? targets.get(i) : answer.get(source),
                  marks >= 0
                      && batch.columns().get(marks).isPresent(row)
                      && isPlain(targets.get(i)),
                  Trace.is(targets.get(i), number) ? Trace.CODE.toDouble() : number,
                  calm ? Double.NaN : Compact.value(cells.get(others + 2), row),
                  Compact.value(cells.get(others), row),
                  Compact.value(cells.get(others + 1), row)));
        }
      }
    }
  }

  private static boolean isPlain(Column column) {
    return column.level().isEmpty() && column.sensor() == 0 && column.intervalSeconds() == 0;
  }

  private void add(int interval, StationKey key, Value value) {
    Map<StationKey, Value> values = byInterval.computeIfAbsent(interval, any -> new HashMap<>());
    Value before = values.get(key);
    if (before == null || value.replaces(before)) {
      values.put(key, value);
    }
  }

  /** What {@link #json} tells of stations whatever they report. */
  public static Stream<String> told(List<Site> sites) {
    return sites.stream()
        .flatMap(site ->
            Stream.of(
                site.key().network(),
                site.key().station(),
                site.latitude(),
                site.longitude(),
                site.name(),
                site.networkName(),
                site.timeline().varies() ? site.timeline().toString() : ""));
  }

  /**
   * The field as columns of JSON: each station of the list that had a position then, and those that
   * only rows know.
   *
   * @param notes further members: name → JSON
   */
  public ByteBuilder json(List<Site> sites, Map<String, String> notes) {
    var out = new ByteBuilder(64 * (sites.size() + 16));
    JsonText.append(out, json -> write(json, sites, notes));
    out.append('\n');
    return out;
  }

  private void write(JsonGenerator json, List<Site> sites, Map<String, String> notes)
      throws IOException {
    int interval = 0;
    Map<StationKey, Value> values = Map.of();
    for (Map.Entry<Integer, Map<StationKey, Value>> entry : byInterval.entrySet()) {
      if (entry.getValue().size() > values.size()) {
        interval = entry.getKey();
        values = entry.getValue();
      }
    }
    List<Column> shown =
        values.values().stream()
            .map(Value::source)
            .map(source -> Column.decimal(source.variable(), source.intervalSeconds(), ""))
            .distinct()
            .sorted(PlainNames.PRECEDENCE)
            .toList();
    boolean alike = shown.size() == 1 && shown.get(0).variable().equals(request.variable());
    interval = alike ? shown.get(0).intervalSeconds() : interval;
    List<Dot> dots = dots(sites, values);
    json.writeStringField("variable", request.variable());
    json.writeStringField("unit", targets.isEmpty() ? "" : targets.get(0).unit());
    json.writeNumberField("interval", interval);
    json.writeStringField("time", Timestamps.format(request.timeMicros()));
    json.writeNumberField("within", request.withinMinutes());
    if (!alike && !shown.isEmpty()) {
      json.writeObjectField("mixed", shown.stream().map(TableColumns::name).toList());
    }
    columns(dots, json);
    JsonText.encoded(json, notes);
    networks(sites, dots, json);
    json.writeObjectField("station", dots.stream().map(dot -> dot.key().station()).toList());
    if (dots.stream().anyMatch(dot -> !dot.name().isEmpty())) {
      json.writeObjectField("name", dots.stream().map(Dot::name).toList());
    }
    Compact.array(json, "latitude", dots, dot -> Compact.degrees(dot.latitude()));
    Compact.array(json, "longitude", dots, dot -> Compact.degrees(dot.longitude()));
    numbers(json, "value", dots, dot -> dot.value() == null ? Double.NaN : dot.value().number());
    numbers(json, "minutes", dots, this::minutes);
    if (values.values().stream().anyMatch(Value::derived)) {
      numbers(json, "derived", dots, dot -> dot.value() != null && dot.value().derived() ? 1 : 0);
    }
    if (request.isWind()) {
      numbers(
          json, "from", dots, dot -> dot.value() == null ? Double.NaN : dot.value().direction());
    }
  }

  private double minutes(Dot dot) {
    Value value = dot.value();
    return value == null
        ? Double.NaN
        : Math.floorDiv(request.timeMicros() - value.timeMicros(), MINUTE);
  }

  private List<Dot> dots(List<Site> sites, Map<StationKey, Value> values) {
    Map<StationKey, Value> left = new TreeMap<>(values);
    var dots = new ArrayList<Dot>(sites.size());
    for (Site site : sites) {
      StationKey key = site.key();
      Value value = values.get(key);
      Located then = site.asAt(value == null ? request.timeMicros() : value.timeMicros());
      if (site.timeline().varies() && value != null && value.hasPosition()) {
        dots.add(new Dot(key, value.latitude(), value.longitude(), then.name(), left.remove(key)));
      } else if (then.hasPosition()) {
        double latitude = Double.parseDouble(then.latitude());
        double longitude = Double.parseDouble(then.longitude());
        dots.add(new Dot(key, latitude, longitude, then.name(), left.remove(key)));
      }
    }
    left.forEach((key, value) -> {
      if (value.hasPosition()) {
        dots.add(new Dot(key, value.latitude(), value.longitude(), "", value));
      }
    });
    return dots;
  }

  /**
   * {@code columns}: variable, level and interval of the values; if there are several, {@code
   * column}: per station the position there.
   */
  private static void columns(List<Dot> dots, JsonGenerator json) throws IOException {
    Map<Column, Integer> positions = new LinkedHashMap<>();
    for (Dot dot : dots) {
      if (dot.value() != null) {
        positions.putIfAbsent(dot.value().source(), positions.size());
      }
    }
    json.writeArrayFieldStart("columns");
    for (Column one : positions.keySet()) {
      json.writeStartObject();
      json.writeStringField("variable", one.variable());
      json.writeStringField("level", one.level());
      json.writeNumberField("interval", one.intervalSeconds());
      json.writeEndObject();
    }
    json.writeEndArray();
    if (positions.size() > 1) {
      numbers(
          json,
          "column",
          dots,
          dot ->
              dot.value() == null ? Double.NaN : positions.getOrDefault(dot.value().source(), 0));
    }
  }

  /** {@code networks}: id and name of each; {@code network}: per station the position there. */
  private static void networks(List<Site> sites, List<Dot> dots, JsonGenerator json)
      throws IOException {
    Map<String, String> names = new HashMap<>();
    sites.forEach(site -> names.putIfAbsent(site.key().network(), site.networkName()));
    Map<String, Integer> positions = new LinkedHashMap<>();
    dots.forEach(dot -> positions.putIfAbsent(dot.key().network(), positions.size()));
    json.writeObjectField(
        "networks",
        positions.keySet().stream().map(id -> List.of(id, names.getOrDefault(id, ""))).toList());
    json.writeObjectField(
        "network", dots.stream().map(dot -> positions.get(dot.key().network())).toList());
  }

  private static void numbers(
      JsonGenerator json, String name, List<Dot> dots, ToDoubleFunction<Dot> number)
      throws IOException {
    Compact.array(json, name, dots, dot -> Compact.json(number.applyAsDouble(dot)));
  }
}
