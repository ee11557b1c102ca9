package org.mesohub.format.table.layout.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.format.table.layout.providers.ArchiveRows.cells;
import static org.mesohub.format.table.layout.providers.ArchiveRows.column;
import static org.mesohub.format.table.layout.providers.ArchiveRows.named;
import static org.mesohub.format.table.layout.providers.ArchiveRows.rows;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.TextInput;

public class IsdTest {
  public static final String CSV =
      """
      "STATION","DATE","LATITUDE","LONGITUDE","ELEVATION","NAME","REPORT_TYPE","WND","CIG","VIS","TMP","DEW","SLP","AA1","AJ1","GA1","KA1","MA1","MD1","OC1"
      "72999900001","2022-03-05T11:53:00","41.5","-93.25","290.0","A FIELD, IA US","FM-15","270,5,N,0051,5","00610,5,M,N","009999,5,N,5","-0012,5","-0034,5","09999,5","01,0013,9,5","0008,9,5,999999,9,9","07,5,+00610,5,99,9","060,N,-0021,1","10003,5,09652,5","7,1,012,1,+999,9","0099,5"
      """;

  public static final String LITE =
      """
      2022 03 05 00   -12   -34  9999   270    51     7    -1 -9999
      2022 03 05 01    -1 -9999 -9999     0     0     0    13    -1
      2022 03 05 02 -9999 -9999 -9999     0 -9999 -9999 -9999 -9999
      """;

  public static final String HISTORY =
      """
      "USAF","WBAN","STATION NAME","CTRY","STATE","ICAO","LAT","LON","ELEV(M)","BEGIN","END"
      "729999","00001","A FIELD","US","IA","KAAA","+41.500","-093.250","+0290.0","19730101","20250101"
      "10990","2","A CAPE","NO","","","+70.500","+008.500","-0999.0","19730101","20250101"
      "009999","99999","NOWHERE","","","","+00.000","+000.000","+7018.0","20110309","20130730"
      """;

  private static final String MANDATORY =
      "0000729999000012022030511534+41500-093250FM-15+029099999V020"
          + "2701N00511006101MN0099991N1-00121-00342999999";

  /** Hourly reports that have one group each. */
  private static TextInput group(String name, String... cells) {
    var lines = new String[cells.length + 1];
    lines[0] = "STATION,DATE,REPORT_TYPE," + name;
    for (int i = 0; i < cells.length; i++) {
      lines[i + 1] = "72999900001,2022-03-05T%02d:00:00,FM-12,\"%s\"".formatted(i, cells[i]);
    }
    return TextInput.of(lines);
  }

  @Test
  void groupsAreScaledAndKeepTheirQualityCodes() {
    Map<String, String> row = cells(TextInput.of(CSV)).get(0);
    assertThat(row).containsEntry("air_temperature_qc", "passed:5");
    row.keySet().removeIf(label -> label.contains("_qc"));
    assertThat(row.entrySet().stream().map(Object::toString))
        .containsExactlyInAnyOrder(
            "key=72999900001 2022-03-05T11:53:00Z",
            "SLAT=41.5",
            "SLON=-93.25",
            "SELV=290.0",
            "DRCT=270",
            "wind_speed[m/s]=5.1",
            "cloud_ceiling[m]=610",
            "visibility_in_air[m]=9999",
            "air_temperature[Cel]=-1.2",
            "dew_point_temperature[Cel]=-3.4",
            "air_pressure_at_mean_sea_level[hPa]=999.9",
            "rain[mm]/3600s=1.3",
            "surface_snow_thickness[cm]=8",
            "sky_cover_text=BKN",
            "cloud_base_altitude[m]=610",
            "air_temperature_minimum[Cel]/21600s=-2.1",
            "altimeter_setting[hPa]=1000.3",
            "surface_air_pressure[hPa]=965.2",
            "air_pressure_change_character/10800s=7",
            "air_pressure_change[hPa]/10800s=-1.2",
            "wind_speed_of_gust[m/s]=9.9");
  }

  @Test
  void suspectAndErroneousCodesFail() {
    String[] cells =
        "012345679AC".chars().mapToObj(code -> "+0010," + (char) code).toArray(String[]::new);
    assertThat(column(group("TMP", cells), "air_temperature_qc"))
        .filteredOn(flag -> !flag.startsWith("passed:"))
        .containsExactly("failed:2", "failed:3", "failed:6", "failed:7");
  }

  @Test
  void codesAreNoValues() {
    assertThat(
            column(group("CIG", "22000,1,9,N", "99999,9,9,N", "00000,1,W,N"), "cloud_ceiling[m]"))
        .containsExactly("-", "-", "0");
    TextInput wind = group("WND", "999,9,9,9999,9", "999,9,C,9999,9", "999,9,V,0015,1");
    assertThat(column(wind, "wind_speed[m/s]")).containsExactly("-", "0.0", "1.5");
    assertThat(column(wind, "DRCT")).containsOnly("-");
    assertThat(
            rows(
                TextInput.of(
                    "STATION,DATE,LATITUDE,LONGITUDE,ELEVATION,TMP",
                    "72999900001,2022-03-05T00:00:00,0.0,0.0,0.0,\"+9999,9\"",
                    "72999900001,2022-03-05T01:00:00,0.0,99.999,-999.0,\"+9999,9\"")))
        .containsExactly(
            "72999900001 2022-03-05T00:00:00Z",
            "72999900001 2022-03-05T01:00:00Z SLAT=0.0 SLON=99.999");
  }

  @Test
  void precipitationGoesToTheColumnOfItsPeriod() {
    TextInput input =
        group("AA2", "06,0000,2,1", "24,0254,9,1", "06,9999,9,9", "06,0020,I,1", "99,0010,9,1");
    assertThat(column(input, "rain[mm]/21600s")).containsExactly("0.0001", "-", "-", "2.0", "-");
    assertThat(column(input, "rain[mm]/86400s")).containsExactly("-", "25.4", "-", "-", "-");
    assertThat(column(input, "rain_qc/21600s").get(3)).isEqualTo("failed:1+condition-I");
    assertThat(column(input, "rain[mm]").get(4)).isEqualTo("1.0");
    assertThat(input.read().warnings).singleElement().asString().contains("state no period");
  }

  @Test
  void laterReportsOfATimeOnlyFillGapsAndReplaceFailedValues() {
    TextInput input =
        TextInput.of(
            "STATION,DATE,REPORT_TYPE,TMP,DEW,SLP,GA1,GD1,GD2",
            "72999900001,2022-03-05T12:00:00,FM-12,\"+0051,1\",\"+0300,3\",\"99999,9\",\"02,1,+00800,1,99,9\",,",
            "72999900001,2022-03-05T12:00:00,FM-15,\"+0050,1\",\"+0020,1\",\"10100,1\",,\"1,99,1,+00750,1,9\",\"4,99,1,+02000,1,9\"",
            "72999900001,2022-03-05T12:00:00,FM-16,\"+9999,9\",\"+0030,1\",\"99999,9\",,,",
            "72999900002,2022-03-05T12:00:00,FM-15,\"+0070,1\",\"+9999,9\",\"99999,9\",,\"1,99,1,+00750,1,9\",\"4,99,1,+02000,1,9\"");
    assertThat(column(input, "air_temperature[Cel]")).containsExactly("5.1", "7.0");
    assertThat(column(input, "dew_point_temperature[Cel]")).containsExactly("2.0", "-");
    assertThat(column(input, "dew_point_temperature_qc")).containsExactly("passed:1", "-");
    assertThat(column(input, "air_pressure_at_mean_sea_level[hPa]")).containsExactly("1010.0", "-");
    assertThat(column(input, "sky_cover_text#1")).containsExactly("-", "OVC");
    TextInput mapped =
        input.mapping(
            "station = STATION", "time = DATE", "zone : UTC", "air_temperature[Cel] = TMP");
    assertThat(column(mapped, "air_temperature[Cel]")).containsExactly("5.1", "-", "-", "7.0");
  }

  @Test
  void summariesReplaceNoObservation() {
    String summary = ",SOD  ,\"+9999,9\",\"24,0100,9,5\",\"240,M,+0150,5\",\"0003,9,5,999999,9,9\"";
    String observed = ",FM-16,\"+0050,5\",\"24,0090,9,5\",,\"0005,9,5,999999,9,9\"";
    TextInput input =
        TextInput.of(
            "STATION,DATE,REPORT_TYPE,TMP,AA1,KA1,AJ1",
            "72999900001,2022-03-30T05:59:00" + observed,
            "72999900001,2022-03-30T05:59:00" + summary,
            "72999900001,2022-04-01T05:59:00" + summary,
            "72999900001,2022-04-01T05:59:00" + observed,
            "72999900001,2022-04-01T05:59:00,SOM  ,\"+9999,9\",\"24,0900,9,5\",,");
    assertThat(column(input, "air_temperature[Cel]")).containsExactly("5.0", "5.0");
    assertThat(column(input, "rain[mm]/86400s")).containsExactly("9.0", "9.0");
    assertThat(column(input, "air_temperature_maximum[Cel]/86400s"))
        .containsExactly("15.0", "15.0");
    assertThat(column(input, "surface_snow_thickness[cm]")).containsExactly("5", "5");
  }

  @Test
  void aDamagedGroupCostsOnlyItself() {
    Collected read = TextInput.of(CSV.replace("-0012,5", "-1,2")).read();
    assertThat(read.cellReasons())
        .containsExactly("TMP '-1,2' is not an ISD group of the form +9999,X");
    assertThat(read.rows().get(0)).contains("dew_point_temperature[Cel]=-3.4");
  }

  @Test
  void idsThatASpreadsheetChangedAreRestoredOrRefused() {
    assertThat(column(TextInput.of(CSV.replace("72999900001", "1099000002")), "key").get(0))
        .startsWith("01099000002 ");
    for (String formatted : List.of("72999900001.0", "72,999,900,001")) {
      assertThat(rows(TextInput.of(CSV.replace("72999900001", formatted))))
          .isEqualTo(rows(TextInput.of(CSV)));
    }
    assertThat(TextInput.of(CSV.replace("72999900001", "7.29999E+10")).refusal())
        .contains("rounded by a spreadsheet");
  }

  @Test
  void aMappingGetsTheDecodedValues() {
    TextInput mapped =
        TextInput.of(CSV)
            .mapping(
                "station = STATION",
                "time = DATE",
                "zone : UTC",
                "TMPF = TMP",
                "DRCT = WND",
                "lwe_thickness_of_precipitation_amount[mm] = AA1",
                "surface_air_pressure[mbar] = MA1");
    assertThat(cells(mapped).get(0))
        .containsEntry("air_temperature[Cel]", "-1.2")
        .containsEntry("air_temperature_qc", "passed:5")
        .containsEntry("DRCT", "270")
        .containsEntry("rain[mm]/3600s", "1.3")
        .containsEntry("surface_air_pressure[mbar]", "965.2")
        .hasSize(9);
    assertThat(mapped.read().warnings).singleElement().asString().contains("'TMP'", "unit Cel");
  }

  @Test
  void otherTablesWithTheseNamesAreNotDecoded() {
    TextInput own =
        TextInput.of("STATION;DATE;TMP;SLP", "A;2022-03-05T00:00:00Z;5,6;10132,5")
            .mapping("station = STATION", "time = DATE", "air_temperature[Cel] = TMP");
    assertThat(rows(own)).containsExactly("A 2022-03-05T00:00:00Z air_temperature[Cel]=5.6");
  }

  @Test
  void liteHasTracesAndTheIdOfTheFullDatabase() {
    assertThat(rows(named("2022/729999-00001-2022.gz", LITE)))
        .containsExactly(
            "72999900001 2022-03-05T00:00:00Z air_temperature[Cel]=-1.2 dew_point_temperature[Cel]=-3.4"
                + " air_pressure_at_mean_sea_level[hPa]=999.9 DRCT=270 wind_speed[m/s]=5.1"
                + " total_sky_cover_code=7 rain[mm]/3600s=0.0001",
            "72999900001 2022-03-05T01:00:00Z air_temperature[Cel]=-0.1 DRCT=0 wind_speed[m/s]=0.0"
                + " total_sky_cover_code=0 rain[mm]/3600s=1.3 rain[mm]/21600s=0.0001",
            "72999900001 2022-03-05T02:00:00Z");
  }

  @Test
  void liteTakesItsStationFromTheOptionOrElseFromAnyFileName() {
    assertThat(rows(named("729999-00001-2022", LITE).station("AAA")))
        .allMatch(r -> r.startsWith("AAA "));
    TextInput renamed = named("ames.txt.gz", LITE);
    assertThat(rows(renamed)).allMatch(row -> row.startsWith("ames "));
    assertThat(renamed.read().warnings).singleElement().asString().contains("'ames'", "--station");
    assertThat(TextInput.of(LITE).refusal()).contains("--station");
  }

  @Test
  void twelveIntegersAreLiteOnlyByTheirColumnsOrTheirFileName() {
    String commas = LITE.replaceAll(" +", ",");
    assertThat(named("log.csv", commas).refusal()).contains("--mapping");
    assertThat(rows(named("729999-00001-2022.csv", commas)))
        .isEqualTo(rows(named("729999-00001-2022", LITE)));
  }

  @Test
  void theFixedWidthFormGivesTheRowsOfTheCsv() {
    String csv =
        """
        STATION,DATE,LATITUDE,LONGITUDE,ELEVATION,REPORT_TYPE,WND,CIG,VIS,TMP,DEW,SLP,GA1,KA1,MA1,OC1,REM
        72999900001,2022-03-05T11:53:00,41.500,-93.250,290.0,FM-15,"270,1,N,0051,1","00610,1,M,N","009999,1,N,1","-0012,1","-0034,2","99999,9","07,5,+00610,5,99,9","060,N,-0021,1","10003,5,09652,5","0099,5",MET047KAAA 051153Z 27010KT 6SM M01/M03 A2954 RMK AO2
        """;
    String record =
        MANDATORY
            + "ADDAW1105CO119-06GA1075+006105999GE19MSL   +99999+99999IA2999+99999KA1060N-00211"
            + "MA1100035096525OC100995REMMET047KAAA 051153Z 27010KT 6SM M01/M03 A2954 RMK AO2 "
            + "EQDQ01  99993PRCP99\r\n";

    assertThat(cells(TextInput.of(record))).isEqualTo(cells(TextInput.of(csv)));
    assertThat(rows(TextInput.of(record))).isEqualTo(rows(TextInput.of(csv)));
    assertThat(TextInput.of(record).read().notes).contains("not stored: AW1, CO1, GE1, IA2");
  }

  @Test
  void aFixedWidthRecordMayLackItsPosition() {
    String record = MANDATORY.replace("+41500-093250FM-15+0290", "+99999+999999FM-15+9999");
    var read = TextInput.of(record).read();

    assertThat(read.cellReasons()).isEmpty();
    assertThat(read.rows())
        .singleElement()
        .asString()
        .doesNotContain("=99.999", "=999.999", "=9999.0");
  }

  @Test
  void aDamagedFixedWidthRecordIsReported() {
    var read =
        TextInput.of(
                MANDATORY + "ADDZZ1OC100995",
                MANDATORY.replace("1153", "1253") + "ADDOC1009",
                MANDATORY.substring(0, 100))
            .read();

    assertThat(read.rowCount()).isEqualTo(2);
    assertThat(read.cellReasons())
        .hasSize(2)
        .allMatch(why -> why.contains("unknown or incomplete"));
    assertThat(read.reasons()).singleElement().asString().contains("105 characters");
  }

  @Test
  void aListHasNeitherTotalsNorObservations() {
    assertThat(TextInput.of(HISTORY + "Total,499995,,,,,,,,,").read().reasons())
        .containsExactly("USAF and WBAN are not an id of six and five characters");
    TextInput joined =
        TextInput.of(
            "USAF,WBAN,LAT,LON,BEGIN,time,temp_c",
            "729999,00001,41.5,-93.25,19730101,2022-03-05T00:00Z,5");
    assertThat(column(joined.station("A"), "air_temperature[Cel]")).containsExactly("5");
  }

  @Test
  void stationListsHaveTheIdsOfTheObservations() {
    List<String> ghcn =
        List.of(
            "GHCN_ID,LATITUDE,LONGITUDE,ELEVATION,STATE,NAME,GSN,(US)HCN_(US)CRN,WMO_ID,ICAO,ISO_CODE",
            "USW00000001,41.5,-93.25,290.0,IA,A FIELD,,,72999,KAAA,US");
    assertThat(
            Stream.of(HISTORY, String.join("\n", ghcn))
                .flatMap(text -> TextInput.of(text).read().stations.stream())
                .map(s ->
                    "%s %s %s %s %s %s %s"
                        .formatted(
                            s.key().station(),
                            s.name(),
                            s.state(),
                            s.country(),
                            s.latitude(),
                            s.longitude(),
                            s.elevation())))
        .containsExactly(
            "72999900001 A FIELD IA US 41.500 -93.250 290.0",
            "01099000002 A CAPE  NO 70.500 8.500 null",
            "00999999999 NOWHERE   null null null",
            "USW00000001 A FIELD IA US 41.5 -93.25 290.0");
  }

  @Test
  void theSynopInTheRemarksDecidesCalmsAndDryPeriods() {
    var rows =
        cells(
            TextInput.of(
                "STATION,DATE,REPORT_TYPE,WND,REM",
                "01999099999,2016-03-01T00:00:00,FM-12,\"999,9,C,9999,9\",SYN02401999 36/// ///// 10050=",
                "01999099999,2016-03-01T06:00:00,FM-12,\"999,9,C,9999,9\",SYN02401999 46/// /0000 10050="));
    assertThat(rows.get(0))
        .doesNotContainKey("wind_speed[m/s]")
        .containsEntry("raw_report", "01999 36/// ///// 10050");
    assertThat(rows.get(1)).containsEntry("wind_speed[m/s]", "0.0").doesNotContainKey("raw_report");
  }

  @Test
  void aSummaryMayStateItsPeriodInHours() {
    TextInput input =
        TextInput.of(
            "STATION,DATE,REPORT_TYPE,KA1",
            "72999900001,2014-02-14T05:59:00,SOD  ,\"024,M,+0194,5\"");
    assertThat(column(input, "air_temperature_maximum[Cel]/86400s")).containsExactly("19.4");
  }
}
