package org.mesohub.cli.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.Units;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.proto.v1.IssuedSecret;
import picocli.CommandLine.Option;

/** What {@code peer invite} and {@code node invite} have in common. */
final class InvitationOptions {
  @Option(
      names = "--address",
      paramLabel = "HOST:PORT|URL",
      split = ",",
      description =
          "Where the invited side reaches this cluster (default: the members' public addresses).")
  List<String> addresses = new ArrayList<>();

  @Option(
      names = "--expires",
      paramLabel = "DURATION",
      description = "How long the invitation is valid (default: 7d for a peer, 1d for a node).")
  private @Nullable String expires;

  /** 0 for the default. */
  long validSeconds() {
    return expires == null
        ? 0
        : Units.duration(expires)
            .map(Duration::toSeconds)
            .filter(value -> value > 0)
            .orElseThrow(() ->
                CliException.usage(
                    "--expires '" + expires + "': expected a duration such as 30m or 7d"));
  }

  static int print(IssuedSecret issued, Console console) {
    issued.getText().lines().forEach(console::message);
    console.line(issued.getToken());
    return ExitCode.OK;
  }
}
