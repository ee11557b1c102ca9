package org.mesohub.http.wire.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Params;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.UnitSystem;
import org.mesohub.storage.scan.Quality;

class MeteogramTest {
  private static final long HOUR = 3_600_000_000L;
  private static final int WARM = 0xc4432b;

  private static SeriesRequest request() {
    return SeriesRequest.parse(Params.parse("station=1/KSLC&hours=10"), 10 * HOUR, Set.of());
  }

  /** Temperatures of 0, 10, 20 ... degrees, one an hour. */
  private static SeriesTable table(int rows) {
    Column column = Column.decimal("air_temperature", 0, "Cel");
    var time = new long[rows];
    var tens = new long[rows];
    for (int i = 0; i < rows; i++) {
      time[i] = i * HOUR;
      tens[i] = 10L * i;
    }
    var table = new SeriesTable(DisplayUnits.of(UnitSystem.METRIC), request().range(), true);
    table.begin(List.of(column));
    table.rows(
        new ObservationBatch(
            rows,
            List.of(new StationKey("1", "KSLC")),
            new int[rows],
            time,
            List.of(new ColumnVector.Decimals(column, rows, new byte[rows], tens))));
    return table;
  }

  private static BufferedImage picture(SeriesTable table, int width) throws Exception {
    byte[] png =
        new Meteogram(request(), table, new Corrections(DisplayUnits.of(UnitSystem.METRIC)))
            .png(width, "Salt Lake City — 塩湖市", "Mesohub", "");
    return ImageIO.read(new ByteArrayInputStream(png));
  }

  private static int highest(BufferedImage image, int x) {
    for (int y = 80; y < image.getHeight(); y++) {
      if ((image.getRGB(x, y) & 0xffffff) == WARM) {
        return y;
      }
    }
    return -1;
  }

  private static byte[] wind(long speed, long direction) {
    Column speeds = Column.decimal("wind_speed", 0, "m/s");
    Column directions = Column.decimal("wind_from_direction", 0, "deg");
    var table = new SeriesTable(DisplayUnits.of(UnitSystem.METRIC), request().range(), true);
    table.begin(List.of(speeds, directions));
    table.rows(
        new ObservationBatch(
            1,
            List.of(new StationKey("1", "KSLC")),
            new int[1],
            new long[] {HOUR},
            List.of(
                new ColumnVector.Decimals(speeds, 1, new byte[1], new long[] {speed}),
                new ColumnVector.Decimals(directions, 1, new byte[1], new long[] {direction}))));
    return new Meteogram(request(), table, new Corrections(DisplayUnits.of(UnitSystem.METRIC)))
        .png(600, "", "", "");
  }

  /** Four hourly temperatures, of which the middle two have a mark in a column of texts. */
  private static SeriesTable marked(Column marks, String mark) {
    Column column = Column.decimal("air_temperature", 0, "Cel");
    var table = new SeriesTable(DisplayUnits.of(UnitSystem.METRIC), request().range(), true);
    table.begin(List.of(column, marks));
    table.rows(
        new ObservationBatch(
            4,
            List.of(new StationKey("1", "KSLC")),
            new int[4],
            new long[] {HOUR, 2 * HOUR, 3 * HOUR, 4 * HOUR},
            List.of(
                new ColumnVector.Decimals(column, 4, new byte[4], new long[] {5, 6, 7, 8}),
                new ColumnVector.Texts(
                    marks, 4, new byte[4], new int[] {0, 1, 1, 0}, new String[] {"", mark}))));
    return table;
  }

  @Test
  void badValuesAreListedApartAndStillCounted() {
    var json = new ByteBuilder(256);
    JsonText.append(json, marked(Quality.FAILED_CHECKS, "air_temperature[Cel]:bad")::write);
    assertThat(json.toString())
        .contains(
            "\"stored\":{\"count\":4,\"first\":3600,\"last\":14400}",
            "\"badValues\":[6,7],\"values\":[5,null,null,8]");
  }

  @Test
  void eachKindOfMarkHasItsOwnBandOverItsValuesAndAKey() throws Exception {
    BufferedImage plain = picture(marked(Quality.ADJUSTED, ""), 900);
    var bands = new HashSet<List<Integer>>();
    for (SeriesTable table :
        List.of(
            marked(Quality.FAILED_CHECKS, "air_temperature[Cel]:bad"),
            marked(Quality.FAILED_CHECKS, "air_temperature[Cel]:suspect"),
            marked(Quality.ADJUSTED, "air_temperature[Cel]"))) {
      BufferedImage image = picture(table, 900);
      assertThat(image.getHeight()).isGreaterThan(plain.getHeight());
      assertThat(pixels(image, 260)).isNotEqualTo(pixels(plain, 260));
      assertThat(pixels(image, 180)).isEqualTo(pixels(plain, 180));
      bands.add(pixels(image, 260));
    }
    assertThat(bands).hasSize(3);
  }

  @Test
  void noLineCrossesBadValues() throws Exception {
    String bad = "air_temperature[Cel]:bad";
    assertThat(highest(picture(marked(Quality.FAILED_CHECKS, ""), 1800), 360)).isPositive();
    assertThat(highest(picture(marked(Quality.FAILED_CHECKS, bad), 1800), 360)).isEqualTo(-1);
  }

  /** The top of the first plot at some position, above its curve. */
  private static List<Integer> pixels(BufferedImage image, int x) {
    return IntStream.range(64, 80).mapToObj(y -> image.getRGB(x, y)).toList();
  }

  @Test
  void aCalmHasNoArrow() {
    assertThat(wind(0, 0)).isEqualTo(wind(0, 90));
    assertThat(wind(3, 0)).isNotEqualTo(wind(3, 90));
  }

  @Test
  void aRisingTemperatureRisesInThePicture() throws Exception {
    BufferedImage image = picture(table(10), 1800);
    assertThat(image.getWidth()).isEqualTo(1800);
    assertThat(highest(image, 500)).isGreaterThan(highest(image, 1000));
    assertThat(highest(image, 1000)).isGreaterThan(highest(image, 1500)).isPositive();
  }

  @Test
  void ofVeryManyRowsThoseWithPeaksStay() {
    Column column = Column.decimal("air_temperature", 0, "Cel");
    int rows = 300_000;
    var time = new long[rows];
    var values = new long[rows];
    for (int i = 0; i < rows; i++) {
      time[i] = i * (10 * HOUR / rows);
      values[i] = i % 7;
    }
    values[12_345] = 40;
    values[287_654] = -40;
    var table = new SeriesTable(DisplayUnits.of(UnitSystem.METRIC), request().range(), true);
    table.begin(List.of(column));
    for (int from = 0; from < rows; from += 5_000) {
      table.rows(
          new ObservationBatch(
              5_000,
              List.of(new StationKey("1", "KSLC")),
              new int[5_000],
              Arrays.copyOfRange(time, from, from + 5_000),
              List.of(
                  new ColumnVector.Decimals(
                      column,
                      5_000,
                      new byte[5_000],
                      Arrays.copyOfRange(values, from, from + 5_000)))));
    }
    assertThat(table.size()).isBetween(10_000, 60_000);
    assertThat(table.timeMicros(0)).isZero();
    assertThat(table.timeMicros(table.size() - 1)).isGreaterThan(time[rows - 100]);
    double[] kept = table.numbers(table.columns().get(0));
    assertThat(Arrays.stream(kept).max()).hasValue(40);
    assertThat(Arrays.stream(kept).min()).hasValue(-40);
    long longest = 0;
    for (int row = 1; row < table.size(); row++) {
      longest = Math.max(longest, table.timeMicros(row) - table.timeMicros(row - 1));
      assertThat(table.timeMicros(row)).isGreaterThan(table.timeMicros(row - 1));
    }
    assertThat(longest / 1_000_000).isLessThanOrEqualTo(table.spacingSeconds());
  }

  @Test
  void aStationWithoutRowsHasAPictureThatSaysSo() throws Exception {
    BufferedImage image = picture(table(0), 900);
    assertThat(highest(image, 450)).isEqualTo(-1);
  }

  @Test
  void ticksAreRoundAndApart() {
    for (long seed = 1; seed <= 200; seed++) {
      var random = new Random(seed);
      double low = random.nextDouble() * 100 - 50;
      Axis axis = new Axis(low, low + Math.pow(10, random.nextInt(7) - 2), 200, 20);
      List<Double> ticks = axis.ticks(26);
      assertThat(ticks).as("seed %d", seed).isNotEmpty();
      for (int i = 0; i < ticks.size(); i++) {
        assertThat(axis.at(ticks.get(i))).as("seed %d", seed).isBetween(20 - 1e-6, 200 + 1e-6);
        if (i > 0) {
          assertThat(axis.at(ticks.get(i - 1)) - axis.at(ticks.get(i)))
              .as("seed %d", seed)
              .isGreaterThan(26 - 1e-6);
        }
      }
    }
  }
}
