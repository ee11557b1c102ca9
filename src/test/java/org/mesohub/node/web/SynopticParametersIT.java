package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

/** Each parameter of {@code /v2} has its effect or is refused. */
class SynopticParametersIT {
  private static final String SERIES = "timeseries?start=201803160000&end=201803180000&";

  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder.resolve("node"));
    put(
        "routine",
        """
        network,station,time,SLAT,SLON,SELV,TMPF,PMSL
        1,ASOS,2018-03-16T22:00:00Z,40.0,-111,100,32,1010
        1,ASOS,2018-03-16T23:53:00Z,40.0,-111,100,41,
        1,AWOS,2018-03-16T23:15:00Z,40.1,-111,900,50,
        1,AWOS,2018-03-16T23:35:00Z,40.1,-111,900,59,
        153,WBB,2018-03-16T23:50:00Z,40.2,-111,50,50,
        153,WBB,2018-03-16T23:55:00Z,40.2,-111,50,68,
        MesoWest,WBB,2005-06-21T08:00:00Z,40.3,-111,,77,
        """);
    put(
        "frequent",
        """
        network,station,time,SLAT,SLON,SELV,TMPF
        1,ASOS,2018-03-16T22:05:00Z,40.0,-111,100,86
        1,ASOS,2018-03-16T23:55:00Z,40.0,-111,100,86
        1,ASOS,2018-03-17T00:00:00Z,40.0,-111,100,95
        """);
    put(
        "other",
        """
        network,station,time,RELH,relative_humidity_qc[]!text,raw_report[]!text
        7,BAD,2018-03-16T10:00:00Z,40,V,=1+1
        7,BAD,2018-03-16T11:00:00Z,41,X,-RA
        7,GOOD,2018-03-16T11:00:00Z,42,V,KXYZ RMK AO2
        7,GOOD,2018-03-16T11:05:00Z,43,V,KXYZ RMK MADISHF
        """);
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static void put(String source, String rows) {
    assertThat(node.putFrom(source, rows.getBytes(UTF_8)).getStored())
        .isEqualTo(rows.lines().count() - 1);
  }

  private static SynopticResponse get(String path) {
    return SynopticResponse.get(node, path);
  }

  @Test
  void collidingIdsAreQualifiedAndAcceptedBack() {
    for (String service : List.of("latest", "metadata")) {
      assertThat(get(service + "?stid=wbb,asos").ids())
          .containsExactly("ASOS", "153/WBB", "MesoWest/WBB");
      assertThat(get(service + "?stid=mesowest/wbb").ids()).containsExactly("MesoWest/WBB");
    }
    assertThat(get(SERIES + "stid=wbb").ids()).containsExactly("WBB");
    assertThat(get("latest?stid=wbb,!153/WBB").observed("air_temp_value_1")).contains("25.0");
    assertThat(get("latest?radius=MesoWest/WBB,1").observed("air_temp_value_1")).contains("25.0");
  }

  @Test
  void csvIsRefusedOnlyWhenTwoStationsHaveRows() {
    assertThat(get(SERIES + "stid=wbb&output=csv").body())
        .contains("WBB,2018-03-16T23:55:00Z,20.0");
    SynopticResponse both =
        get("timeseries?start=200501010000&end=201901010000&stid=wbb&output=csv");
    assertThat(both.status()).isEqualTo(400);
    assertThat(both.body()).contains("stid=153/WBB or stid=MesoWest/WBB");
  }

  @Test
  void aResponsePutIntoAnotherNodeKeepsItsStations() {
    SynopticResponse original =
        get("latest?stid=wbb,good&vars=air_temp,relative_humidity&showemptyvars=1");
    try (var other = new NodeFixture(folder.resolve("other"))) {
      assertThat(other.put(original.body().getBytes(UTF_8)).getStored()).isEqualTo(3);
      assertThat(SynopticResponse.get(other, "latest").ids())
          .containsExactlyInAnyOrder("153/WBB", "MesoWest/WBB", "GOOD");
    }
  }

  @Test
  void unknownCoordinatesBesideObservationsAreText() {
    assertThat(get("latest?stid=good").station().getString("LATITUDE")).isEqualTo("NaN");
    assertThat(get("metadata?stid=good").station().getMap()).containsEntry("LATITUDE", null);
  }

  @Test
  void hfmetarsRemovesOnlyFiveMinuteAirportReports() {
    String official = SERIES + "hfmetars=0&vars=air_temp,relative_humidity&stid=";
    assertThat(get(official + "asos").observed("air_temp_set_1")).isEqualTo("[0.0,5.0]");
    assertThat(get(official + "awos").observed("air_temp_set_1")).isEqualTo("[10.0,15.0]");
    assertThat(get(official + "wbb").observed("air_temp_set_1")).isEqualTo("[10.0,20.0]");
    assertThat(get(official + "good").observed("relative_humidity_set_1")).isEqualTo("[42.0]");
    String midnight = "timeseries?stid=asos&start=201803170000&end=201803170000&hfmetars=";
    assertThat(get(midnight + "1").ids()).containsExactly("ASOS");
    assertThat(get(midnight + "0").ids()).isEmpty();
  }

  @Test
  void hfmetarsFallsBackToTheLastOfficialReport() {
    for (String query :
        List.of(
            "latest?",
            "latest?vars=air_temp&",
            "latest?vars=air_temp,sea_level_pressure&",
            "nearesttime?attime=201803170000&")) {
      assertThat(get(query + "stid=asos&hfmetars=0").observed("air_temp_value_1"))
          .as(query)
          .isEqualTo("{\"value\":5.0,\"date_time\":\"2018-03-16T23:53:00Z\"}");
    }
    assertThat(get("latest?hfmetars=0").ids()).hasSameElementsAs(get("latest").ids());
  }

  @Test
  void emptyVariablesAreNulls() {
    String query = "stid=awos&vars=air_temp,snow_depth";
    assertThat(get(SERIES + query).body()).doesNotContain("snow_depth_set_1");
    SynopticResponse shown = get(SERIES + query + "&showemptyvars=1");
    assertThat(shown.observed("snow_depth_set_1")).isEqualTo("[null,null]");
    assertThat(shown.body()).contains("\"snow_depth\":\"Millimeters\"");
    assertThat(get("latest?stid=asos&showemptyvars=1").observed("sea_level_pressure_value_1"))
        .isEqualTo("{\"value\":null,\"date_time\":null}");
    assertThat(
            get("timeseries?recent=5&showemptyvars=1&showemptystations=1&" + query)
                .observed("air_temp_set_1"))
        .isEqualTo("[]");
  }

  @Test
  void fieldsAndCompleteChooseTheAttributes() {
    assertThat(get("metadata?stid=asos&fields=stid&fields=Name").station().fieldNames())
        .containsExactly("STID", "NAME");
    assertThat(get("latest?stid=asos&fields=stid").station().fieldNames())
        .containsExactly("STID", "SENSOR_VARIABLES", "OBSERVATIONS", "QC_FLAGGED");
    assertThat(get("metadata?stid=asos&fields=stid&output=geojson").body())
        .contains("\"properties\":{\"stid\":\"ASOS\"}");
    assertThat(get("latest?network=mesowest&complete=1").station().getMap())
        .containsEntry("SHORTNAME", "MesoWest")
        .containsEntry("COUNTY", null);
  }

  @Test
  void sortOrdersStationsBeforeTheLimit() {
    for (String query :
        List.of(
            "metadata?",
            "latest?",
            "latest?vars=air_temp,relative_humidity&",
            SERIES,
            "timeseries?recent=5&showemptystations=1&")) {
      String sorted = query + "network=1,7,153&sort=-elevation,-stid";
      assertThat(get(sorted).ids()).as(query).containsExactly("AWOS", "ASOS", "WBB", "GOOD", "BAD");
      assertThat(get(sorted + "&limit=2").ids()).as(query).containsExactly("AWOS", "ASOS");
    }
  }

  @Test
  void failedValuesAreRemovedBeforeLimitAndLatest() {
    String first =
        "nearesttime?attime=201803161100&within=5&network=7&limit=1&vars=relative_humidity";
    assertThat(get(first + "&qc_checks=sl_range_check").ids()).containsExactly("BAD");
    for (String checks : List.of("", "&qc_checks=all", "&qc_checks=madis")) {
      assertThat(get(first + checks).ids()).containsExactly("GOOD");
      assertThat(get(first + ",metar&varsoperator=and" + checks).ids()).containsExactly("GOOD");
      assertThat(
              get("latest?stid=bad&vars=relative_humidity" + checks)
                  .observed("relative_humidity_value_1"))
          .contains("40.0");
    }
  }

  @Test
  void onlyTheSourcesOfReturnedRowsAreCredited() {
    node.compact();
    assertThat(get(SERIES + "stid=asos").sources()).containsExactly("frequent", "routine");
    assertThat(get(SERIES + "stid=asos&hfmetars=0").sources()).containsExactly("routine");
    assertThat(get(SERIES + "network=1,7&vars=relative_humidity").sources())
        .containsExactly("other");
    assertThat(get("nearesttime?stid=asos&attime=201803162353").sources())
        .containsExactly("routine");
    assertThat(get("latest?stid=asos&vars=air_temp,wind_speed").sources())
        .containsExactly("frequent");
  }

  @Test
  void networksHonourStatusAndTimeformat() {
    assertThat(get("../networks?status=inactive").code()).isEqualTo(2);
    assertThat(get("../networks?status=active&id=1&timeformat=%25Y").body())
        .contains("\"LAST_OBSERVATION\":\"2018\"");
  }

  @Test
  void csvGuardsFormulas() {
    String csv = SERIES + "stid=bad&output=csv&vars=metar";
    assertThat(get(csv).body()).contains(",'=1+1\n", ",-RA\n");
    assertThat(get(csv + "&formulaguard=off").body()).contains(",=1+1\n");
  }

  @Test
  void whatIsNotImplementedIsRefusedByName() {
    for (String bad :
        List.of(
            "precip=2",
            "all_reports=1",
            "sort=colour",
            "sort=distance",
            "fields=colour",
            "hfmetars=2",
            "complete=2",
            "showemptyvars=2",
            "minmax=1",
            "cwa=slc",
            "qc_flags=on&output=csv")) {
      SynopticResponse response = get(SERIES + "stid=asos&" + bad);
      assertThat(response.status()).as(bad).isEqualTo(400);
      assertThat(response.summary().getString("RESPONSE_MESSAGE"))
          .startsWith(bad.substring(0, bad.indexOf('=')));
    }
    assertThat(get("../variables?output=xml").status()).isEqualTo(400);
    assertThat(get("../qctypes?output=xml").status()).isEqualTo(400);
  }

  @Test
  void onlyMesoPyGetsErrorsWithStatus200() {
    String urllib = "Python-urllib/3.12";
    String bad = SERIES + "stid=asos&vars=air_tmp";
    SynopticResponse mesoPy = SynopticResponse.get(node, bad + "&token=x", urllib);
    assertThat(List.of(mesoPy.status(), mesoPy.code())).containsExactly(200, -1);
    assertThat(mesoPy.body()).contains("no variable 'air_tmp'");
    assertThat(get(bad + "&token=x").status()).isEqualTo(400);
    assertThat(SynopticResponse.get(node, bad, urllib).status()).isEqualTo(400);
    assertThat(SynopticResponse.get(node, bad + "&token=x&output=csv", urllib).status())
        .isEqualTo(400);
  }
}
