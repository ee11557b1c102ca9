package org.mesohub.cli.station;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Identifiers;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What {@code station set} sets and clears. An empty text clears too. */
final class FieldOptions {
  private static final String SENSOR = "sensor";

  /** Names for {@code --clear} besides those of the fields. */
  private static final Map<String, List<Field>> ALIASES =
      Map.of(
          "position", List.of(Field.LATITUDE, Field.LONGITUDE),
          "lat", List.of(Field.LATITUDE),
          "lon", List.of(Field.LONGITUDE),
          "elevation", List.of(Field.ELEVATION),
          "zone", List.of(Field.TIME_ZONE));

  @Mixin PositionOptions position = new PositionOptions();

  @Option(names = "--name", paramLabel = "TEXT", description = "The station's name.")
  @Nullable String name;

  @Option(names = "--state", paramLabel = "TEXT", description = "State or province.")
  @Nullable String state;

  @Option(names = "--country", paramLabel = "TEXT", description = "Country.")
  @Nullable String country;

  @Option(names = "--network-name", paramLabel = "TEXT", description = "The name of its network.")
  @Nullable String networkName;

  @Option(names = "--status", paramLabel = "STATUS", description = "active or inactive.")
  @Nullable String status;

  @Option(names = "--wigos", paramLabel = "ID", description = "WIGOS id: 0-20000-0-72572.")
  @Nullable String wigos;

  @Option(names = "--wmo", paramLabel = "ID", description = "WMO number.")
  @Nullable String wmo;

  @Option(names = "--icao", paramLabel = "ID", description = "ICAO location indicator.")
  @Nullable String icao;

  @Option(
      names = {"--identifier", "--id"},
      paramLabel = "SCHEME=ID",
      description = "An identifier of any scheme. Repeatable.")
  Map<String, String> schemes = new LinkedHashMap<>();

  @Option(
      names = {"--attribute", "--attr"},
      paramLabel = "NAME=VALUE",
      description = "A free attribute. Repeatable.")
  Map<String, String> attributes = new LinkedHashMap<>();

  @Option(
      names = {"--sensor", "--var", "-v"},
      paramLabel = "VARIABLE",
      split = ",",
      description =
          "Install the sensor of these variables. It replaces the one at its height, or without"
              + " --height all.")
  List<String> variables = new ArrayList<>();

  @Option(
      names = "--height",
      paramLabel = "METRES",
      description = "Of the sensor, above ground; negative below it.")
  @Nullable String height;

  @Option(names = "--model", paramLabel = "TEXT", description = "Of the sensor.")
  String model = "";

  @Option(names = "--serial", paramLabel = "TEXT", description = "The sensor's serial number.")
  String serial = "";

  @Option(
      names = "--clear",
      paramLabel = "FIELD",
      split = ",",
      description =
          "Clear a field, an identifier or an attribute, named as by show; also position, or sensor"
              + " with --sensor.")
  List<String> cleared = new ArrayList<>();

  /** Sets fields; an empty text clears one. */
  static Change.Describe describe(
      Map<Field, String> fields, Map<String, String> identifiers, Map<String, String> attributes) {
    Set<Field> empty = EnumSet.allOf(Field.class);
    empty.removeIf(field -> !"".equals(fields.get(field)));
    return new Change.Describe(
        Description.from(field -> fields.getOrDefault(field, "")).normalized(),
        empty,
        identifiers,
        attributes,
        false);
  }

  /**
   * At least one change.
   *
   * @param history has the identifiers and attributes that can be cleared
   */
  List<Change> changes(RecordHistory history) {
    Map<Field, String> fields = position.fields();
    putGiven(fields, Field.NAME, name);
    putGiven(fields, Field.STATE, state);
    putGiven(fields, Field.COUNTRY, country);
    putGiven(fields, Field.NETWORK_NAME, networkName);
    putGiven(fields, Field.STATUS, status == null ? null : status(status));
    Map<String, String> identifiers = identifiers();
    var others = new HashMap<String, String>();
    attributes.forEach((key, value) -> others.put(key.strip(), value.strip()));
    for (String word : cleared) {
      if (word.equals(SENSOR) && !variables.isEmpty()) {
        continue;
      }
      List<Field> named = fields(word);
      String scheme = word.toLowerCase(Locale.ROOT);
      if (!named.isEmpty()) {
        named.forEach(field -> clear(fields, field, word));
      } else if (names(history, Period::attributes).contains(word)) {
        clear(others, word, word);
      } else if (names(history, Period::identifiers).contains(scheme)
          || List.of(Identifiers.WIGOS, Identifiers.WMO, Identifiers.ICAO).contains(scheme)) {
        clear(identifiers, scheme, word);
      } else {
        throw unknown(word, history);
      }
    }
    var changes = new ArrayList<Change>();
    if (fields.size() + identifiers.size() + others.size() > 0) {
      changes.add(describe(fields, identifiers, others));
    }
    changes.addAll(sensors());
    if (changes.isEmpty()) {
      throw CliException.usage("nothing to set; see: mesohub station set --help");
    }
    return changes;
  }

  private static <K> void putGiven(Map<K, String> values, K key, @Nullable String text) {
    if (text != null) {
      values.put(key, text.strip());
    }
  }

  private static <K> void clear(Map<K, String> values, K key, String word) {
    String set = values.put(key, "");
    if (set != null && !set.isEmpty()) {
      throw CliException.usage("--clear " + word + ": it is also set; remove one of the options");
    }
  }

  private static String status(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "active" -> "ACTIVE";
      case "inactive", "retired" -> "INACTIVE";
      case "" -> "";
      default -> throw CliException.usage("--status '" + text + "': expected active or inactive");
    };
  }

  private Map<String, String> identifiers() {
    var all = new HashMap<String, String>();
    schemes.forEach((scheme, id) -> all.put(scheme.strip().toLowerCase(Locale.ROOT), id.strip()));
    putGiven(all, Identifiers.WIGOS, wigos);
    putGiven(all, Identifiers.WMO, wmo);
    putGiven(all, Identifiers.ICAO, icao);
    all.forEach((scheme, id) -> {
      String fault = id.isEmpty() ? null : Identifiers.fault(scheme, id);
      if (fault != null) {
        throw CliException.usage(fault);
      }
    });
    return all;
  }

  private static List<Field> fields(String word) {
    String name = word.toLowerCase(Locale.ROOT).replace('-', '_');
    return ALIASES.getOrDefault(
        name,
        Stream.of(Field.values()).filter(field -> EditText.name(field).equals(name)).toList());
  }

  private static List<String> names(
      RecordHistory history, Function<Period, Map<String, String>> part) {
    return history.periods().stream().flatMap(one -> part.apply(one).keySet().stream()).toList();
  }

  private static CliException unknown(String word, RecordHistory history) {
    if (word.equals(SENSOR)) {
      return CliException.usage("--clear sensor needs its variable; add --sensor VARIABLE");
    }
    String known =
        Stream.of(
                Stream.of(Field.values()).map(EditText::name),
                names(history, Period::identifiers).stream().sorted(),
                names(history, Period::attributes).stream().sorted())
            .flatMap(names -> names)
            .distinct()
            .collect(Collectors.joining(", "));
    return CliException.usage(
        "--clear '%s': the station has no such field, identifier or attribute; name one of %s"
            .formatted(word, known));
  }

  /** Whether a sensor is installed with only some of its properties. */
  boolean hasPartialSensor() {
    return !variables.isEmpty()
        && !cleared.contains(SENSOR)
        && (height == null || model.isBlank() || serial.isBlank());
  }

  private List<Change.Sensor> sensors() {
    boolean isDescribed = height != null || !model.isBlank() || !serial.isBlank();
    if (variables.isEmpty()) {
      if (isDescribed) {
        throw CliException.usage(
            "--height, --model and --serial describe a sensor; add --sensor VARIABLE");
      }
      return List.of();
    }
    if (isDescribed == cleared.contains(SENSOR)) {
      throw CliException.usage(
          "--sensor needs either --model, --serial or --height, or else --clear sensor");
    }
    String metres = height == null ? "" : PositionOptions.metres("--height", height);
    return variables.stream()
        .map(variable -> new Change.Sensor(variable, metres, model.strip(), serial.strip()))
        .toList();
  }
}
