package org.mesohub.node.federation;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.mesohub.api.FederationApi;
import org.mesohub.api.routing.FilterKeeper;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.ConfirmedVersions;
import org.mesohub.proto.v1.Digest;
import org.mesohub.proto.v1.DigestPiece;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Reachable;
import org.mesohub.proto.v1.RelayedQuery;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.segment.Origin;

/**
 * Another cluster, played by a script that writes bytes as it likes; counts what it is asked. It
 * says that it holds one network on some days.
 */
final class ScriptedPeer implements AutoCloseable {
  static final Column TMPF =
      VariableDictionary.mesowest().stream()
          .filter(column -> VariableDictionary.label(column).equals("TMPF"))
          .findFirst()
          .orElseThrow();

  private static final int FRAME_BYTES = 5;
  private static final long SIGN_OF_LIFE_MS = 200;

  /** What it does with a query. */
  interface Script {
    void answer(Reply reply, RelayedQuery query);
  }

  /**
   * A row of one value.
   *
   * @param tenths the value times ten
   */
  record Row(String network, String station, long timeMicros, long tenths) {}

  private final Vertx vertx;
  private final String cluster;
  private final HttpServer server;
  private final List<HttpServerResponse> listeners = new CopyOnWriteArrayList<>();
  private final AtomicInteger ended = new AtomicInteger();
  final List<RelayedQuery> asked = new CopyOnWriteArrayList<>();
  volatile Script script;

  /** What it does with a question. By default it declines. */
  volatile Consumer<Reply> answers = reply -> reply.status("3");

  /** What it says of itself again and again; the last is the heartbeat. */
  volatile List<DigestUpdate> updates = List.of();

  ScriptedPeer(Vertx vertx, String cluster, int port, Script script) throws Exception {
    this.vertx = vertx;
    this.cluster = cluster;
    this.script = script;
    this.server = vertx.createHttpServer().requestHandler(this::called);
    server.listen(port, "127.0.0.1").await(60, TimeUnit.SECONDS);
    vertx.setPeriodic(SIGN_OF_LIFE_MS, turn -> listeners.forEach(this::tell));
  }

  /** Says that it has a network on days; epoch days, the last included. */
  void holds(String network, int firstDay, int lastDay) {
    updates = withDigest(heartbeat(cluster), digest(network, firstDay, lastDay));
  }

  static DigestUpdate.Builder heartbeat(String cluster) {
    return DigestUpdate.newBuilder()
        .setCluster(cluster)
        .setProtocol(FederationApi.PROTOCOL)
        .setVersion(1);
  }

  /** A heartbeat, after the digest of its cluster and of each one behind it. */
  static List<DigestUpdate> withDigest(DigestUpdate.Builder heartbeat, Digest.Builder digest) {
    ByteString bytes = digest.build().toByteString();
    var piece = DigestPiece.newBuilder().setSize(bytes.size()).setData(bytes);
    var updates = new ArrayList<DigestUpdate>();
    Stream.concat(
            Stream.of(heartbeat.getCluster()),
            heartbeat.getReachableList().stream().map(Reachable::getCluster))
        .forEach(of ->
            updates.add(heartbeat(heartbeat.getCluster()).setPiece(piece.setCluster(of)).build()));
    updates.add(heartbeat.build());
    return updates;
  }

  static Digest.Builder digest(String network, int firstDay, int lastDay) {
    var keeper = new FilterKeeper(1);
    for (int day = firstDay; day <= lastDay; day++) {
      keeper.set(day, new TreeSet<>(List.of(network)));
    }
    var digest = keeper.digest("", 1, 1);
    return Digest.newBuilder()
        .setGeneration(digest.generation())
        .setVersion(digest.version())
        .setCompleteToUs(digest.completeToMicros())
        .setFirstDay(firstDay)
        .setLastDay(lastDay)
        .addNetworks(network)
        .setBits(digest.filter().bits())
        .setHashes(digest.filter().hashes())
        .setFilter(ByteString.copyFrom(digest.filter().words()));
  }

  private void called(HttpServerRequest request) {
    if (request.path().endsWith("/Confirm")) {
      List<DigestUpdate> now = updates;
      var versions =
          ConfirmedVersions.newBuilder()
              .putVersions(cluster, now.isEmpty() ? 0 : now.get(now.size() - 1).getVersion());
      request
          .response()
          .putHeader("content-type", "application/grpc")
          .putTrailer("grpc-status", "0")
          .end(frame(versions.build().toByteArray()));
      return;
    }
    HttpServerResponse response = request.response().putHeader("content-type", "application/grpc");
    response.exceptionHandler(gone -> listeners.remove(response));
    response.closeHandler(gone -> listeners.remove(response));
    if (request.path().endsWith("/Digests")) {
      request.exceptionHandler(reset -> listeners.remove(response));
      listeners.add(response);
      tell(response);
      return;
    }
    if (request.path().endsWith("/Validate")) { // it has no tag
      response.putTrailer("grpc-status", "0").end(frame(new byte[0]));
      return;
    }
    if (request.path().endsWith("/Stations")) { // it knows none
      response.putTrailer("grpc-status", "0").end();
      return;
    }
    if (request.path().endsWith("/Ask")) {
      request.body().onSuccess(question -> answers.accept(new Reply(response)));
      return;
    }
    var takenBack = new AtomicBoolean();
    Runnable gone =
        () -> {
          if (!response.ended() && takenBack.compareAndSet(false, true)) {
            ended.incrementAndGet();
          }
        };
    request.exceptionHandler(reset -> gone.run());
    response.exceptionHandler(reset -> gone.run());
    response.closeHandler(closed -> gone.run());
    request
        .body()
        .onSuccess(body -> {
          try {
            RelayedQuery query = RelayedQuery.parseFrom(body.getBytes(FRAME_BYTES, body.length()));
            asked.add(query);
            script.answer(new Reply(response), query);
          } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  private void tell(HttpServerResponse to) {
    updates.forEach(update -> to.write(frame(update.toByteArray())));
  }

  /** How many queries were taken back. */
  int cancelled() {
    return ended.get();
  }

  static Buffer frame(byte[] message) {
    return Buffer.buffer().appendByte((byte) 0).appendInt(message.length).appendBytes(message);
  }

  /** An answer, written by hand. */
  final class Reply {
    private final HttpServerResponse response;

    private Reply(HttpServerResponse response) {
      this.response = response;
    }

    HttpServerResponse raw() {
      return response;
    }

    Reply message(MessageLite message) {
      response.write(frame(message.toByteArray()));
      return this;
    }

    Reply header() {
      return message(
          QueryResponse.newBuilder()
              .setHeader(
                  QueryHeader.newBuilder()
                      .setCommit(1)
                      .addAllColumns(BatchCodec.columnsOf(List.of(TMPF))))
              .build());
    }

    Reply rows(List<Row> rows) {
      response.write(frame(BatchCodec.queryResponse(batch(rows), Quality.KEEP).getBytes()));
      return this;
    }

    /** All is well. */
    void end() {
      message(QueryResponse.newBuilder().setEnd(QueryEnd.getDefaultInstance()).build());
      status("0");
    }

    void status(String code) {
      response.putTrailer("grpc-status", code);
      response.end();
    }

    /** Goes on for as long as somebody listens. */
    void every(long millis, Consumer<Reply> turn) {
      vertx.setPeriodic(
          millis,
          id -> {
            if (response.closed() || response.ended()) {
              vertx.cancelTimer(id);
            } else if (!response.writeQueueFull()) {
              turn.accept(this);
            }
          });
    }
  }

  private static AnswerBatch batch(List<Row> rows) {
    var stations = new ArrayList<StationKey>();
    int count = rows.size();
    var station = new int[count];
    var times = new long[count];
    var values = new long[count];
    var states = new byte[count];
    for (int i = 0; i < count; i++) {
      Row row = rows.get(i);
      var key = new StationKey(row.network(), row.station());
      if (!stations.contains(key)) {
        stations.add(key);
      }
      station[i] = stations.indexOf(key);
      times[i] = row.timeMicros();
      values[i] = row.tenths();
      states[i] = 1;
    }
    var cells = new ColumnVector.Decimals(TMPF, count, states, values);
    return new AnswerBatch(
        new ObservationBatch(count, stations, station, times, List.of(cells)),
        null,
        List.of(new Origin(1, "", 1, 1, "script", "")),
        new int[count]);
  }

  @Override
  public void close() throws Exception {
    server.close().await(60, TimeUnit.SECONDS);
  }
}
