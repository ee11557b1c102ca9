package org.mesohub.node.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.binary.container.Archives;
import org.mesohub.format.binary.container.Exports;
import org.mesohub.format.binary.workbook.XlsFile;
import org.mesohub.format.source.bufr.Encoder;
import org.mesohub.http.wire.erddap.FileType;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.sqlite.SQLiteConfig;

/** Each kind of file goes through {@code put}, and {@code get} returns its temperature. */
@Tag("smoke")
class FileKindsIT {
  private static final String NOON = "2024-05-01T12:00:00Z";

  @TempDir static Path folder;
  private static NodeFixture node;

  /** A file, the options that it needs, and the station and time at which it has 18.5 °C. */
  private record Kind(String name, Source source, String options, String key) {
    @Override
    public String toString() {
      return name;
    }
  }

  private interface Source {
    byte[] bytes() throws Exception;
  }

  private static Kind text(String name, String content, String options) {
    return new Kind(name, () -> content.getBytes(UTF_8), options, "A," + NOON);
  }

  private static Kind binary(String name, Source source, String station) {
    return new Kind(name, source, "", station + "," + NOON);
  }

  static List<Kind> kinds() throws IOException {
    Path mapping =
        Files.writeString(
            folder.resolve("odd.map"), "station : A\ntime = t\nair_temperature[Cel] = x\n");
    String record = "{\"station\":\"A\",\"time\":\"" + NOON + "\",\"air_temperature[Cel]\":18.5}";
    return List.of(
        binary("own.csv", () -> Archives.table("A"), "A"),
        text("plain.csv", "Date;Temp (°C)\n2024-05-01 14:00;18,5\n", "--station A --zone +02:00"),
        text("odd.csv", "t,x\n" + NOON + ",18.5\n", "--mapping " + mapping),
        text(
            "logger.dat",
            """
            "TOA5","A","CR1000","1","Std.32","CPU:a.CR1","1","Hourly"
            "TIMESTAMP","RECORD","AirTC"
            "TS","RN","Deg C"
            "","","Smp"
            "2024-05-01 12:00:00",0,18.5
            """,
            "--zone UTC"),
        text("iem.csv", "station,valid,tmpf,dwpf\nA,2024-05-01 12:00,65.3,M\n", "--zone UTC"),
        text("rows.json", "[" + record + "]", ""),
        text("rows.ndjson", record + "\n", ""),
        text("lines.lp", "weather,station=A temperature_C=18.5 1714564800000000000\n", ""),
        new Kind(
            "metar.txt",
            () -> "METAR KAAA 011200Z 27005KT 10SM CLR 19/05 A3000 RMK T01850050\n".getBytes(UTF_8),
            "--date 2024-05-01",
            "KAAA," + NOON),
        new Kind(
            "synop.txt",
            () -> "AAXX 01121\n11001 42970 02705 10185 20050 30100=\n".getBytes(UTF_8),
            "--date 2024-05-01",
            "11001," + NOON),
        new Kind("synop.bufr", () -> Encoder.temperature(29_165), "", "11001,2024-01-15T12:00:00Z"),
        binary("table.nccsv", () -> Exports.of(FileType.nccsv), "0012"),
        binary("table.nc", () -> Exports.of(FileType.nc), "0012"),
        binary("table.parquet", () -> Exports.of(FileType.parquet), "0012"),
        binary("table.xlsx", FileKindsIT::workbook, "A"),
        binary("table.xls", () -> XlsFile.oneObservation("A"), "A"),
        new Kind("weewx.sdb", FileKindsIT::weewx, "--station A", "A," + NOON),
        binary("a.zip", () -> Archives.zip(Archives.files("a.csv", Archives.table("A"))), "A"),
        binary(
            "a.tar.xz",
            () -> Archives.xz(Archives.tar(Archives.files("a.csv", Archives.table("A")))),
            "A"));
  }

  private static byte[] workbook() throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var workbook = new Workbook(bytes, "test", "1.0")) {
      Worksheet sheet = workbook.newWorksheet("Data");
      List<String> headings = List.of("station", "time", "air_temperature[Cel]");
      headings.forEach(heading -> sheet.value(0, headings.indexOf(heading), heading));
      sheet.value(1, 0, "A");
      sheet.value(1, 1, NOON);
      sheet.value(1, 2, 18.5);
    }
    return bytes.toByteArray();
  }

  private static byte[] weewx() throws IOException, SQLException {
    Path file = folder.resolve("archive.sdb");
    try (var database = new SQLiteConfig().createConnection("jdbc:sqlite:" + file);
        var sql = database.createStatement()) {
      sql.executeUpdate(
          "CREATE TABLE archive (dateTime,usUnits,interval,outTemp);"
              + " INSERT INTO archive VALUES (1714564800,16,5,18.5);");
    }
    return Files.readAllBytes(file);
  }

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("data"));
  }

  @AfterAll
  static void close() {
    node.close();
  }

  @AfterEach
  void empty() {
    run("delete --from 2000 --zone UTC --yes");
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void a_file_is_stored_and_read_back(Kind kind) throws Exception {
    assertThat(run("get --count").strip()).isEqualTo("0");

    run("put " + Files.write(folder.resolve(kind.name), kind.source.bytes()) + " " + kind.options);

    assertThat(run("get -v air_temperature --units metric -f csv"))
        .containsPattern("(?m)," + kind.key + ",(.*,)?18\\.50*(,|$)");
  }

  private static String run(String command) {
    return RecoveryRig.run(node, command.strip().split(" ")).succeeded().out();
  }
}
