package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.NodeFixture;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;

/**
 * WindNinja as it is, which gets its weather stations from one host only: a proxy leads it to a
 * node that has a certificate for that host.
 */
@Tag("slow")
class WindNinjaIT {
  private static final String HOST = "api.synopticdata.com";
  private static final int CELLS = 40;

  @TempDir Path folder;

  @Test
  void windsOverTerrainAreComputedFromTheStationsOfANode() throws Exception {
    Path home =
        Path.of(System.getenv().getOrDefault("MESOHUB_WINDNINJA", "target/tools/windninja"))
            .toAbsolutePath();
    Path program = home.resolve("bin/WindNinja_cli");
    assumeTrue(Files.isExecutable(program), "no WindNinja: name its folder in MESOHUB_WINDNINJA");
    Path results = Files.createDirectory(folder.resolve("results"));
    try (var node = new NodeFixture(folder.resolve("data"))) {
      node.put(rows(Instant.now().truncatedTo(ChronoUnit.MINUTES)));
    }
    terrain();
    Vertx vertx = Vertx.vertx();
    try (NodeFixture node = certified()) {
      NetServer proxy =
          NodeFixture.await(
              vertx
                  .createNetServer()
                  .connectHandler(client -> lead(vertx, client, node.port()))
                  .listen(0, "127.0.0.1"));
      ClientPrograms.run(
          folder,
          "env",
          "GDAL_HTTP_PROXY=http://127.0.0.1:" + proxy.actualPort(),
          "CURL_CA_BUNDLE=" + folder.resolve("authority.pem"),
          "GDAL_DATA=" + home.resolve("share/gdal"),
          "PROJ_DATA=" + home.resolve("share/proj"),
          "WINDNINJA_DATA=" + home.resolve("share/windninja"),
          program.toString(),
          settings(results).toString());
    } finally {
      NodeFixture.await(vertx.close());
    }
    assertThat(told(results, "KSLC-")).contains("KSLC,GEOGCS,WGS84,40.77,-111.97,10,meters,5.1444");
    assertThat(told(results, "RAWS1-")).contains(",6.1733,mps,200,7.2222,C,");
    assertThat(told(results, "terrain_point").lines()).hasSizeGreaterThan(10);
  }

  private static byte[] rows(Instant now) {
    return """
    network,station,time,SLAT,SLON,SELV,TMPF,SKNT,DRCT
    1,KSLC,%1$s,40.77,-111.97,1288.00,50.00,10.00,180.00
    2,RAWS1,%1$s,40.80,-111.95,1500.00,45.00,12.00,200.00
    153,WBB,%1$s,40.77,-111.93,1465.00,48.20,9.00,190.00
    """
        .formatted(now)
        .getBytes(StandardCharsets.UTF_8);
  }

  /** The node once more, with a certificate for the host that WindNinja calls. */
  private NodeFixture certified() throws Exception {
    Instant now = Instant.now();
    Authority authority = Authority.create("test", now, Duration.ofDays(2), new SecureRandom());
    Certified own = authority.node("node1", List.of(HOST), now, Duration.ofDays(1));
    Files.writeString(folder.resolve("authority.pem"), authority.certified().certificatePem());
    Files.writeString(folder.resolve("own.pem"), own.certificatePem());
    Files.writeString(folder.resolve("key.pem"), own.keyPem());
    return new NodeFixture(
        ConfigFile.parse(
            "node",
            """
            data: %s
            listen: 127.0.0.1:%d
            tls: {public: {certificate: own.pem, key: key.pem}}
            """
                .formatted(folder.resolve("data"), FreePorts.some(1).get(0)),
            folder));
  }

  /** As a proxy does that knows one host. */
  private static void lead(Vertx vertx, NetSocket client, int port) {
    client.handler(asked -> {
      if (!asked.toString().startsWith("CONNECT " + HOST + ":443 ")) {
        client.end(Buffer.buffer("HTTP/1.1 403 Forbidden\r\n\r\n"));
        return;
      }
      client.pause();
      vertx
          .createNetClient()
          .connect(port, "127.0.0.1")
          .onSuccess(node -> {
            client.write("HTTP/1.1 200 OK\r\n\r\n");
            client.pipeTo(node);
            node.pipeTo(client);
          })
          .onFailure(failure -> client.close());
    });
  }

  /** A hill beside the airport of Salt Lake City, cells of 250 m. */
  private void terrain() throws IOException {
    var heights =
        new StringBuilder(
            """
            ncols %1$d
            nrows %1$d
            xllcorner 413000
            yllcorner 4509000
            cellsize 250
            """
                .formatted(CELLS));
    for (int row = 0; row < CELLS; row++) {
      for (int column = 0; column < CELLS; column++) {
        heights.append(1_300 + Math.max(0, 400 - 50 * Math.hypot(row - 20, column - 28)));
        heights.append(column < CELLS - 1 ? ' ' : '\n');
      }
    }
    Files.writeString(folder.resolve("terrain.asc"), heights);
    Files.writeString(
        folder.resolve("terrain.prj"),
        """
        PROJCS["WGS 84 / UTM zone 12N",GEOGCS["WGS 84",DATUM["WGS_1984",
        SPHEROID["WGS 84",6378137,298.257223563]],PRIMEM["Greenwich",0],
        UNIT["degree",0.0174532925199433]],PROJECTION["Transverse_Mercator"],
        PARAMETER["latitude_of_origin",0],PARAMETER["central_meridian",-111],
        PARAMETER["scale_factor",0.9996],PARAMETER["false_easting",500000],
        PARAMETER["false_northing",0],UNIT["metre",1]]
        """
            .replace("\n", ""));
  }

  private Path settings(Path results) throws IOException {
    return Files.writeString(
        folder.resolve("settings.cfg"),
        """
        num_threads = 1
        elevation_file = %s
        initialization_method = pointInitialization
        match_points = true
        fetch_station = true
        fetch_type = bbox
        fetch_current_station_data = true
        time_zone = auto-detect
        output_wind_height = 20.0
        units_output_wind_height = ft
        vegetation = grass
        mesh_resolution = 500.0
        units_mesh_resolution = m
        write_ascii_output = true
        output_path = %s
        """
            .formatted(folder.resolve("terrain.asc"), results));
  }

  /** The first file whose name begins so. */
  private static String told(Path results, String name) throws IOException {
    try (Stream<Path> files = Files.walk(results)) {
      Path found =
          files
              .filter(file -> file.getFileName().toString().startsWith(name))
              .sorted()
              .findFirst()
              .orElseThrow(() -> new AssertionError("WindNinja wrote no " + name));
      return Files.readString(found);
    }
  }
}
