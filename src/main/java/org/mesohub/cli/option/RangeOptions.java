package org.mesohub.cli.option;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import picocli.CommandLine.Option;

/** The time range of a listing, in UTC. */
public final class RangeOptions {
  @Option(
      names = "--from",
      paramLabel = "TIME",
      description = "Start time, inclusive (default: unbounded).")
  @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End time, exclusive (default: unbounded).")
  @Nullable String to;

  /** The bounds of a request, in which an end of 0 means none unless the start is negative. */
  public TimeRange bounds() {
    if (from == null && to == null) {
      return new TimeRange(0, 0);
    }
    long now = SelectionOptions.nowMicros();
    long start = from == null ? TimeRange.TIME_MIN_MICROS : TimeArgument.bound("--from", from, now);
    long end = to == null ? TimeRange.TIME_END_MICROS : TimeArgument.bound("--to", to, now);
    return end == 0 && start >= 0 ? new TimeRange(1, 1) : new TimeRange(start, end);
  }
}
