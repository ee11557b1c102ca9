package org.mesohub.cli.station;

import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.NodeApi;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.grpc.ListCodec;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Target;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.SelectionOrBuilder;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.time.Bound;

/**
 * Compares the rows of a deletion with the days that its dates name. A row goes as a whole,
 * although its values may belong to two days.
 */
@Internal
public final class DeletedDays {
  /** A value near a bound of the days. */
  private record Value(Column column, long time, long instant, boolean isInside) {}

  private final StationKey station;
  private final ZoneId zone;
  private final TimeRange days;
  private final List<Value> values = new ArrayList<>();
  private final Map<Column, Long> lastTimes = new HashMap<>();

  private DeletedDays(StationKey station, ZoneId zone, TimeRange days) {
    this.station = station;
    this.zone = zone;
    this.days = days;
  }

  /**
   * Reads the rows around the bounds of a station's days.
   *
   * @param zoneOption as {@code --zone} takes it
   * @param range gives the days in a zone
   */
  public static DeletedDays read(
      NodeClient client, StationKey key, String zoneOption, Function<ZoneId, TimeRange> range) {
    KnownStation known = KnownStation.one(client, key);
    ZoneId zone = known.zoneOf(zoneOption, range.apply(ZoneOffset.UTC));
    var deleted = new DeletedDays(known.key(), zone, range.apply(zone));
    long read = Long.MIN_VALUE;
    for (long bound : new long[] {deleted.days.fromMicros(), deleted.days.toMicros()}) {
      deleted.read(
          client,
          new TimeRange(Math.max(read, bound - Assignment.REACH), bound + Assignment.REACH)
              .intersect(TimeRange.ALL));
      read = bound + Assignment.REACH;
    }
    return deleted;
  }

  /** Whether a bound names a day, a month or a year. The limits of all times are open bounds. */
  public static boolean isDate(@Nullable String bound) {
    Bound.Kind kind = PeriodOptions.kind(bound);
    if (bound == null || kind == Bound.Kind.INSTANT || kind == Bound.Kind.CLOCK_TIME) {
      return false;
    }
    long start = TimeArgument.bound("", bound, SelectionOptions.nowMicros());
    return start > TimeRange.TIME_MIN_MICROS && start < TimeRange.TIME_END_MICROS;
  }

  /** Refuses dates unless they begin at the same time in UTC and at all selected stations. */
  public static void requireUtcDays(
      NodeClient client, SelectionOrBuilder selection, List<String> dates, long nowMicros) {
    var request =
        StationsRequest.newBuilder()
            .setScope(Scope.SCOPE_LOCAL)
            .addAllNetworks(selection.getNetworksList())
            .addAllStations(selection.getStationsList());
    var stations = new ArrayList<KnownStation>();
    try {
      client.forEach(
          ObservationServiceGrpcClient.Stations,
          request.build(),
          page -> page.getStationsList().forEach(info -> stations.add(known(info))));
    } catch (CallException e) {
      if (e.kind() != CallException.Kind.REFUSED) {
        throw e;
      }
      throw CliException.refused(
          "the stations' time zones are unknown (%s); nothing was deleted: give the zone of the dates with --zone"
              .formatted(e.getMessage()));
    }
    for (String date : dates) {
      long inUtc = TimeArgument.bound("", date, nowMicros);
      for (KnownStation station : stations) {
        ZoneId zone = station.zoneAt(inUtc);
        if (TimeArgument.bound("", date, zone, nowMicros) != inUtc) {
          throw CliException.usage(
              "'%s' begins at another time at %s (%s) than in UTC; nothing was deleted: add --zone %s, or --zone UTC"
                  .formatted(
                      date,
                      station.key(),
                      zone,
                      selection.getStationsCount() == 1 && stations.size() == 1
                          ? StationZones.OWN
                          : zone));
        }
      }
    }
  }

  private static KnownStation known(StationInfo info) {
    NodeApi.StationInfo station = ListCodec.station(info);
    return new KnownStation(station.key(), station.history(), info);
  }

  private void read(NodeClient client, TimeRange range) {
    var request = QueryRequest.newBuilder().setRaw(true).setScope(Scope.SCOPE_LOCAL);
    RangeCodec.write(range, request.getSelectionBuilder())
        .addStations(StationArguments.selector(station));
    Target measured = new Target(Target.ALL, null, Target.ANY, Target.ANY);
    try (var result = QueryResultReader.query(client, request.build())) {
      for (AnswerBatch batch = result.next(); batch != null; batch = result.next()) {
        ObservationBatch rows = batch.rows();
        rows.columns().stream()
            .filter(cells -> measured.covers(cells.column()))
            .forEach(cells -> add(rows, cells));
      }
    }
  }

  private void add(ObservationBatch rows, ColumnVector cells) {
    Column column = cells.column();
    ColumnVector dates = Assignment.tableDates(rows);
    for (int row = 0; row < rows.rows(); row++) {
      if (cells.isPresent(row)) {
        long time = rows.timeMicros()[row];
        long instant = instant(column, time, Assignment.tableDate(dates, row));
        values.add(new Value(column, time, instant, days.contains(instant)));
      }
    }
  }

  /**
   * Rain without an interval has fallen since the report before, if that is at most a day earlier.
   */
  private long instant(Column column, long time, @Nullable LocalDate tableDate) {
    Long before = lastTimes.put(column, time);
    boolean follows = before != null && time - before < Assignment.REACH && tableDate == null;
    return follows && column.intervalSeconds() == 0 && Target.isGaugeReport(column)
        ? Assignment.ofInterval(Objects.requireNonNull(before), time)
        : Assignment.of(column, time, tableDate, zone);
  }

  /**
   * The rows of the days. One with values of two days goes with most of them, and else by its time.
   */
  public TimeRange rows() {
    if (!Assignment.isWholeDays(days, zone)) {
      return days;
    }
    var votes = new TreeMap<Long, Integer>();
    values.forEach(value -> votes.merge(value.time, value.isInside ? 1 : -1, Integer::sum));
    long from = days.fromMicros();
    long to = days.toMicros();
    long middle = from + (to - from) / 2;
    for (Map.Entry<Long, Integer> row : votes.entrySet()) {
      long time = row.getKey();
      if (row.getValue() > 0) {
        from = Math.min(from, time);
        to = Math.max(to, time + 1);
      }
    }
    for (Map.Entry<Long, Integer> row : votes.entrySet()) {
      long time = row.getKey();
      if (row.getValue() < 0 && time >= from && time < to) {
        boolean precedes =
            values.stream().anyMatch(value -> value.time == time && value.instant < middle);
        from = precedes ? time + 1 : from;
        to = precedes ? to : time;
      }
    }
    return new TimeRange(from, Math.max(from, to));
  }

  /**
   * What the deletion of some rows leaves of the days, and takes of others; empty if it matches
   * them.
   */
  public List<String> differences(TimeRange deleted) {
    var remaining = new ChangedDays(zone);
    var lost = new ChangedDays(zone);
    for (Value value : values) {
      if (value.isInside != deleted.contains(value.time)) {
        (value.isInside ? remaining : lost).add(value.instant);
      }
    }
    var lines = new ArrayList<String>();
    if (!remaining.isEmpty()) {
      lines.add(
          "%s: this leaves %s of %s"
              .formatted(station, Numbers.count(remaining.values(), "value"), remaining));
    }
    if (!lost.isEmpty()) {
      lines.add(
          "%s: this also deletes %s of %s"
              .formatted(station, Numbers.count(lost.values(), "value"), lost));
    }
    if (values.stream()
        .anyMatch(
            value -> value.isInside && value.column.variable().equals(PlainNames.GAUGE_TOTAL))) {
      lines.add(
          "%s: its running total keeps the rain of these days in its next reading"
              .formatted(station));
    }
    return lines;
  }
}
