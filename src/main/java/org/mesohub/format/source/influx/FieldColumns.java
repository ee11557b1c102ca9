package org.mesohub.format.source.influx;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.table.layout.columns.LoneHeading;
import org.mesohub.format.table.layout.columns.SensorNumbers;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/**
 * Decides what the fields of a point mean, as if they were the headings of a table. The result
 * depends on that point alone, and so not on how a client batches its lines.
 */
final class FieldColumns {
  /** Models of rtl_433 whose lines may have no other sign of it. */
  private static final Pattern RTL_433_MAKER =
      Pattern.compile(
          "(?i)(?:acurite|alectov1|ambientweather|auriol|bresser|cotech|ecowitt|emos|fineoffset|hideki|lacrosse|oregon|tfa|vevor)-.+");

  private static final Pattern RTL_433_MODEL = Pattern.compile("[A-Z][A-Za-z0-9]*+-.+");
  private static final Pattern RTL_433_FIELD =
      Pattern.compile("battery_ok|wind_(?:avg|max)_(?:m_s|km_h|mi_h)");

  /** In a measurement or a tag, these say that the sensor is not in the open air. */
  private static final Pattern ENCLOSED =
      Pattern.compile("(?i)(?<![a-z])(indoor|inside|room|greenhouse|enclosure|cpu)s?(?![a-z])");

  private static final Pattern AIR =
      Pattern.compile("(?:air_|relative_|(?=dew_|wet_|heat_|apparent_))(?!pressure)");

  private FieldColumns() {}

  /**
   * By field, its column; ignored fields are left out.
   *
   * @param stationTags the tags that name the station rather than describe the sensor
   */
  static Map<String, Column> of(LinePoint point, List<String> stationTags, RowSink sink)
      throws LinePoint.Invalid {
    String sender = isRtl433(point) ? SenderNames.RTL_433 : SenderNames.WEEWX;
    Map<String, LoneHeading> headings = new LinkedHashMap<>();
    for (String field : point.fields().keySet()) {
      String name =
          field.equals("value")
              ? point.measurement().substring(point.measurement().lastIndexOf('.') + 1)
              : field;
      if (!SenderNames.isIgnored(sender, name)) {
        headings.put(field, heading(point, field, name, sender));
      }
    }
    requireUnits(headings);
    Optional<String> enclosure = enclosure(point, stationTags);
    Map<String, Column> columns = new LinkedHashMap<>();
    var sensors = new SensorNumbers();
    headings.forEach(
        (field, heading) -> {
          Column named = lacksUnit(heading) ? heading.own() : heading.column();
          Column column =
              sensors.distinct(enclosure.map(word -> enclosed(named, word)).orElse(named));
          columns.put(field, column);
          if (lacksUnit(heading)) {
            sink.warn(
                "field %s has no unit, and was stored as %s rather than as a known variable: add the unit to its name"
                    .formatted(RejectReporter.quote(field), ColumnNames.describe(column)));
          } else {
            sink.note(RejectReporter.quote(field) + " is " + ColumnNames.describe(column));
          }
        });
    return columns;
  }

  /** All that {@link #of} takes from the tags of a point. */
  static List<Object> meaningOfTags(LinePoint point, List<String> stationTags) {
    return List.of(isRtl433(point), enclosure(point, stationTags));
  }

  private static boolean isRtl433(LinePoint point) {
    Map<String, String> tags = point.tags();
    String model = tags.getOrDefault("model", point.measurement());
    return tags.containsKey("mic")
        || RTL_433_MAKER.matcher(model).matches()
        || (tags.containsKey("id") && RTL_433_MODEL.matcher(model).matches())
        || point.fields().keySet().stream().anyMatch(RTL_433_FIELD.asMatchPredicate());
  }

  private static LoneHeading heading(LinePoint point, String field, String name, String sender) {
    LoneHeading alone = LoneHeading.of(name);
    // The measurement may be a part of the name: "soil temperature_C=8".
    LoneHeading qualified = LoneHeading.of(point.measurement() + " " + name);
    LoneHeading heading =
        qualified.isKnown()
            ? new LoneHeading(qualified.column(), alone.own(), true, qualified.isSynonym())
            : SenderNames.column(sender, name)
                .map(column -> new LoneHeading(column, alone.own(), true, !isVariable(column)))
                .orElse(alone);
    LinePoint.Value value = point.fields().get(field);
    if (value != null && value.isString() && (!heading.isKnown() || lacksUnit(heading))) {
      var text = Column.text(alone.own().variable());
      return new LoneHeading(text, text, false, false);
    }
    return heading;
  }

  /** As in a table, variables without a unit must be fewer than those with one. */
  private static void requireUnits(Map<String, LoneHeading> headings) throws LinePoint.Invalid {
    List<String> unclear = new ArrayList<>();
    int clear = 0;
    for (Map.Entry<String, LoneHeading> field : headings.entrySet()) {
      LoneHeading heading = field.getValue();
      if (lacksUnit(heading)) {
        if (!heading.isSynonym()) {
          unclear.add(RejectReporter.quote(field.getKey()));
        }
      } else if (heading.isKnown() && !Set.of("", "%", "deg").contains(heading.column().unit())) {
        clear++;
      }
    }
    if (!unclear.isEmpty() && unclear.size() >= clear) {
      throw new LinePoint.Invalid(
          "field %s has no unit: add it to the name, as in temperature_C, wind_speed_mph, pressure_hPa or rain_mm"
              .formatted(String.join(", ", unclear)));
    }
  }

  private static boolean lacksUnit(LoneHeading heading) {
    return heading.column().unit().equals(HeadingVocabulary.UNKNOWN_UNIT);
  }

  private static boolean isVariable(Column column) {
    return VariableDictionary.variable(column.variable()).isPresent();
  }

  private static Optional<String> enclosure(LinePoint point, List<String> stationTags) {
    return Stream.concat(
            Stream.of(point.measurement()),
            point.tags().entrySet().stream()
                .filter(tag -> !stationTags.contains(tag.getKey()) && !tag.getKey().equals("host"))
                .map(Map.Entry::getValue))
        .map(ENCLOSED::matcher)
        .filter(Matcher::find)
        .map(word -> word.group(1).toLowerCase(Locale.ROOT).replace("inside", "indoor"))
        .findFirst();
  }

  /** A temperature or humidity under a name outside the dictionary: {@code indoor_humidity}. */
  private static Column enclosed(Column column, String word) {
    Matcher air = AIR.matcher(column.variable());
    return isVariable(column) && air.lookingAt()
        ? Column.decimal(
            word + "_" + column.variable().substring(air.end()),
            column.intervalSeconds(),
            column.unit())
        : column;
  }

  /** A column without its unit: values of one quantity replace each other in any unit. */
  static Column quantity(Column column) {
    return column.withUnit("");
  }
}
