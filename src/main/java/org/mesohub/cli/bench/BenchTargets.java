package org.mesohub.cli.bench;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.DayInfo;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StationsResponse;

/**
 * The days and stations that a load test can query, and requests for them. A request is drawn from
 * the record of a station, so it is empty only in a gap of that record.
 *
 * @param days start of each day with rows, microseconds
 */
record BenchTargets(List<Long> days, List<Recorded> stations) {
  /**
   * A station that has rows.
   *
   * @param days those of its network within its period of record; not empty
   */
  record Recorded(
      String network, String name, long firstMicros, long lastMicros, long rows, List<Long> days) {
    /** An hour of a day. A station that misses most hours is taken to report at a fixed one. */
    long hour(long day, Random random) {
      long first = Math.floorDiv(firstMicros, MICROS_PER_HOUR);
      long last = Math.floorDiv(lastMicros, MICROS_PER_HOUR);
      boolean isHourly = 2 * rows > last - first;
      long hour =
          day / MICROS_PER_HOUR
              + (isHourly ? random.nextInt(HOURS_PER_DAY) : Math.floorMod(last, HOURS_PER_DAY));
      return Math.max(first, Math.min(last, hour)) * MICROS_PER_HOUR;
    }
  }

  /** Enough that no cache holds all of their answers; more only costs time at the start. */
  private static final int STATIONS_MAX = 20_000;

  static final long MICROS_PER_HOUR = 3_600_000_000L;
  static final int HOURS_PER_DAY = 24;
  private static final int RANGE_DAYS = 3;

  static BenchTargets of(NodeClient client) {
    var days = new ArrayList<DayInfo>();
    client.forEach(
        ObservationServiceGrpcClient.Days,
        DaysRequest.getDefaultInstance(),
        some -> days.addAll(some.getDaysList()));
    var stations = new ArrayList<StationInfo>();
    try (var answer =
        ResponseReader.open(
            client, ObservationServiceGrpcClient.Stations, StationsRequest.getDefaultInstance())) {
      for (StationsResponse some = answer.next();
          some != null && stations.size() < STATIONS_MAX;
          some = answer.next()) {
        some.getStationsList().stream().filter(one -> one.getRows() > 0).forEach(stations::add);
      }
    }
    return of(days, stations);
  }

  /**
   * @param listed in ascending order
   * @param stations those that have rows
   */
  static BenchTargets of(List<DayInfo> listed, List<StationInfo> stations) {
    var days = new ArrayList<Long>();
    var ofNetworks = new HashMap<String, List<Long>>();
    for (DayInfo one : listed) {
      Long day = LocalDate.parse(one.getDay()).toEpochDay() * Day.MICROS;
      days.add(day);
      one.getNetworksList()
          .forEach(
              network -> ofNetworks.computeIfAbsent(network, first -> new ArrayList<>()).add(day));
    }
    return new BenchTargets(
        days,
        stations.stream()
            .map(one -> recorded(one, ofNetworks.getOrDefault(one.getStation().getNetwork(), days)))
            .toList());
  }

  private static Recorded recorded(StationInfo station, List<Long> days) {
    long firstDay = Day.epochDayOf(station.getFirstUs()) * Day.MICROS;
    List<Long> within = days.subList(before(days, firstDay), before(days, station.getLastUs() + 1));
    String network = station.getStation().getNetwork();
    return new Recorded(
        network,
        network + "/" + station.getStation().getId(),
        station.getFirstUs(),
        station.getLastUs(),
        station.getRows(),
        within.isEmpty() ? List.of(firstDay) : within);
  }

  /** The number of days that start before a time. */
  private static int before(List<Long> days, long micros) {
    int at = Collections.binarySearch(days, micros);
    return at < 0 ? -at - 1 : at;
  }

  boolean isEmpty() {
    return days.isEmpty() || stations.isEmpty();
  }

  /** The times that an operation reads, from one of the days on. */
  static TimeRange times(BenchMix.Op op, List<Long> days, Random random) {
    long day = any(days, random);
    if (op == BenchMix.Op.hour) {
      long from = day + random.nextInt(HOURS_PER_DAY) * MICROS_PER_HOUR;
      return new TimeRange(from, from + MICROS_PER_HOUR);
    }
    return new TimeRange(day, day + (op == BenchMix.Op.range ? RANGE_DAYS : 1) * Day.MICROS);
  }

  QueryRequest query(BenchMix.Op op, Random random) {
    Recorded station = any(stations, random);
    TimeRange times;
    if (op == BenchMix.Op.hour) {
      long from = station.hour(any(station.days, random), random);
      times = new TimeRange(from, from + MICROS_PER_HOUR);
    } else {
      times = times(op, op == BenchMix.Op.day ? days : station.days, random);
    }
    var selection = RangeCodec.write(times, Selection.newBuilder());
    if (op == BenchMix.Op.station) {
      selection.addStations(station.name);
    } else if (op == BenchMix.Op.range) {
      selection.addNetworks(station.network);
    }
    return QueryRequest.newBuilder()
        .setQuality(Quality.QUALITY_REMOVE)
        .setSelection(selection)
        .build();
  }

  LatestRequest latest(Random random) {
    return LatestRequest.newBuilder()
        .setQuality(Quality.QUALITY_REMOVE)
        .setSelection(Selection.newBuilder().addStations(any(stations, random).name))
        .build();
  }

  static <T> T any(List<T> list, Random random) {
    return list.get(random.nextInt(list.size()));
  }
}
