package org.mesohub.cli.option;

import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The time range of a listing, which may be empty. */
public final class RangeOptions {
  @Option(
      names = "--from",
      paramLabel = "TIME",
      description = "Start time, inclusive, such as 2018-03 or yesterday (default: unbounded).")
  @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End time, exclusive (default: unbounded).")
  @Nullable String to;

  @Mixin public ZoneOption zone = new ZoneOption(ZoneOption.Use.FIXED);

  /** Empty if neither bound is given. */
  public Optional<TimeRange> bounds() {
    if (from == null && to == null) {
      return Optional.empty();
    }
    long now = SelectionOptions.nowMicros();
    ZoneId in = zone.fixed();
    long start =
        from == null ? TimeRange.TIME_MIN_MICROS : TimeArgument.bound("--from", from, in, now);
    long end = to == null ? TimeRange.TIME_END_MICROS : TimeArgument.bound("--to", to, in, now);
    return Optional.of(new TimeRange(start, end));
  }
}
