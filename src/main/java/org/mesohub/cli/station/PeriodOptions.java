package org.mesohub.cli.station;

import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.option.ZoneOption;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import picocli.CommandLine.Option;

/** The period of an edit, written as the range of {@code get}. */
abstract class PeriodOptions {
  private static final String TIMES =
      " 2018-03-16, '2018-03-16 22:15', 2018-03, ISO 8601, yesterday, now-6h; in --zone unless it has an offset";

  /** A period that may have no start. */
  static final class Span extends PeriodOptions {
    @Option(
        names = "--from",
        paramLabel = "TIME",
        description = "Start, inclusive:" + TIMES + " (default: open).")
    @Nullable String from;

    @Override
    @Nullable String from() {
      return from;
    }
  }

  /** A period that begins with an event. */
  static final class Event extends PeriodOptions {
    @Option(
        names = {"--from", "--at", "--on"},
        paramLabel = "TIME",
        description = "When it happened:" + TIMES + ".")
    @Nullable String from;

    @Override
    @Nullable String from() {
      return from;
    }

    /** Whether it begins on a date, and no zone is given. */
    boolean isBareDate() {
      return zone.isEmpty() && from != null && TimeExpression.isDate(from);
    }

    /** The period, from now unless it has a bound. */
    TimeRange orFromNow() {
      from = isDated() ? from : "now";
      return period();
    }
  }

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End, exclusive: a date means the start of that day (default: open).")
  @Nullable String to;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description =
          "Time zone of --from, --to and the times shown: UTC (the default), America/Denver, -07:00, or station for its recorded zone.")
  String zone = "";

  abstract @Nullable String from();

  boolean isDated() {
    return from() != null || to != null;
  }

  /** The zone of the last {@link #resolve}; null while {@link #zone} names none of a station. */
  private @Nullable ZoneId resolved;

  /** Looks up a zone that depends on the station, for the methods below. */
  void resolve(Console console, ConnectionOptions connection, StationKey key) {
    if (!ZoneOption.needsStations(zone)) {
      return;
    }
    try (NodeClient client = connection.connect(console)) {
      resolved = ZoneOffset.UTC;
      TimeRange about = period();
      resolved = KnownStation.one(client, key).zoneOf(zone, about);
    }
  }

  ZoneId zone() {
    return resolved == null ? TimeArgument.zone(zone) : resolved;
  }

  /** {@code now} is a whole second, so that the period can be typed again. */
  TimeRange period() {
    long now = SelectionOptions.nowMicros() / 1_000_000 * 1_000_000;
    return TimeArgument.range(from(), to, zone(), now);
  }

  long endOrNow() {
    to = to == null ? "now" : to;
    return period().toMicros();
  }
}
