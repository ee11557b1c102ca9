package org.mesohub.cli.option;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * An option that several commands share, and whose help each of them completes with its own values
 * and default. An annotation cannot do that, since its text is constant.
 */
final class SharedOption<T> {
  @Mixin CommandSpec spec = CommandSpec.create();

  private final OptionSpec option;

  SharedOption(OptionSpec.Builder definition) {
    option = definition.build();
    spec.addOption(option);
  }

  /** Begins the definition of an option with one value. */
  static OptionSpec.Builder of(Class<?> type, String label, String help, String... names) {
    return OptionSpec.builder(names).type(type).paramLabel(label).description(help);
  }

  static String help(String meaning, String values, String byDefault) {
    return "%s: %s (default: %s).".formatted(meaning, values, byDefault);
  }

  /** Null unless it was given. */
  @Nullable T value() {
    return option.getValue();
  }
}
