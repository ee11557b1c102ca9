package org.mesohub.format.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.mesohub.format.StationRecord;

/** Invented rows in the shapes of producers' files. */
class ShippedProfilesTest {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount";
  private static final String DAILY_RAIN = RAIN + "[mm]/86400s";
  private static final String HOURLY_RAIN = RAIN + "[mm]/3600s";
  private static final String MAXIMUM = "air_temperature_maximum[Cel]/86400s";
  private static final String TEMPERATURE = "air_temperature[Cel]";

  private static final String CDO =
      """
      "STATION","NAME","DATE","PRCP","PRCP_ATTRIBUTES","TMAX","PGTM"
      "USW00000001","HILL, NY US","2020-02-01","0.00","T,,W,2400","45"," 1840"
      """;

  private static final String INMET =
      """
      REGIAO:;SE
      CODIGO (WMO):;A001
      LATITUDE:;-22,75
      LONGITUDE:;-43,5
      ALTITUDE:;35
      Data;Hora UTC;PRECIPITAÇÃO TOTAL, HORÁRIO (mm);TEMPERATURA DO AR - BULBO SECO, HORARIA (°C);
      2021/01/01;0100 UTC;,4;-9999;
      """;

  private static final String EPW =
      """
      LOCATION,Hill,-,IND,own,421820,28.5,77.2,5.5,216
      DESIGN CONDITIONS,0
      DATA PERIODS,1,1,Data,Sunday, 1/ 1,12/31
      2001,1,1,24,60,?9,5.1,99.9,80,101000,0,0,300,0,0,0,0,0,0,0,180,3.0,5,5,10.0,77777,9,9,0,0,0,88,0,0,0
      """;

  private final Put put = new Put();

  @Test
  void dlyBecomesOneRowForEachDayThatHasValues() {
    String absent = "-9999   ".repeat(29);
    var rows =
        put.read(
            ("USC00000001202002TMAX  -56  7  455 X7" + absent + "\n")
                + ("USC00000001202002PRCP    0T 7  125  7" + absent + "\n")
                + ("USC00000001202002PGTM 1840  7-9999   " + absent + "\n"));

    assertThat(rows)
        .containsExactly(
            Map.of(
                "key", "USC00000001 2020-02-01T23:59:00Z", MAXIMUM, "-5.6", DAILY_RAIN, "0.0001"),
            Map.of(
                "key",
                "USC00000001 2020-02-02T23:59:00Z",
                MAXIMUM,
                "45.5",
                "air_temperature_maximum_qc[]/86400s!text",
                "failed:X",
                DAILY_RAIN,
                "12.5"));
    assertThat(put.sink.rejects).isEmpty();
    assertThat(put.sink.notes).contains("not stored: PGTM");
  }

  @Test
  void ghcndByStationEndsItsDayInStandardTime() {
    assertThat(
            put.zone("America/New_York")
                .read("USC00000001,20200701,TMAX,301,,,7,0700\nUSC00000001,20200701,PRCP,3,,,7,\n"))
        .containsExactly(
            Map.of("key", "USC00000001 2020-07-02T04:59:00Z", MAXIMUM, "30.1", DAILY_RAIN, "0.3"));
  }

  @Test
  void ghcndAccessIsInTenths() {
    var rows =
        put.read(
            """
            "STATION","DATE","LATITUDE","LONGITUDE","ELEVATION","NAME","PRCP","PRCP_ATTRIBUTES","TMAX","TMAX_ATTRIBUTES"
            "USC00000001","2020-02-01","40.5","-73.5","3.4","ST. HILL, NY US","    0","T,,7,","  -56",",I,7"
            """);

    assertThat(rows.get(0))
        .containsEntry(DAILY_RAIN, "0.0001")
        .containsEntry(MAXIMUM, "-5.6")
        .containsEntry("air_temperature_maximum_qc[]/86400s!text", "failed:I")
        .containsEntry("latitude[deg]", "40.5");
  }

  @Test
  void climateDataOnlineAsksForItsUnits() {
    assertThatThrownBy(() -> put.read(CDO)).hasMessageContaining("--format ghcnd-cdo-standard");

    var standard = new Put().format("ghcnd-cdo-standard");
    assertThat(standard.read(CDO).get(0))
        .containsEntry(RAIN + "[[in_i]]/86400s", "0.0001")
        .containsEntry("air_temperature_maximum[[degF]]/86400s", "45");
    assertThat(standard.format).isEqualTo("ghcnd-cdo-standard");
    assertThat(standard.sink.notes).contains("not stored: NAME, PGTM");
  }

  @Test
  void gsodHasIsdIdsAndCodesByColumn() {
    var fixed =
        put.read(
            """
            STN--- WBAN   YEARMODA    TEMP       DEWP      SLP        STP       VISIB      WDSP     MXSPD   GUST    MAX     MIN   PRCP   SNDP   FRSHTT
            012340 99999  19600101   -34.0  4    32.5  4   999.9  4  9999.9  0   15.5  4   28.7  4   33.0  999.9   100.4*  -42.0* 10.25I 999.9  010000
            """);
    var csv =
        new Put()
            .read(
                """
                STATION,DATE,TEMP,TEMP_ATTRIBUTES,STP,MXSPD,PRCP,PRCP_ATTRIBUTES,FRSHTT
                1234099999,1960-01-01,"  34.8",20,012.3,999.9,99.99," ",010000
                """);

    assertThat(fixed.get(0))
        .containsEntry("key", "01234099999 1960-01-01T23:59:00Z")
        .containsEntry("air_pressure_at_mean_sea_level[hPa]/86400s", "999.9")
        .containsEntry("surface_air_pressure[hPa]/86400s", "missing")
        .containsEntry("air_temperature_maximum[[degF]]/86400s", "100.4")
        .containsEntry("air_temperature_minimum[[degF]]/86400s", "-42.0")
        .containsEntry(RAIN + "[[in_i]]/86400s", "10.25")
        .containsEntry(RAIN + "_qc[]/86400s!text", "failed:I");
    assertThat(csv.get(0))
        .containsEntry("key", "01234099999 1960-01-01T23:59:00Z")
        .containsEntry("air_temperature[[degF]]/86400s", "34.8")
        .containsEntry(RAIN + "[[in_i]]/86400s", "missing");
  }

  @Test
  void dwdZipSkipsItsMetadata() throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("Metadaten_Parameter_ff_stunde_00001.txt"));
      zip.write("Stations_ID;Von_Datum\n1;19900101\n".getBytes(StandardCharsets.UTF_8));
      zip.putNextEntry(new ZipEntry("produkt_ff_stunde_00001.txt"));
      zip.write(
          "STATIONS_ID;MESS_DATUM;QN_3;   F;   D;eor\n 1;2018091501; 10; 1.8; 990;eor\n"
              .getBytes(StandardCharsets.UTF_8));
    }

    assertThat(put.station("00001").read(bytes.toByteArray()).get(0))
        .containsEntry("key", "1 2018-09-15T01:00:00Z")
        .containsEntry("wind_speed[m/s]/3600s", "1.8")
        .containsEntry("wind_from_direction[deg]/3600s", "missing");
    assertThat(put.sink.warnings).singleElement().asString().contains("Metadaten_Parameter");
  }

  @Test
  void dwdTenMinuteValuesAreInCentralEuropeanTimeBefore2000() {
    assertThat(
            put.read(
                "STATIONS_ID;MESS_DATUM;QN;TT_10;eor\n3;199912311200;1;2.0;eor\n3;200001011200;1;3.0;eor\n"))
        .extracting(row -> row.get("key"))
        .containsExactly("3 1999-12-31T11:00:00Z", "3 2000-01-01T12:00:00Z");
  }

  @Test
  void knmiHasTenthsTracesAndHour24() {
    assertThat(
            put.read(
                "# STN,YYYYMMDD,   HH,    T,   SQ,   RH\n  260,20000101,   24,   -1,   -1,   -1\n"))
        .containsExactly(
            Map.of(
                "key",
                "260 2000-01-02T00:00:00Z",
                TEMPERATURE,
                "-0.1",
                "duration_of_sunshine[s]/3600s",
                "0",
                HOURLY_RAIN,
                "0.0001"));
  }

  @Test
  void aTableConvertedFromKnmisIsNotScaledAgain() {
    byte[] converted = "STN,YYYYMMDD,TG\n260,20000101,6.1\n".getBytes(StandardCharsets.UTF_8);

    assertThat(Profiles.SHIPPED.find(converted)).isNull();
  }

  @Test
  void canadasStationsAreItsClimateIds() {
    String file =
        """
        "Longitude (x)","Latitude (y)","Station Name","Climate ID","Date/Time (LST)","Time (LST)","Temp (°C)","Wind Dir (10s deg)"
        "-75.0","45.0","HILL","1000001","2000-07-13 12:00","12:00","25.1","27"
        "-99.0","52.0","HILL","1000002","2020-07-13 13:00","13:00","15.6","28"
        """;

    var rows = put.zone("America/Toronto").read(file);

    assertThat(rows)
        .extracting(row -> row.get("key"))
        .containsExactly("1000001 2000-07-13T17:00:00Z", "1000002 2020-07-13T18:00:00Z");
    assertThat(rows.get(0)).containsEntry("wind_from_direction[deg]", "270");
    assertThatThrownBy(() -> new Put().read(file)).hasMessageContaining("--zone");
    assertThatThrownBy(() -> new Put().zone("-05:00").station("A").read(file))
        .hasMessageContaining("several stations");
  }

  @Test
  void canadasOlderDailyFilesHaveTitlesAndFlags() {
    var rows =
        put.read(
            """
            "Station Name","HILL"
            "Latitude","44.88"
            "Climate Identifier","702S001"

            "Date/Time","Year","Month","Day","Max Temp (°C)","Max Temp Flag","Total Precip (mm)","Total Precip Flag","Spd of Max Gust (km/h)"
            "2015-01-01","2015","01","01","","M","0.0","T","<31"
            """);

    assertThat(rows.get(0))
        .containsEntry("key", "702S001 2015-01-01T23:59:00Z")
        .containsEntry("latitude[deg]", "44.88")
        .containsEntry(DAILY_RAIN, "0.0001")
        .doesNotContainKey(MAXIMUM);
  }

  @Test
  void concatenatedFilesKeepTheStationsOfTheirTitles() {
    var rows = put.read(INMET + INMET.replace("A001", "A002") + INMET.replace("A001", "A003"));

    assertThat(rows)
        .extracting(row -> row.get("key").substring(0, 4))
        .containsExactly("A001", "A002", "A003");
    assertThat(rows.get(0))
        .containsEntry(HOURLY_RAIN, "0.4")
        .containsEntry(TEMPERATURE, "missing")
        .containsEntry("longitude[deg]", "-43.5");
    assertThat(new Put().read(EPW + EPW.replace("421820", "421821")))
        .extracting(row -> row.get("key").substring(0, 6))
        .containsExactly("421820", "421821");
  }

  @Test
  void epwTakesItsZoneFromTheTitleAndAcceptsOneThatAgrees() {
    assertThat(put.zone("Asia/Kolkata").station("X").read(EPW).get(0))
        .containsEntry("key", "X 2001-01-01T18:30:00Z")
        .containsEntry(TEMPERATURE, "5.1")
        .containsEntry("dew_point_temperature[Cel]", "missing")
        .containsEntry("cloud_area_fraction[%]", "50");
    assertThatThrownBy(() -> new Put().zone("UTC").read(EPW)).hasMessageContaining("+05:30");
  }

  @Test
  void fluxnetIsGapFilledCelsiusAtTheEndOfItsInterval() {
    assertThat(
            put.zone("-06:00")
                .read(
                    "# Site: US-Aaa\nTIMESTAMP_START,TIMESTAMP_END,TA_F,LE\n202007132330,202007140000,24.5,-9999\n"))
        .containsExactly(
            Map.of(
                "key",
                "US-Aaa 2020-07-14T06:00:00Z",
                TEMPERATURE + "/1800s",
                "24.5",
                "LE[]/1800s",
                "missing"));
  }

  @Test
  void smhisParameterDecidesTheVariable() {
    var rows =
        put.read(
            """
            Stationsnamn;Stationsnummer;Stationsnät
            Kulle;12345;SMHIs stationsnät

            Parameternamn;Beskrivning;Enhet
            Nederbördsmängd;summa 1 dygn, 1 gång/dygn, kl 06;millimeter

            Från Datum Tid (UTC);Till Datum Tid (UTC);Representativt dygn;Nederbördsmängd;Kvalitet;;Tidsutsnitt:
            2020-09-06 06:00:01;2020-09-07 06:00:00;2020-09-06;12.5;G
            ;;;;;;Kvalitetskoderna:
            """);

    assertThat(rows).hasSize(1);
    assertThat(rows.get(0))
        .containsEntry("key", "12345 2020-09-06T23:59:00Z")
        .containsEntry(DAILY_RAIN, "12.5");
  }

  @Test
  void midasRowsStateTheirIntervals() {
    var rows =
        put.read(
            "Conventions,G,BADC-CSV,1\n"
                + "long_name,c,Something,1\n".repeat(300)
                + """
                data
                ob_end_time,ob_hour_count,version_num,src_id,prcp_amt
                1991-01-01 09:00:00,1,0,838,9.9
                1991-01-01 09:00:00,1,1,838,0.2
                1991-01-01 21:00:00,12,1,838,3.0
                end data
                """);

    assertThat(rows)
        .containsExactly(
            Map.of("key", "838 1991-01-01T09:00:00Z", HOURLY_RAIN, "0.2"),
            Map.of("key", "838 1991-01-01T21:00:00Z", RAIN + "[mm]/43200s", "3.0"));
    assertThat(put.sink.rejects).isEmpty();
  }

  @Test
  void hoboNamesItsLoggerAndNumbersItsSensors() {
    assertThat(
            put.read(
                """
                "#","Date Time, GMT-04:00","Temp, °C (LGR S/N: 77, SEN S/N: 1)","Temp, °C (LGR S/N: 77, SEN S/N: 2)"
                1,06/21/2016 01:00:00 PM,26.2,20.1
                """))
        .containsExactly(
            Map.of(
                "key", "77 2016-06-21T17:00:00Z", TEMPERATURE, "26.2", TEMPERATURE + "#1", "20.1"));
  }

  @Test
  void weatherlinksTextAsksForUnitsAndJoinsTwoHeadings() {
    String file =
        """
        \t\tTemp\tHi\tLow\tOut\tHi\t
        Date\tTime\tOut\tTemp\tTemp\tHum\tSpeed\tRain
        28/11/2010\t13:30\t13.6\t13.8\t12.9\t34\t4.8\t0.20
        28/11/2010\t13:40\t---\t13.6\t12.9\t34\t4.8\t0.00
        """;

    assertThatThrownBy(() -> put.read(file)).hasMessageContaining("--format weatherlink-kmh");
    assertThat(new Put().format("weatherlink-kmh").zone("UTC").station("A").read(file).get(0))
        .containsEntry(TEMPERATURE, "13.6")
        .containsEntry("air_temperature_maximum[Cel]/600s", "13.8")
        .containsEntry("wind_speed_of_gust[km/h]", "4.8")
        .containsEntry(RAIN + "[mm]/600s", "0.20");
  }

  @Test
  void weatherlinksCsvLeavesIndoorValuesUnderTheirNames() {
    var rows =
        put.zone("UTC")
            .station("A")
            .read(
                """
                "Hill"
                "Date & Time","Inside Temp - °C","Temp - °C","Wind Direction"
                "11/28/22 1:30 PM","21.0","3.5","SW"
                """);

    assertThat(rows.get(0))
        .containsEntry("key", "A 2022-11-28T13:30:00Z")
        .containsEntry(TEMPERATURE, "3.5")
        .containsEntry("wind_from_direction[deg]", "225");
  }

  @Test
  void wundergroundsHighestWindIsNoGust() {
    assertThat(
            put.station("A")
                .read(
                    "PST,Max TemperatureF,Mean TemperatureF,Min TemperatureF, Max Wind SpeedMPH, Max Gust SpeedMPH\n2014-1-1,65,45,25,15,31\n")
                .get(0))
        .containsEntry("wind_speed_maximum[[mi_i]/h]/86400s", "15")
        .containsEntry("wind_speed_of_gust[[mi_i]/h]/86400s", "31");
  }

  @Test
  void zentrasHumidityIsAFraction() {
    assertThat(
            put.zone("UTC")
                .read(
                    """
                    z6-00001,Port 1,Port 1
                    # Records: 1,ATMOS 41,ATMOS 41
                    Timestamps, °C Air Temperature, RH Relative Humidity
                    05/13/2023 12:00:00 PM,15.1,0.7
                    """))
        .containsExactly(
            Map.of(
                "key",
                "z6-00001 2023-05-13T12:00:00Z",
                TEMPERATURE,
                "15.1",
                "relative_humidity[%]",
                "70.0"));
  }

  @Test
  void stationListsHaveTheIdsOfTheirObservations() {
    for (String list :
        List.of(
            "USC00000001  40.5000 -111.2500 -999.9 UT HILL TOP                       GSN     41196\n",
            "WBAN\tCOUNTRY\tSTATE\tLOCATION\tVECTOR\tNAME\tLATITUDE\tLONGITUDE\tELEVATION\tSTATUS\n"
                + "00002\tUS\tOR\tB\t8 SW\tFarm\t43.2\t-124.3\t100\tCommissioned\n"
                + "UN\tUS\tOR\tC\t1 N\tFarm\t43.0\t-124.0\tUN\tPlanned\n",
            "Stations_id von_datum bis_datum Stationshoehe geoBreite geoLaenge Stationsname Bundesland\n"
                + "00003 18910101 20110331            202     50.7827    6.0941 %-41sLand\n"
                    .formatted("Groß Berg"))) {
      put.read(list);
    }

    assertThat(put.sink.stations)
        .extracting(ShippedProfilesTest::shown)
        .containsExactly(
            "USC00000001 HILL TOP UT -111.2500 null",
            "00002 Farm OR -124.3 30.48",
            "3 Groß Berg Land 6.0941 202");
  }

  @Test
  void hoboWarnsOfATemperatureThatMayNotBeTheAirs() {
    String temperature = "\"Temp, °C (LGR S/N: 77, SEN S/N: 1%s)\"";
    String humidity = ",\"RH, % (LGR S/N: 77, SEN S/N: 1)\"";
    String bare = temperature.formatted("");

    assertThat(hoboWarnings(bare, "5.0")).singleElement().asString().contains("soil or water");
    assertThat(hoboWarnings(temperature.formatted(", LBL: Fairbanks"), "5.0")).hasSize(1);
    assertThat(hoboWarnings(bare + humidity + "," + bare, "5.0,60,4.0")).hasSize(1);
    assertThat(hoboWarnings(bare + humidity, "5.0,60")).isEmpty();
    assertThat(hoboWarnings(temperature.formatted(", LBL: AirTemp"), "5.0")).isEmpty();
  }

  private static List<String> hoboWarnings(String headings, String cells) {
    var one = new Put();
    one.read(
        "\"#\",\"Date Time, GMT-04:00\",%s\n1,06/21/2016 01:00:00 PM,%s\n"
            .formatted(headings, cells));
    return List.copyOf(one.sink.warnings);
  }

  @Test
  void tmy3SurvivesASpreadsheet() {
    var rows =
        put.read(
            """
            700001,HILL,TX,-6,32.4,-99.8,545
            Date (MM/DD/YYYY),Time (HH:MM),ETR (W/m^2),Dry-bulb (C),,,
            1/1/1997,23:00,0,13.0,286.15,,
            1/1/1997,24:00:00,0,12.0,285.15,,
            """);

    assertThat(rows).hasSize(2);
    assertThat(rows.get(1))
        .containsEntry("key", "700001 1997-01-02T06:00:00Z")
        .containsEntry(TEMPERATURE, "12.0");
    assertThat(put.sink.rejectedCells).isEmpty();
    assertThat(put.sink.warnings).singleElement().asString().contains("after column 4");
  }

  @Test
  void olderClimateDataOnlineIsInTenthsAndHasGhcnIds() {
    String file =
        "STATION,STATION_NAME,DATE,PRCP,SNWD,TMAX\nGHCND:USW00000001,HILL,20120101,109,-9999,131\n";

    assertThatThrownBy(() -> put.read(file)).hasMessageContaining("128, --format ghcnd-access");
    assertThat(new Put().format("ghcnd-access").read(file).get(0))
        .containsEntry("key", "USW00000001 2012-01-01T23:59:00Z")
        .containsEntry(DAILY_RAIN, "10.9")
        .containsEntry(MAXIMUM, "13.1");
  }

  @Test
  void weatherlinksAlignedHeadingsFollowTheirColumns() {
    String file =
        """
                          Temp     Hi    Low   Out           Hi                Rain Hi Solar    Soil
          Date    Time     Out   Temp   Temp   Hum    Dew Speed   Bar    Rain  Rate     Rad.  Temp 1
        --------------------------------------------------------------------------------------------
        28/05/21 12:30a    8.2    8.4    8.0    90    6.7   4.8  1017.9  0.20   1.5        0     9.0
        28/05/21  1:00a    8.1    8.2    8.1    90    6.6   ---  1017.7  0.00   0.0        0     9.0
        """;

    assertThatThrownBy(() -> put.read(file)).hasMessageContaining("--format weatherlink-kmh");
    assertThat(new Put().format("weatherlink-kmh").zone("UTC").station("A").read(file).get(0))
        .containsEntry("key", "A 2021-05-28T00:30:00Z")
        .containsEntry(TEMPERATURE, "8.2")
        .containsEntry("dew_point_temperature[Cel]", "6.7")
        .containsEntry("wind_speed_of_gust[km/h]", "4.8")
        .containsEntry(RAIN + "[mm]/1800s", "0.20");
  }

  @Test
  void canadasFrenchFilesHaveDecimalCommasAndIndicators() {
    String daily =
        """
        "ID climatologique","Date/Heure","Jour","Temp max.(°C)","Précip. tot. (mm)","Précip. tot. Indicateur"
        "1000001","2020-01-01","01","-10,5","0,0","T"
        """;
    String hourly =
        """
        "ID climatologique","Date/Heure (HNL)","Heure (HNL)","Temp (°C)","Dir. du vent (10s deg)"
        "1000001","2020-07-01 12:00","12:00","20,5","27"
        """;

    assertThat(put.read(daily).get(0))
        .containsEntry("key", "1000001 2020-01-01T23:59:00Z")
        .containsEntry(MAXIMUM, "-10.5")
        .containsEntry(DAILY_RAIN, "0.0001");
    assertThat(new Put().zone("America/Toronto").read(hourly).get(0))
        .containsEntry("key", "1000001 2020-07-01T17:00:00Z")
        .containsEntry(TEMPERATURE, "20.5")
        .containsEntry("wind_from_direction[deg]", "270");
  }

  @Test
  void monthsEndOnTheirLastDayAndKeepMeansApartFromExtremesAndTotals() {
    String dwd =
        "STATIONS_ID;MESS_DATUM_BEGINN;MESS_DATUM_ENDE;MO_TX;MX_TX;MO_RR;MX_RS;eor\n"
            + "1;20200201;20200229;8.5;17.0;40.5;9.0;eor\n";
    String fluxnet = "# Site: US-Aaa\nTIMESTAMP,TA_F,P_F\n202002,8.5,2.5\n";
    String smhi =
        """
        Stationsnamn;Stationsnummer
        Kulle;12345
        Nederbördsmängd;summa, 1 gång per månad;millimeter
        Från Datum Tid (UTC);Till Datum Tid (UTC);Representativ månad;Nederbördsmängd;Kvalitet
        2020-02-01 06:00:01;2020-03-01 06:00:00;2020-02;40.5;G
        """;

    assertThat(put.read(dwd).get(0))
        .containsEntry("key", "1 2020-02-29T23:59:00Z")
        .containsEntry("air_temperature_maximum[Cel]/2592000s", "17.0")
        .containsEntry(RAIN + "[mm]/2592000s", "40.5");
    assertThat(new Put().read(fluxnet))
        .containsExactly(
            Map.of(
                "key",
                "US-Aaa 2020-02-29T23:59:00Z",
                TEMPERATURE + "/2592000s",
                "8.5",
                "P_F[]/2592000s",
                "2.5"));
    assertThat(new Put().read(smhi).get(0))
        .containsEntry("key", "12345 2020-02-29T23:59:00Z")
        .containsEntry(RAIN + "[mm]/2592000s", "40.5");
  }

  @Test
  void canadasMonthlyMaximumIsTheExtreme() {
    assertThat(
            put.read(
                    """
                    "Climate ID","Date/Time","Mean Max Temp (°C)","Extr Max Temp (°C)"
                    "1000001","2020-02","-1.5","9.0"
                    """)
                .get(0))
        .containsEntry("key", "1000001 2020-02-29T23:59:00Z")
        .containsEntry("air_temperature_maximum[Cel]/2592000s", "9.0");
  }

  @Test
  void dwdSolarHoursEndAtTheirOwnMinute() {
    assertThat(
            put.read(
                    "STATIONS_ID;MESS_DATUM;FG_LBERG;SD_LBERG;MESS_DATUM_WOZ;eor\n"
                        + "1;2020060112:18;250.0;30;2020060113:00;eor\n")
                .get(0))
        .containsEntry("key", "1 2020-06-01T12:18:00Z")
        .containsEntry("duration_of_sunshine[s]/3600s", "1800");
  }

  @Test
  void smhisPressureIsRecognizedByItsName() {
    assertThat(
            put.read(
                    """
                    Stationsnamn;Stationsnummer
                    Kulle;12345
                    Lufttryck reducerat havsytans nivå;vid havsytans nivå, momentanvärde, 1 gång/tim;hektopascal
                    Datum;Tid (UTC);Lufttryck reducerat havsytans nivå;Kvalitet
                    2020-02-01;06:00:00;1001.5;G
                    """)
                .get(0))
        .containsEntry("air_pressure_at_mean_sea_level[hPa]", "1001.5");
  }

  @Test
  void wundergroundsAirportHoursAreInUtc() {
    assertThat(
            put.station("A")
                .read(
                    """
                    TimePST,TemperatureF,Dew PointF,Humidity,Sea Level PressureIn,Wind SpeedMPH,Gust SpeedMPH,PrecipitationIn,DateUTC<br />
                    12:53 AM,40.0,38.0,90,30.01,Calm,-,N/A,2012-03-01 08:53:00<br />
                    """)
                .get(0))
        .containsEntry("key", "A 2012-03-01T08:53:00Z")
        .containsEntry("wind_speed[[mi_i]/h]", "0")
        .containsEntry("wind_speed_of_gust[[mi_i]/h]", "missing");
  }

  @Test
  void dailyFilesOfSeveralStationsAreNotMergedIntoOne() {
    String file =
        "PST,Max TemperatureF,Mean TemperatureF,Min TemperatureF,Zip\n"
            + "2014-1-1,65,45,25,1\n2014-1-2,60,40,20,1\n2014-1-1,50,41,30,2\n2014-1-2,52,42,31,2\n";

    assertThatThrownBy(() -> put.station("A").read(file))
        .hasMessageContaining("2 of the first 4 rows repeat a date");
  }

  @Test
  void zentrasProbesStateTheirDepths() {
    assertThat(
            put.zone("UTC")
                .read(
                    "z6-00001,Port 1\nRecords: 1,TEROS 54\nTimestamp,30 cm °C Soil Temperature\n2023-05-13 12:00:00,15.1\n")
                .get(0))
        .containsEntry("soil_temperature[Cel]@-0.3", "15.1");
  }

  @Test
  void midasStationsLoseTheirLeadingZeros() {
    put.read(
        """
        Conventions,G,BADC-CSV,1
        data
        src_id,station_name,station_latitude,station_longitude,station_elevation
        00838,HILL,51.4,-0.8,74
        end data
        """);

    assertThat(put.sink.stations)
        .extracting(one -> one.key().station() + " " + one.name() + " " + one.elevation())
        .containsExactly("838 HILL 74");
  }

  private static String shown(StationRecord one) {
    return "%s %s %s %s %s"
        .formatted(one.key().station(), one.name(), one.state(), one.longitude(), one.elevation());
  }
}
