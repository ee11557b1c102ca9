package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;

/** A sensor that sticks, then tells of 260 degrees, and a station that moves: by command line. */
class DoubtfulRowsIT {
  private static final String ROWS =
      """
      network,station,time,SLAT,SLON,TMPF
      8,ROOF,2018-03-16T10:00:00Z,40.75,-111.85,50
      8,ROOF,2018-03-17T11:00:00Z,40.75,-111.85,50
      8,ROOF,2018-03-17T11:30:00Z,41.00,-111.85,500
      """;

  @TempDir Path folder;

  @Test
  void are_listed_by_check_and_moves_and_go_by_qc() {
    try (var node = new NodeFixture(folder)) {
      node.put(ROWS.getBytes(StandardCharsets.UTF_8));

      assertThat(mesohub(node, "check", "--from", "2018-03-16", "--to", "2018-03-18"))
          .isEqualTo(
              """
              network,station,variable,check,from,to,rows,value,next,expected,neighbours,evidence,event,text
              8,ROOF,air_temperature[Cel],range,2018-03-17T11:30:00Z,2018-03-17T11:30:00Z,1,260.0,,60.0,,260.0 °C is 200.0 °C above what is possible (60.0 °C),1,Impossible temperature on Sat 17 Mar 2018 04:30 -07:00 (260.0 °C)
              """);
      assertThat(mesohub(node, "stations", "--moves"))
          .isEqualTo(
              """
              network,station,since,latitude,longitude
              8,ROOF,2018-03-16T10:00:00Z,40.75,-111.85
              8,ROOF,2018-03-17T11:30:00Z,41.0,-111.85
              """);
      assertThat(mesohub(node, "get", "--var", "TMPF", "--qc", "keep")).endsWith(",500\n");
      assertThat(mesohub(node, "get", "--var", "TMPF", "--qc", "mark"))
          .endsWith(",500,TMPF:range\n");
      assertThat(mesohub(node, "get", "--var", "TMPF", "--qc", "remove"))
          .contains(",50\n")
          .endsWith("T11:30:00Z,\n");
    }
  }

  private static String mesohub(NodeFixture node, String... command) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(err, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    assertThat(Cli.run(command, console)).as("%s: %s", command[0], err).isZero();
    return out.toString();
  }
}
