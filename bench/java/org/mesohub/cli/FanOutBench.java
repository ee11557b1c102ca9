package org.mesohub.cli;

import java.util.stream.Stream;
import java.util.Objects;
import java.util.Map;
import org.mesohub.api.FederationApi;
import com.google.protobuf.MessageLite;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.api.config.HostPort;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.wire.DigestBacklog;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Quality;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.FilterKeeper;
import org.mesohub.api.routing.Forwarding;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.routing.Wanted;
import org.mesohub.storage.segment.Origin;

/** What it costs to look whom to ask, what clusters tell each other, and to ask many of them. */
final class FanOutBench {
  private static final int DAY = 17_600;
  private static final long DAY_MICROS = 86_400_000_000L;
  private static final int DAYS = 3_652;
  private static final int NETWORKS = 150;
  private static final int CALLS = 300;
  private static final int SIGNS_PER_MINUTE = 120;

  private static final Column COLUMN = VariableDictionary.mesowest().get(3);
  private static final AtomicLong ASKED = new AtomicLong();

  private FanOutBench() {}

  public static void main(String[] args) throws Exception {
    say("| what | measured |");
    say("|---|---|");
    Digest decade = digest("peer", 0, NETWORKS, DAYS);
    filters(decade);
    bytes(decade);
    fanOut(Integer.getInteger("bench.node"), Integer.getInteger("bench.first"), 50);
    System.exit(0);
  }

  private static Digest digest(String cluster, int first, int networks, int days) {
    var keeper = new FilterKeeper(1);
    var names = new TreeSet<String>();
    for (int i = first; i < first + networks; i++) {
      names.add("n" + i);
    }
    for (int day = DAY; day < DAY + days; day++) {
      keeper.set(day, names);
    }
    return keeper.digest(cluster, 1, 1);
  }

  /** A query for a network's day that nobody has, with ten peers of ten years each. */
  private static void filters(Digest decade) {
    List<PeerView> peers = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      peers.add(new PeerView("p" + i, decade, 1, 0));
    }
    var rounds = new double[15];
    for (int round = 0; round < rounds.length; round++) {
      long began = System.nanoTime();
      int found = 0;
      for (int i = 0; i < 20_000; i++) {
        var wanted =
            new Wanted(
                org.mesohub.api.routing.Scope.AUTO,
                DAY + i % DAYS,
                DAY + i % DAYS,
                new TreeSet<>(List.of("x" + i % 7)));
        found += Forwarding.mayHold(wanted, peers, 0) ? 1 : 0;
      }
      rounds[round] = (System.nanoTime() - began) / 20_000e3;
      if (found > 10_000) {
        throw new IllegalStateException("the filters do not say no");
      }
    }
    say("| filters of 10 peers asked for a network's day, a query | %.1f µs |", median(rounds));
  }

  private static void bytes(Digest decade) {
    DigestUpdate sign =
        DigestUpdate.newBuilder().setCluster("peer").setProtocol(FederationApi.PROTOCOL).setVersion(1_000_000).build();
    
    double idle = SIGNS_PER_MINUTE * sign.getSerializedSize() / 1e3;
    double size = pieces(sign, decade).stream().mapToInt(DigestUpdate::getSerializedSize).sum() / 1e3;
    say("| filter of 10 years of %d networks | %.0f kB |", NETWORKS, size);
    say("| told to a peer a minute while no network begins a day | %.1f kB |", idle);
    say(
        "| the same over a day in which each network begins one | %.0f kB |",
        idle + size * NETWORKS / Duration.ofDays(1).toMinutes());
  }

  private static void fanOut(int node, int first, int peers) throws Exception {
    Vertx vertx = Vertx.vertx();
    for (int i = 0; i < peers; i++) {
      int number = i;
      vertx
          .createHttpServer()
          .requestHandler(request -> called(vertx, request, number))
          .listen(first + i, "127.0.0.1")
          .await(60, TimeUnit.SECONDS);
    }
    try (var client =
        new NodeClient(new HostPort("127.0.0.1", node), null, Duration.ofMinutes(1))) {
      while (rows(client, Scope.SCOPE_AUTO) < peers) {
        Thread.sleep(100);
      }
      Thread.sleep(3_000);
      double[][] ms = new double[2][CALLS];
      long asked = 0;
      for (int i = -CALLS; i < CALLS; i++) {
        asked = i == 0 ? ASKED.get() : asked;
        for (int side = 0; side < 2; side++) {
          long began = System.nanoTime();
          long rows = rows(client, side == 0 ? Scope.SCOPE_LOCAL : Scope.SCOPE_AUTO);
          if (rows != (side == 0 ? 0 : peers)) {
            throw new IllegalStateException(rows + " rows");
          }
          if (i >= 0) {
            ms[side][i] = (System.nanoTime() - began) / 1e6;
          }
        }
      }
      say("| a row of each of %d peers, p50 | %.1f ms |", peers, median(ms[1]));
      say("| the same query with scope local, p50 | %.2f ms |", median(ms[0]));
      say("| calls to peers a query | %.2f |", (ASKED.get() - asked) / (double) CALLS);
    }
  }

  /** Everything of a day. */
  static QueryRequest query(Scope scope) {
    return QueryRequest.newBuilder()
        .setScope(scope)
        .setSelection(
            Selection.newBuilder().setFromUs(DAY * DAY_MICROS).setToUs((DAY + 1) * DAY_MICROS))
        .build();
  }

  static long rows(NodeClient node, Scope scope) {
    long rows = 0;
    try (QueryResultReader answer =
        QueryResultReader.open(node, ObservationServiceGrpcClient.Query, query(scope))) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        rows += batch.rows().rows();
      }
    }
    return rows;
  }

  private static List<DigestUpdate> pieces(DigestUpdate sign, Digest digest) {
    var backlog = new DigestBacklog(Map.of());
    backlog.update(Map.of(new DigestBacklog.Subject(sign.getCluster(), false), digest));
    return Stream.iterate(backlog.next(), Objects::nonNull, last -> backlog.next())
        .map(piece -> sign.toBuilder().setPiece(piece).build())
        .toList();
  }

  /** Answers as a peer with one row. */
  static void called(Vertx vertx, HttpServerRequest request, int number) {
    HttpServerResponse response = request.response();
    if (request.path().endsWith("/Digests")) {
      grpc(response);
      var sign =
          DigestUpdate.newBuilder()
              .setCluster("peer" + number)
              .setProtocol(FederationApi.PROTOCOL)
              .setVersion(1)
              .build();
      Digest digest = digest("", number, 1, 1);
      pieces(sign, digest).forEach(piece -> write(response, piece));
      write(response, sign);
      vertx.setPeriodic(500, turn -> write(response, sign));
      return;
    }
    ASKED.incrementAndGet();
    request.endHandler(
        end -> {
          begin(response);
          row(response, number, 0);
          write(response, QueryResponse.newBuilder().setEnd(QueryEnd.newBuilder()).build());
          response.putTrailer("grpc-status", "0").end();
        });
  }

  private static void grpc(HttpServerResponse response) {
    response.putHeader("content-type", "application/grpc").exceptionHandler(gone -> {});
  }

  /** The header of an answer. */
  static void begin(HttpServerResponse response) {
    grpc(response);
    var header =
        QueryHeader.newBuilder().setCommit(1).addAllColumns(BatchCodec.columnsOf(List.of(COLUMN)));
    write(response, QueryResponse.newBuilder().setHeader(header).build());
  }

  /** A row of some second of the day. */
  static void row(HttpServerResponse response, int number, int second) {
    response.write(frame(BatchCodec.queryResponse(row(number, second), Quality.KEEP).getBytes()));
  }

  private static AnswerBatch row(int number, int second) {
    var cells = new ColumnVector.Decimals(COLUMN, 1, new byte[] {1}, new long[] {number});
    return new AnswerBatch(
        new ObservationBatch(
            1,
            List.of(new StationKey("n" + number, "s")),
            new int[1],
            new long[] {DAY * DAY_MICROS + second * 1_000_000L},
            List.of(cells)),
        null,
        List.of(new Origin(1, "", 1, 1, "bench", "")),
        new int[1]);
  }

  private static void write(HttpServerResponse to, MessageLite message) {
    to.write(frame(message.toByteArray()));
  }

  private static Buffer frame(byte[] message) {
    return Buffer.buffer().appendByte((byte) 0).appendInt(message.length).appendBytes(message);
  }

  private static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }

  static void say(String form, Object... values) {
    System.out.println(String.format(Locale.ROOT, form, values));
  }
}
