package org.mesohub.http.wire.mesonet;

import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/** A response that holds the latest values of many variables, and a JVM that weighs it. */
final class LatestValuesHeap {
  static final int STATIONS = 1_250;
  static final List<StationKey> KEYS =
      IntStream.range(0, STATIONS).mapToObj(i -> new StationKey("1", "K" + i)).toList();
  static final List<String> VARIABLES =
      VariableDictionary.variables().stream()
          .filter(one -> one.kind() == ValueKind.DECIMAL && !Sensor.POSITION.contains(one.id()))
          .map(Variable::id)
          .limit(40)
          .toList();

  private LatestValuesHeap() {}

  /** Prints the bytes by which filling the response grows the heap. */
  public static void main(String[] args) {
    MesonetAnswer answer = emptyAnswer();
    var out = new ByteBuilder(1_000);
    long before = heapBytes();
    fill(answer, out);
    System.out.println(heapBytes() - before);
    Reference.reachabilityFence(answer);
    Reference.reachabilityFence(out);
  }

  static MesonetAnswer emptyAnswer() {
    var params = MesonetRequest.params("vars=" + String.join(",", VARIABLES));
    return new MesonetAnswer(MesonetRequest.parse(Kind.LATEST, params, 0), List.of());
  }

  static void fill(MesonetAnswer answer, ByteBuilder out) {
    for (int i = 0; i < VARIABLES.size(); i++) {
      Column column = VariableDictionary.named(VARIABLES.get(i)).orElseThrow().column();
      answer.begin(List.of(column), true);
      answer.rows(latest(column, i), 0, row -> List.of(), out, Integer.MAX_VALUE);
      answer.flush(out);
    }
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
