package org.mesohub.cli.option;

import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.RequestZone;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which rows, by key; mixed into the commands that select. */
public final class SelectionOptions {
  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Start, inclusive: 1991, 2018-03, 2018-03-16, '2018-03-16 22:15', ISO 8601, yesterday, now-6h; in"
              + " --zone unless it has an offset (default: unbounded).")
  public @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End time, exclusive; same formats as --from (default: unbounded).")
  public @Nullable String to;

  @Mixin public ZoneOption zone;

  @Mixin StationOptions stations = new StationOptions();

  public SelectionOptions(ZoneOption zone) {
    this.zone = zone;
  }

  public boolean isEmpty() {
    return from == null && to == null && stations.isEmpty();
  }

  /**
   * The selection on the wire.
   *
   * @param in the zone of the range
   * @param nowMicros what {@code now} means
   */
  public Selection.Builder selection(ZoneId in, long nowMicros) {
    var selection = stations.selection();
    if (from != null || to != null) {
      RangeCodec.write(TimeArgument.range(from, to, in, nowMicros), selection);
    }
    return selection;
  }

  /** Contains the range in every zone. */
  public TimeRange widest(long nowMicros) {
    try {
      return RequestZone.widest(
          Objects.requireNonNullElse(from, ""), Objects.requireNonNullElse(to, ""), nowMicros);
    } catch (InvalidQueryException e) {
      throw CliException.usage("--" + e.getMessage());
    }
  }

  public static long nowMicros() {
    return System.currentTimeMillis() * 1_000;
  }
}
