package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.federation.FederationIT.awaitCurrent;
import static org.mesohub.node.federation.FederationIT.put;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StationsResponse;
import org.slf4j.LoggerFactory;

/** What a peer does too often, too long or too much of. */
@Tag("long")
class PeerExcessIT {
  private static final int MONDAY = 17_600;
  private static final long SIGN_OF_LIFE_MS = 200;
  private static final List<DigestUpdate> UPDATES =
      ScriptedPeer.withDigest(
          ScriptedPeer.heartbeat("bad"), ScriptedPeer.digest("31", MONDAY, MONDAY + 5));

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final AtomicInteger listened = new AtomicInteger();
  private final AtomicInteger asked = new AtomicInteger();
  private final AtomicInteger takenBack = new AtomicInteger();

  /** What the peer does when it is asked for a list. */
  private volatile Consumer<HttpServerResponse> list = response -> {};

  /** Whether it ends each call that tells what it holds after the first message. */
  private volatile boolean hangsUp;

  private NodeFixture node;

  @BeforeEach
  void start() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    vertx
        .createHttpServer()
        .requestHandler(this::called)
        .listen(ports.get(1), "127.0.0.1")
        .await(60, TimeUnit.SECONDS);
    var bad = TestPeers.of("bad", List.of(new HostPort("127.0.0.1", ports.get(1))), null);
    node =
        new NodeFixture(
            NodeFixture.config(
                folder.resolve("a"),
                "a",
                ports.get(0),
                new NodeConfig.Federation(List.of(bad), Duration.ofSeconds(60), 4, false)));
    put(node, "11", "s1", 0, "1.0");
    awaitCurrent(node, "bad");
  }

  @AfterEach
  void close() throws Exception {
    node.close();
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  private void called(HttpServerRequest request) {
    HttpServerResponse response = request.response().putHeader("content-type", "application/grpc");
    if (request.path().endsWith("/Digests")) {
      listened.incrementAndGet();
      UPDATES.forEach(update -> response.write(ScriptedPeer.frame(update.toByteArray())));
      vertx.setPeriodic(
          hangsUp ? 1 : SIGN_OF_LIFE_MS,
          turn -> {
            if (response.closed() || response.ended()) {
              vertx.cancelTimer(turn);
            } else if (hangsUp) {
              response.putTrailer("grpc-status", "0").end();
            } else {
              UPDATES.forEach(update -> response.write(ScriptedPeer.frame(update.toByteArray())));
            }
          });
    } else if (!request.path().endsWith("/Stations")) {
      // A confirmation of the digest must not count as a list that was asked for or cancelled.
      response.putTrailer("grpc-status", "12").end();
    } else {
      response.exceptionHandler(reset -> takenBack.incrementAndGet());
      asked.incrementAndGet();
      list.accept(response);
    }
  }

  private static void awaitMore(String what, AtomicInteger count, int than) throws Exception {
    NodeFixture.eventually(
        what,
        () -> {
          assertThat(count.get()).isGreaterThan(than);
          return 0;
        });
  }

  private static StationsRequest everywhere() {
    return StationsRequest.newBuilder().setScope(Scope.SCOPE_ALL).build();
  }

  @Test
  void one_that_hangs_up_again_and_again_does_not_fill_the_log() throws Exception {
    var lines = new CopyOnWriteArrayList<String>();
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
          }
        };
    var log = (Logger) LoggerFactory.getLogger("org.mesohub");
    appender.setContext(log.getLoggerContext());
    appender.start();
    log.addAppender(appender);
    try {
      hangsUp = true;
      awaitMore("called again and again", listened, listened.get() + 30);
    } finally {
      log.detachAppender(appender);
    }
    // Once a minute, and machines that test may take some.
    assertThat(lines).isNotEmpty().hasSizeLessThan(15);
  }

  @Test
  void a_list_that_does_not_come_is_given_up_with_the_client_that_wants_it() throws Exception {
    var client =
        node.<StationsRequest, StationsResponse>talk(ObservationServiceGrpcClient.Stations);
    client.send(everywhere());
    client.end();
    awaitMore("asked", asked, 0);
    assertThat(takenBack).hasValue(0);
    client.cancel();
    awaitMore("taken back", takenBack, 0);
  }

  @Test
  void a_list_without_end_is_cut_off_and_the_others_are_told() {
    var megabyte =
        UnknownFieldSet.Field.newBuilder()
            .addLengthDelimited(ByteString.copyFrom(new byte[1 << 20]))
            .build();
    byte[] message =
        StationsResponse.newBuilder()
            .setUnknownFields(UnknownFieldSet.newBuilder().addField(99, megabyte).build())
            .build()
            .toByteArray();
    list = response -> writeOn(response, message);
    List<StationsResponse> answer =
        NodeFixture.await(node.call(ObservationServiceGrpcClient.Stations, List.of(everywhere())));
    assertThat(answer.stream().flatMap(some -> some.getStationsList().stream())).hasSize(1);
    PeerOutcome outcome = answer.get(answer.size() - 1).getPeers(0);
    assertThat(outcome.getState()).isEqualTo(PeerOutcome.State.REFUSED);
    assertThat(outcome.getText()).contains("exceeds the size limit");
  }

  /** As fast as it is read. */
  private static void writeOn(HttpServerResponse response, byte[] message) {
    if (!response.closed()) {
      response.write(ScriptedPeer.frame(message)).onSuccess(sent -> writeOn(response, message));
    }
  }
}
