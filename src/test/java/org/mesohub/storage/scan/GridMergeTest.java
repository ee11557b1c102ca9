package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.storage.scan.Tables.read;
import static org.mesohub.storage.scan.Tables.request;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.FormulaGuard;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.http.wire.table.SeparatedWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.Tables.Table;
import org.mesohub.storage.scan.aggregate.Sums;
import org.mesohub.storage.scan.grid.GridMerge;
import org.mesohub.storage.scan.grid.GridSummer;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;

/** Tables of the partial sums of several clusters, against those of one store's single rows. */
@Tag("long")
class GridMergeTest {
  private static final int CLUSTERS = 3;
  private static final String MEAN = "air_temperature&orderByMean(\"\")";

  private record Input(List<Column> header, Deque<AnswerBatch> batches) {}

  private static SumGrid grid(TableRequest request) {
    var writer =
        new SeparatedWriter(
            request.written(), ',', SeparatedWriter.Heading.NONE, FormulaGuard.ON::apply);
    return request.tableQuery(writer).hint() instanceof ScanHint.Sums sums ? sums.grid() : null;
  }

  private static Answer open(World world, TableRequest request) {
    return new QueryEngine(world).open(world.state(), request.query().hinting(ScanHint.NONE));
  }

  private static TimeRange range(TableRequest request) {
    return request.query().selection().range();
  }

  /** The wanted rows, in batches of random sizes. */
  private static Input rows(Answer answer, AnswerCheck.Wanted wanted, Random random) {
    var check = new AnswerCheck(Order.KEYS, TimeRange.ALL, wanted, false);
    var batches = new ArrayDeque<AnswerBatch>();
    for (AnswerBatch all; (all = answer.next()) != null; ) {
      AnswerBatch own = check.wanted(all);
      for (int from = 0, to; own != null && from < own.rows().rows(); from = to) {
        to = Math.min(own.rows().rows(), from + 1 + random.nextInt(200));
        batches.add(own.part(from, to));
      }
    }
    return new Input(answer.header().columns(), batches);
  }

  /** As a peer sends them, and the caller validates them. */
  private static Input summed(Input rows, TableRequest request) {
    SumGrid grid = grid(request);
    var summer = new GridSummer(grid, rows.header, range(request));
    var sums = new ArrayList<AnswerBatch>();
    rows.batches.forEach(batch -> sums.add(summer.add(batch, 1 + sums.size() % 3 * 20)));
    sums.add(summer.finish());
    List<Column> header = BatchCodec.columns(BatchCodec.columnsOf(grid.columns()));
    var check = new AnswerCheck(Order.KEYS, range(request), (day, station) -> true, false);
    var batches = new ArrayDeque<AnswerBatch>();
    for (AnswerBatch batch : sums) {
      if (batch != null) {
        BatchCodec.queryResponses(batch)
            .forEach(sent -> batches.add(check.wanted(AnswerMessage.passing(sent).batch(header))));
      }
    }
    return new Input(header, batches);
  }

  private static Answer merged(TableRequest request, List<Input> inputs) {
    var merge =
        new GridMerge(grid(request), inputs.stream().map(Input::header).toList(), range(request));
    var sources = new AnswerSources();
    return new Answer() {
      @Override
      public AnswerHeader header() {
        return new AnswerHeader(0, merge.columns());
      }

      @Override
      public AnswerBatch next() {
        AnswerBatch batch;
        do {
          for (int source : merge.wants()) {
            AnswerBatch more = inputs.get(source).batches.poll();
            if (more == null) {
              merge.end(source);
            } else {
              merge.give(source, more);
            }
          }
          batch = merge.next();
        } while (batch == null && !merge.wants().isEmpty());
        if (batch != null) {
          sources.add(batch);
        }
        return batch;
      }

      @Override
      public AnswerSources sources() {
        return sources;
      }

      @Override
      public void close() {}
    };
  }

  @Test
  void quantitiesInSeveralStoredColumns() {
    compareWithSingleRows(seed -> new World(seed, 1 + (int) (seed % 5), 2_000, World.MINUTE));
  }

  @Test
  void mixedScalesGapsAndEnormousValues() {
    compareWithSingleRows(PartialSumsTest::oneColumnEach);
  }

  private static void compareWithSingleRows(LongFunction<World> worlds) {
    int reduced = 0;
    for (long seed = 0; seed < 10; seed++) {
      World world = worlds.apply(seed);
      for (int i = 0; i < 16; i++) {
        String query = PartialSumsTest.randomQuery(world);
        TableRequest request = request(query);
        if (grid(request) == null) {
          continue;
        }
        var inputs = new ArrayList<Input>();
        for (int cluster = 0; cluster < CLUSTERS; cluster++) {
          int own = cluster;
          Input rows =
              rows(
                  open(world, request),
                  (day, station) ->
                      Math.floorMod(day + station.network().hashCode(), CLUSTERS) == own,
                  world.random);
          inputs.add(world.random.nextInt(3) == 0 ? rows : summed(rows, request));
        }

        Table expected = read(request, open(world, request));
        Table actual = read(request, merged(request, inputs));

        assertThat(actual.response()).as("seed %d: %s", seed, query).isEqualTo(expected.response());
        reduced += actual.rowsRead() < expected.rowsRead() / 2 ? 1 : 0;
      }
    }
    assertThat(reduced).as("results of far fewer rows").isGreaterThan(15);
  }

  private static World series(int firstMinute, List<Decimal> values) {
    var versions = new ArrayList<Version>();
    for (Decimal value : values) {
      var key = new RowKey(World.STATIONS.get(0), (firstMinute + versions.size()) * World.MINUTE);
      versions.add(
          new Version(
              key,
              Map.of(Column.decimal("air_temperature", 0, "Cel"), value),
              Origin.local("", "")));
    }
    return World.of(versions);
  }

  private static Input sums(World world, TableRequest request) {
    return summed(rows(open(world, request), (day, station) -> true, world.random), request);
  }

  @Test
  void sumsThatNoCellCanHoldStayExact() {
    var values = new ArrayList<Decimal>();
    values.addAll(Collections.nCopies(40, new Decimal(-900_000_000_000_000_000L, 0)));
    values.add(new Decimal(5, 9));
    // The next day cancels the enormous values.
    values.addAll(Collections.nCopies(1_440, new Decimal(0, 0)));
    values.addAll(Collections.nCopies(40, new Decimal(900_000_000_000_000_000L, 0)));
    World world = series(0, values);

    for (var expected :
        Map.of("orderBySum", "0.000000005\n", "orderByCount", "1521.0\n").entrySet()) {
      TableRequest request = request("air_temperature&.qc=keep&" + expected.getKey() + "(\"\")");
      assertThat(read(request, merged(request, List.of(sums(world, request)))).csv())
          .isEqualTo(expected.getValue());
    }
  }

  /** The peer's timeout is extended by that number. */
  @Test
  void sumsStandForTheirSingleRows() {
    World world = series(0, Collections.nCopies(2_000, new Decimal(1, 0)));
    assertThat(
            sums(world, request(MEAN)).batches.stream()
                .mapToInt(batch -> SumGrid.singleRows(batch.rows()))
                .sum())
        .isEqualTo(2_000);
  }

  /** A spill can separate the rest of a long sum from the row that has its count. */
  @Test
  void theRestOfALongSumCountsInAGroupThatHasNoValuesYet() {
    var sums = new Sums();
    sums.add(0, new byte[] {0}, new long[] {5_800}, new long[] {0}, 0, 1);
    assertThat(sums.sum(0)).isEqualByComparingTo("5800");

    sums.add(0, new byte[] {15}, new long[] {250_000_000_000_000L}, new long[] {288}, 0, 1);

    assertThat(sums.sum(0)).isEqualByComparingTo("5800.25");
    assertThat(sums.count(0)).isEqualTo(288);
  }

  @Test
  void aTableThatSpillsAfterEveryRowKeepsLongSums() {
    // As printed from a double: the sum of a day has more than 18 digits.
    var value = new Decimal(20_123_456_789_012_345L, 15);
    World world = series(0, Collections.nCopies(3 * 1_440, value));
    TableRequest request = request(MEAN);
    Answer sums = merged(request, List.of(sums(world, request)));

    assertThat(Tables.readSpilling(request, sums))
        .isEqualTo(read(request, open(world, request)).csv())
        .startsWith("20.1234");
  }

  /** So a retry that resumes after a step neither repeats nor loses values. */
  @Test
  void theKeyOfAStepDoesNotDependOnItsRows() {
    TableRequest request = request(MEAN.replace("&", "&time>=1970-01-01T00:03:00Z&"));
    for (int firstMinute : List.of(0, 5, 700)) {
      World world = series(firstMinute, Collections.nCopies(10, new Decimal(1, 0)));
      assertThat(sums(world, request).batches)
          .singleElement()
          .satisfies(batch -> assertThat(batch.rows().timeMicros()).startsWith(3 * World.MINUTE));
    }
  }

  @Test
  void aStepThatTwoClustersHaveFailsTheResult() {
    TableRequest request = request(MEAN);
    List<Input> inputs =
        List.of(
            sums(series(0, List.of(new Decimal(1, 0))), request),
            sums(series(1, List.of(new Decimal(3, 0))), request));

    assertThatThrownBy(() -> read(request, merged(request, inputs)))
        .isInstanceOf(GridMerge.OverlapException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "1year, 24",
    "3months, 24",
    "1week, 24",
    "36hours, 12",
    "1day:25200, 1",
    "1day:-21600, 6",
    "5hours, 1",
    "1day:19800, 0",
    "90min, 0",
    "1day:0.5, 0"
  })
  void stepsLieWithinTheBuckets(String interval, long hours) {
    SumGrid grid = grid(request("time,air_temperature&orderByMean(\"time/" + interval + "\")"));
    assertThat(grid == null ? 0 : grid.stepMicros()).isEqualTo(hours * 60 * World.MINUTE);
  }

  @Test
  void aTableThatDropsGroupsNeedsTheSourcesOfSingleRows() {
    assertThat(grid(request(MEAN))).isNotNull();
    assertThat(grid(request(MEAN + "&orderByLimit(\"1\")"))).isNull();
  }

  @Test
  void aUnitThatThisReleaseDoesNotKnowIsLeftToTheCaller() {
    long hour = 60 * World.MINUTE;
    assertThat(SumGrid.isValid(List.of(Column.decimal("air_temperature", 0, "K")), hour)).isTrue();
    assertThat(SumGrid.isValid(List.of(Column.decimal("air_temperature", 0, "new")), hour))
        .isFalse();
  }
}
