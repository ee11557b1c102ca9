package org.mesohub.cli.option;

import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.storage.scan.ReadProfile;
import picocli.CommandLine.Option;

/** The option that shows how the node ran a read. */
public final class ExplainOption {
  @Option(
      names = "--explain",
      description = "Report the node's time, and whether it read the cache, tiles or chunks.")
  boolean explain;

  /**
   * @param serverTiming the trailer of the finished read
   */
  public void print(Console console, @Nullable String serverTiming) {
    if (explain) {
      console.message(
          serverTiming == null
              ? "--explain: the response has no trailer server-timing; let the proxy pass it"
              : ReadProfile.describe(serverTiming));
    }
  }
}
