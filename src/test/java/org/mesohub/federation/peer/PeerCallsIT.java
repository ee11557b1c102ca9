package org.mesohub.federation.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Listed;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.RelayedList;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.routing.Share;
import org.mesohub.api.routing.Ticket;
import org.mesohub.api.settings.Names;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.legacy.LegacyHealthCheck;
import org.mesohub.federation.query.NetworkReorder;
import org.mesohub.federation.query.PeerRows;
import org.mesohub.federation.query.PeerSubquery;
import org.mesohub.federation.query.SubqueryAttempts;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.storage.scan.AnswerCheck;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/** Calls to another cluster, played by a script. */
class PeerCallsIT {
  private static final int PATIENCE_S = 60;
  private static final Ticket TICKET = Ticket.issue(RequestIds.random(), "here", 1);
  private static final Selection TWO_DAYS =
      new Selection(
          new TimeRange(new Day(17_600).startMicros(), new Day(17_601).endMicros()),
          List.of(),
          Set.of(),
          null,
          List.of());

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(PATIENCE_S, TimeUnit.SECONDS);
  }

  private Endpoint serve(Handler<HttpServerRequest> script) throws Exception {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(script)
            .listen(0, "127.0.0.1")
            .await(PATIENCE_S, TimeUnit.SECONDS)
            .actualPort();
    return new Endpoint("127.0.0.1", port);
  }

  private static void nothing(HttpServerRequest request) {
    request.endHandler(whole ->
        request
            .response()
            .putHeader("content-type", "application/grpc")
            .putTrailer("grpc-status", "0")
            .end());
  }

  private static PeerTracker book(Dial dial, Endpoint... endpoints) {
    return new PeerTracker(
        new Peer(
            "peer", List.of(endpoints), dial, null, null, false, null, null, false, null, null),
        () -> 0);
  }

  @Test
  void a_list_is_asked_for_with_the_deadline_of_the_client() throws Exception {
    var timeout = new CompletableFuture<String>();
    PeerTracker book =
        book(
            Dial.BOTH,
            serve(request -> {
              timeout.complete(String.valueOf(request.getHeader("grpc-timeout")));
              nothing(request);
            }));
    var peers =
        new PeerListClient(vertx, "here", Map.of("peer", new PeerClient(vertx, book.peer(), null)));
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
    vertx.runOnContext(turn ->
        peers.request(
            book,
            book.names(),
            FederationServiceGrpcClient.Stations,
            FederationCodec.write(new RelayedList(TICKET, TWO_DAYS, 0)),
            new WaitBudget(vertx, Duration.ofSeconds(PATIENCE_S), deadline),
            call -> {},
            messages -> Listed.own(List.of())));
    assertThat(timeout.get(PATIENCE_S, TimeUnit.SECONDS)).matches("[0-9]+[mun]");
  }

  @Test
  void a_list_of_a_peer_that_seems_hung_is_awaited_only_if_the_peer_is_heard() throws Exception {
    var held = new CompletableFuture<HttpServerRequest>();
    PeerTracker heard = book(Dial.BOTH, serve(request -> held.complete(request.pause())));
    PeerTracker silent = book(Dial.BOTH, serve(request -> {}));
    var ofHeard = new CompletableFuture<Listed<Object>>();
    var ofSilent = new CompletableFuture<Listed<Object>>();
    vertx.runOnContext(turn -> {
      listUnlessSilent(heard).onSuccess(ofHeard::complete);
      heard.onConfirmed(false);
      listUnlessSilent(silent).onSuccess(ofSilent::complete);
    });

    assertThat(ofSilent.get(PATIENCE_S, TimeUnit.SECONDS).peers())
        .singleElement()
        .matches(outcome -> outcome.state() == PeerOutcome.State.TIMEOUT);
    HttpServerRequest request = held.get(PATIENCE_S, TimeUnit.SECONDS);
    nothing(request);
    request.resume();
    assertThat(ofHeard.get(PATIENCE_S, TimeUnit.SECONDS).peers()).isEmpty();
  }

  private Future<Listed<Object>> listUnlessSilent(PeerTracker peer) {
    return new PeerListClient(
            vertx, "here", Map.of("peer", new PeerClient(vertx, peer.peer(), null)))
        .request(
            peer,
            peer.names(),
            FederationServiceGrpcClient.Stations,
            FederationCodec.write(new RelayedList(TICKET, TWO_DAYS, 0)),
            new WaitBudget(vertx, Duration.ofHours(1), WaitBudget.NO_DEADLINE),
            call -> call.failUnlessHeard(vertx, peer),
            messages -> Listed.own(List.of()));
  }

  /** One node of it takes connections and answers nothing, as when it is stopped. */
  @Test
  void a_cluster_is_tried_at_its_next_node_when_one_answers_nothing() throws Exception {
    int port =
        vertx
            .createNetServer()
            .connectHandler(NetSocket::pause)
            .listen(0, "127.0.0.1")
            .await(PATIENCE_S, TimeUnit.SECONDS)
            .actualPort();
    PeerTracker book =
        book(Dial.BOTH, new Endpoint("127.0.0.1", port), serve(PeerCallsIT::nothing));
    var client = new PeerClient(vertx, book.peer(), null);
    book.breaker().trip(System.nanoTime());
    var answers = new CompletableFuture<Void>();
    vertx.setPeriodic(
        100,
        look -> {
          if (book.breaker().isOpen()) {
            PeerProbe.probeIfDue(vertx, "here", book, client);
          } else {
            vertx.cancelTimer(look); // no call is to begin while Vert.x closes
            answers.complete(null);
          }
        });
    answers.get(PATIENCE_S, TimeUnit.SECONDS);
  }

  private static void one(HttpServerRequest request, MessageLite message) {
    request.endHandler(whole -> {
      HttpServerResponse response =
          request.response().putHeader("content-type", "application/grpc");
      response.write(frame(message.toByteArray()));
      response.putTrailer("grpc-status", "0").end();
    });
  }

  @Test
  void a_cluster_of_2018_that_answers_pings_again_is_asked_again() throws Exception {
    PeerTracker book =
        book(Dial.CONTRACT, serve(asked -> one(asked, Response.getDefaultInstance())));
    book.breaker().trip(System.nanoTime());
    vertx.runOnContext(turn ->
        new LegacyHealthCheck(vertx, "here", book, new PeerClient(vertx, book.peer(), null))
            .start());
    var answers = new CompletableFuture<Void>();
    vertx.setPeriodic(
        100,
        look -> {
          if (!book.breaker().isOpen()) {
            answers.complete(null);
          }
        });
    answers.get(PATIENCE_S, TimeUnit.SECONDS);
  }

  private static Buffer frame(byte[] message) {
    return Buffer.buffer().appendByte((byte) 0).appendInt(message.length).appendBytes(message);
  }

  /** A batch of so many bytes, whatever is in it. */
  private static byte[] batch(int bytes) {
    return QueryResponse.getDefaultInstance().toBuilder()
        .setUnknownFields(
            UnknownFieldSet.newBuilder()
                .addField(
                    QueryResponse.BATCH_FIELD_NUMBER,
                    UnknownFieldSet.Field.newBuilder()
                        .addLengthDelimited(ByteString.copyFrom(new byte[bytes]))
                        .build())
                .build())
        .build()
        .toByteArray();
  }

  @Test
  void of_an_answer_that_nobody_reads_little_comes() throws Exception {
    var sent = new AtomicInteger();
    Buffer batch = frame(batch(1 << 20));
    Endpoint at =
        serve(request -> {
          HttpServerResponse response = request.response();
          response.putHeader("content-type", "application/grpc");
          var header = QueryResponse.newBuilder().setHeader(QueryHeader.getDefaultInstance());
          response.write(frame(header.build().toByteArray()));
          vertx.setPeriodic(
              1,
              turn -> {
                if (!response.writeQueueFull()) {
                  response.write(batch).onSuccess(gone -> sent.incrementAndGet());
                }
              });
        });
    PeerTracker book = book(Dial.BOTH, at);
    var rows =
        new PeerRows(
            book,
            new NetworkReorder(book.names(), Order.KEYS, day -> null),
            new AnswerCheck(Order.KEYS, TimeRange.ALL, (day, station) -> true, false),
            new Workers(),
            new WaitBudget(vertx, Duration.ofSeconds(PATIENCE_S), Long.MAX_VALUE),
            0);
    var query = new RelayedQuery(TICKET, Query.of(TWO_DAYS), false, List.of(), 0, true);
    var begun = new CompletableFuture<Void>();
    vertx.runOnContext(turn ->
        rows.begin(new PeerClient(vertx, book.peer(), null), false, query)
            .onComplete(begun::complete, begun::completeExceptionally));
    begun.get(PATIENCE_S, TimeUnit.SECONDS);
    int before;
    do {
      before = sent.get();
      vertx.timer(1_000).await(PATIENCE_S, TimeUnit.SECONDS);
    } while (sent.get() > before);
    assertThat(sent.get()).isLessThan(6);
  }

  /** Does what it is given at once until it is told to hold it back. */
  private static final class Workers implements WorkerExecutor {
    private final Promise<Void> release = Promise.promise();
    private final CompletableFuture<Void> held = new CompletableFuture<>();
    private final AtomicInteger left = new AtomicInteger(1);

    @Override
    public <T> Future<T> executeBlocking(Callable<T> work, boolean ordered) {
      if (left.getAndDecrement() > 0) {
        return call(work);
      }
      held.complete(null);
      return release.future().compose(now -> call(work));
    }

    private static <T> Future<T> call(Callable<T> work) {
      try {
        return Future.succeededFuture(work.call());
      } catch (Exception e) {
        return Future.failedFuture(e);
      }
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }

  @Test
  void a_place_is_given_back_once_when_the_reader_goes_while_a_day_is_read() throws Exception {
    PeerTracker book = book(Dial.CONTRACT, serve(PeerCallsIT::nothing));
    var workers = new Workers();
    var patience = Duration.ofSeconds(PATIENCE_S);
    var settings =
        new FederationSettings(
            () -> new Names("here", Map.of(), Map.of(), Map.of(), Set.of()),
            "n1",
            book.peer().endpoints().get(0),
            null,
            List.of(),
            patience,
            1,
            false,
            1,
            Map.of(),
            List::of,
            Set.of(),
            Map::of);
    var asked =
        new SubqueryAttempts.Template(
            vertx,
            settings,
            workers,
            Query.of(TWO_DAYS),
            Order.KEYS,
            TICKET,
            patience,
            false,
            new AnswerSources(),
            0);
    var ask =
        new PeerSubquery(
            book,
            new SubqueryAttempts(
                asked,
                new Share("peer", null, Collections.emptySortedMap()),
                book,
                new PeerClient(vertx, book.peer(), null),
                new WaitBudget(vertx, patience, Long.MAX_VALUE)));
    var context = vertx.getOrCreateContext();
    var over = new CompletableFuture<Void>();
    context.runOnContext(
        turn -> ask.begin().compose(begun -> ask.next()).onComplete(ended -> over.complete(null)));
    workers.held.get(PATIENCE_S, TimeUnit.SECONDS);
    context.runOnContext(turn -> {
      ask.close();
      workers.release.complete();
    });
    over.get(PATIENCE_S, TimeUnit.SECONDS);
    assertThat(book.isIdle()).isTrue();
  }
}
