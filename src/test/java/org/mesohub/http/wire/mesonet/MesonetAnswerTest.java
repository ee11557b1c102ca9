package org.mesohub.http.wire.mesonet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.mesohub.http.wire.mesonet.LatestValuesHeap.KEYS;
import static org.mesohub.http.wire.mesonet.LatestValuesHeap.STATIONS;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.ChildJvm;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.http.wire.table.RowFunction;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.station.Description;
import org.mesohub.storage.scan.ScanHint;

class MesonetAnswerTest {
  private static final long MARCH = 18_322 * Times.DAY; // 1 March 2020
  private static final Column GAUGE = Column.decimal("precipitation_gauge_total", 0, "mm");

  @Test
  void longTextsCountForManyCellsWhileTheyAreHeld() {
    Column reports = new Column("raw_report", "", 0, 0, "", ValueKind.TEXT);
    MesonetRequest request =
        MesonetRequest.parse(
            Kind.NEAREST, MesonetRequest.params("attime=201803162200&vars=metar"), 0);
    var answer = new MesonetAnswer(request, List.of());
    answer.begin(List.of(reports), false);
    answer.rows(
        new ObservationBatch(
            1,
            List.of(new StationKey("1", "KSLC")),
            new int[1],
            new long[1],
            List.of(
                new ColumnVector.Texts(
                    reports, 1, new byte[1], new int[1], new String[] {"X".repeat(32_000)}))),
        0,
        row -> List.of(),
        new ByteBuilder(1_000),
        Integer.MAX_VALUE);
    // The arrays of the time and the sensor count as three rows.
    assertThat(answer.cells()).isEqualTo(3 * 2 + 1_000);
  }

  @Test
  @Tag("long")
  @Tag("thorough")
  void latestValuesOfManyVariablesTakeNoMoreMemoryThanIsCounted() throws Exception {
    MesonetAnswer answer = LatestValuesHeap.emptyAnswer();
    var out = new ByteBuilder(1_000);
    LatestValuesHeap.fill(answer, out);
    long chargedBytes = answer.cells() * RowFunction.CELL_BYTES;
    assertThat(answer.cells()).isEqualTo(2L * STATIONS * LatestValuesHeap.VARIABLES.size());
    assertThat(heldBytesInOwnJvm()).isPositive().isLessThan(2 * chargedBytes);
    answer.tail(out, Map.of());
    assertThat(answer.objects()).isEqualTo(STATIONS);
  }

  private static long heldBytesInOwnJvm() throws Exception {
    Process jvm =
        ChildJvm.withClassPath("-XX:+UseSerialGC", "-Xmx256m", LatestValuesHeap.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader output = jvm.inputReader(StandardCharsets.UTF_8)) {
      return Long.parseLong(output.readLine());
    } finally {
      jvm.destroyForcibly().waitFor();
    }
  }

  @Test
  void theRainOfAWeekExcludesTheReturnOfAGaugeFromAnOutage() {
    String week = "start=202003110000&end=202003180000";

    assertThat(
            afterOutage(request(Kind.TIMESERIES, week + "&precip=1"))
                .getJsonArray("precip_accumulated_set_1d"))
        .last()
        .isEqualTo(3.0);
  }

  /** The observations of a gauge that reads zero from 6 to 11 March, and gains 3 mm on the 15th. */
  private static JsonObject afterOutage(MesonetRequest request) {
    long lastAboveZero = MARCH + 5 * Times.DAY - Times.HOUR;
    long[] times =
        hours(30 * 24)
            .filter(time -> request.readRange().contains(time) || time == lastAboveZero)
            .toArray();
    var levels = new ColumnBuilder(GAUGE, times.length);
    for (int row = 0; row < times.length; row++) {
      long day = 1 + (times[row] - MARCH) / Times.DAY;
      levels.decimal(row, day < 6 ? 40 : day < 12 ? 0 : day < 15 ? 40 : 43, 0);
    }
    JsonArray found =
        stations(request, List.of(batch(0, times, List.of(levels.vector(times.length)))));
    return found.getJsonObject(0).getJsonObject("OBSERVATIONS");
  }

  @Test
  void climatologySkipsNoRowThatItNeeds() {
    long[] times = hours(5 * 366 * 24).toArray();
    for (int first : new int[] {1_01_0000, 1_31_2355, 2_29_0000, 3_01_0005, 12_31_2355}) {
      var product = new Climatology(first, first);
      for (int row = times.length - 1, next = times.length; row >= 0; row--) {
        next = product.find(true, times, row, row + 1) == row ? row : next;
        if (row % 97 == 0) {
          assertThat(product.find(true, times, row, times.length)).isEqualTo(next);
        }
      }
    }
  }

  @Test
  void theHintOfAClimatologyHasEveryRowThatItNeeds() {
    long[] times = hours(5 * 366 * 24).toArray();
    var site = new Site(KEYS.get(0), Description.NONE, times[9_000], times[30_000], 1, List.of());
    int[] bounds = {1_01_0000, 1_31_2355, 2_29_0000, 3_01_0005, 12_31_2355};
    for (int first : bounds) {
      for (int last : bounds) {
        var product = new Climatology(first, last);
        var hint = (ScanHint.During) product.hint(List.of(new StationFilter.Found(site, 0)));
        for (int row = 0; row < times.length; row++) {
          long time = times[row];
          long ranges = hint.ranges().stream().filter(one -> one.contains(time)).count();
          boolean isNeeded = product.find(true, times, row, row + 1) == row;
          if (ranges > 1 || (isNeeded && ranges == 0)) {
            fail("%d to %d: row %d is in %d ranges", first, last, row, ranges);
          }
        }
        assertThat(hint.ranges()).hasSizeGreaterThan(first == last ? 3 : 0);
      }
    }
  }

  private static MesonetRequest request(Kind kind, String query) {
    return MesonetRequest.parse(
        kind, MesonetRequest.params("network=1&" + query), MARCH + 99 * Times.DAY);
  }

  private static LongStream hours(int count) {
    return LongStream.range(0, count).map(hour -> MARCH + hour * Times.HOUR);
  }

  private static ObservationBatch batch(int station, long[] times, List<ColumnVector> vectors) {
    return new ObservationBatch(
        times.length, List.of(KEYS.get(station)), new int[times.length], times, vectors);
  }

  private static JsonArray stations(MesonetRequest request, List<ObservationBatch> batches) {
    var answer = new MesonetAnswer(request, List.of());
    var out = new ByteBuilder(1_000);
    answer.head(out);
    answer.begin(batches.get(0).columns().stream().map(ColumnVector::column).toList(), true);
    batches.forEach(batch -> answer.rows(batch, 0, row -> List.of(), out, Integer.MAX_VALUE));
    answer.tail(out, Map.of());
    return new JsonObject(out.toString()).getJsonArray("STATION");
  }
}
