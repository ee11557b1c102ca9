package org.mesohub.format.source.influx;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.Answers;
import org.mesohub.format.ColumnWriters;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.FieldChanges.UnitSource;
import org.mesohub.format.FieldNames;
import org.mesohub.format.ReadField;
import org.mesohub.format.RowSink;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ColumnMeanings;
import org.mesohub.format.table.layout.columns.Meaning;
import org.mesohub.format.table.layout.columns.Meaning.Certainty;
import org.mesohub.format.table.layout.columns.Proposals;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.columns.WeewxColumns;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.format.table.mapping.SensorNumbers;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;

/**
 * Decides what the fields of one network's points mean. A point's names choose its columns, and its
 * values only inform the proposals, so the result does not depend on how a client batches its
 * lines. An answer names a field as {@code FIELD}, or for one sensor as {@code TAGVALUE.FIELD}.
 */
final class FieldColumns {
  private static final Pattern RTL_433_FIELD =
      Pattern.compile("battery_ok|wind_(?:avg|max)_(?:m_s|km_h|mi_h)");
  private static final Pattern MAPPING_SYNTAX = Pattern.compile("[=:#|*?,$+'\"\\p{Cntrl}]");
  private static final String COUNTER = "precipitation_gauge_total";

  /** Where a field's values go, by what they are multiplied, and its name in an answer. */
  record Destination(Column column, BigDecimal factor, String name) {}

  /**
   * All that the columns depend on besides the station, the measurement and the names of the
   * fields.
   *
   * @param prefixes with which an answer may name a field, the most specific first
   * @param system weewx's unit system; -1 if unstated
   */
  record Context(SensorTags sensor, Heading entity, List<String> prefixes, int system) {}

  /**
   * @param own its column while its meaning is open
   */
  private record Field(
      String key, Heading heading, String cell, ColumnGuess guess, Column own, BigDecimal factor) {
    Field readAs(ColumnGuess other, Optional<BigDecimal> scale) {
      return new Field(key, heading, cell, other, own, scale.orElse(factor));
    }
  }

  final String network;
  final ColumnWriters writers;
  final FieldChanges changes;
  private final Answers answers;
  private final String mapping;
  private final RowSink sink;
  private final String allAnswers;

  /** Accepted proposals must not join two entities. */
  private final SensorNumbers entitySensors = new SensorNumbers();

  private final Map<String, Integer> sensorOfEntity = new HashMap<>();

  /** The station of the last call of {@link #of}. */
  private String station = "";

  /** Whether the last result of {@link #of} may differ for another station. */
  boolean dependsOnStation;

  /**
   * @param mapping the put's own lines about fields
   */
  FieldColumns(Answers answers, String mapping, String network, RowSink sink) {
    this.answers =
        answers.withStored((of, column) -> {
          boolean isInNetwork = answers.isStored(network, column);
          dependsOnStation |= isInNetwork;
          return isInNetwork && answers.stored().test(of, column);
        });
    this.mapping = mapping;
    this.network = network;
    this.writers = answers.writers().apply(network);
    this.sink = sink;
    this.changes = answers.records().fields(network);
    String changed =
        changes.changes().stream()
            .map(one -> one.sensor().heading())
            .collect(Collectors.joining("\n"));
    this.allAnswers =
        (mapping + answers.lines(network, List.of()) + changed).toLowerCase(Locale.ROOT);
  }

  /**
   * @param stationTags the tags that name the station rather than describe the sensor
   */
  Context context(LinePoint point, List<String> stationTags) {
    SensorTags sensor = SensorTags.of(point, stationTags);
    List<String> prefixes = new ArrayList<>();
    if (!allAnswers.isEmpty()) {
      Stream.concat(point.tags().values().stream(), Stream.of(point.measurement()))
          .map(word -> reference(word + "."))
          .filter(prefix -> allAnswers.contains(prefix.toLowerCase(Locale.ROOT)))
          .forEach(prefixes::add);
    }
    if (!sensor.prefix().isEmpty()) {
      prefixes.add(0, sensor.prefix());
    }
    prefixes.add("");
    return new Context(
        sensor,
        HomeAssistant.entity(point, stationTags),
        prefixes,
        WeewxColumns.system(point.text("usUnits")));
  }

  /** By field, its destination; ignored fields are left out. */
  Map<String, Destination> of(LinePoint point, Context context, String ofStation) {
    station = ofStation;
    dependsOnStation = false;
    boolean hasRadioNames =
        context.sensor.isRadio()
            || point.fields().keySet().stream().anyMatch(RTL_433_FIELD.asMatchPredicate());
    String sender = hasRadioNames ? SenderNames.RTL_433 : SenderNames.WEEWX;
    List<Field> fields =
        point.fields().entrySet().stream()
            .flatMap(field -> named(point.measurement(), field, sender, context).stream())
            .flatMap(field -> answered(field, point, context).stream())
            .toList();
    List<Meaning> byName = meanings(fields, false);
    List<Meaning> byValue = meanings(fields, true);
    Map<String, Destination> destinations = new LinkedHashMap<>();
    var sensors = new SensorNumbers();
    for (int i = 0; i < fields.size(); i++) {
      Field field = fields.get(i);
      String name = reference(context.sensor.prefix() + field.heading.text());
      Column column = field.guess.column();
      BigDecimal factor = field.factor;
      if (field.guess.basis() == Basis.NAME && !field.guess.lacksUnit()) {
        if (column.unit().equals("1")) {
          column = column.withUnit(byValue.get(i).column().unit()); // humidity1=44 is no fraction
        }
        column =
            hasRadioNames && !context.sensor.isCertain() && isRadioRain(field)
                ? rain(field, point, context)
                : located(field, column, context);
        if (inWeewxUnit(field.heading.text(), context).isPresent()) {
          column = proposals(name).orRunning(name, column, field.own);
        } else {
          column = proposals(name).orOwnName(name, field.heading.text(), column);
        }
      } else if (field.guess.basis() != Basis.EXACT) {
        boolean isCertain =
            byName.get(i).certainty() == Certainty.CERTAIN && context.entity.text().isEmpty();
        Meaning meaning = isCertain ? byName.get(i) : byValue.get(i).atMostLikely();
        Destination chosen = unsettled(field, meaning, context);
        column = chosen.column;
        factor = factor.equals(BigDecimal.ONE) ? chosen.factor : factor;
      }
      column = sensors.distinct(column);
      if (column.sensor() > field.guess.column().sensor()) {
        sink.warn(
            "'%s' is stored as %s only while its line has another such field; to keep it there, run: %s"
                .formatted(
                    name, ColumnNames.describe(column), FieldNames.command(network, name, column)));
      }
      if (field.guess.basis() != Basis.EXACT) {
        warnIfDoubtful(field, column, context.sensor);
      }
      destinations.put(field.key, new Destination(column, factor, field.heading.text()));
      sink.note(FieldText.quote(field.heading.text()) + " is " + ColumnNames.describe(column));
    }
    return destinations;
  }

  /** The destinations under what curators have said about the fields of a row. */
  Map<String, Destination> changed(
      Map<String, Destination> read, FieldChanges changes, Context context) {
    Map<String, Destination> destinations = new LinkedHashMap<>();
    read.forEach((key, to) -> {
      SensorRecord sensor = sensor(to, changes, context.prefixes);
      if (!isMapped(to)) {
        sensor = changes.resolve(sensor, UnitSource.PROTOCOL);
      }
      Column column = sensor.column();
      if (column != null) {
        destinations.put(key, new Destination(column, sensor.scale(), to.name));
      }
    });
    return destinations;
  }

  /** Describes a field of a station for the meanings that are stored with its values. */
  ReadField described(Destination to, Context context, String ofStation) {
    List<String> prefixes = context.prefixes;
    FieldMeaning planned = sensor(to, FieldChanges.NONE, prefixes).meaning().get(0);
    return (changes.isEmpty() || isMapped(to) ? FieldChanges.NONE : changes)
        .field(
            ofStation,
            planned,
            at -> {
              SensorRecord read = sensor(to, at, prefixes);
              return at.meanings(read, at.resolve(read, UnitSource.PROTOCOL));
            });
  }

  /** The reading of a field, under the most specific of its names that a change has. */
  private static SensorRecord sensor(Destination to, FieldChanges changes, List<String> prefixes) {
    String name = reference(to.name);
    String qualified =
        prefixes.stream()
            .map(prefix -> reference(prefix + name))
            .filter(one -> !changes.of(one, null).isEmpty())
            .findFirst()
            .orElse(name);
    return SensorRecord.of(qualified, to.column, to.factor, SensorRecord.Basis.DETECTED);
  }

  private boolean isMapped(Destination to) {
    return !mapping.isBlank()
        && lookUp(ColumnTable.parse(mapping).values(), reference(to.name)).isPresent();
  }

  private void warnIfDoubtful(Field field, Column column, SensorTags sensor) {
    String tag = sensor.doubt();
    if (!tag.isEmpty() && column.variable().matches("air_temp.*|relative_humidity|wind_speed")) {
      sink.warn(
          "'%s' is stored as %s regardless of the tag %s; to confirm that, or with another column to change it, run: %s"
              .formatted(
                  field.heading.text(),
                  ColumnNames.describe(column),
                  FieldText.quote(tag),
                  FieldNames.command(
                      network,
                      reference(tag.substring(tag.indexOf('=') + 1) + "." + field.heading.text()),
                      column)));
    }
  }

  /** The column of a name of weewx that {@link SenderNames} does not settle. */
  private static Optional<Column> inWeewxUnit(String name, Context context) {
    Optional<Column> column = Optional.ofNullable(WeewxColumns.column(name, context.system));
    return column.equals(SenderNames.column(SenderNames.WEEWX, name)) ? Optional.empty() : column;
  }

  /** A field as its whole name reads; empty for the sender's bookkeeping. */
  private Optional<Field> named(
      String measurement,
      Map.Entry<String, LinePoint.Value> field,
      String sender,
      Context context) {
    String key = field.getKey();
    boolean isValue = key.equals("value");
    String name = isValue ? measurement.substring(measurement.lastIndexOf('.') + 1) : key;
    String entity = context.entity.text();
    if (SenderNames.isIgnored(sender, name)
        || (!entity.isEmpty() && HomeAssistant.DESCRIPTION.matcher(key).matches())) {
      return Optional.empty();
    }
    ColumnGuess alone = ColumnGuess.ofName(name);
    // The measurement may be a part of the name: "soil temperature_C=8".
    ColumnGuess qualified = ColumnGuess.ofName(measurement + " " + name);
    Optional<Column> known =
        qualified.isKnown()
            ? Optional.of(qualified.column())
            : SenderNames.column(sender, name)
                .or(() -> Optional.of(alone.column()).filter(any -> alone.isKnown()));
    known = inWeewxUnit(name, context).map(Optional::of).orElse(known);
    boolean isSettled =
        known.isPresent() && !known.get().unit().equals(HeadingVocabulary.UNKNOWN_UNIT);
    Heading heading = Heading.of(name);
    Column own = ColumnGuess.own(name);
    // Home Assistant's measurement may be set to a variable, the entity, or DOMAIN__CLASS.
    if (!entity.isEmpty() && !(isValue && isSettled && !name.contains("__"))) {
      heading = isValue ? context.entity : Heading.of(entity + "_" + key);
      if (!name.equals(entity) || !answers.isStored(network, station, own)) {
        String variable = ColumnGuess.own(heading.text()).variable();
        own = ColumnNames.custom(variable, heading.unit(), ValueKind.DECIMAL);
      }
      known = Optional.empty();
    }
    var guess =
        field.getValue().isString() && !(isSettled && known.isPresent())
            ? new ColumnGuess(Column.text(own.variable()), Basis.EXACT)
            : new ColumnGuess(known.orElse(own), known.isPresent() ? Basis.NAME : Basis.NONE);
    return Optional.of(
        new Field(key, heading, field.getValue().text(), guess, own, BigDecimal.ONE));
  }

  /** A field as the most specific answer reads it; empty if that ignores it. */
  private Optional<Field> answered(Field field, LinePoint point, Context context) {
    Optional<Column> weewx = inWeewxUnit(field.heading.text(), context);
    boolean isCounter = context.sensor.isCertain() && isRadioRain(field);
    Optional<BigDecimal> factor = Optional.empty();
    Column column = null;
    boolean isForAll = false;
    for (String prefix : context.prefixes) {
      String name = reference(prefix + field.heading.text());
      for (String lines : List.of(mapping, answers.lines(network, List.of(name)))) {
        if (lines.isBlank()) {
          continue;
        }
        ColumnMapping answer = ColumnTable.parse(lines);
        Optional<BigDecimal> scale = lookUp(answer.scales(), name);
        Optional<Column> target = lookUp(answer.values(), name);
        boolean contradictsSender =
            ((isCounter || weewx.isPresent()) && scale.isPresent())
                || (isCounter && target.filter(to -> !to.variable().equals(COUNTER)).isPresent());
        if (contradictsSender && prefix.isEmpty() && !lines.equals(mapping)) {
          if (column == null) {
            sink.warn(
                "the answer for '%s' is not applied to %s, which defines that field; to apply it, name the field '%s.%1$s'"
                    .formatted(
                        name, isCounter ? "rtl_433" : "weewx", reference(point.measurement())));
          }
          continue;
        }
        // A scale beside another variable belongs to that variable.
        factor = column != null && target.isPresent() ? factor : factor.or(() -> scale);
        if (column == null && target.isPresent()) {
          column = target.get();
          isForAll = prefix.isEmpty();
          if (lines.equals(mapping)) {
            break;
          }
        } else if (column == null
            && factor.isEmpty()
            && Glob.matchesAny(answer.source().ignored(), name)) {
          return Optional.empty();
        } else if (factor.isEmpty() && scale.isPresent()) {
          sink.warn(
              "the scale of '%s' is not applied to a sensor with its own answer; give that one a scale too, if only 1"
                  .formatted(name));
        }
      }
    }
    if (column == null) {
      return Optional.of(field.readAs(field.guess, factor));
    }
    boolean isEntity = !context.entity.text().isEmpty();
    if (factor.isEmpty()) {
      column = WeewxColumns.answered(column, isEntity ? field.own : weewx.orElse(null));
      if (isEntity && !List.of("", column.unit()).contains(field.own.unit())) {
        sink.warn(
            "'%s' is sent in %s, but its answer says %s; to change that, run: %s"
                .formatted(
                    field.heading.text(),
                    field.own.unit(),
                    column.unit(),
                    FieldNames.command(
                        network,
                        reference(field.heading.text()),
                        Units.convertible(field.own.unit(), column.unit())
                            ? ColumnNames.describe(column.withUnit(field.own.unit()))
                            : "VARIABLE[" + field.own.unit() + "]")));
      }
    }
    if (isForAll && !isEntity) {
      // An answer for all sensors leaves the bedroom indoors.
      column = located(field, column, context);
      warnIfDoubtful(field, column, context.sensor);
    }
    return Optional.of(field.readAs(new ColumnGuess(column, Basis.EXACT), factor));
  }

  private static <T> Optional<T> lookUp(Map<String, T> lines, String name) {
    return lines.entrySet().stream()
        .filter(line -> Glob.matchesAny(Glob.alternatives(line.getKey()), name))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private static List<Meaning> meanings(List<Field> fields, boolean withValues) {
    List<ColumnMeanings.Field> all = new ArrayList<>();
    for (Field field : fields) {
      List<String> cells = withValues ? List.of(field.cell) : List.of();
      all.add(new ColumnMeanings.Field(field.heading, () -> cells, field.guess));
    }
    return ColumnMeanings.of(all, RowPeriod.INSTANT);
  }

  /** The destination of a field whose whole name does not give both variable and unit. */
  private Destination unsettled(Field field, Meaning found, Context context) {
    SensorTags sensor = sensorOf(field, found.column(), context);
    Column target = sensor.locate(found.column());
    String prefix = sensor.prefix();
    Column own = field.own;
    if (!context.entity.text().isEmpty() && found.certainty() != Certainty.OWN) {
      Column first = target;
      prefix = "";
      target =
          first.withSensor(
              sensorOfEntity.computeIfAbsent(
                  field.heading.text(), any -> entitySensors.distinct(first).sensor()));
    } else if (field.guess.lacksUnit() && !target.equals(found.column())) {
      Column placed = ColumnGuess.own(prefix + own.variable());
      own = continues(own, placed, context) ? own : placed;
    }
    List<Column> others = found.alternatives().stream().map(sensor::locate).toList();
    var meaning =
        new Meaning(found.certainty(), target, found.factor(), found.reason(), others, own);
    return takes(prefix + field.heading.text(), meaning)
        ? new Destination(target, meaning.factor(), field.heading.text())
        : new Destination(own, BigDecimal.ONE, field.heading.text());
  }

  /** A variable at its sensor's place and level, unless a running series may be right without. */
  private Column located(Field field, Column named, Context context) {
    SensorTags sensor = sensorOf(field, named, context);
    Column located = sensor.locate(named);
    String name = reference(sensor.prefix() + field.heading.text());
    Column plain = sensor.essential().locate(named);
    if (continues(plain, located, context)) {
      String why = "its measurement or tags say so";
      takes(name, new Meaning(Certainty.LIKELY, located, BigDecimal.ONE, why, List.of(), plain));
      return plain;
    }
    if (hasOnly(named, located)) {
      sink.warn(
          "'%s' is stored as %s because of its measurement or tags; if that is wrong, run: %s"
              .formatted(
                  name, ColumnNames.describe(located), FieldNames.command(network, name, named)));
    }
    return located;
  }

  /**
   * The tags, without their place if the field's name says "outdoor" or spells out its variable.
   */
  private SensorTags sensorOf(Field field, Column named, Context context) {
    SensorTags sensor = context.sensor;
    SensorTags outdoors = sensor.at("", sensor.level());
    String name = field.heading.text();
    if (sensor.level().startsWith("-") && field.heading.words().contains("air")) {
      return sensor.at(sensor.place(), ""); // the depth is that of other fields
    }
    boolean isStated =
        SensorTags.OUTDOORS.matcher(name).find()
            || (name.startsWith(named.variable() + "[") && !SensorTags.isEnclosed(sensor.place()));
    if (!isStated || outdoors.locate(named).equals(sensor.locate(named))) {
      return sensor;
    }
    sink.warn(
        "'%s' is read by its name, although its line says '%s'; to confirm that, or with another column to change it, run: %s"
            .formatted(
                name,
                sensor.place(),
                FieldNames.command(
                    network, reference(sensor.prefix() + name), outdoors.locate(named))));
    return outdoors;
  }

  /** Whether a stored column may be this sensor's series, since none elsewhere wrote it last. */
  private boolean continues(Column stored, Column absent, Context context) {
    int location = context.sensor.prefix().hashCode();
    return hasOnly(stored, absent)
        && writers.last(network, station, stored).stream()
            .allMatch(last -> last.location() == location);
  }

  private static boolean isRadioRain(Field field) {
    return field.guess.column().variable().equals(COUNTER)
        && SenderNames.column(SenderNames.RTL_433, field.key).isPresent();
  }

  /** Rain beside fields with the names of rtl_433, which anybody may use. */
  private Column rain(Field field, LinePoint point, Context context) {
    Column counter = field.guess.column();
    Column amount = counter.withVariable(PlainNames.PRECIPITATION);
    Column kept =
        point.fields().containsKey("battery_ok")
                || (context.sensor.isRadio() ? !hasOnly(amount, counter) : hasOnly(counter, amount))
            ? counter
            : amount;
    String name = reference(point.measurement() + "." + field.key);
    sink.warn(
        "'%s' may be an amount, or a running total as in rtl_433, and is stored as %s; run: %s or %s"
            .formatted(
                name,
                kept.variable(),
                FieldNames.command(network, name, amount),
                FieldNames.command(network, name, counter)));
    return kept;
  }

  private boolean hasOnly(Column stored, Column absent) {
    return !stored.equals(absent)
        && !answers.isStored(network, station, absent)
        && answers.isStored(network, station, stored);
  }

  private boolean takes(String name, Meaning meaning) {
    Proposals proposals = proposals(reference(name));
    boolean takes = proposals.takes(reference(name), meaning, RowPeriod.INSTANT);
    if (!changes.settles(reference(name), meaning.former())) {
      proposals.report();
    }
    return takes;
  }

  private Proposals proposals(String reference) {
    return new Proposals(answers, sink, network, station, List.of(reference));
  }

  static String reference(String name) {
    return MAPPING_SYNTAX.matcher(name).replaceAll("_");
  }

  /** A column without its unit: values of one quantity replace each other in any unit. */
  static Column quantity(Column column) {
    return column.withUnit("");
  }
}
