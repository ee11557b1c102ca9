package org.mesohub.http.wire.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.table.SeparatedWriter.Heading;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.scan.InvalidQueryException;

/** Functions over random rows against straightforward ones over lists. */
class RowFunctionTest {
  private static final long HOUR = 3_600_000_000L;

  private static final List<TableColumn> COLUMNS =
      List.of(
          new TableColumn("station", Source.STATION, null, ""),
          new TableColumn("time", Source.TIME, null, ""),
          new TableColumn(
              "direction",
              Source.VALUE,
              Column.decimal("wind_from_direction", 0, "deg"),
              "degree_true"),
          new TableColumn(
              "temperature",
              Source.VALUE,
              Column.decimal("air_temperature", 0, "Cel"),
              "degree_C"));

  /** Value NaN: missing. */
  private record Row(String station, long time, double direction, double temperature) {}

  private static List<Row> random(long seed) {
    var random = new Random(seed);
    var rows = new ArrayList<Row>();
    for (int i = 0; i < 300; i++) {
      rows.add(
          new Row(
              "S" + random.nextInt(5),
              i * HOUR / 7,
              random.nextInt(360),
              random.nextInt(4) == 0 ? Double.NaN : random.nextInt(400) / 10.0));
    }
    return rows;
  }

  private static Rows rows(List<Row> rows) {
    int count = rows.size();
    String[] names = rows.stream().map(Row::station).toArray(String[]::new);
    var codes = new int[count];
    var directions = new long[count];
    var states = new byte[count];
    var temperatures = new long[count];
    for (int i = 0; i < count; i++) {
      codes[i] = i;
      directions[i] = (long) rows.get(i).direction;
      boolean missing = Double.isNaN(rows.get(i).temperature);
      states[i] = missing ? CellState.MISSING : 1;
      temperatures[i] = missing ? 0 : Math.round(rows.get(i).temperature * 10);
    }
    return new Rows(
        count,
        List.of(
            new Cells.Texts(codes, names),
            new Cells.Times(rows.stream().mapToLong(Row::time).toArray()),
            new Cells.Numbers(new byte[count], directions),
            new Cells.Numbers(states, temperatures)));
  }

  private static String csv(Rows rows) {
    var out = new ByteBuilder(1_000);
    new SeparatedWriter(COLUMNS, ',', Heading.NONE, FormulaGuard.ON::apply).rows(rows, out);
    return out.toString();
  }

  private static String run(String name, String arguments, List<Row> rows) {
    RowFunction function =
        RowFunctions.of(name, COLUMNS, Arrays.stream(arguments.split(",")).toList());
    int half = rows.size() / 2;
    function.add(rows(rows.subList(0, half)));
    function.add(rows(rows.subList(half, rows.size())));
    return csv(function.finish());
  }

  @Test
  void sortsAndLimitsAndPicksLikeListsDo() {
    for (long seed = 0; seed < 20; seed++) {
      List<Row> rows = random(seed);
      String text = "seed " + seed;
      Comparator<Row> byStationAndTime =
          Comparator.comparing(Row::station).thenComparing(Row::time);
      assertThat(run("orderBy", "station,time", rows))
          .as(text)
          .isEqualTo(csv(rows(rows.stream().sorted(byStationAndTime).toList())));

      var latest = new TreeMap<String, Row>();
      var warmest = new TreeMap<String, Row>();
      var first = new TreeMap<String, List<Row>>();
      for (Row row : rows) {
        latest.merge(row.station, row, (a, b) -> b.time >= a.time ? b : a);
        if (!Double.isNaN(row.temperature)) {
          warmest.merge(row.station, row, (a, b) -> b.temperature >= a.temperature ? b : a);
        }
        List<Row> some = first.computeIfAbsent(row.station, s -> new ArrayList<>());
        if (some.size() < 3) {
          some.add(row);
        }
      }
      assertThat(run("orderByMax", "station,time", rows))
          .as(text)
          .isEqualTo(csv(rows(List.copyOf(latest.values()))));
      assertThat(run("orderByMax", "station,temperature", rows))
          .as(text)
          .isEqualTo(csv(rows(List.copyOf(warmest.values()))));
      assertThat(run("orderByLimit", "station,3", rows))
          .as(text)
          .isEqualTo(csv(rows(first.values().stream().flatMap(List::stream).toList())));
    }
  }

  @Test
  void theRowNearestToEachHourStays() {
    List<Row> rows =
        List.of(
            new Row("A", HOUR - HOUR / 10, 0, 1),
            new Row("A", HOUR + HOUR / 20, 0, 2),
            new Row("A", HOUR + HOUR / 4, 0, 3),
            new Row("A", 2 * HOUR - HOUR / 4, 0, 4),
            new Row("B", HOUR - HOUR / 10, 0, 5));
    assertThat(
            run("orderByClosest", "station,time/1hour", rows)
                .lines()
                .map(l -> l.replaceAll(".*,", "")))
        .containsExactly("2.0", "4.0", "5.0");
  }

  @Test
  void theRowNearestToTheFirstOfEachMonthStays() {
    List<Row> rows =
        Stream.of("2018-01-31", "2018-02-10", "2018-02-20", "2018-02-27")
            .map(day -> new Row("A", Timestamps.parse(day), 0, 1))
            .toList();
    assertThat(run("orderByClosest", "station,time/1month", rows))
        .isEqualTo(csv(rows(List.of(rows.get(0), rows.get(3)))));
  }

  @Test
  void intervalsMayBeginBesideTheHour() {
    List<Row> rows =
        List.of(new Row("A", HOUR + HOUR / 20, 0, 1), new Row("A", HOUR + HOUR / 3, 0, 2));
    assertThat(run("orderByClosest", "station,time/1hour:1800", rows))
        .isEqualTo(csv(rows(rows.subList(1, 2))));
  }

  @Test
  void directionsAreMeantAsVectorsAndEverythingElseAsNumbers() {
    List<Row> rows =
        List.of(
            new Row("A", HOUR, 350, 1),
            new Row("A", HOUR + 1_000_000, 10, Double.NaN),
            new Row("A", HOUR + 2_000_000, 0, 2),
            new Row("A", 2 * HOUR, 90, Double.NaN));
    assertThat(run("orderByMean", "station,time/1hour", rows))
        .isIn(
            "A,1970-01-01T01:00:00Z,0.0,1.5\nA,1970-01-01T02:00:00Z,90.0,NaN\n",
            "A,1970-01-01T01:00:00Z,360.0,1.5\nA,1970-01-01T02:00:00Z,90.0,NaN\n");
    assertThat(run("orderByCount", "station", rows)).isEqualTo("A,4.0,4.0,2.0\n");
  }

  @Test
  void anglesThatAreNoDirectionsAreMeantAsNumbers() {
    for (String angle :
        List.of("latitude", "longitude", "wind_from_direction_standard_deviation")) {
      Column quantity = Column.decimal(angle, 0, "deg");
      List<TableColumn> columns =
          List.of(COLUMNS.get(0), new TableColumn(angle, Source.VALUE, quantity, "degree"));
      RowFunction mean = RowFunctions.of("orderByMean", columns, List.of("station"));
      mean.add(
          new Rows(
              3,
              List.of(
                  new Cells.Texts(new int[3], new String[] {"A"}),
                  new Cells.Numbers(new byte[3], new long[] {5, 5, 80}))));
      assertThat(mean.finish().cells().get(1).number(0)).as(angle).isEqualTo(30);
    }
  }

  @Test
  void stepsOfDecimalsBeginWhereTheyAreWritten() {
    List<Row> rows =
        IntStream.range(0, 400)
            .mapToObj(tenths -> new Row("A", tenths * HOUR, 0, tenths / 10.0))
            .toList();
    for (String step : List.of("0.1", "0.1:0.7", "0.1:-30.3")) {
      assertThat(run("orderByCount", "temperature/" + step, rows).lines())
          .as(step)
          .hasSize(400)
          .allMatch(line -> line.matches("A,1.0,1.0,[0-9]+\\.[0-9]"));
    }
    assertThat(run("orderByCount", "temperature/0.5", rows).lines())
        .hasSize(80)
        .contains("A,5.0,5.0,0.5");
  }

  @Test
  void theWayUnitsAreWrittenChangesNoMean() {
    List<TableColumn> ucum =
        COLUMNS.stream()
            .map(column ->
                column.quantity() == null ? column : column.withUnits(column.quantity().unit()))
            .toList();
    RowFunction mean = RowFunctions.of("orderByMean", ucum, List.of("station"));
    mean.add(rows(List.of(new Row("A", 0, 340, 1), new Row("A", 0, 10, 1))));
    assertThat(mean.finish().cells().get(2).number(0)).isEqualTo(355);
  }

  @Test
  void distinctRowsAreSorted() {
    List<Row> rows = List.of(new Row("B", 0, 1, 1), new Row("A", 0, 1, 1), new Row("B", 0, 1, 1));
    RowFunction distinct = RowFunctions.distinct(COLUMNS);
    distinct.add(rows(rows));
    assertThat(csv(distinct.finish())).isEqualTo(csv(rows(List.of(rows.get(1), rows.get(0)))));
  }

  @Test
  void textsOfReplacedRowsAreForgotten() {
    RowFunction latest = RowFunctions.of("orderByMax", COLUMNS, List.of("direction", "time"));
    for (int i = 0; i < 1_000; i++) {
      latest.add(rows(List.of(new Row("S" + i, i * HOUR, i == 0 ? 9 : i % 3, 1))));
    }
    var names = (Cells.Texts) latest.finish().cells().get(0);
    assertThat(IntStream.range(0, 4).mapToObj(names::text))
        .containsExactly("S999", "S997", "S998", "S0");
    assertThat(names.dictionary.length).isLessThan(100);
  }

  @Test
  void longTextsCountForManyCells() {
    RowFunction all = RowFunctions.kept("nc", COLUMNS);
    all.add(rows(List.of(new Row("S".repeat(32_000), 0, 0, 1))));
    assertThat(all.cells()).isGreaterThan(1_000);
  }

  @Test
  void whatNeedsTooMuchMemoryIsRefusedWithTheLimit() {
    RowFunction function = RowFunctions.of("orderBy", COLUMNS, List.of("time"));
    Rows rows = rows(random(1));
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 20_000; i++) {
                function.add(rows);
              }
            })
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining("at most 1,000,000");
  }
}
