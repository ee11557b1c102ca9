package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.Seeds;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.RecoveryRig.Ran;

/** What {@code put --replace} removes when several files have one name. */
class ReplacementIT {
  @TempDir Path folder;
  private NodeFixture node;

  @BeforeEach
  void start() {
    node = new NodeFixture(folder.resolve("data"));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"hill", "vale"})
  void another_station_keeps_the_rows_of_its_file(String network) throws IOException {
    String north = put("data.csv", "NORTH 2024-07-01T00 10", "NORTH 2024-07-01T01 11");
    ok(north);
    ok(put("south/data.csv", "SOUTH 2024-07-01T00 12").replace("hill", network));

    assertThat(ok(north + " --replace").err())
        .contains("keep their values of " + network + "/SOUTH");
    assertThat(rows()).hasSize(3);

    ok(put("data.csv", "NORTH 2024-07-01T01 13") + " --replace");
    assertThat(rows()).containsExactly("NORTH 2024-07-01T01 13", "SOUTH 2024-07-01T00 12");

    ok(north + " --replace-all");
    assertThat(rows()).containsExactly("NORTH 2024-07-01T01 13");
  }

  @Test
  void another_year_of_the_station_stays() throws IOException {
    ok(put("data.csv", "A 2023-07-01T00 1", "A 2023-12-31T23 2"));
    ok(put("data.csv", "A 2024-01-01T00 3", "A 2024-03-01T00 99", "A 2024-07-01T00 4"));

    ok(put("data.csv", "A 2024-01-01T00 3", "A 2024-07-01T00 5") + " --replace");

    assertThat(rows())
        .containsExactly(
            "A 2023-07-01T00 1", "A 2023-12-31T23 2", "A 2024-01-01T00 3", "A 2024-07-01T00 5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"A 2024-07-01T00 2", "B 2023-07-01T00 2"})
  void a_file_without_a_put_of_its_own_is_refused(String row) throws IOException {
    ok(put("data.csv", "A 2023-07-01T00 1"));
    String other = put("data.csv", row);

    Ran refused = run(other + " --replace");

    assertThat(refused.code()).isNotZero();
    assertThat(refused.err()).contains("unclear", "hill/A", "2023-07-01", "--replace-all");
    assertThat(rows()).containsExactly("A 2023-07-01T00 1");
    ok(other + " --replace-all");
    assertThat(rows()).containsExactly(row);
  }

  @Test
  void a_put_that_only_overlaps_the_file_is_unclear() throws IOException {
    ok(put("data.csv", "A 2024-06-01T00 1", "A 2024-07-02T00 2"));
    String later = put("data.csv", "A 2024-07-01T00 3", "A 2024-08-01T00 4");
    ok(later);

    assertThat(run(later + " --replace").err()).contains("unclear");
    assertThat(rows()).hasSize(4);
  }

  @Test
  void two_wrong_files_that_overwrote_each_other_leave_nothing() throws IOException {
    ok(put("a.csv", "SWAP 2024-07-01T00 1"));
    ok(put("b.csv", "SWAP 2024-07-01T00 2"));

    ok(put("a.csv", "SWAP 2024-07-01T06 1") + " --replace");
    assertThat(rows()).containsExactly("SWAP 2024-07-01T00 2", "SWAP 2024-07-01T06 1");
    ok("compact");
    node.restart();
    ok(put("b.csv", "SWAP 2024-07-01T07 2") + " --replace");

    assertThat(rows()).containsExactly("SWAP 2024-07-01T06 1", "SWAP 2024-07-01T07 2");
  }

  /** The oracle lays the puts that are not replaced over each other. All values differ. */
  @Test
  void replacements_in_any_order_leave_the_values_of_the_remaining_puts() throws IOException {
    record Put(String file, Map<String, Integer> values) {}
    for (int seed = 0; seed < Seeds.count(3, 12); seed++) {
      var random = new Random(seed);
      List<Put> remaining = new ArrayList<>();
      for (int value = 0; value < 25; value++) {
        var put = new Put("%d-%d.csv".formatted(seed, random.nextInt(3)), new TreeMap<>());
        for (int hour : random.ints(2, 0, 4).toArray()) {
          put.values.put("A 2024-07-01T0" + hour, value);
        }
        boolean replaces = random.nextBoolean();
        remaining.removeIf(earlier -> replaces && earlier.file.equals(put.file));
        remaining.add(put);
        ok(put(put.file, lines(put.values)) + (replaces ? " --replace-all" : ""));

        Map<String, Integer> expected = new TreeMap<>();
        remaining.forEach(one -> expected.putAll(one.values));
        assertThat(rows()).as("seed %d, put %d", seed, value).containsExactly(lines(expected));
      }
      ok("delete --network hill --yes");
    }
  }

  private static String[] lines(Map<String, Integer> values) {
    return values.keySet().stream().map(key -> key + " " + values.get(key)).toArray(String[]::new);
  }

  @Test
  void a_grown_file_is_recognized_under_another_station_after_a_restart() throws IOException {
    Path file = folder.resolve("log.csv");
    String put = "put " + file + " --network hill --station ";
    String first = "time,temp_c\n2024-07-01T00:00Z,1\n";
    Files.writeString(file, first);
    ok(put + "SHDE");
    Files.writeString(file, first + "2024-07-02T00:00Z,2\n");
    node.restart();

    ok(put + "SHED --replace");

    assertThat(rows()).containsExactly("SHED 2024-07-01T00 1", "SHED 2024-07-02T00 2");
    assertThat(ok("stations").out()).doesNotContain("SHDE");
  }

  /** The upload page replaces by a revert if it can. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_zone_of_an_upload_leaves_and_returns_with_its_rows(boolean reverts) throws IOException {
    Path file = Files.writeString(folder.resolve("log.csv"), "time,temp_c\n2024-07-01T00:00Z,1\n");
    Path zones =
        Files.writeString(
            folder.resolve("named in log.csv.csv"),
            "network,station,timezone\nhill,SHDE,America/Denver\n");
    String put = "put " + file + " --network hill --station ";
    ok(put + "SHDE");
    RecoveryRig.run(node, "put", zones.toString()).succeeded();

    if (reverts) {
      ok("revert --source log.csv --yes");
    }
    ok(put + (reverts ? "SHED" : "SHED --replace"));

    assertThat(ok("stations").out()).contains("SHED").doesNotContain("SHDE");

    String removal = reverts ? ",revert," : ",replace,";
    String line =
        ok("commits")
            .out()
            .lines()
            .filter(one -> one.contains(removal))
            .min(Comparator.naturalOrder())
            .orElseThrow();
    ok("revert --yes --commit " + line.split(",", -1)[0]);
    assertThat(ok("stations").out()).contains("SHDE", "America/Denver");
  }

  /** Writes rows of station, hour and temperature, and returns the command that puts them. */
  private String put(String name, String... rows) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(
        file,
        Stream.of(rows)
            .map(row -> row.replaceAll("(.+) (.+) (.+)", "$1,$2:00Z,$3\n"))
            .collect(Collectors.joining("", "station,time,temp_c\n", "")));
    return "put " + file + " --network hill";
  }

  private List<String> rows() {
    return ok("get --format csv")
        .out()
        .lines()
        .skip(1)
        .map(line -> line.replaceAll("^\\w+,(\\w+),(.{13}).*,(.*)$", "$1 $2 $3"))
        .toList();
  }

  private Ran ok(String command) {
    return run(command).succeeded();
  }

  private Ran run(String command) {
    return RecoveryRig.run(node, command.split(" ", -1));
  }
}
