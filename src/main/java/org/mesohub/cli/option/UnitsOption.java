package org.mesohub.cli.option;

import java.util.Objects;
import picocli.CommandLine.Mixin;

/** The option {@code --units}. The node validates it. */
public final class UnitsOption {
  /** The values that a command takes. */
  public enum Choice {
    SYSTEM("metric, metric-kmh, english, english-mph or us"),
    ANY(
        "source (as stored), dictionary, metric, metric-kmh, english, english-mph or us; for single variables, as in metric,air_temperature=degF,SKNT=km/h");

    private final String values;

    Choice(String values) {
      this.values = values;
    }
  }

  @Mixin SharedOption<String> option;

  private final String byDefault;

  public UnitsOption(Choice choice, String byDefault) {
    this.byDefault = byDefault;
    String help = SharedOption.help("Units", choice.values, byDefault);
    option = new SharedOption<>(SharedOption.of(String.class, "UNITS", help, "--units"));
  }

  /** As it was typed; empty for the default. */
  public String text() {
    return Objects.requireNonNullElse(option.value(), "");
  }

  public String orDefault() {
    return Objects.requireNonNullElse(option.value(), byDefault);
  }
}
