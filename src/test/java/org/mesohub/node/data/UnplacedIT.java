package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;

/** Rows that nobody places, as docs/formats/files.md has it: told, listed, filled in, and there. */
class UnplacedIT {
  @TempDir Path folder;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void the_list_of_unplaced_stations_filled_in_lets_their_rows_in() throws Exception {
    Path rows = folder.resolve("roof.csv");
    Files.writeString(
        rows,
        "network,station,time,TMPF\n"
            + "8,ROOF,2018-03-16T10:00:00Z,50\n"
            + "8,ROOF,2018-03-16T11:00:00Z,51\n");
    try (var node = new NodeFixture(folder.resolve("node"))) {
      run(node, "put", rows.toString());
      assertThat(err.toString())
          .contains(
              "2 rows put without a position; the store has no coordinates for 1 station (2 rows)")
          .contains("mesohub stations --unplaced");
      Path watched = Files.createDirectories(folder.resolve("watched"));
      Files.copy(rows, watched.resolve("roof.csv"));
      run(node, "watch", watched.toString(), "--once", "--interval", "100ms");
      assertThat(err.toString()).contains("no coordinates for 1 station (2 rows)");
      run(node, "get", "--bbox=-112,40,-111,41");
      assertThat(out.toString()).hasLineCount(1);
      Path yard = folder.resolve("yard.csv");
      Files.writeString(yard, "network,station,time,TMPF\n9,YARD,2018-03-16T10:00:00Z,50\n");
      run(node, "put", yard.toString());
      assertThat(err.toString())
          .contains("1 row put without a position; the store")
          .contains("2 stations (3 rows)");
      run(node, "get", "--station", "YARD", "-f", "table");
      assertThat(out.toString(StandardCharsets.UTF_8))
          .startsWith("NETWORK  STATION  TIME                  temperature (°F)\n");

      run(node, "stations", "--unplaced", "-f", "csv");
      assertThat(out.toString()).contains("8,ROOF,,,,").hasLineCount(3);
      Path places = folder.resolve("places.csv");
      Files.writeString(places, out.toString().replaceAll("(ROOF|YARD),,,", "$1,40.75,-111.85,"));
      run(node, "put", places.toString());
      assertThat(out.toString()).startsWith("2 stored, 0 unchanged, 0 corrected, 0 rejected");

      run(node, "stations", "--unplaced", "-f", "csv");
      assertThat(out.toString()).hasLineCount(1);
      run(node, "get", "--bbox=-112,40,-111,41");
      assertThat(out.toString()).hasLineCount(4);
      run(node, "put", rows.toString());
      assertThat(err.toString()).isEmpty();
    }
  }

  private void run(NodeFixture node, String... args) {
    out.reset();
    err.reset();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(err, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    assertThat(Cli.run(args, console)).as("%s: %s", String.join(" ", args), err).isZero();
  }
}
