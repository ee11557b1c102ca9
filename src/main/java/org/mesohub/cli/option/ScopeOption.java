package org.mesohub.cli.option;

import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.proto.v1.Scope;
import picocli.CommandLine.Option;

/** The option that sets which other clusters a read may query; mixed into commands that read. */
public final class ScopeOption {
  /** {@link ConnectionOptions} sends this option with every call. */
  static final String MAX_COPY_AGE = "--max-copy-age";

  @Option(
      names = "--scope",
      paramLabel = "SCOPE",
      defaultValue = "auto",
      description =
          "local: this cluster only; auto (the default): also every cluster that may have rows,"
              + " except for days that this one owns or mirrors; all: without that exception.")
  String scope = "auto";

  @Option(
      names = MAX_COPY_AGE,
      paramLabel = "DURATION",
      description =
          "While a peer is down, accept this cluster's copy of its rows up to this age, such as 1h (default: the node's federation.maxCopyAge).")
  @Nullable String maxCopyAge;

  public Scope value() {
    return switch (scope) {
      case "local" -> Scope.SCOPE_LOCAL;
      case "auto" -> Scope.SCOPE_AUTO;
      case "all" -> Scope.SCOPE_ALL;
      default -> throw CliException.usage("--scope '" + scope + "': expected local, auto or all");
    };
  }
}
