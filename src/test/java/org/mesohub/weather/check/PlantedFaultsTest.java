package org.mesohub.weather.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.generate.Mesonet;
import org.mesohub.format.generate.MesonetStation;
import org.mesohub.format.generate.PlantedFault.Kind;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.weather.check.Observations.DailyTotal;

/** The checks on the network of {@code generate --mesonet}. */
@Tag("long")
class PlantedFaultsTest {
  private static final int STATIONS = 40;
  private static final int DAYS = 80;
  private static final int FIRST_VALUE = 3;
  private static final int CHECKED_VALUES = 7;
  private static final int PRECIPITATION = 11;

  @ParameterizedTest
  @CsvSource({"1, 2025-01-20T09:30:00Z", "2, 2025-06-25T17:00:00Z"})
  void the_checks_find_the_planted_faults_and_nothing_else(long seed, String end)
      throws IOException {
    var range = new TimeRange(Timestamps.parse(end) - DAYS * Day.MICROS, Timestamps.parse(end));
    var mesonet = new Mesonet(seed, STATIONS, 60, range.toMicros());
    Map<Object, Kind> planted = new HashMap<>();
    mesonet
        .faultsSince(range.fromMicros())
        .forEach(f -> planted.put(Network.key(f.station().index()), f.kind()));

    List<Finding> findings = load(mesonet, range).check();

    assertThat(findings)
        .extracting(finding -> planted.get(finding.station()), Finding::check)
        .as("%s", findings)
        .containsOnly(
            tuple(Kind.STUCK, Check.PERSISTENCE),
            tuple(Kind.OFFSET, Check.OFFSET),
            tuple(Kind.BLOCKED, Check.DRY_GAUGE),
            tuple(Kind.SPIKE, Check.SPIKE),
            tuple(Kind.SPIKE, Check.STEP));
  }

  private static Network load(Mesonet mesonet, TimeRange range) throws IOException {
    var network = new Network();
    Map<String, Integer> indexes = new HashMap<>();
    for (MesonetStation station : mesonet.stations()) {
      indexes.put(station.id(), station.index());
      network.sites.add(
          new CheckedSite(
              Network.key(station.index()),
              TimeRange.ALL,
              range,
              station.latitude(),
              station.longitude(),
              station.elevation(),
              Set.copyOf(CheckSuite.variables()),
              24));
    }
    var csv = new ByteArrayOutputStream();
    mesonet.writeReports(60, range.fromMicros(), csv);
    List<String> lines = csv.toString(UTF_8).lines().toList();
    var columns = new Column[CHECKED_VALUES];
    for (int i = 0; i < columns.length; i++) {
      String[] label = lines.get(0).split(",")[FIRST_VALUE + i].split("[\\[\\]]");
      columns[i] = Column.decimal(label[0], 0, label[1]);
    }
    Map<Map.Entry<Integer, Day>, Sample> rain = new HashMap<>();
    for (String line : lines.subList(1, lines.size())) {
      String[] cells = line.split(",");
      int station = indexes.get(cells[1]);
      long time = Timestamps.parse(cells[2]);
      for (int i = 0; i < columns.length; i++) {
        network.put(
            station, columns[i], time - Network.START, Double.parseDouble(cells[FIRST_VALUE + i]));
      }
      rain.computeIfAbsent(Map.entry(station, Day.of(time - 1)), absent -> new Sample())
          .add(Double.parseDouble(cells[PRECIPITATION]));
    }
    rain.forEach((key, hours) ->
        network.totals.add(
            new DailyTotal(
                Network.key(key.getKey()),
                key.getValue(),
                hours.mean() * hours.count(),
                hours.count() / 24.0,
                null)));
    return network;
  }
}
