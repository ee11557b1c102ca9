package org.mesohub.cli.option;

import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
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
          "Start, inclusive: 1991, 2018-03, 2018-03-16, '2018-03-16 22:15', ISO 8601, now-6h; in"
              + " --zone unless it has an offset (default: unbounded).")
  public @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End time, exclusive; same formats as --from (default: unbounded).")
  public @Nullable String to;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description =
          "Time zone of --from, --to, periods and the times shown: UTC (the default),"
              + " America/Denver, -07:00. For stats also station (from its station list), solar"
              + " (by longitude), or fallbacks such as station,solar.")
  public String zone = "";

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
    return selection(zone(), nowMicros);
  }

  /** The one zone of all stations. */
  public ZoneId zone() {
    return TimeArgument.zone(zone);
  }

  /** The selection with its range in another zone. */
  public Selection.Builder selection(ZoneId in, long nowMicros) {
    var selection = stations.selection();
    if (from != null || to != null) {
      TimeRange range = TimeArgument.range(from, to, in, nowMicros);
      selection.setFromUs(range.fromMicros()).setToUs(range.toMicros());
    }
    return selection;
  }

  public static long nowMicros() {
    return System.currentTimeMillis() * 1_000;
  }
}
