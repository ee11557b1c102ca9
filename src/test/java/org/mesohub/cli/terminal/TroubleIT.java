package org.mesohub.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.grpc.common.GrpcStatus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.cli.FakeNode;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Reject;
import org.mesohub.proto.v1.RejectsResponse;

/** Commands whose output is not taken, whose files are not there, whose answers are lost. */
class TroubleIT {
  private static final QueryResponse HEADER =
      QueryResponse.newBuilder().setHeader(QueryHeader.newBuilder().setCount(42)).build();

  @TempDir Path folder;
  private final FakeNode node = new FakeNode();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @AfterEach
  void close() {
    node.close();
  }

  private int run(String... args) {
    return runInto(out, node.address(), args);
  }

  private int runInto(OutputStream to, String address, String... args) {
    out.reset();
    err.reset();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            to,
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", address, "MESOHUB_TOKEN", ""));
    return Cli.run(args, console);
  }

  private static OutputStream failing(String why) {
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        throw new IOException(why);
      }
    };
  }

  private String said() {
    return err.toString(StandardCharsets.UTF_8);
  }

  @Test
  void rowsThatADiskDoesNotTakeAreNoSuccess() {
    node.answer = List.of(HEADER);
    for (String option : List.of("--quiet", "--count")) {
      assertThat(runInto(failing("No space left on device"), node.address(), "get", option))
          .isEqualTo(ExitCode.PARTIAL);
      assertThat(said()).contains("INCOMPLETE").contains("No space left on device");
    }
  }

  @Test
  void filesArePutWhetherOrNotSomebodyReadsOfIt() throws Exception {
    var words = new ArrayList<>(List.of("put", "--parallel", "1"));
    for (int file = 0; file < 20; file++) {
      words.add(Files.writeString(folder.resolve("f" + file), "rows").toString());
    }
    OutputStream gone = failing("Broken pipe");
    assertThat(runInto(gone, node.address(), words.toArray(String[]::new))).isZero();
    assertThat(node.headers).hasSize(20);

    Path watched = Files.createDirectory(folder.resolve("incoming"));
    Files.writeString(watched.resolve("a.csv"), "rows");
    String[] watch = {"watch", watched.toString(), "--once", "--interval", "20ms"};
    assertThat(runInto(gone, node.address(), watch)).isZero();
    assertThat(watched.resolve("done/a.csv")).exists();
  }

  @Test
  void whatIsNoRowsGoesIntoAFileToo() {
    node.answer = List.of(HEADER);
    node.rejects =
        RejectsResponse.newBuilder().addRejects(Reject.newBuilder().setReason("no time")).build();
    Path file = folder.resolve("rejects.csv");
    assertThat(run("get", "--rejects", "-o", file.toString())).isZero();
    assertThat(file).content().contains("no time");
    assertThat(run("get", "--count", "-o", file.toString())).isZero();
    assertThat(file).content().isEqualTo("42\n");
    assertThat(out.toString(StandardCharsets.UTF_8)).isEmpty();
    assertThat(run("get", "--rejects", "--station", "KSLC")).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void filesThatCannotBeWrittenOrNamedAreNoBugs() throws Exception {
    Files.createDirectory(folder.resolve(".mesohub-watch"));
    assertThat(run("watch", folder.toString())).isEqualTo(ExitCode.PARTIAL);
    assertThat(said()).contains(".mesohub-watch").doesNotContain("bug");
    assertThat(run("put", "a\0b")).isEqualTo(ExitCode.USAGE);
    assertThat(said()).doesNotContain("bug");
  }

  /** Its certificates and tokens are on its own machine. */
  @Test
  void aNodeIsAddedByWhatItsConfigurationSaysOfMembers() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("n4.yaml"),
            """
            node: {id: n4, number: 4}
            cluster:
              id: west
              members:
                - {id: n4, number: 4, host: n4, discoveryPort: 1, busPort: 2, internalPort: 3, public: "n4:8080"}
            tls: {certificate: /nowhere/n4.pem, key: /nowhere/n4-key.pem, authority: /nowhere/ca.pem}
            security: {tokens: [{principal: ops, tokenFile: /nowhere/ops.token, rights: [admin]}]}
            """);
    assertThat(run("node", "add", file.toString())).isNotEqualTo(ExitCode.USAGE);
    assertThat(said()).doesNotContain("nowhere");
  }

  @Test
  void aDeletionThatMayHaveHappenedNamesItsToken() {
    node.deleteFailures.add(GrpcStatus.UNKNOWN);
    String[] words = {
      "delete", "-s", "KSLC", "--yes", "--retries", "0", "--client", "me", "--sequence", "5"
    };
    assertThat(run(words)).isEqualTo(ExitCode.INDETERMINATE);
    assertThat(said()).contains("repeat with --client me --sequence 5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"peer remove lab", "peer add lab --endpoint a:1", "leader transfer"})
  void aChangeWhoseAnswerIsLostMayHaveHappened(String command) {
    Vertx vertx = Vertx.vertx();
    try {
      HttpServer server =
          vertx
              .createHttpServer(new HttpServerOptions().setHost("127.0.0.1").setPort(0))
              .requestHandler(request -> {
                if (request.path().startsWith("/mesohub.")) {
                  request.connection().close();
                } else {
                  request
                      .response()
                      .setStatusCode(404)
                      .end(); // like a proxy that passes no reflection
                }
              })
              .listen()
              .toCompletionStage()
              .toCompletableFuture()
              .join();
      String address = "127.0.0.1:" + server.actualPort();
      assertThat(runInto(out, address, command.split(" "))).isEqualTo(ExitCode.INDETERMINATE);
      assertThat(said()).contains("it may have been committed");
      assertThat(runInto(out, address, "status")).isEqualTo(ExitCode.UNAVAILABLE);
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().join();
    }
  }
}
