package org.mesohub.format;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FieldChanges.UnitSource;
import org.mesohub.format.read.Sentinels;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.text.DecimalParser;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.ClockReading;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * One report of a weather console, in the protocol of Weather Underground, Ecowitt or Ambient.
 *
 * @param row the report; without columns if it names no value
 * @param meanings how it was read
 * @param usesArrival whether the row has the time of its arrival
 * @param hasWrongClock whether that is because the report's time is impossible
 */
public record ConsoleReport(
    ObservationBatch row, ReadMeanings meanings, boolean usesArrival, boolean hasWrongClock) {
  private static final String CONSOLE = "console";
  private static final String STATION_PRESSURE = "surface_air_pressure";
  private static final String SEA_LEVEL_PRESSURE = "air_pressure_at_mean_sea_level";

  private static final Pattern TIME =
      Pattern.compile(
          "([0-9]{4})-([0-9]{1,2})-([0-9]{1,2})[ T+]?([0-9]{1,2}):([0-9]{1,2})(?::([0-9]{1,2}))?(?:\\.[0-9]+)?Z?");

  private static final long SECOND_MICROS = 1_000_000;
  private static final long MINUTE_MICROS = 60 * SECOND_MICROS;

  private static final Set<String> METRIC_NAMES = Set.of("outtemp", "intemp", "absbaro");
  private static final Set<String> ABSOLUTE_FIRMWARES =
      Set.of("WH2600GEN_V2.2.5", "WH2650A_V1.2.1");

  /** AcuRite's sensors that may hang anywhere, of which a hub may have several. */
  private static final Pattern EXTRA_SENSOR = Pattern.compile("(?i)tower|ProIn|ProOut");

  private static final Pattern OWN_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,31}");
  private static final Pattern NOT_A_VALUE =
      Pattern.compile(
          "(?i)network|station|time|mac|pin|.*(?<!hum)id|.*(?:pass|pwd|key|token|secret|auth).*");
  private static final int OWN_NAMES_MAX = 64;

  /**
   * @param value empty if it is missing
   */
  private record Cell(String name, Optional<Decimal> value) {}

  /**
   * @param fields the decoded parameters of the request, without its key
   */
  public static ConsoleReport read(
      Map<String, String> fields, StationKey station, ClockReading now, SensorRecords records) {
    String stated = fields.getOrDefault("dateutc", "").strip();
    boolean isNow = stated.isEmpty() || stated.equalsIgnoreCase("now");
    long micros = isNow ? Timestamps.INVALID : micros(stated);
    boolean isPossible = now.isPlausible(micros);
    // AcuRite sends a request for each sensor; those of a minute form one row.
    long step = fields.containsKey("mt") ? MINUTE_MICROS : SECOND_MICROS;
    var batch = new BatchBuilder(1);
    long time = (isPossible ? micros : now.micros()) / step * step;
    batch.addRow(batch.station(station), time);
    SensorRecords.Version version = records.version();
    FieldChanges changes = records.fields(station.network()).at(station.station(), time);
    Map<Column, Optional<Decimal>> stored = new TreeMap<>();
    Map<Column, List<FieldMeaning>> meanings = new HashMap<>();
    values(fields)
        .forEach((column, cell) -> {
          Column named = ofSensor(column, fields);
          SensorRecord read =
              answered(cell.name, named, records.consoleAnswer(station.network(), cell.name));
          SensorRecord sensor = changes.resolve(read, UnitSource.PROTOCOL);
          Column target = sensor.column();
          Optional<Decimal> value =
              cell.value.map(number -> sensor.isScaled() ? number.times(sensor.scale()) : number);
          // A field that was given a column goes before one that has it by its name.
          if (target != null
              && target.kind() == ValueKind.DECIMAL
              && (!target.equals(named)
                  || stored.keySet().stream().noneMatch(target::supersedes))) {
            stored.keySet().removeIf(target::supersedes);
            stored.put(target, value);
            meanings.put(target, changes.meanings(read, sensor));
          }
        });
    stored.forEach((column, value) -> {
      int index = batch.column(column);
      value.ifPresentOrElse(
          number -> batch.decimal(index, number.unscaled(), number.state()),
          () -> batch.missing(index));
    });
    meanings.keySet().retainAll(stored.keySet());
    Meanings all = Meanings.of(meanings.values().stream().flatMap(List::stream).toList());
    return new ConsoleReport(
        batch.build(),
        ReadMeanings.of(all, version.of(Set.of(station.network()), all.fields())),
        !isPossible,
        !isNow && !isPossible);
  }

  /** A field under the network's answer. The protocol's unit goes before the answer's. */
  private static SensorRecord answered(String name, Column named, String lines) {
    var read = SensorRecord.of(name, named, BigDecimal.ONE, SensorRecord.Basis.DEFINED);
    if (lines.isBlank()) {
      return read;
    }
    ColumnMapping answer = ColumnTable.parse(lines);
    Column target =
        answer.source().ignored().isEmpty()
            ? answer.values().values().stream().findFirst().orElse(named)
            : null;
    SensorRecord sensor =
        read.withMeaning(
            target, answer.scales().values().stream().findFirst().orElse(BigDecimal.ONE));
    return sensor.isScaled() ? sensor : sensor.inUnit(named.unit());
  }

  private static long micros(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      return Timestamps.parse(text);
    }
    int[] parts = new int[6];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = time.group(i + 1) == null ? 0 : Integer.parseInt(time.group(i + 1));
    }
    try {
      Instant instant =
          LocalDateTime.of(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5])
              .toInstant(ZoneOffset.UTC);
      return TimeUnit.SECONDS.toMicros(instant.getEpochSecond());
    } catch (DateTimeException e) {
      return Timestamps.INVALID;
    }
  }

  /** The fields by the columns that their names give them. */
  private static Map<Column, Cell> values(Map<String, String> fields) {
    Map<String, String> open = new TreeMap<>(fields);
    Map<Column, Cell> values = new TreeMap<>();
    Set<String> matched = new HashSet<>();
    for (SenderNames.Rule rule : rules(fields)) {
      for (String name : List.copyOf(open.keySet())) {
        Column column = rule.column(name).orElse(null);
        if (column != null) {
          matched.add(name);
          if (values.keySet().stream().noneMatch(column::supersedes)) {
            values.put(column, new Cell(name, number(column, open.remove(name))));
          }
        }
      }
    }
    open.keySet().stream()
        .filter(name -> !matched.contains(name) && isHarmless(name))
        .limit(OWN_NAMES_MAX)
        .forEach(name -> {
          Column own = own(name);
          number(own, open.get(name))
              .ifPresent(number -> values.putIfAbsent(own, new Cell(name, Optional.of(number))));
        });
    dropUnreducedPressure(values);
    return values;
  }

  private static List<SenderNames.Rule> rules(Map<String, String> fields) {
    List<SenderNames.Rule> rules = new ArrayList<>();
    if (METRIC_NAMES.stream().anyMatch(fields::containsKey)) {
      rules.addAll(SenderNames.rules("metric-console"));
    }
    if (fields.containsKey("mt")
        || ABSOLUTE_FIRMWARES.contains(fields.getOrDefault("softwaretype", ""))) {
      rules.addAll(SenderNames.rules("absolute-console"));
    }
    if (fields.getOrDefault("softwaretype", "").matches("(?i)weewx.*")) {
      rules.addAll(SenderNames.rules("weewx-console"));
    }
    if (fields.containsKey("siteid")) {
      rules.addAll(SenderNames.rules("wow-console"));
    }
    rules.addAll(SenderNames.rules(CONSOLE));
    return rules;
  }

  /** Whether an unknown name is that of a value, and no part of a login. */
  private static boolean isHarmless(String name) {
    return OWN_NAME.matcher(name).matches()
        && !NOT_A_VALUE.matcher(name).matches()
        && !name.endsWith(VariableDictionary.FLAGS)
        && !SenderNames.isIgnored(CONSOLE, name);
  }

  /** The column of an unknown name, which no query takes for a variable. */
  static Column own(String name) {
    return ColumnGuess.ofName(name).isKnown()
            || VariableDictionary.named(name).isPresent()
            || Character.isDigit(name.charAt(0))
        ? Column.decimal("reported_" + name.replaceAll("[.-]", "_"), 0, "")
        : ColumnGuess.own(name);
  }

  private static Optional<Decimal> number(Column column, @Nullable String text) {
    byte[] bytes = String.valueOf(text).getBytes(StandardCharsets.UTF_8);
    var parser = new DecimalParser();
    int state = parser.parse(bytes, 0, bytes.length);
    return state < 0 || Sentinels.of(column).isMissing(Decimal.toDouble(parser.unscaled, state))
        ? Optional.empty()
        : Optional.of(new Decimal(parser.unscaled, state));
  }

  /** A console whose owner has set no offset repeats the absolute pressure as the relative one. */
  private static void dropUnreducedPressure(Map<Column, Cell> values) {
    for (Map.Entry<Column, Cell> one : Map.copyOf(values).entrySet()) {
      Cell absolute = values.get(Column.decimal(STATION_PRESSURE, 0, one.getKey().unit()));
      if (one.getKey().variable().equals(SEA_LEVEL_PRESSURE)
          && absolute != null
          && absolute.value.equals(one.getValue().value)) {
        values.remove(one.getKey());
      }
    }
  }

  /** Names the values of an extra sensor of AcuRite by that sensor; the pressure is the hub's. */
  private static Column ofSensor(Column column, Map<String, String> fields) {
    if (!EXTRA_SENSOR.matcher(fields.getOrDefault("mt", "")).matches()
        || column.variable().equals(STATION_PRESSURE)) {
      return column;
    }
    String sensor = fields.getOrDefault("sensor", "");
    String name =
        "sensor%s_%s"
            .formatted(
                sensor.matches("[0-9A-Za-z]{1,12}") ? sensor : "",
                column.variable().replaceFirst("^(air|relative)_", ""));
    return column.withVariable(name).withLevel("");
  }
}
