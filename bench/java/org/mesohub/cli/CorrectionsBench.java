package org.mesohub.cli;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.ServiceMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntConsumer;
import org.mesohub.cli.bench.BenchCall;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.api.config.HostPort;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.Day;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.Cells;
import org.mesohub.proto.v1.ColumnBatch;
import org.mesohub.proto.v1.CompactRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.Station;

/**
 * Reads of two keys in turn, each alone in its day: one was put once, the other then corrected in
 * one cell many times, each time from another source.
 */
final class CorrectionsBench {
  private static final int COLUMNS = 8;
  private static final int ROUND_READS = 25;
  private static final int PLAIN_DAY = 17_606;
  private static final int CORRECTED_DAY = 17_607;

  private final NodeClient client;
  private final String pid;
  private final int reads;

  private CorrectionsBench(NodeClient client, String pid, int reads) {
    this.client = client;
    this.pid = pid;
    this.reads = reads;
  }

  public static void main(String[] args) throws IOException {
    var node = new HostPort("127.0.0.1", Integer.parseInt(args[0]));
    try (var client = new NodeClient(node, null, Duration.ofMinutes(5))) {
      new CorrectionsBench(client, args[1], Integer.parseInt(args[3]))
          .run(Integer.parseInt(args[2]));
    }
    System.exit(0);
  }

  private void run(int corrections) throws IOException {
    put(PLAIN_DAY, COLUMNS, 0);
    put(CORRECTED_DAY, COLUMNS, 0);
    for (int i = 1; i <= corrections; i++) {
      put(CORRECTED_DAY, 1, i);
    }
    System.out.println("| read | ms: plain; corrected | ratio | node CPU, ms | ratio |");
    System.out.println("|---|---|---|---|---|");
    // Each put adds a run, and a busy node merges them only from some dozens on.
    compare("query, right after the puts", this::query, reads / 10);
    call(ObservationServiceGrpcClient.Compact, List.of(CompactRequest.getDefaultInstance()));
    compare("query, compacted", this::query, reads);
    compare("latest, compacted", this::latest, reads);
  }

  private void compare(String name, IntConsumer read, int count) throws IOException {
    int rounds = Math.max(1, count / ROUND_READS);
    var wall = new long[2][rounds];
    var cpu = new long[2][rounds];
    for (int round = -rounds; round < rounds; round++) {
      for (int key = 0; key < 2; key++) {
        long cpuBefore = nodeCpuNanos();
        long begin = System.nanoTime();
        for (int i = 0; i < ROUND_READS; i++) {
          read.accept(key == 0 ? PLAIN_DAY : CORRECTED_DAY);
        }
        wall[key][Math.max(0, round)] = (System.nanoTime() - begin) / ROUND_READS;
        cpu[key][Math.max(0, round)] = (nodeCpuNanos() - cpuBefore) / ROUND_READS;
      }
    }
    System.out.printf("| %s | %s | %s |%n", name, figures(wall), figures(cpu));
  }

  /** Of the node's live threads, without the JIT compilers. */
  private long nodeCpuNanos() throws IOException {
    long nanos = 0;
    try (var threads = Files.newDirectoryStream(Path.of("/proc", pid, "task"))) {
      for (Path thread : threads) {
        try {
          if (!Files.readString(thread.resolve("comm")).contains("Compiler")) {
            nanos += Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
          }
        } catch (IOException e) {
          // The thread has ended; the median discards the round.
        }
      }
    }
    return nanos;
  }

  private static String figures(long[][] nanos) {
    double plain = medianMillis(nanos[0]);
    double corrected = medianMillis(nanos[1]);
    return String.format(Locale.ROOT, "%.3f; %.3f | %.2f", plain, corrected, corrected / plain);
  }

  private static double medianMillis(long[] nanos) {
    Arrays.sort(nanos);
    return nanos[nanos.length / 2] / 1e6;
  }

  private void query(int day) {
    read(
        ObservationServiceGrpcClient.Query,
        QueryRequest.newBuilder().setSelection(selection(day)).build());
  }

  private void latest(int day) {
    read(
        ObservationServiceGrpcClient.Latest,
        LatestRequest.newBuilder().setSelection(selection(day)).build());
  }

  private static Selection selection(int day) {
    return Selection.newBuilder()
        .addStations("bench/S")
        .setFromUs(day * Day.MICROS)
        .setToUs((day + 1) * Day.MICROS)
        .build();
  }

  private <Q> void read(ServiceMethod<QueryResponse, Q> method, Q request) {
    Future<Long> rows =
        new BenchCall(client, System.nanoTime(), client.silenceMax())
            .stream(method, request, message -> message.getBatch().getRows());
    if (client.await(rows, client.silenceMax()) != 1) {
      throw new IllegalStateException("expected one row for " + request);
    }
  }

  private void put(int day, int columns, int value) {
    var header =
        PutHeader.newBuilder()
            .setSource("file " + value)
            .addAllColumns(BatchCodec.columnsOf(VariableDictionary.mesowest().subList(0, columns)));
    var batch =
        ColumnBatch.newBuilder()
            .setRows(1)
            .addStation(0)
            .addStations(Station.newBuilder().setNetwork("bench").setId("S"))
            .addTimeDeltaUs(day * Day.MICROS);
    for (int i = 0; i < columns; i++) {
      batch.addColumns(
          Cells.newBuilder().addUnscaled(value % 80).setState(ByteString.copyFrom(new byte[1])));
    }
    call(
        ObservationServiceGrpcClient.Put,
        List.of(
            PutRequest.newBuilder().setHeader(header).build(),
            PutRequest.newBuilder().setBatch(batch).build()));
  }

  private <Q, R> void call(ServiceMethod<R, Q> method, List<Q> messages) {
    GrpcClientRequest<Q, R> request = client.await(client.open(method), client.silenceMax());
    Future<R> answer = client.answer(request);
    messages.subList(0, messages.size() - 1).forEach(request::write);
    request.end(messages.get(messages.size() - 1));
    client.await(answer, client.silenceMax());
  }
}
