package org.mesohub.cli.station;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.option.ZoneOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.Scope;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.time.Bound;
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
          "Time zone of --from, --to and the times shown: UTC, America/Denver, -07:00, or station for its own. The default is station for the period of a flag, an adjustment, an estimate, a shift, an approval or a dismissal, and for the rows of one station that are set aside; otherwise UTC.")
  String zone = "";

  abstract @Nullable String from();

  boolean isDated() {
    return from() != null || to != null;
  }

  /** The zone of the last {@link #resolve}; null while {@link #zone} names none of a station. */
  private @Nullable ZoneId resolved;

  /** The stations that were looked up, since a table of edits names the same ones many times. */
  private final Map<StationKey, KnownStation> known = new HashMap<>();

  private final Map<StationKey, KnownStation.Found> found = new HashMap<>();

  /** Looks up a zone that depends on the station, for the methods below. */
  void resolve(Console console, ConnectionOptions connection, StationKey key) {
    if (!ZoneOption.needsStations(zone)) {
      return;
    }
    TimeRange about = firstBound();
    if (!known.containsKey(key)) {
      try (NodeClient client = connection.connect(console)) {
        known.put(key, KnownStation.one(client, key));
      }
    }
    resolved = Objects.requireNonNull(known.get(key)).zoneOf(zone, about);
  }

  /** As {@link #resolve}, but without {@code --zone} a time that has no offset is the station's. */
  void resolveAsLocal(Console console, ConnectionOptions connection, StationKey key) {
    if (!zone.isEmpty() || !isLocal()) {
      resolve(console, connection, key);
      return;
    }
    TimeRange about = firstBound();
    resolved =
        ownZone(found.computeIfAbsent(key, absent -> find(console, connection, key)), key, about);
  }

  private static KnownStation.Found find(
      Console console, ConnectionOptions connection, StationKey key) {
    try (NodeClient client = connection.connect(console)) {
      return KnownStation.find(client, List.of(key), Scope.SCOPE_AUTO);
    } catch (CallException e) {
      throw e.status().equals("PERMISSION_DENIED")
          ? CliException.refused(unknownZone(key, e.getMessage()))
          : e;
    }
  }

  /** A period with the bounds that are given, for checks that need no zone. */
  TimeRange outline() {
    return new TimeRange(from() == null ? Long.MIN_VALUE : 0, to == null ? Long.MAX_VALUE : 1)
        .intersect(TimeRange.ALL);
  }

  /** The period of the first bound alone, read in UTC. The order of both depends on the zone. */
  private TimeRange firstBound() {
    return TimeArgument.range(
        from(), from() == null ? to : null, ZoneOffset.UTC, SelectionOptions.nowMicros());
  }

  /** UTC for an unknown station, whose edit the node refuses. */
  private static ZoneId ownZone(KnownStation.Found found, StationKey key, TimeRange about) {
    List<ZoneId> zones =
        found.stations().stream()
            .map(one -> one.zoneOf(StationZones.OWN, about))
            .distinct()
            .toList();
    if (zones.isEmpty()) {
      return ZoneOffset.UTC;
    }
    if (zones.size() > 1) {
      throw CliException.refused(
          "station '%s' is in several networks; name one as NETWORK/ID".formatted(key.station()));
    }
    if (PeerOutcomeText.isIncomplete(found.peers())
        && found.stations().stream().noneMatch(KnownStation::hasRows)) {
      throw new CliException(
          ExitCode.UNAVAILABLE, unknownZone(key, "a peer did not list its stations"));
    }
    return zones.get(0);
  }

  private static String unknownZone(StationKey key, @Nullable String cause) {
    return "the time zone of station '%s' is unknown (%s); give it with --zone"
        .formatted(StationArguments.selector(key), cause);
  }

  /** Whether {@code --zone} is given, or a bound depends on the zone. */
  boolean isLocal() {
    return !zone.isEmpty()
        || Stream.of(from(), to).anyMatch(text -> kind(text) != Bound.Kind.INSTANT);
  }

  /** How a bound is written; an open or invalid one counts as an instant. */
  static Bound.Kind kind(@Nullable String text) {
    try {
      return text == null
          ? Bound.Kind.INSTANT
          : Bound.parse("", text, SelectionOptions.nowMicros()).kind();
    } catch (InvalidQueryException e) {
      return Bound.Kind.INSTANT;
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
