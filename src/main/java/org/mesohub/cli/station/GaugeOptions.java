package org.mesohub.cli.station;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.GaugeKind;
import picocli.CommandLine.Option;

/** What {@code sensors gauge} declares. */
final class GaugeOptions {

  @Option(
      names = "--wrap",
      paramLabel = "DEPTH",
      description = "tipping: the total at which it starts again from zero, such as 100mm.")
  @Nullable String wrap;

  @Option(
      names = "--noise",
      paramLabel = "DEPTH",
      description = "weighing: the greatest fall that is noise, such as 0.02in.")
  @Nullable String noise;

  @Option(
      names = "--reset",
      paramLabel = "HH:MM",
      description = "daily: the time of the reset in the station's zone.")
  @Nullable String reset;

  @Option(
      names = "--sensor",
      paramLabel = "N",
      description = "A further gauge of the station: 1 for the column that ends in #1.")
  int sensor;

  /** Throws {@link CliException}. */
  Change.Describe declaration(@Nullable String name) {
    GaugeKind.Type type =
        Stream.of(GaugeKind.Type.values())
            .filter(one -> one.toString().equals(name))
            .findFirst()
            .orElseThrow(() ->
                CliException.usage(
                    "expected a station and one of %s, as in: mesohub sensors gauge ROOF tipping --wrap 100mm"
                        .formatted(List.of(GaugeKind.Type.values()))));
    if (sensor < 0) {
      throw CliException.usage("--sensor " + sensor + ": expected 0 or more");
    }
    String text =
        type
            + setting(type, "wrap", wrap)
            + setting(type, "noise", noise)
            + setting(type, "reset", reset);
    try {
      var unused = GaugeKind.parse(type.attribute(sensor), text);
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
    return FieldOptions.describe(Map.of(), Map.of(), Map.of(type.attribute(sensor), text));
  }

  private static String setting(GaugeKind.Type type, String name, @Nullable String value) {
    if (value != null && !type.setting.equals(name)) {
      throw CliException.usage(
          "--%s does not apply to the kind %s; remove it".formatted(name, type));
    }
    return value == null ? "" : ", " + name + " " + value.strip();
  }
}
