package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.PlainNames;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionRank;

/** Sums and means of tables count no trace as rain, whichever way they are computed. */
class TraceSumsTest {
  private static final Column RAIN = Column.decimal(PlainNames.PRECIPITATION, 3_600, "[in_i]");
  private static final Column DAY = Column.decimal("day", 0, "");

  /** A dry day, a day with 12 traces, and one with 12 traces and 0.12 in. */
  private static World threeDays() {
    var versions = new ArrayList<Version>();
    for (int hour = 0; hour < 72; hour++) {
      var key = new RowKey(World.STATIONS.get(0), hour * 60 * World.MINUTE);
      var amount = new Decimal(hour >= 24 && hour % 2 == 0 ? 1 : hour >= 48 ? 100 : 0, 4);
      versions.add(
          new Version(
              key, Map.of(RAIN, amount, DAY, new Decimal(hour / 24, 0)), Origin.local("", "")));
    }
    World world = World.of(versions);
    world.nowMicros = 20_000 * Day.MICROS;
    return world;
  }

  @ParameterizedTest
  @CsvSource({
    "time, orderBySum(\"time/1day\"), 0.0 0.0001 3.048",
    "time, orderBySum(\"time/1day\")&.units=english, 0.0 0.0001 0.12",
    "time, orderByMean(\"time/1day\"), 0.0 0.0001 0.127",
    "time, orderByCount(\"time/1day\"), 24.0 24.0 24.0",
    "day, orderBySum(\"day\"), 0.0 0.0001 3.048",
    "day, orderByMean(\"day\"), 0.0 0.0001 0.127"
  })
  void tracesAreNoRain(String key, String function, String expected) throws IOException {
    World world = threeDays();
    var tiles = new MemoryTiles();
    QueryEngine engine =
        new QueryEngine(
                world, new VersionRank(Set.of()), ListedStations.NONE, ForkJoinPool.commonPool(), 2)
            .withTiles(tiles, new TileSettings("", 1, 100, 1, 10_000, 70, 1 << 18, 0));
    String query = key + "," + PlainNames.PRECIPITATION + "_1h&" + function;
    TableRequest request =
        TableRequest.parse(Dataset.ANY, TableColumns.of(List.of(RAIN, DAY)), query, 0);
    Query rows = request.query().hinting(ScanHint.NONE);

    var results = new ArrayList<String>();
    results.add(Tables.read(request, engine.open(world.state(), rows)).csv());
    results.add(Tables.readSpilling(request, engine.open(world.state(), rows)));
    results.add(Tables.read(request, engine.open(world.state(), request.tableQuery())).csv());
    tiles.build(world.state());
    results.add(Tables.read(request, engine.open(world.state(), request.tableQuery())).csv());

    assertThat(results)
        .map(csv -> csv.replaceAll("(?m)^.*,", "").replace('\n', ' ').strip())
        .containsOnly(expected);
    if (key.equals("time")) {
      assertThat(tiles.reads).as("partial sums come from tiles").hasPositiveValue();
    }
  }
}
