package org.mesohub.cli.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.input.feed.fetch.LocalServer.answer;

import io.vertx.grpc.common.GrpcStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.cli.FakeNode;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.input.feed.fetch.LocalServer;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;

/** Folders, URLs and followed files, from the command line. */
class FeedsIT {
  private static final String HEADING = "network,station,time,air_temperature[Cel]\n";

  @TempDir static Path nodeFolder;
  private static NodeFixture node;

  @TempDir Path folder;
  @TempDir Path home;
  private final LocalServer server = new LocalServer();
  private final FakeNode fake = new FakeNode();
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private Thread background;

  FeedsIT() throws IOException {}

  @BeforeAll
  static void startNode() {
    node = new NodeFixture(nodeFolder);
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @AfterEach
  void close() throws InterruptedException {
    if (background != null) {
      background.interrupt();
      background.join(30_000);
      assertThat(background.isAlive()).isFalse();
    }
    server.close();
    fake.close();
  }

  private int run(String... args) {
    var console =
        new Console(
            InputStream.nullInputStream(),
            printed,
            new PrintStream(printed, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port(), "HOME", home.toString()));
    return Cli.run(args, console);
  }

  private void start(String... args) {
    background = new Thread(() -> run(args));
    background.start();
  }

  private String printed() {
    return printed.toString(StandardCharsets.UTF_8);
  }

  private static String row(String station, int minute, String value) {
    return "farm,%s,%s,%s\n"
        .formatted(station, Instant.ofEpochSecond(1_714_564_800L + 60L * minute), value);
  }

  private static List<String> stored(String station) {
    return node.rows(
        QueryRequest.newBuilder()
            .setSelection(Selection.newBuilder().addStations(station))
            .build());
  }

  private static void eventually(Runnable check) throws InterruptedException {
    NodeFixture.eventually(
        "the feed",
        60,
        () -> {
          check.run();
          return true;
        });
  }

  @Test
  void laterFilesOfAFolderCorrectEarlierOnes() throws IOException {
    assertThat(run("put", folder.toString())).isEqualTo(ExitCode.USAGE);
    Files.createDirectory(folder.resolve("b"));
    Files.writeString(folder.resolve("b/x.csv"), HEADING + row("FOLDER", 0, "2.5"));
    Files.writeString(folder.resolve("a.csv"), HEADING + row("FOLDER", 0, "1.5").repeat(50_000));
    Files.writeString(folder.resolve("c.csv.part"), "half");
    assertThat(run("put", folder.toString())).as(printed()).isZero();
    assertThat(stored("FOLDER")).singleElement().asString().contains("=2.5");
  }

  @Test
  void aTruncatedDownloadStoresNothing() {
    String body =
        IntStream.range(0, 40_000)
            .mapToObj(i -> row("CUT", i, "1.5"))
            .collect(Collectors.joining("", HEADING, ""));
    server.handler = exchange -> LocalServer.truncate(exchange, body, false);
    assertThat(run("put", server.url("/a.csv"), "--retries", "1")).isEqualTo(ExitCode.UNAVAILABLE);
    assertThat(printed()).contains("nothing was stored");

    server.handler = exchange -> answer(exchange, 200, body);
    assertThat(run("put", server.url("/a.csv"))).isZero();
    assertThat(printed()).contains("40000 stored, 0 unchanged");
  }

  @Test
  void eachAttemptHasItsOwnTokenAndNoSecret() {
    server.handler = exchange -> answer(exchange, 200, "version " + server.requests.size());
    fake.putFailures.add(Optional.of(GrpcStatus.DEADLINE_EXCEEDED));
    String url = server.url("/a.csv?token=sesame").replace("//", "//me:sesame@");
    assertThat(run("put", url, "--node", fake.address(), "--json")).isZero();
    assertThat(fake.headers).extracting(PutHeader::getToken).hasSize(2).doesNotHaveDuplicates();
    assertThat(fake.headers).extracting(PutHeader::getSource).containsOnly("a.csv");
    assertThat(printed()).contains("/a.csv").doesNotContain("sesame");
  }

  @Test
  void wrongCombinationsAreUsageErrors() throws IOException {
    String file = Files.writeString(folder.resolve("a.csv"), HEADING).toString();
    String url = server.url("/");
    for (List<String> args :
        List.of(
            List.of("put", file, "--every", "5m"),
            List.of("put", url, file, "--every", "5m"),
            List.of("put", url, "--every", "often"),
            List.of("put", url, "--every", "5m", "--client", "a"),
            List.of("put", url, "--object"),
            List.of("put", file, "--url-ca", file),
            List.of("put", url, "--url-ca", file),
            List.of("watch", file),
            List.of("watch", folder.toString(), "--state", home.toString()),
            List.of("watch", file, "--follow", "--as", "objects"),
            List.of("watch", file, "--follow", "--state", file),
            List.of("watch", file + "x", "--follow", "--once"))) {
      assertThat(run(args.toArray(String[]::new))).as("%s", args).isEqualTo(ExitCode.USAGE);
    }
    assertThat(server.requests).isEmpty();
    assertThat(run("put", url)).isEqualTo(ExitCode.REFUSED);
  }

  @Test
  void pollingKeepsValidatorsOfStoredVersionsAndHonoursRetryAfter() throws InterruptedException {
    List<Long> times = new CopyOnWriteArrayList<>();
    server.handler =
        exchange -> {
          times.add(System.nanoTime());
          switch (times.size()) {
            case 1 -> answer(exchange, 200, HEADING + row("POLL", 0, "1.5"), "ETag", "one");
            case 2 -> answer(exchange, 200, "<html>down</html>\n", "ETag", "refused");
            case 3 -> answer(exchange, 429, "", "Retry-After", "1");
            case 4 -> answer(exchange, 404, "");
            case 5 -> answer(exchange, 200, HEADING + row("POLL", 1, "2.5"), "ETag", "two");
            default -> answer(exchange, 304, "");
          }
        };
    start("put", server.url("/now.csv"), "--every", "20ms", "--retries", "0");
    eventually(() -> assertThat(times).hasSizeGreaterThan(6));
    assertThat(server.requests.stream().limit(7).map(headers -> headers.getFirst("If-None-Match")))
        .containsExactly(null, "one", "one", "one", "one", "two", "two");
    assertThat(times.get(3) - times.get(2)).isGreaterThan(990_000_000L);
    assertThat(stored("POLL")).hasSize(2);
  }

  @Test
  void aRefusedCallerEndsPollingAndFollowing() throws IOException {
    server.handler = exchange -> answer(exchange, 200, "rows");
    Files.writeString(folder.resolve("a.csv"), HEADING + row("A", 0, "1"));
    fake.putFailures.add(Optional.of(GrpcStatus.PERMISSION_DENIED));
    fake.putFailures.add(Optional.of(GrpcStatus.PERMISSION_DENIED));
    assertThat(run("put", server.url("/"), "--every", "1s", "--node", fake.address()))
        .isEqualTo(ExitCode.REFUSED);
    assertThat(run("watch", "--follow", folder.toString(), "--node", fake.address()))
        .isEqualTo(ExitCode.REFUSED);
  }

  @Test
  void followingStoresEachLineOnceAndLeavesTheFolderAlone() throws IOException {
    Path file = Files.writeString(folder.resolve("a.csv"), HEADING);
    for (String more :
        List.of("", row("TAIL", 0, "1.5") + "farm,TA", row("TAIL", 1, "2.5").substring(7))) {
      Files.writeString(file, more, StandardOpenOption.APPEND);
      assertThat(run("watch", "--follow", "--once", folder.toString())).as(printed()).isZero();
    }
    assertThat(stored("TAIL")).hasSize(2);
    assertThat(printed().lines().filter(line -> line.startsWith("1 stored, 0 unchanged")))
        .hasSize(2);
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files).containsExactly(file);
    }
    assertThat(home.resolve(".local/state/mesohub/follow")).isNotEmptyDirectory();
  }

  private Path write(String name, String encoding, String text) throws IOException {
    return Files.writeString(
        folder.resolve(name),
        text,
        Charset.forName(encoding),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private static String polish(String station, int hour) {
    return "station;time;Temp (°C);Ciśnienie (hPa)\n%s;2024-07-01T%d:00Z;21,5;1001\n"
        .formatted(station, hour);
  }

  @Test
  void laterFilesOfATableAreReadInItsStatedEncoding() throws IOException {
    Path first = write("1.csv", "windows-1250", polish("Łódź", 12));
    Path second = write("2.csv", "windows-1250", polish("Łódź", 13));
    Path saved = write("3.csv", "UTF-8", polish("Łódź", 14));
    Path other =
        write("4.csv", "windows-1252", "station;time;temp_c\nTromsø;2024-07-01T12:00Z;9\n");

    assertThat(run("put", first.toString(), "--network", "pl", "--encoding", "cp1250"))
        .as(printed())
        .isZero();
    for (Path later : List.of(second, saved, other)) {
      assertThat(run("put", later.toString(), "--network", "pl")).as(printed()).isZero();
    }

    assertThat(stored("Łódź")).hasSize(3);
    assertThat(stored("Tromsø")).hasSize(1);
    assertThat(printed())
        .contains("2.csv: read the text as windows-1250", "3.csv: read the text as UTF-8");
    assertThat(run("put", first.toString(), "--encoding", "Klingon")).isNotZero();
    assertThat(printed()).contains("'Klingon' is not supported");
  }

  @Test
  void anEncodingIsRememberedInTheNetworkThatTheRowsName() throws IOException {
    String table = "network,station,time,temp_c\n%s,%s,2024-07-01T%d:00Z,1\n";
    Path first = write("1.csv", "windows-1250", table.formatted("hu", "Győr", 12));
    Path second = write("2.csv", "windows-1250", table.formatted("hu", "Győr", 13));
    Path other = write("3.csv", "windows-1252", table.formatted("ee", "Võru", 12));

    assertThat(run("put", first.toString(), "--encoding", "windows-1250")).as(printed()).isZero();
    assertThat(run("put", second.toString(), other.toString())).as(printed()).isZero();

    assertThat(stored("Győr")).hasSize(2);
    assertThat(stored("Võru")).hasSize(1);
    assertThat(printed()).contains("windows-1250 was stated for an earlier file");
  }

  @Test
  void aDetectedEncodingIsNotRemembered() throws IOException {
    String table = "station,time,temp_c\n%s,2024-07-01T12:00Z,1\n";
    Path first = write("1.csv", "windows-1251", table.formatted("Новосибирск"));
    Path second = write("2.csv", "windows-1252", table.formatted("Besançon"));

    for (Path file : List.of(first, second)) {
      assertThat(run("put", file.toString(), "--network", "mixed")).as(printed()).isZero();
    }

    assertThat(stored("Новосибирск")).hasSize(1);
    assertThat(stored("Besançon")).hasSize(1);
  }

  @Test
  void aFollowedFileKeepsItsEncoding() throws IOException {
    Path mapping =
        Files.writeString(
            home.resolve("a.map"), "station = s\ntime = t\nair_temperature[Cel] = x\n");
    String[] watch = {
      "watch",
      "--follow",
      "--once",
      "--mapping",
      mapping.toString(),
      folder.toString(),
      "--encoding",
      "windows-1250"
    };

    write("a.csv", "windows-1250", "s,t,x\nŚwinoujście,2024-07-01T12:00Z,1\n");
    assertThat(run(watch)).as(printed()).isZero();
    write("a.csv", "windows-1250", "Świnoujście,2024-07-01T13:00Z,2\n");
    assertThat(run(Arrays.copyOf(watch, watch.length - 2))).as(printed()).isZero();

    assertThat(stored("Świnoujście")).hasSize(2);
  }

  @Test
  void aFollowedFileStatesTheEncodingThatWasGuessedForItsFirstLines() throws IOException {
    Path file = write("a.csv", "windows-1251", HEADING + row("Казань", 0, "1"));
    assertThat(run("watch", "--follow", "--once", file.toString())).as(printed()).isZero();
    assertThat(printed()).contains("read the text as windows-1251; if letters are wrong");

    printed.reset();
    write("a.csv", "windows-1251", row("Уфа", 1, "2"));
    assertThat(run("watch", "--follow", "--once", file.toString())).as(printed()).isZero();

    assertThat(stored("Уфа")).hasSize(1);
    assertThat(printed()).contains("read the text as windows-1251").doesNotContain("if letters");
  }

  @Test
  void followingRetriesWithTheSameTokenAndWarnsOnce() throws Exception {
    Path file = Files.writeString(folder.resolve("a.csv"), HEADING + row("A", 0, "1"));
    fake.putAnswer = PutResponse.newBuilder().setStored(1).addWarnings("assumed so").build();
    fake.putFailures.add(Optional.empty());
    start("watch", "--follow", file.toString(), "--interval", "20ms", "--node", fake.address());
    eventually(() -> assertThat(printed()).contains("trying again", "assumed so"));
    Files.writeString(file, row("A", 1, "2"), StandardOpenOption.APPEND);
    eventually(
        () -> assertThat(printed().lines().filter(l -> l.startsWith("1 stored"))).hasSize(2));
    assertThat(fake.headers.get(1)).isEqualTo(fake.headers.get(0));
    assertThat(fake.headers.get(2).getContextBytes())
        .isEqualTo((HEADING + row("A", 0, "1")).length());
    assertThat(printed()).containsOnlyOnce("assumed so");
  }
}
