package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionRank;
import org.mesohub.weather.statistics.Aggregation;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workspace;

/** Statistics that skip the extremes of less than a day, against those that read all. */
class ShortExtremesTest {
  private static final int HOUR = 3_600;
  private static final Column SAMPLE = Column.decimal("air_temperature", 0, "Cel");
  private static final Column HOURLY_MAXIMUM = maximum(HOUR);

  private static final MemoryTiles TILES = new MemoryTiles();
  private static final World WORLD = world();
  private static final QueryEngine CHUNKS =
      new QueryEngine(
          WORLD, new VersionRank(Set.of()), ListedStations.NONE, ForkJoinPool.commonPool(), 2);
  private static final QueryEngine TILED =
      CHUNKS.withTiles(TILES, new TileSettings("", 1, 100, 1, 10_000, 70, 1 << 18, 0));

  private static Column minimum(int seconds) {
    return Column.decimal("air_temperature_minimum", seconds, "Cel");
  }

  private static Column maximum(int seconds) {
    return Column.decimal("air_temperature_maximum", seconds, "Cel");
  }

  private static World world() {
    var rows = new ArrayList<Version>();
    Column mean = Column.decimal("air_temperature", 24 * HOUR, "Cel");
    add(rows, "HOURLY", 1, SAMPLE, minimum(HOUR), HOURLY_MAXIMUM);
    add(rows, "MEANS", 24, mean, minimum(24 * HOUR), maximum(24 * HOUR));
    add(rows, "ONLY_DAILY", 24, minimum(24 * HOUR), maximum(24 * HOUR));
    add(rows, "ONLY_HOURLY", 1, minimum(HOUR), HOURLY_MAXIMUM);
    add(rows, "OWN", 1, SAMPLE, Column.decimal("battery_maximum", HOUR, "V"));
    add(rows, "SHORT_DAY", 24, minimum(23 * HOUR), maximum(23 * HOUR));
    add(rows, "SYNOP", 12, SAMPLE, minimum(12 * HOUR), maximum(12 * HOUR));
    add(rows, "TABLE", 24, SAMPLE, minimum(0), maximum(0));
    World world = World.of(rows);
    world.nowMicros = 20_000 * Day.MICROS;
    return world;
  }

  /** Five days, whose third begins with values that are out of range. */
  private static void add(List<Version> rows, String station, int stepHours, Column... columns) {
    var random = new Random(station.hashCode());
    for (int hour = 0; hour < 5 * 24; hour += stepHours) {
      var cells = new HashMap<Column, Object>();
      for (Column column : columns) {
        cells.put(column, new Decimal(hour == 48 ? 999 : random.nextInt(300), 1));
      }
      long time = World.DAYS.get(0) * Day.MICROS + hour * 60 * World.MINUTE;
      rows.add(
          new Version(new RowKey(new StationKey("1", station), time), cells, Origin.local("", "")));
    }
  }

  @BeforeAll
  static void buildTiles() throws IOException {
    StatisticsRequest request = request("var=air_temperature");
    run(TILED, request, request.query().hinting(ScanHint.BY_STATION));
    TILES.build(WORLD.state());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | var=air_temperature
          false | var=air_temperature&every=day&stat=min,max,min_time,max_time&qc=keep
          false | var=air_temperature&every=month&stat=mean_min,mean_max
          true  | var=air_temperature&every=month&stat=hdd,gdd
          false | var=air_temperature&normals=1&min-coverage=0.01
          false | var=air_temperature,battery_maximum
          false | var=air_temperature&stat=mean
          true  | var=air_temperature,daily_temperature
          true  | var=air_temperature,air_temperature_minimum
          true  | var=air_temperature_maximum_12h
          true  | var=air_temperature&where=air_temperature_maximum>9Cel
          """)
  void theResultIsThatOfAllExtremes(boolean readsHourly, String query) {
    StatisticsRequest request = request(query);
    Result all = run(CHUNKS, request, request.query().hinting(ScanHint.BY_STATION));
    assertThat(all.rows).isNotEmpty();

    for (QueryEngine engine : List.of(CHUNKS, TILED)) {
      Result result = run(engine, request, request.query());

      assertThat(result.rows).isEqualTo(all.rows);
      assertThat(result.removed).isEqualTo(all.removed);
      assertThat(result.columns.contains(HOURLY_MAXIMUM)).isEqualTo(readsHourly);
    }
    assertThat(TILES.reads).hasPositiveValue();
  }

  private static StatisticsRequest request(String query) {
    return new StatisticsRequest(
        StatisticsParams.options(StatisticsParams.parse(query)), WORLD.nowMicros);
  }

  private record Result(List<Column> columns, List<String> rows, long removed) {}

  private static Result run(QueryEngine engine, StatisticsRequest request, Query query) {
    try (Answer answer = engine.open(WORLD.state(), query)) {
      List<Column> columns = answer.header().columns();
      var aggregation = new Aggregation(request, columns, List.of(), new Heap());
      for (AnswerBatch batch; (batch = answer.next()) != null; ) {
        aggregation.add(batch.rows());
      }
      var rows = new ArrayList<String>();
      for (StatisticsRow row : aggregation.next(1_000)) {
        rows.add(
            List.of(row.station(), row.variable(), row.range(), row.coverage(), row.basis())
                + Arrays.toString(row.values()));
      }
      return new Result(columns, rows, aggregation.removedValues());
    }
  }

  private static final class Heap implements Workspace {
    @Override
    public long bufferBytes() {
      return Long.MAX_VALUE;
    }

    @Override
    public void hold(long bytes) {}

    @Override
    public void append(byte[] bytes) {
      throw new UnsupportedOperationException();
    }

    @Override
    public byte[] read(long offset, int count) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}
