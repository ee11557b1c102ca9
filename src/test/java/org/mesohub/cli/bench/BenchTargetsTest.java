package org.mesohub.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mesohub.proto.v1.DayInfo;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.Station;
import org.mesohub.proto.v1.StationInfo;

class BenchTargetsTest {
  private static final long HOUR = 3_600_000_000L;

  /** The times of the rows of stations whose records do not overlap. */
  private static final Map<String, List<Long>> ROWS =
      new TreeMap<>(
          Map.of(
              "a/DAILY", times("1965-01-01T04:59:00Z", 30, 24 * HOUR),
              "a/HOURLY", times("2020-03-01T17:51:00Z", 60, HOUR),
              "b/ONCE", times("2018-03-16T22:20:00Z", 1, HOUR)));

  private static List<Long> times(String first, int count, long step) {
    long start = Instant.parse(first).toEpochMilli() * 1_000;
    return LongStream.range(0, count).mapToObj(i -> start + i * step).toList();
  }

  private static BenchTargets targets() {
    var days = new TreeMap<String, DayInfo>();
    ROWS.forEach((name, times) -> {
      for (long time : times) {
        String day = Instant.ofEpochMilli(time / 1_000).toString().substring(0, 10);
        days.put(day, DayInfo.newBuilder().setDay(day).addNetworks(name.substring(0, 1)).build());
      }
    });
    return BenchTargets.of(
        List.copyOf(days.values()), ROWS.keySet().stream().map(BenchTargetsTest::station).toList());
  }

  private static StationInfo station(String name) {
    List<Long> times = ROWS.get(name);
    return StationInfo.newBuilder()
        .setStation(Station.newBuilder().setNetwork(name.substring(0, 1)).setId(name.substring(2)))
        .setFirstUs(times.get(0))
        .setLastUs(times.get(times.size() - 1))
        .setRows(times.size())
        .build();
  }

  private static boolean selects(Selection query, String name) {
    return (query.getStationsCount() == 0 || query.getStationsList().contains(name))
        && (query.getNetworksCount() == 0 || query.getNetworksList().contains(name.substring(0, 1)))
        && ROWS.get(name).stream()
            .anyMatch(time -> time >= query.getFromUs() && time < query.getToUs());
  }

  @ParameterizedTest
  @EnumSource(names = {"station", "hour", "day", "range"})
  void everyQueryHasRowsAndEveryStationIsRead(BenchMix.Op op) {
    BenchTargets targets = targets();
    var random = new Random(1);
    var read = new HashSet<String>();
    for (int i = 0; i < 300; i++) {
      Selection query = targets.query(op, random).getSelection();
      List<String> found = ROWS.keySet().stream().filter(name -> selects(query, name)).toList();
      assertThat(found).as("%s", query).isNotEmpty();
      read.addAll(found);
    }
    assertThat(read).isEqualTo(ROWS.keySet());
  }

  @Test
  void theShareOfEmptyReadsIsReported() {
    var stats = new BenchStats();
    stats.success(BenchMix.Op.ping, 1, 0);
    stats.success(BenchMix.Op.station, 1, 24);
    assertThat(stats.emptyReadsWarning()).isEmpty();

    stats.success(BenchMix.Op.latest, 1, 0);
    assertThat(stats.emptyReadsWarning().orElseThrow())
        .contains("1 of 2 reads (50.0 %) returned no rows");
  }
}
