package org.mesohub.format.source.influx;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.table.heading.RadioDevices;
import org.mesohub.format.table.heading.SensorPlaces;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/**
 * What the measurement and the tags of a point say about its sensor.
 *
 * @param isRadio whether rtl_433 sent it
 * @param isCertain whether more than the form of a name shows that
 * @param place where the sensor is; empty for the open air
 * @param level in metres, negative for a depth; empty if unstated
 * @param prefix the tag values that state place and level, each followed by a dot
 * @param doubt a tag, as KEY=VALUE, that may state a place or level but is not applied; or empty
 */
record SensorTags(
    boolean isRadio, boolean isCertain, String place, String level, String prefix, String doubt) {
  /** Models of rtl_433 whose lines may have no other sign of it. */
  private static final Pattern RTL_433_MAKER =
      Pattern.compile(
          "(?i)(?:acurite|alectov1|ambientweather|auriol|bresser|cotech|ecowitt|emos|fineoffset|hideki|lacrosse|oregon|tfa|vevor)-.+|BurnhardBBQ");

  private static final Pattern RTL_433_MODEL = Pattern.compile("[A-Z][A-Za-z0-9]*+-.+");

  /** Places that may instead be the site of an outdoor station, or of its console. */
  private static final Pattern SITE =
      Pattern.compile("pool|kitchen|office|basement|cellar|attic|keller");

  static final Pattern OUTDOORS = Pattern.compile("(?i)outdoor|outside");

  /** Tags in which "soil" or "office" is not the place of a sensor. */
  private static final Pattern OWNERSHIP =
      Pattern.compile("project|owner|org|team|user|customer|department");

  private static final Pattern DOUBTFUL =
      Pattern.compile(
          "(?i)(?:is_?)?(?:indoors?|inside)=(?:true|yes|1)|(?:height|depth|level)(?:_c?m)?=-?[0-9].*"
              + "|.*=.*(?<![a-z])(?:soil|water|pool|pond|compost|garage|kitchen|office|basement|cellar|attic)(?![a-z]).*");

  /** A greater height is rather the station's altitude. */
  private static final Pattern LENGTH =
      Pattern.compile("([0-9]{1,2}(?:\\.[0-9]{1,2})?) ?m|([0-9]{1,3}) ?cm");

  private static final Pattern AIR =
      Pattern.compile("(?:air_|relative_|(?=dew_|wet_|heat_|apparent_))(?!pressure)");

  /**
   * @param stationTags the tags that name the station rather than describe the sensor
   */
  static SensorTags of(LinePoint point, List<String> stationTags) {
    Map<String, String> tags = new LinkedHashMap<>(point.tags());
    tags.keySet().removeIf(key -> stationTags.contains(key) || key.equals("host"));
    tags.entrySet()
        .removeIf(tag -> OWNERSHIP.matcher(tag.getKey()).matches() && !isEnclosed(tag.getValue()));
    List<String> words = new ArrayList<>(List.of(point.measurement()));
    words.addAll(tags.values());
    boolean isRadio = isRadio(point);
    Set<String> keys = namesDevice(point) ? point.fields().keySet() : Set.of();
    String medium = isRadio ? RadioDevices.medium(model(point), keys) : RadioDevices.AIR;
    String place = medium.equals(RadioDevices.AIR) ? "" : medium;
    place = RadioDevices.isPool(model(point), point.text("sensor_type")) ? "water" : place;
    String prefix = place.isEmpty() ? "" : model(point) + ".";
    for (Pattern places : SensorPlaces.PATTERNS) {
      for (String word : words) {
        Matcher found = places.matcher(word.toLowerCase(Locale.ROOT));
        if (place.isEmpty() && found.find() && !OUTDOORS.matcher(word).find()) {
          place = found.group(1).replace("inside", "indoor");
          prefix = word + ".";
        }
      }
    }
    String depth = point.tags().getOrDefault("depth", "");
    Matcher length = LENGTH.matcher(point.tags().getOrDefault("height", depth));
    String level = "";
    if (length.matches() && words.contains(length.group())) {
      var metres =
          new BigDecimal(length.group(1) == null ? length.group(2) + "e-2" : length.group(1));
      metres = point.tags().containsKey("height") ? metres : metres.negate();
      level = metres.stripTrailingZeros().toPlainString();
      prefix += length.group() + ".";
      tags.values().remove(length.group());
    }
    String doubt =
        tags.entrySet().stream()
            .map(tag -> tag.getKey() + "=" + tag.getValue())
            .filter(tag -> DOUBTFUL.matcher(tag).matches() && !OUTDOORS.matcher(tag).find())
            .findFirst()
            .orElse("");
    return new SensorTags(
        isRadio, isCertainlyRadio(point), place, level, prefix, place.isEmpty() ? doubt : "");
  }

  /** Whether a word names a place that prevails even over the name of a variable. */
  static boolean isEnclosed(String word) {
    return SensorPlaces.PATTERNS.get(0).matcher(word.toLowerCase(Locale.ROOT)).find();
  }

  /** Whether rtl_433 received the point from a tyre, a grill or the like. */
  static boolean isAppliance(LinePoint point) {
    // A named station's depth_cm may be that of snow.
    Set<String> keys = point.tags().containsKey("station") ? Set.of() : point.fields().keySet();
    return namesDevice(point)
        && RadioDevices.isAppliance(model(point), point.tags().getOrDefault("type", ""), keys);
  }

  /** Whether the line is from a radio device. A named station may be called Meat-Farm. */
  private static boolean namesDevice(LinePoint point) {
    return point.tags().containsKey("station") ? isCertainlyRadio(point) : isRadio(point);
  }

  private static boolean isRadio(LinePoint point) {
    return isCertainlyRadio(point)
        || (point.tags().containsKey("id") && RTL_433_MODEL.matcher(model(point)).matches());
  }

  private static boolean isCertainlyRadio(LinePoint point) {
    Map<String, String> tags = point.tags();
    return tags.containsKey("mic")
        || "TPMS".equals(tags.get("type"))
        || RTL_433_MAKER.matcher(model(point)).matches();
  }

  static String model(LinePoint point) {
    return point.tags().getOrDefault("model", point.measurement());
  }

  /** A variable at this place and level, such as {@code indoor_humidity}. */
  Column locate(Column column) {
    String variable = column.variable();
    if (VariableDictionary.variable(variable).isEmpty()) {
      return column;
    }
    boolean isDepth = level.startsWith("-");
    Matcher air = AIR.matcher(variable);
    if ((isDepth || !place.isEmpty()) && air.lookingAt()) {
      String name = (place.isEmpty() ? "probe" : place) + "_" + variable.substring(air.end());
      return Column.decimal(name, column.intervalSeconds(), column.unit()).withLevel(level);
    }
    String usual = VariableDictionary.usualLevel(variable);
    boolean applies = isDepth ? variable.matches(".*(soil|water).*") : !usual.isEmpty();
    return applies && column.level().isEmpty() && !level.equals(usual)
        ? column.withLevel(level)
        : column;
  }

  /** Without the level and the site, which a station's only sensor does not need. */
  SensorTags essential() {
    String medium = place.isEmpty() && level.startsWith("-") ? "probe" : place;
    boolean mayBeTopic = !isRadio && !level.startsWith("-") && place.matches("soil|water");
    return at(mayBeTopic || SITE.matcher(place).matches() ? "" : medium, "");
  }

  SensorTags at(String otherPlace, String otherLevel) {
    return new SensorTags(isRadio, isCertain, otherPlace, otherLevel, prefix, doubt);
  }
}
