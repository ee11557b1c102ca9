package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;

class StationSummaryCollectorTest {
  @Test
  void variablesAreThoseWithValuesInSomeRow() {
    int checked = 0;
    for (long seed = 0; seed < 60; seed++) {
      var world = new World(seed, 3, 60, 60 * World.MINUTE);
      for (Chunk chunk : world.chunks.values()) {
        List<TreeSet<String>> expected = new ArrayList<>();
        chunk.stations().forEach(station -> expected.add(new TreeSet<>()));
        for (int b = 0; b < chunk.blocks(); b++) {
          Block block = chunk.block(b);
          for (int c = 0; c < chunk.columns().size(); c++) {
            ColumnVector cells = block.column(c);
            String variable = chunk.columns().get(c).variable();
            for (int row = 0; row < block.rows(); row++) {
              boolean isNone =
                  List.of("latitude", "longitude", "surface_altitude", "air_temperature_qc")
                      .contains(variable);
              if (cells.states()[row] > CellState.ABSENT && !isNone) {
                expected.get(block.station()[row]).add(variable);
              }
            }
          }
        }
        List<StationSummary> stations = StationSummary.of(chunk);
        for (int s = 0; s < expected.size(); s++) {
          assertThat(stations.get(s).variables())
              .as("seed %d", seed)
              .containsExactlyElementsOf(expected.get(s));
          checked++;
        }
      }
    }
    assertThat(checked).isGreaterThan(100);
  }

  @Test
  void elevationsAreMetresWhateverTheSourceTellsThemIn() {
    for (String unit : List.of("[ft_i]", "m")) {
      var cells =
          Map.<Column, Object>of(Column.decimal("surface_altitude", 0, unit), new Decimal(4806, 0));
      var key = new RowKey(new StationKey("153", "WBB"), 0);
      var rows = List.of(new Version(key, cells, Origin.local("", "")));

      assertThat(of(rows).elevation()).isEqualTo(unit.equals("m") ? "4806" : "1464.87");
    }
  }

  @Test
  void ofTwoVersionsOfARowTheLaterOneTellsThePlace() {
    var key = new RowKey(new StationKey("1", "KSLC"), 0);
    List<Version> versions =
        Stream.of(-1197, -11197)
            .map(hundredths ->
                new Version(
                    key,
                    Map.<Column, Object>of(
                        Column.decimal("latitude", 0, "deg"), new Decimal(4077, 2),
                        Column.decimal("longitude", 0, "deg"), new Decimal(hundredths, 2)),
                    Origin.local("", "")))
            .toList();
    var right = new StationPlace(0, 40.77, -111.97);

    StationSummary together = of(versions);
    StationSummary after = of(versions.subList(0, 1)).plus(of(versions.subList(1, 2)));

    assertThat(together.longitude()).isEqualTo("-111.97");
    assertThat(together.places()).containsExactly(right);
    assertThat(after.longitude()).isEqualTo("-111.97");
    assertThat(after.places()).containsExactly(right);
  }

  @Test
  void laterRowsWithoutCoordinatesDoNotRenewOlderOnes() {
    StationSummary longer =
        of(
            List.of(
                row(1, "latitude", "deg", 46),
                row(4, "surface_altitude", "m", 500),
                row(9, "air_temperature", "Cel", 0)));
    StationSummary shorter =
        of(List.of(row(2, "surface_altitude", "m", 900), row(5, "latitude", "deg", 48)));
    StationSummary late = of(List.of(row(6, "surface_altitude", "m", 700)));

    for (StationSummary both : List.of(longer.plus(shorter), shorter.plus(longer))) {
      assertThat(both.latitude()).isEqualTo("48");
      assertThat(both.elevation()).isEqualTo("500");
      assertThat(both.plus(late).elevation()).isEqualTo("700");
    }
  }

  private static Version row(long timeMicros, String variable, String unit, int value) {
    return new Version(
        new RowKey(new StationKey("1", "A"), timeMicros),
        Map.of(Column.decimal(variable, 0, unit), new Decimal(value, 0)),
        Origin.local("", ""));
  }

  private static StationSummary of(List<Version> versions) {
    return StationSummary.of(Chunk.open(Version.encode(versions).bytes())).get(0);
  }

  @Test
  void placesFollowOneAnotherAndSmallDifferencesAreNoMoves() {
    for (long seed = 0; seed < 500; seed++) {
      var random = new Random(seed);
      var all = new ArrayList<StationPlace>();
      for (int i = 0; i < 12; i++) {
        all.add(new StationPlace(i, random.nextInt(3), random.nextInt(2) + 0.004));
      }
      List<StationPlace> merged = List.of();
      for (StationPlace place : all) {
        merged = StationPlace.merged(merged, List.of(place));
      }
      var expected = new ArrayList<StationPlace>();
      for (StationPlace place : all) {
        StationPlace last = expected.isEmpty() ? null : expected.get(expected.size() - 1);
        if (last == null
            || last.latitude() != place.latitude()
            || last.longitude() != place.longitude()) {
          expected.add(place);
        }
      }
      assertThat(merged).as("seed %d", seed).isEqualTo(expected);
    }
  }
}
