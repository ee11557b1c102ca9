package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionRank;

class CalmsInTilesTest {
  private static final StationKey MAST = new StationKey("1", "MAST");
  private static final Column SPEED = Column.decimal("wind_speed", 0, "m/s");
  private static final Column DIRECTION = Column.decimal("wind_from_direction", 0, "deg");

  @Test
  void a_read_of_directions_alone_distinguishes_calms_from_north_winds() throws IOException {
    var versions = new ArrayList<Version>();
    for (int day = 0; day < 4; day++) {
      Map<Column, Object> cells =
          Map.of(SPEED, new Decimal(day % 2, 0), DIRECTION, new Decimal(0, 0));
      versions.add(new Version(new RowKey(MAST, day * Day.MICROS), cells, Origin.local("", "")));
    }
    World world = World.of(versions);
    world.nowMicros = 20_000 * Day.MICROS;
    world.edit(
        1,
        MAST,
        TimeRange.ALL,
        new Change.Adjust(DIRECTION.variable(), Change.Operation.ROTATE, BigDecimal.TEN, ""));
    world.edit(
        1,
        MAST,
        new TimeRange(0, 2 * Day.MICROS),
        new Change.Flag(SPEED.variable(), Change.Grade.BAD));
    var tiles = new MemoryTiles();
    QueryEngine engine =
        new QueryEngine(
                world, new VersionRank(Set.of()), ListedStations.NONE, ForkJoinPool.commonPool(), 2)
            .withTiles(tiles, new TileSettings("", 1, 100, 1, 10_000, 70, 1 << 18, 0));
    Query query =
        Query.builder(Selection.ALL)
            .variables(List.of(DIRECTION.variable()))
            .quality(Quality.REMOVE)
            .hint(ScanHint.BY_STATION)
            .build();
    engine.open(world.state(), query).close();
    tiles.build(world.state());

    var directions = new ArrayList<Object>();
    try (Answer answer = engine.open(world.state(), query)) {
      for (AnswerBatch batch; (batch = answer.next()) != null; ) {
        ResultRow.of(batch).forEach(row -> directions.add(row.cells().get(DIRECTION)));
      }
    }

    assertThat(directions)
        .containsExactly(Cell.MISSING, new Decimal(10, 0), new Decimal(0, 0), new Decimal(10, 0));
    assertThat(tiles.reads).hasPositiveValue();
  }
}
