package org.mesohub.cli.option;

import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.Selection;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which rows, by key; mixed into the commands that select. */
public final class SelectionOptions {
  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Start time, inclusive: 2018-03-16, '2018-03-16 22:15', ISO 8601, now-6h; UTC (default:"
              + " unbounded).")
  @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End time, exclusive; same formats as --from (default: unbounded).")
  @Nullable String to;

  @Mixin StationOptions stations = new StationOptions();

  public boolean isEmpty() {
    return from == null && to == null && stations.isEmpty();
  }

  /**
   * The selection on the wire.
   *
   * @param nowMicros what {@code now} means
   */
  public Selection.Builder selection(long nowMicros) {
    var selection = stations.selection();
    if (from != null || to != null) {
      long first =
          from == null ? TimeRange.TIME_MIN_MICROS : TimeArgument.parse("--from", from, nowMicros);
      long end = to == null ? TimeRange.TIME_END_MICROS : TimeArgument.parse("--to", to, nowMicros);
      if (first >= end) {
        throw CliException.usage(
            "--from " + from + " --to " + to + ": --to is exclusive and must be later than --from");
      }
      selection.setFromUs(first).setToUs(end);
    }
    return selection;
  }

  public static long nowMicros() {
    return System.currentTimeMillis() * 1_000;
  }
}
