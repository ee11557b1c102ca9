package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.RecoveryRig.Ran;
import org.mesohub.storage.segment.Conflicts;

/** What becomes of rows whose station and time are stored, or earlier in their file. */
class RepeatedKeysIT {
  private static final String HEADING = "station,time,temp_c\n";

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

  @Test
  void contradicted_values_are_kept_as_rejected_rows() throws IOException {
    String file = HEADING + series(2, 10) + series(2, 20);
    put(file, "--dry-run").succeeded();
    assertThat(out("get --rejects")).doesNotContain("TWICE");

    assertThat(put(file).succeeded().err()).contains("2 rows contradict", "rejected rows");

    assertThat(out("get")).contains(",20\n", ",21\n").hasLineCount(3);
    assertThat(out("get --rejects"))
        .contains(
            "hill/TWICE 2024-07-01T00:00:00Z air_temperature[Cel]=10",
            "hill/TWICE 2024-07-01T01:00:00Z air_temperature[Cel]=11");
  }

  @Test
  void a_table_is_refused_if_its_contradicted_values_cannot_all_be_kept() throws IOException {
    int most = Conflicts.LINES_MAX;

    Ran refused = put(HEADING + series(3 * most, 10) + series(most + 1, 20));

    assertThat(refused.code()).isNotZero();
    assertThat(refused.err()).contains(most + 1 + " rows contradict", "nothing was stored");
    assertThat(out("get --count").strip()).isEqualTo("0");

    put(HEADING + series(3 * most, 10) + series(most, 20)).succeeded();
    assertThat(out("get --rejects --limit 4000")).hasLineCount(1 + most);
  }

  @Test
  void equal_rows_are_no_contradiction() throws IOException {
    String rows = series(Conflicts.LINES_MAX + 1, 10);

    put(HEADING + rows + rows).succeeded();

    assertThat(out("get --rejects")).doesNotContain("TWICE");
  }

  @Test
  void corrected_reports_are_neither_refused_nor_rejected() throws IOException {
    String reports =
        IntStream.rangeClosed(0, Conflicts.LINES_MAX)
            .mapToObj(i -> "%c%03d 151153Z ".formatted('A' + i / 1_000, i % 1_000))
            .map(id -> id + "18005KT 10SM 10/05 A3000\n" + id + "COR 18005KT 10SM 11/05 A3000\n")
            .collect(Collectors.joining());

    put(reports, "--date=2024-01-15").succeeded();

    assertThat(out("get --rejects")).doesNotContain("A000");
  }

  @Test
  void values_of_a_new_column_count_as_stored() throws IOException {
    put(HEADING + series(3, 10)).succeeded();

    Ran wider =
        put(
            """
            station,time,temp_c,relative_humidity[%]
            TWICE,2024-07-01T00:00Z,10,50
            TWICE,2024-07-01T01:00Z,11,51
            TWICE,2024-07-01T02:00Z,19,52
            """);

    assertThat(wider.succeeded().out()).startsWith("2 stored, 0 unchanged, 1 corrected");
    assertThat(put("station,time,wind_speed[m/s]\n" + series(3, 1)).succeeded().out())
        .startsWith("3 stored, 0 unchanged, 0 corrected");
    assertThat(put("station,time,air_temperature[degF]\n" + series(1, 70)).succeeded().out())
        .startsWith("0 stored, 0 unchanged, 1 corrected");
    assertThat(out("get --count").strip()).isEqualTo("3");
  }

  /** Hourly rows, whose values count up from a first one and repeat. */
  private static String series(int rows, int first) {
    Instant start = Instant.parse("2024-07-01T00:00:00Z");
    return IntStream.range(0, rows)
        .mapToObj(i -> "TWICE,%s,%d\n".formatted(start.plusSeconds(3_600L * i), first + i % 5))
        .collect(Collectors.joining());
  }

  private Ran put(String text, String... options) throws IOException {
    Path file = Files.writeString(Files.createTempFile(folder, "rows", ".txt"), text);
    return run("put " + file + " --network hill " + String.join(" ", options));
  }

  private String out(String command) {
    return run(command).succeeded().out();
  }

  private Ran run(String command) {
    return RecoveryRig.run(node, command.strip().split(" ", -1));
  }
}
