package org.mesohub.node.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;

/**
 * The data folder to which the recorded requests go, written by release 0.4.0. It has twelve
 * synthetic stations over 40 days, one of them over four years, and a network in US units with a
 * rain counter, a daily table, a correction, a move, a rename, flags and an adjustment.
 */
final class FixedStore {
  static final Instant NOW = Instant.parse("2024-03-01T00:10:00Z");

  private static final Path ARCHIVE = Corrections.FOLDER.resolve("store.zip");
  private static final Instant FARM_START = Instant.parse("2024-02-20T00:00:00Z");

  private static final List<String> EDITS =
      List.of(
          "station move farm/FIELD --from 2024-02-25 --lat 40.71 --lon -111.81",
          "station rename farm/SHED BARN",
          "flag -s demo/VALD -v air_temperature --from 2024-02-27T10:00 --to 2024-02-27T15:00"
              + " --as bad --reason shield",
          "flag -s farm/BARN -v relative_humidity --from 2024-02-28 --as suspect --reason dust",
          "adjust -s farm/FIELD -v air_temperature --from 2024-02-26 --offset -1.2Cel"
              + " --reason drift");

  private FixedStore() {}

  static Path unpack(Path folder) throws IOException {
    Path data = folder.resolve("fixed");
    try (var zip = new ZipInputStream(Files.newInputStream(ARCHIVE))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = data.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
    return data;
  }

  /** A new store has other ids, which would void the corrections. */
  static void writeIfAbsent(Release release, Path folder) throws IOException {
    if (Files.exists(ARCHIVE)) {
      return;
    }
    Path data = folder.resolve("new");
    release.withNode(data, NOW, node -> fill(release, node, folder));
    try (var zip = new ZipOutputStream(Files.newOutputStream(ARCHIVE))) {
      for (Path file : RecoveryRig.files(data)) {
        zip.putNextEntry(new ZipEntry(file.toString()));
        Files.copy(data.resolve(file), zip);
      }
    }
  }

  private static Path fill(Release release, NodeFixture node, Path folder) throws IOException {
    String generate = "generate --mesonet --to 2024-03-01 -o " + folder;
    var commands =
        new ArrayList<>(
            List.of(
                generate + "/demo --stations 12 --days 40",
                generate + "/climate --stations 1 --days 1521 --interval 180",
                "put " + folder + "/climate/weather-180min.csv",
                "put --licence CC0-1.0 " + folder + "/demo",
                "put " + Files.write(folder.resolve("farm-stations.csv"), farmStations()),
                "put " + Files.write(folder.resolve("farm.csv"), farmRows()),
                "put " + Files.write(folder.resolve("observer.csv"), observerRows()),
                "put " + Files.write(folder.resolve("correction.csv"), correction())));
    commands.addAll(EDITS);
    for (String command : commands) {
      release.run(node, command.split(" ")).succeeded();
    }
    return folder;
  }

  private static List<String> farmStations() {
    return List.of(
        "network,station,name,latitude,longitude,elevation_m,state,country,time_zone",
        "farm,FIELD,North field,40.70,-111.80,1400,UT,US,America/Denver",
        "farm,SHED,=Old shed,40.72,-111.83,1410,UT,US,America/Denver",
        "farm,HOUSE,Observer,40.75,-111.85,1420,UT,US,America/Denver",
        "farm,PLANNED,No rows yet,40.80,-111.90,1500,UT,US,America/Denver");
  }

  /** Hourly rows with a gap, an impossible humidity, and a counter that is emptied once. */
  private static List<String> farmRows() {
    var lines = new ArrayList<String>();
    lines.add(
        "network,station,time,air_temperature[[degF]],relative_humidity[%],wind_speed[[mi_i]/h],"
            + "wind_from_direction[deg],precipitation_gauge_total[[in_i]]");
    for (String station : List.of("FIELD", "SHED")) {
      int hundredths = 120;
      for (int hour = 0; hour < 240; hour++) {
        hundredths = hour == 100 ? 0 : hundredths + Math.max(0, hour % 30 - 25);
        if (hour < 170 || hour > 174) {
          lines.add(
              String.format(
                  Locale.ROOT,
                  "farm,%s,%s,%.1f,%d,%d,%d,%.2f",
                  station,
                  FARM_START.plusSeconds(hour * 3_600L),
                  30 + station.length() + 12 * Math.sin((hour - 16) * Math.PI / 12) + hour / 40.0,
                  hour == 180 ? 140 : 40 + hour * 7 % 50,
                  hour * 5 % 17,
                  hour * 37 % 360,
                  hundredths / 100.0));
        }
      }
    }
    return lines;
  }

  private static List<String> observerRows() {
    var lines = new ArrayList<String>();
    lines.add(
        "network,station,time,air_temperature_maximum[Cel]/86400s,"
            + "air_temperature_minimum[Cel]/86400s,"
            + "lwe_thickness_of_precipitation_amount[mm]/86400s");
    for (int day = 10; day <= 29; day++) {
      lines.add(
          String.format(
              Locale.ROOT,
              "farm,HOUSE,2024-02-%dT14:00:00Z,%d.5,-%d.0,%d.2",
              day,
              5 + day % 7,
              day % 5 + 1,
              day % 4 * 3));
    }
    return lines;
  }

  private static List<String> correction() {
    return List.of(
        "network,station,time,air_temperature[[degF]]", "farm,FIELD,2024-02-27T20:00:00Z,55.5");
  }
}
