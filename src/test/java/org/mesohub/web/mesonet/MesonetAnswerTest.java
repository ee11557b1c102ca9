package org.mesohub.web.mesonet;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.format.ByteBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.web.mesonet.MesonetRequest.Kind;
import org.mesohub.web.table.RowFunction;

class MesonetAnswerTest {
  private static final int STATIONS = 1_250;
  private static final List<StationKey> KEYS =
      IntStream.range(0, STATIONS).mapToObj(i -> new StationKey("1", "K" + i)).toList();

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
        new ByteBuilder(1_000));
    assertThat(answer.cells()).isEqualTo(2 + 1_000);
  }

  @Test
  @Tag("long")
  void latestValuesOfManyVariablesTakeNoMoreMemoryThanIsCounted() {
    List<String> variables =
        VariableDictionary.variables().stream()
            .filter(one -> one.kind() == ValueKind.DECIMAL && !Sensor.POSITION.contains(one.id()))
            .map(Variable::id)
            .limit(40)
            .toList();
    MesonetRequest request =
        MesonetRequest.parse(
            Kind.LATEST, MesonetRequest.params("vars=" + String.join(",", variables)), 0);
    var answer = new MesonetAnswer(request, List.of());
    var out = new ByteBuilder(1_000);
    long before = heapBytes();
    for (int i = 0; i < variables.size(); i++) {
      var column = VariableDictionary.named(variables.get(i)).orElseThrow().column();
      answer.begin(List.of(column), true);
      answer.rows(latest(column, i), out);
      answer.flush(out);
    }
    long held = heapBytes() - before;
    assertThat(answer.cells()).isEqualTo(2L * STATIONS * variables.size());
    assertThat(held).isLessThan(2 * answer.cells() * RowFunction.CELL_BYTES);
    answer.tail(out, Map.of());
    assertThat(answer.objects()).isEqualTo(STATIONS);
  }

  /** A row of each station, at another time for each variable. */
  private static ObservationBatch latest(Column column, int minute) {
    var times = new long[STATIONS];
    Arrays.fill(times, minute * 60_000_000L);
    return new ObservationBatch(
        STATIONS,
        KEYS,
        IntStream.range(0, STATIONS).toArray(),
        times,
        List.of(
            new ColumnVector.Decimals(column, STATIONS, new byte[STATIONS], new long[STATIONS])));
  }

  private static long heapBytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
