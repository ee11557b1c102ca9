package org.mesohub.cli.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.DaysResponse;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StationsResponse;

/**
 * The days, stations and networks that a load test can query, and requests for them.
 *
 * @param days start of each day with rows, microseconds
 * @param stations {@code network/id}
 */
record BenchTargets(List<Long> days, List<String> stations, List<String> networks) {
  /** Enough that no cache holds all of their answers; more only costs time at the start. */
  private static final int STATIONS_MAX = 20_000;

  static final long MICROS_PER_HOUR = 3_600_000_000L;
  static final int HOURS_PER_DAY = 24;
  private static final int RANGE_DAYS = 3;

  static BenchTargets of(NodeClient client) {
    var days = new ArrayList<Long>();
    var listed = DaysResponse.newBuilder();
    client.forEach(
        ObservationServiceGrpcClient.Days, DaysRequest.getDefaultInstance(), listed::mergeFrom);
    for (var day : listed.getDaysList()) {
      days.add(java.time.LocalDate.parse(day.getDay()).toEpochDay() * Day.MICROS);
    }
    var stations = new ArrayList<String>();
    var networks = new TreeSet<String>();
    try (var answer =
        ResponseReader.open(
            client, ObservationServiceGrpcClient.Stations, StationsRequest.getDefaultInstance())) {
      for (StationsResponse some = answer.next();
          some != null && stations.size() < STATIONS_MAX;
          some = answer.next()) {
        some.getStationsList()
            .forEach(
                info -> {
                  networks.add(info.getStation().getNetwork());
                  stations.add(info.getStation().getNetwork() + "/" + info.getStation().getId());
                });
      }
    }
    return new BenchTargets(days, stations, List.copyOf(networks));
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
    TimeRange times = times(op, days, random);
    var selection = RangeCodec.write(times, Selection.newBuilder());
    if (op == BenchMix.Op.station) {
      selection.addStations(any(stations, random));
    } else if (op == BenchMix.Op.range) {
      selection.addNetworks(any(networks, random));
    }
    return QueryRequest.newBuilder().setSelection(selection).build();
  }

  LatestRequest latest(Random random) {
    return LatestRequest.newBuilder()
        .setSelection(Selection.newBuilder().addStations(any(stations, random)))
        .build();
  }

  static <T> T any(List<T> list, Random random) {
    return list.get(random.nextInt(list.size()));
  }
}
