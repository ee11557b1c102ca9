package org.mesohub.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;
import org.mesohub.support.hash.Sha256;
import org.yaml.snakeyaml.Yaml;

/** Descriptions of networks in each interface, exports to cite, wis2box's template and SHEF. */
class PublishingIT {
  private static final String CONFIG =
      """
      federation: {policies: {secret: private}}
      networks:
        descriptions:
          - {network: uni, title: Campus weather, institution: Universität Süd, contact: wx@example.org,
             licence: CC-BY-4.0, citation: "Süd (2024): \\"Campus\\".", doi: "doi:10.1234/campus"}
          - {network: secret, title: Hidden title, licence: Hidden-1.0, citation: Hidden citation}
      security:
        anonymous: [read]
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put, delete, curate, admin]}
          - {principal: uni, token: uni-token, rights: [read], networks: [uni]}
      """;
  private static final String HEADING =
      "network,station,time,air_temperature[Cel],wind_speed[m/s]\n";
  private static final String MAY = " --network uni --from 2024-05-01 --to 2024-07-01";

  @TempDir static Path shared;
  @TempDir Path folder;
  private static Federation nodes;
  private static NodeFixture node;
  private static Client ops;

  @BeforeAll
  static void start() throws Exception {
    nodes = new Federation(shared, List.of("lab"));
    node = nodes.start("lab", CONFIG);
    ops = new Client(node.port(), "ops-token");
    ops.ok(
        "put - --source logger",
        HEADING
            + """
            uni,ROOF,2024-05-01T12:00:00Z,10.5,2
            uni,ROOF,2024-06-01T12:00:00Z,11,3
            uni,OLD,2023-01-01T12:00:00Z,1,1
            secret,VAULT,2024-05-01T12:00:00Z,7,1
            plain,SHED,2024-05-01T12:00:00Z,8,1
            """);
    ops.ok("put - --source guest --licence CC0-1.0", HEADING + "uni,OLD,2023-01-02T12:00:00Z,2,1");
    ops.ok("station set uni/ROOF --name Roof --lat 40 --lon -111 --wigos 0-840-0-ROOF");
    ops.ok("station move uni/ROOF --from 2024-05-15 --lat 41 --lon -112 --elevation 1400");
    ops.ok(
        "flag -s ROOF -v wind_speed --from 2024-05 --to 2024-05-02 --as bad --reason frozen --public");
    ops.ok("flag -s ROOF -v wind_speed --from 2020 --to 2021 --as bad --reason earlier");
    ops.ok("flag -s OLD -v wind_speed --from 2020 --as bad --reason elsewhere");
    ops.ok(
        "adjust -s ROOF -v air_temperature --from 2024-06 --offset=-1Cel --reason drift --public");
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  @Test
  void erddap_and_files_describe_a_network() {
    String table = "/erddap/tabledap/observations.%s?&network=%%22uni%%22&time%%3E=%s";
    for (String url :
        List.of(
            "/erddap/info/network_uni/index.csv",
            "/erddap/tabledap/network_uni.das",
            table.formatted("nccsv", "2024"),
            table.formatted("nc", "2024"),
            "/pages/networks")) {
      assertThat(ops.get(url).expect(200).text())
          .as(url)
          .contains("Campus weather", "Universität Süd", "wx@example.org", "Süd (2024)")
          .contains("CC-BY-4.0", "10.1234/campus");
    }
    assertThat(ops.get("/erddap/search/index.csv?searchFor=universit").expect(200).text())
        .contains("Campus weather", "network_uni")
        .doesNotContain("network_plain");
    // These rows were put under two licences: the attribute names both, as mesohub_licences does.
    assertThat(ops.get(table.formatted("nc", "2023")).expect(200).text())
        .containsSubsequence("license", "CC0-1.0: uni", "mesohub_licences", "CC0-1.0: uni");
  }

  @Test
  void callers_see_the_descriptions_of_their_networks_only() {
    for (String token : List.of("ops-token", "uni-token", "")) {
      var client = new Client(node.port(), token);
      for (String text :
          List.of(
              client.get("/pages/networks").expect(200).text(),
              client.get("/erddap/info/observations/index.csv").expect(200).text(),
              client.get("/erddap/tabledap/observations.nccsv?time").expect(200).text(),
              client.post("/mesohub.v1.StationService/Networks", "{}").expect(200).text())) {
        assertThat(text).contains("CC-BY-4.0");
        assertThat(text.contains("Hidden"))
            .as("%s: %s", token, text)
            .isEqualTo(token.startsWith("ops"));
      }
    }
  }

  private static Map<String, String> hashes(Path root) throws IOException {
    var hashes = new TreeMap<String, String>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        hashes.put(
            root.relativize(file).toString(),
            HexFormat.of().formatHex(Sha256.newDigest().digest(Files.readAllBytes(file))));
      }
    }
    return hashes;
  }

  private List<String> rows(String file) throws IOException {
    return Files.readAllLines(folder.resolve(file)).stream().skip(1).toList();
  }

  @Test
  void a_package_has_the_records_of_its_selection() throws IOException {
    assertThat(ops.run("export --package " + folder + MAY, "").err())
        .hasLineCount(1)
        .contains("quality checks removed 1 value;");

    assertThat(rows("stations.csv"))
        .containsExactly(
            "uni,ROOF,Roof,41,-112,1400,,0-840-0-ROOF,2024-05-01T12:00:00Z,2024-06-01T12:00:00Z");
    assertThat(rows("station_history.csv"))
        .contains(
            "uni,ROOF,field,latitude,40,,2024-05-15T07:00:00Z",
            "uni,ROOF,field,latitude,41,2024-05-15T07:00:00Z,");
    ops.refused("put --dry-run " + folder.resolve("station_history.csv"), "");
    assertThat(rows("flags.csv"))
        .containsExactly(
            "uni,ROOF,wind_speed,2024-05-01T07:00:00Z,2024-05-02T07:00:00Z,bad,frozen");
    assertThat(rows("adjustments.csv"))
        .containsExactly("uni,ROOF,air_temperature,2024-06-01T07:00:00Z,,offset,-1,Cel,drift");
    assertThat(rows("sources.csv")).containsExactly("lab,logger,CC-BY-4.0");
    Map<String, Object> cff = new Yaml().load(Files.readString(folder.resolve("CITATION.cff")));
    assertThat(cff)
        .containsEntry("title", "Campus weather")
        .containsEntry("authors", List.of(Map.of("name", "Universität Süd")))
        .containsEntry("license", "CC-BY-4.0");
    Map<String, String> hashes = hashes(folder);
    hashes.keySet().removeIf(name -> name.startsWith(".") || name.equals("SHA256SUMS"));
    assertThat(Files.readAllLines(folder.resolve("SHA256SUMS")))
        .isEqualTo(hashes.keySet().stream().map(name -> hashes.get(name) + "  " + name).toList());

    ops.ok("export --package " + folder + MAY + " --var air_temperature");
    assertThat(rows("flags.csv")).isEmpty();
    assertThat(rows("adjustments.csv")).hasSize(1);
  }

  @Test
  void a_visitor_gets_flags_without_private_reasons_and_authors() throws IOException {
    var visitor = new Client(node.port(), "");

    assertThat(visitor.ok("flag --list --network uni"))
        .contains("frozen", "OLD")
        .doesNotContain("earlier", "elsewhere", "ops");
    visitor.ok("export --package --network uni " + folder);
    assertThat(String.join("\n", rows("flags.csv")))
        .contains("frozen", "uni,OLD,wind_speed")
        .doesNotContain("earlier", "elsewhere", "ops");
  }

  @Test
  void the_same_commit_gives_the_same_bytes_after_later_commits() throws IOException {
    String row = "later,A,2024-05-01T12:00:00Z,";
    ops.ok("put - --source first", HEADING + row + "1,2\nlater,A,2024-06-01T12:00:00Z,3,4");
    ops.ok("flag -s later/A -v wind_speed --from 2024 --as suspect --reason bearing");
    Path first = folder.resolve("first");
    Path second = folder.resolve("second");
    String export = "export --package --network later ";
    ops.ok(export + first);
    long commit =
        new JsonObject(Files.readString(first.resolve("datapackage.json")))
            .getJsonObject("mesohub")
            .getLong("commit");

    ops.ok(
        "put - --source second --licence ODbL-1.0",
        "network,station,time,air_temperature[Cel],latitude,longitude,radon\n"
            + row
            + "9,50,8,0.1234567890123456\nlater,B,2024-07-01T12:00:00Z,9,50,8,1");
    ops.ok("station set later/A --name Changed");
    ops.ok("flag -s later/A -v air_temperature --from 2024 --as bad --reason later");
    ops.ok("adjust -s later/A -v wind_speed --from 2024 --gain 2 --reason later");
    ops.ok("station rename later/A C");
    ops.ok("compact");
    ops.ok(export + second);
    assertThat(hashes(second)).isNotEqualTo(hashes(first));

    ops.ok(export + second + " --as-of " + commit);
    assertThat(hashes(second)).isEqualTo(hashes(first));
    assertThat(ops.ok(export + second + " --as-of " + commit)).contains("0 written, 2 unchanged");
    assertThat(hashes(second)).isEqualTo(hashes(first));
  }

  @Test
  void a_package_has_nothing_private_and_stays_reproducible_while_feeds_run() throws IOException {
    String table =
        "time,air_temperature[Cel],wind_speed[m/s],indoor_humidity[%],hush_radon,hush_door\n2024-05-01T12:00Z,1,2,3,4,5\n";
    String put = "put - --network mill --station M --column hush_door=private";
    ops.ok(put, table);
    ops.ok("station set mill/M --attribute hush_phone=hush --attribute mast=steel");
    ops.ok("access show mill attribute:mast");
    ops.ok("station note mill/M hush --on 2024-05-01");
    ops.ok("station note mill/M mown --on 2024-05-01 --public");
    ops.ok("flag -s mill/M -v all --from 2024 --as bad --reason hush");
    ops.ok("adjust -s mill/M -v hush_radon --from 2024 --gain 2 --reason hush --public");
    ops.ok("adjust -s mill/M -v wind_speed --from 2024 --gain 2 --reason cups --public");
    String export = "export " + folder + " --network mill --qc mark";
    ops.ok(export);
    assertThat(everything()).contains("hush_radon", "hush_door", "indoor_humidity");

    assertThat(ops.run(export + " --package", "").err())
        .contains(
            "3 variables (hush_radon, indoor_humidity, private_hush_door); 1 attribute (hush_phone); 1 note; 1 reason",
            "mesohub access show");
    assertThat(everything())
        .contains("steel", "mown", "cups")
        .doesNotContain("hush", "indoor", "(private)", ",ops");
    assertThat(rows("flags.csv")).containsExactly("mill,M,all,2024-01-01T00:00:00Z,,bad,");

    Map<String, String> cited = hashes(folder);
    String again =
        export
            + " --package --as-of "
            + new JsonObject(Files.readString(folder.resolve("datapackage.json")))
                .getJsonObject("mesohub")
                .getLong("commit");
    ops.ok(put, table.replace("T12", "T11"));
    ops.ok("sensors set mill/M hush_radon=private --apply");
    ops.ok(again);
    assertThat(hashes(folder)).isEqualTo(cited);

    ops.ok("sensors set mill/M wind_speed=private --apply");
    assertThat(ops.refused(again, "")).contains("mill/M that have since been marked");
    String earlier =
        "{\"selection\": {\"networks\": [\"mill\"]}, \"outside\": true, \"asOfCommit\": %s}"
            .formatted(again.substring(again.lastIndexOf(' ') + 1));
    for (String outsider : List.of("", "uni-token")) {
      assertThat(
              new Client(node.port(), outsider)
                  .post("/mesohub.v1.ObservationService/Query", earlier)
                  .text())
          .contains("is withheld");
    }
    ops.ok(export + " --package");
    assertThat(everything()).contains("air_temperature").doesNotContain("wind_speed");
  }

  /** The bytes of all files. */
  private String everything() throws IOException {
    var all = new StringBuilder();
    for (String name : hashes(folder).keySet()) {
      all.append(Files.readString(folder.resolve(name), StandardCharsets.ISO_8859_1));
    }
    return all.toString();
  }

  @Test
  void a_package_invents_nothing_and_replaces_only_its_own_files() throws IOException {
    String export = "export " + folder + " --network plain,uni";
    ops.ok(export);
    Map<String, String> plain = hashes(folder);
    Path own = Files.writeString(folder.resolve("stations.csv"), "mine");
    assertThat(ops.refused(export + " --package", "")).contains("stations.csv is not part");
    assertThat(own).hasContent("mine");
    Files.delete(own);

    assertThat(ops.run(export + " --package", "").err())
        .contains("network plain has no title, institution, licence", "networks.descriptions");
    assertThat(folder.resolve("CITATION.cff")).doesNotExist();
    assertThat(new JsonObject(Files.readString(folder.resolve("datapackage.json"))).fieldNames())
        .doesNotContain("title", "licenses");
    assertThat(rows("networks.csv"))
        .contains("plain,,,,,,")
        .anyMatch(row -> row.contains(",CC-BY-4.0; CC0-1.0,"));

    // Two months have values that are flagged bad, which only the package leaves out.
    assertThat(changedMonths(plain)).hasSize(2);
    assertThat(ops.ok(export)).contains("2 written, 1 unchanged");
    assertThat(hashes(folder).keySet()).isEqualTo(plain.keySet());
    assertThat(changedMonths(plain)).isEmpty();
  }

  private List<String> changedMonths(Map<String, String> before) throws IOException {
    Map<String, String> now = hashes(folder);
    return before.keySet().stream()
        .filter(name -> name.endsWith(".parquet") && !before.get(name).equals(now.get(name)))
        .toList();
  }

  @Test
  void wis2box_takes_identifiers_and_positions_from_the_records() {
    Client.Result got = ops.run("get -f wis2box" + MAY, "");
    assertThat(got.out().lines().skip(1).map(line -> line.replaceAll(",+", ",")))
        .containsExactly(
            "0,840,0,ROOF,2024,5,1,12,0,40,-111,283.65,",
            "0,840,0,ROOF,2024,6,1,12,0,41,-112,1400,283.15,3,");
    assertThat(got.err()).contains("some values are adjusted").doesNotContain("cannot hold");
    assertThat(ops.ok("latest -f wis2box -s ROOF")).hasLineCount(2);
    assertThat(ops.refused("get -f wis2box -s SHED", ""))
        .contains("station set plain/SHED --wigos");
    for (String option : List.of("--units metric", "--history", "--zone Europe/Madrid")) {
      assertThat(ops.refused("get -f wis2box " + option, "")).contains(option.split(" ", -1)[0]);
    }
  }

  @Test
  void shef_withdraws_flagged_values_and_marks_estimates() {
    ops.ok(
        "put -",
        HEADING + "nws,AMSI4,2024-05-01T12:00:00Z,10,2\nnws,AMSI4,2024-05-01T13:00:00Z,11,3");
    ops.ok(
        "flag -s AMSI4 -v air_temperature,wind_speed --from 2024-05 --to 2024-06 --as bad --reason fallen");
    ops.ok("estimate -s nws/AMSI4 -v temp --at 2024-05-01T13:00Z --value 20Cel --reason nearby");

    assertThat(ops.ok("get -f shef -s AMSI4").lines())
        .containsExactly(
            ".AR AMSI4 20240501 Z DH1200/TAIRZ M/USIRZ M",
            ".AR AMSI4 20240501 Z DH1300/TAIRZ 68.0E/USIRZ M");
    for (String option : List.of("--units metric", "--history", "--zone Europe/Madrid")) {
      assertThat(ops.refused("get -f shef " + option, "")).contains(option.split(" ", -1)[0]);
    }
  }
}
