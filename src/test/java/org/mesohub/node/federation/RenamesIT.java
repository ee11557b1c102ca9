package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.NodeFixture;

/** Renames of networks and clusters, through the command line. */
@Tag("long")
class RenamesIT {
  private static final String HEADER = "network,station,time,air_temperature (degC)";
  private static final String GENERATED = "979f8389-1111-4222-8333-444455556666";

  @TempDir Path folder;

  /** Applies the same operations to a cluster that renames b to y, and to one that always had y. */
  private final class Twins {
    final Organisations all;
    final Random random;
    int files;

    Twins(Organisations all, long seed) {
      this.all = all;
      this.random = new Random(seed);
    }

    /** NET stands for the network, and DIR for the cluster's folder of files. */
    String local(String cluster, String text) {
      return text.replace("NET", cluster.equals("oracle") ? "y" : "b")
          .replace("DIR", folder.resolve(cluster + "-files").toString());
    }

    String file(String text) throws IOException {
      String name = "DIR/" + files++ + ".csv";
      for (String cluster : List.of("actual", "oracle")) {
        Path file = Path.of(local(cluster, name));
        Files.createDirectories(file.getParent());
        Files.writeString(file, local(cluster, text));
      }
      return name;
    }

    String rows(String station, String... networks) throws IOException {
      var text = new StringBuilder(HEADER + "\n");
      for (int row = 0; row < 8; row++) {
        text.append(
            "%s,%s,%s,%d\n"
                .formatted(
                    networks[random.nextInt(networks.length)], station, time(), random.nextInt(3)));
      }
      return file(text.toString());
    }

    String time() {
      return "2024-03-0%dT0%d:00:00Z".formatted(1 + random.nextInt(3), random.nextInt(2));
    }

    void both(String command) {
      var expected = all.attempt("oracle", local("oracle", command).split(" "));
      var actual = all.attempt("actual", local("actual", command).split(" "));
      assertThat(expected.code()).as("%s: %s", command, expected).isNotEqualTo(ExitCode.USAGE);
      assertThat(actual.code())
          .as("%s: %s, not %s", command, actual, expected)
          .isEqualTo(expected.code());
    }

    long anyCommit() {
      return 4 + random.nextLong(all.node("oracle").status().getCommit() - 3);
    }

    void step() throws IOException {
      String station = "S" + random.nextInt(3);
      both(
          switch (random.nextInt(10)) {
            case 0 -> "delete --yes -s NET/" + station + " --from " + time();
            case 1 ->
                "flag --as bad --reason test -v air_temperature -s NET/"
                    + station
                    + " --from "
                    + time();
            case 2 ->
                "adjust --offset 1Cel --reason test -v air_temperature -s NET/"
                    + station
                    + " --from "
                    + time();
            case 3 -> "station rename NET/" + station + " R" + files;
            case 4 -> "compact";
            case 5, 6 -> "revert --yes --commit " + anyCommit();
            default -> "put " + rows(station, "a", "NET", "NET", "m", "z");
          });
    }

    void compare() {
      for (String read :
          List.of(
              "get --qc mark",
              "get --history",
              "get -n NET --raw",
              "get --as-of " + anyCommit(),
              "latest -n a,NET,m",
              "stations -n a,NET,m",
              "stats -v air_temperature --stat max --every day --zone UTC")) {
        String command = read + " -f csv" + (read.contains("NET") ? "" : " --from 2024");
        assertThat(read("actual", command)).as(command).isEqualTo(read("oracle", command));
      }
    }

    /** Without the times of commits and the ids of edits. */
    String read(String cluster, String command) {
      return all.run(cluster, local(cluster, command))
          .replaceAll("(?!2024)\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|\\b[2-9b-z]{11}\\b|" + cluster, "");
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void reads_and_reverts_as_if_the_network_always_had_its_new_name(long seed) throws Exception {
    try (var all = new Organisations(folder)) {
      all.start("actual", "networks: {licences: {b: CC0-1.0}}");
      all.start("oracle", "networks: {licences: {y: CC0-1.0}}");
      var twins = new Twins(all, seed);
      twins.both(
          "put "
              + twins.file(
                  HEADER
                      + "\nspare,X,2020-01-01T00:00:00Z,1\nNET,S0,2024-03-01T00:00:00Z,1\nm,S0,2024-03-01T00:00:00Z,1\n"));
      var series = new StringBuilder("put");
      for (int i = 0; i < 32; i++) {
        series.append(' ').append(twins.rows("P" + i, i % 2 == 0 ? "NET" : "m"));
      }
      twins.both(series.toString());
      twins.both(
          "put "
              + twins.file(
                  IntStream.range(0, 400)
                      .mapToObj(i -> "NET,S%1$d,Station %1$d,41.%1$d,-112.%1$d\n".formatted(i))
                      .collect(
                          Collectors.joining(
                              "", "network,station,name,latitude,longitude\n", ""))));
      twins.both("put " + twins.rows("S1", "NET", "z"));
      for (int i = 0; i < 14; i++) {
        twins.step();
      }
      assertThat(all.run("actual", "overview -f csv")).contains("b,S399");

      all.run("actual", "network rename b y");
      all.run("oracle", "network rename spare other"); // takes the same commit number

      twins.compare();
      assertThat(all.run("actual", "overview -f csv")).contains("y,S399").doesNotContain("b,S");
      for (String cluster : List.of("actual", "oracle")) {
        List<String> lines = all.run(cluster, "commits --limit 99 -f csv").lines().toList();
        int column = List.of(lines.get(0).split(",")).indexOf("put");
        List<String> shared = lines.stream().filter(line -> line.startsWith("2,")).toList();
        assertThat(shared).hasSize(32);
        all.run(cluster, "revert --yes --put " + shared.get(0).split(",")[column]);
      }
      for (int i = 0; i < 10; i++) {
        twins.step();
      }
      all.run("actual", "network rename y b");
      assertThat(all.run("actual", "stations -n y -f csv")).contains("b,S399");
      all.run("actual", "network rename b y");
      all.node("actual").restart();
      twins.compare();
    }
  }

  @Test
  void renames_a_decade_under_running_feeds_and_reads() throws Exception {
    try (var all = new Organisations(folder)) {
      NodeFixture node = all.start("hub");
      all.put(
          "hub",
          IntStream.range(0, 3653)
              .mapToObj(day ->
                  "default,OLD,%1$sT00:00:00Z,1\nm,OLD,%1$sT00:00:00Z,2"
                      .formatted(LocalDate.of(2010, 1, 1).plusDays(day)))
              .collect(Collectors.joining("\n", HEADER + "\n", "")));
      all.run("hub", "backup " + folder.resolve("backup"));
      var sent = new AtomicInteger();
      var stop = new AtomicBoolean();
      var clients = new ArrayList<CompletableFuture<?>>();
      Runnable feed =
          () ->
              node.put(
                  "station,time,air_temperature (degC)\nFEED,%s,3\n"
                      .formatted(Instant.ofEpochSecond(1_700_000_000L + sent.incrementAndGet()))
                      .getBytes(UTF_8));
      Runnable read =
          () ->
              assertThat(all.run("hub", "get -s default/OLD --from 2019-12-31 -f csv").lines())
                  .hasSize(3);
      for (Runnable client : List.of(feed, feed, feed, read)) {
        clients.add(
            CompletableFuture.runAsync(
                () -> {
                  while (!stop.get()) {
                    client.run();
                  }
                },
                work -> new Thread(work).start()));
      }
      try {
        all.run("hub", "network rename default x");
        all.run("hub", "network rename x uni");
      } finally {
        stop.set(true);
      }
      clients.forEach(CompletableFuture::join);

      assertThat(node.status().getRows()).isEqualTo(2L * 3653 + sent.get());
      assertThat(all.run("hub", "get -n uni -f csv").lines()).hasSize(1 + 3653 + sent.get());
      assertThat(all.refused("hub", "network rename uni m")).contains("exists");
      assertThat(all.refused("hub", "network rename m default")).contains("alias of 'uni'");
      assertThat(all.refused("hub", "network rename uni a@b")).contains("letters");
      assertThat(all.refused("hub", "network rename a@b c")).contains("partner");
      assertThat(all.refused("hub", "network rename none c")).contains("no such network");

      all.run("hub", "backup " + folder.resolve("backup"));
      all.start("new");
      all.put("new", HEADER, "default,OLD,2010-01-01T00:00:00Z,1");
      assertThat(all.refused("new", "restore --merge " + folder.resolve("backup")))
          .contains("network rename default uni");
      all.run("new", "network rename default uni");
      all.run("new", "restore " + folder.resolve("backup"));
      assertThat(all.run("new", "get -n x -f csv")).isEqualTo(all.run("hub", "get -n uni -f csv"));
    }
  }

  @Test
  void separates_a_network_from_that_of_a_peer_and_keeps_policies_and_shares() throws Exception {
    try (var all = new Organisations(folder)) {
      String hub = GENERATED;
      int port = all.start(hub, "federation: {policies: {secret: private}}").port();
      all.put(
          hub,
          HEADER,
          "default,ROOF,2024-01-01T00:00:00Z,-14",
          "secret,S,2024-01-01T00:00:00Z,1",
          "copied,C,2024-01-01T00:00:00Z,2");
      all.run(hub, "cluster name hub");
      all.start(
          "farm",
          "peers: [{cluster: hub, endpoints: ['127.0.0.1:%d'], pull: {networks: [copied], every: 1s}}]"
              .formatted(port));
      all.put(
          "farm", HEADER, "default,ROOF,2024-01-01T00:00:00Z,17", "agro,A,2024-01-01T00:00:00Z,3");
      all.add(hub, "farm");
      all.awaitCurrent(hub, "farm");
      all.awaitCurrent("farm", "hub");
      NodeFixture.eventually(
          "the copy", () -> assertThat(all.node("farm").status().getRows()).isEqualTo(3));
      assertThat(all.refused(hub, "network rename copied c")).contains("rows at farm");
      assertThat(all.refused("farm", "network rename copied c")).contains("rows at hub");
      NodeFixture.eventually(
          "farm's networks",
          () ->
              assertThat(all.refused(hub, "network rename default agro")).contains("would merge"));
      assertThat(all.refused(hub, "cluster name other")).contains("peers store its rows");

      all.run(hub, "network rename secret hidden");
      assertThat(
              NodeFixture.eventually(
                  "farm's networks", () -> all.run(hub, "network rename default uni")))
          .contains("default@farm");
      NodeFixture.eventually(
          "farm's networks",
          () -> assertThat(all.refused(hub, "network rename uni default")).contains("would merge"));
      assertThat(all.node(hub).page("/erddap/tabledap/network_default.csv?network,air_temperature"))
          .contains("uni,-14")
          .doesNotContain("17");

      assertThat(all.run(hub, "get -s ROOF,default@farm/ROOF -f csv"))
          .containsPattern("uni,ROOF.*-14")
          .containsPattern("default@farm,ROOF.*17");
      assertThat(all.run(hub, "get -n default -f csv")).contains("-14").doesNotContain("17");
      assertThat(all.run("farm", "get -n default --scope all -f csv"))
          .contains("17")
          .doesNotContain("-14");
      assertThat(all.run("farm", "stations -n default --scope all -f csv")).doesNotContain("uni");
      assertThat(all.run("farm", "get --scope all -f csv"))
          .contains("uni,ROOF")
          .doesNotContain("hidden", "secret");

      all.run(hub, "peer separate farm --share uni");
      assertThat(all.run(hub, "network rename uni campus")).contains("campus@hub");
      assertThat(all.run("farm", "get --scope all -f csv")).contains("campus,ROOF");
      all.run(hub, "peer share farm campus --joint");
      assertThat(all.refused(hub, "network rename campus uni")).contains("jointly");
    }
  }

  @Test
  void a_hub_keeps_a_name_under_which_it_may_pass_on_rows() throws Exception {
    try (var all = new Organisations(folder)) {
      all.start("hub", "federation: {transit: true}");
      all.start("farm");
      all.put("hub", HEADER, "default,ROOF,2024-01-01T00:00:00Z,-14");
      all.put("farm", HEADER, "default,BARN,2024-01-01T00:00:00Z,17");
      all.add("hub", "farm");
      all.awaitCurrent("hub", "farm");
      assertThat(all.refused("hub", "network rename default uni"))
          .contains("lose the rows of farm");

      all.run("hub", "peer separate farm");
      all.run("hub", "network rename default uni");

      all.run("hub", "peer add lab --dial in");
      NodeFixture.eventually("lab", () -> assertThat(all.peers("hub").getPeersList()).hasSize(2));
      assertThat(all.refused("hub", "network rename uni campus")).contains("lab are not known");
    }
  }

  @Test
  void takes_a_name_from_the_configuration_once() throws Exception {
    try (var node = startWith("")) {
      node.put((HEADER + "\nuni,ROOF,2024-01-01T00:00:00Z,1\n").getBytes(UTF_8));
    }
    try (var node = startWith("cluster: {id: utah}")) {
      assertThat(node.status().getCluster()).isEqualTo("utah");
      assertThat(node.status().getRows()).isOne();
    }
    assertThatThrownBy(() -> startWith("cluster: {id: idaho}"))
        .hasMessageContaining("belongs to cluster utah, not to idaho");
  }

  private NodeFixture startWith(String yaml) throws Exception {
    return new NodeFixture(
        ConfigFile.parse(
            "node", "data: " + folder.resolve("data") + "\nlisten: 127.0.0.1:0\n" + yaml, folder));
  }
}
