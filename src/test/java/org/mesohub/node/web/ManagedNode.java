package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.mesohub.SharedData;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.tukaani.xz.XZInputStream;

/**
 * A node with tokens and an injected clock, for the real networks {@code Vlinder} and {@code
 * inmet}. Their files end at {@link #START}: VLINDER's 1 to 9 September are 23 to 31 December.
 */
final class ManagedNode implements AutoCloseable {
  static final Instant START = Instant.parse("2022-12-31T19:34:00Z");

  /** Has every right but {@code admin}. */
  static final String MANAGER = "token-of-the-network-manager";

  static final String ADMIN = "token-of-the-administrator";

  private static final int VLINDER_SHIFT_DAYS = 113;
  private static final String CONFIG =
      """
      listen: 127.0.0.1:0
      security:
        tokens:
          - {principal: manager, token: %s, rights: [read, put, delete, curate]}
          - {principal: ops, token: %s, rights: [read, put, delete, curate, admin]}
      """
          .formatted(MANAGER, ADMIN);
  private static final String VLINDER_MAPPING =
      """
      columns : detected
      station = Vlinder
      time = Datum + Tijd (UTC)
      air_temperature[Cel] = Temperatuur
      relative_humidity[%] = Vochtigheid
      surface_air_pressure[Pa] = Luchtdruk
      air_pressure_at_mean_sea_level[Pa] = Luchtdruk_Zeeniveau
      precipitation_since_0000_utc[mm] = Neerslagsom
      wind_from_direction[deg] = Windrichting
      wind_speed[km/h] = Windsnelheid
      wind_speed_of_gust[km/h] = Rukwind
      ignore : Neerslagintensiteit
      """;

  final Path folder;
  final NodeFixture node;
  final HttpProbe http;
  private final Chromium chromium;
  private final AtomicReference<Instant> now = new AtomicReference<>(START);

  ManagedNode(Chromium chromium, Path folder) throws Exception {
    this(chromium, folder, "");
  }

  /** With further lines of configuration. */
  ManagedNode(Chromium chromium, Path folder, String config) throws Exception {
    this.chromium = chromium;
    this.folder = folder;
    node =
        new NodeFixture(
            ConfigFile.parse(
                "manager", CONFIG + config + "data: " + folder.resolve("data"), folder),
            () -> now().toEpochMilli() * 1_000);
    http = new HttpProbe(node.port());
  }

  Instant now() {
    return now.get();
  }

  void advance(Duration time) {
    now.updateAndGet(before -> before.plus(time));
  }

  /**
   * Opens the map in a new browser.
   *
   * @param device {@code desktop} or {@code phone}
   */
  User signIn(String token, String device) throws Exception {
    User user = visit("/", device);
    if (http.get("/pages/session").status() == 200) { // a network is public
      user.press("Sign in");
    }
    return user.fill("Token", token).press("Continue");
  }

  /** Opens a path in a new browser, without a token. */
  User visit(String path, String device) throws Exception {
    Browser browser = chromium.newBrowser();
    if (device.equals("phone")) {
      browser.emulatePhone();
    }
    browser.open(http.url(path));
    return new User(browser, device, List.of());
  }

  String get(String path) {
    return http.get(path, "authorization", "Bearer " + ADMIN).expect(200).text();
  }

  /** Makes a unary call, such as {@code StationService/Edit}. */
  JsonObject call(String method, JsonObject request) {
    return post("/mesohub.v1." + method, "application/json", request.toBuffer().getBytes());
  }

  JsonObject put(String options, byte[] file) {
    return post("/observations?" + options, "application/octet-stream", file);
  }

  private JsonObject post(String path, String type, byte[] body) {
    var request = http.request(path, "authorization", "Bearer " + ADMIN, "content-type", type);
    return new JsonObject(
        http.send(request.POST(BodyPublishers.ofByteArray(body))).expect(200).text());
  }

  /** Stores VLINDER unless an earlier task did, so that each task also runs alone. */
  ManagedNode withVlinder() throws IOException {
    if (!has("Vlinder")) {
      put(
          "network=Vlinder&remember&mapping=" + URLEncoder.encode(VLINDER_MAPPING, UTF_8),
          Files.readAllBytes(vlinderFile()));
      String list = Files.readString(SharedData.file("qc/vlinder_stations.csv"));
      put("", list.replaceFirst("Vlinder", "station").replace("benaming", "name").getBytes(UTF_8));
    }
    return this;
  }

  /** Stores INMET with its names, as the Upload page does, unless an earlier task did. */
  ManagedNode withInmet() throws IOException {
    if (!has("inmet")) {
      byte[] zip = Files.readAllBytes(inmetFile());
      put("network=inmet", zip);
      var list = new StringBuilder("network,station,name\n");
      for (Object entry :
          put("network=inmet&preview", zip).getJsonObject("preview").getJsonArray("named")) {
        var named = (JsonObject) entry;
        list.append(
            named.getString("station").replace('/', ',') + "," + named.getString("name") + "\n");
      }
      put("", list.toString().getBytes(UTF_8));
    }
    return this;
  }

  private boolean has(String network) {
    return get("/overview.csv").lines().anyMatch(line -> line.startsWith(network + ","));
  }

  Path vlinderFile() throws IOException {
    Path source = SharedData.file("qc/vlinder_2022-09.csv.gz");
    try (var in = new GZIPInputStream(Files.newInputStream(source))) {
      List<String> lines = new String(in.readAllBytes(), UTF_8).lines().toList();
      var shifted = new StringBuilder(lines.get(0)).append('\n');
      for (String line : lines.subList(1, lines.size())) {
        String[] cells = line.split(",", -1);
        cells[1] = LocalDate.parse(cells[1]).plusDays(VLINDER_SHIFT_DAYS).toString();
        if (Instant.parse(cells[1] + "T" + cells[2] + "Z").isBefore(START)) {
          shifted.append(String.join(",", cells)).append('\n');
        }
      }
      return Files.writeString(folder.resolve("vlinder.csv"), shifted);
    }
  }

  /** A zip with two years of A601, and the other stations from 31 October. */
  Path inmetFile() throws IOException {
    Path source = SharedData.file("inmet/rio_de_janeiro_2021_2022.tar.xz");
    Path zip = folder.resolve("inmet.zip");
    try (var in = new TarArchiveInputStream(new XZInputStream(Files.newInputStream(source)));
        var out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (var entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        boolean whole = entry.getName().contains("_A601_");
        if (whole || entry.getName().startsWith("2022/")) {
          out.putNextEntry(new ZipEntry(entry.getName()));
          for (String line : new String(in.readAllBytes(), ISO_8859_1).lines().toList()) {
            boolean begun = whole || line.compareTo("2022/10/31") > 0;
            if (!line.startsWith("20") || (begun && line.compareTo("2022/12/31;20") < 0)) {
              out.write((line + "\n").getBytes(ISO_8859_1));
            }
          }
        }
      }
    }
    return zip;
  }

  @Override
  public void close() {
    node.close();
  }
}
