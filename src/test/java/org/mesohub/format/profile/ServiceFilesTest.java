package org.mesohub.format.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Invented rows in the shapes of weather services' files, read by profiles or by headings. */
class ServiceFilesTest {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String TEMPERATURE = "air_temperature[Cel]";
  private static final String SUNSHINE = "duration_of_sunshine[s]";
  private static final String DAY = "/86400s";
  private static final String MONTH = "/2592000s";

  private static final String FRENCH_HOURS =
      "NUM_POSTE;NOM_USUEL;LAT;LON;ALTI;AAAAMMJJHH;RR1;QRR1;T;QT;N;QN;INS;QINS\n";

  private static final String METEOSTAT_DAYS =
      "date,tavg,tmin,tmax,prcp,snow,wdir,wspd,wpgt,pres,tsun\n";

  private static final String RP5 =
      """
      # Weather station Hill, Russia, WMO_ID=20001,selection from 01.07.2020 till 01.07.2020, all days
      # Encoding: UTF-8
      #
      "Local time in Hill";"T";"Po";"P";"Pa";"U";"DD";"Ff";"RRR";"tR"
      "01.07.2020 12:00";"4.5";"740.0";"750.5";"0.5";"80";"Wind blowing from the north-west";"2";"";"";
      """;

  private final Put put = new Put().station("S");

  @Test
  void metEireannHoursAreUtcAndSkipTheIndicators() {
    var rows =
        put.zone("Europe/Dublin")
            .read(
                """
                Station Name: HILL
                Station Height: 70 M
                Latitude:53.5  ,Longitude: -6.5

                date:  -  Date and Time (utc)

                date,ind,rain,ind,temp,ind,wetb,dewpt,vappr,rhum,msl,ind,wdsp,ind,wddir,ww,w,sun,vis,clht,clamt
                01-jul-2020 13:00,0,0.2,0,15.5,0,14.0,13.0,15.0,85,1010.5,2,12,2,240,2,11,0.5,25000,999,4
                """);

    assertThat(rows.get(0))
        .containsEntry("key", "S 2020-07-01T13:00:00Z")
        .containsEntry("longitude[deg]", "-6.5")
        .containsEntry("surface_altitude[m]", "70")
        .containsEntry(RAIN + "/3600s", "0.2")
        .containsEntry("wind_speed[[kn_i]]/3600s", "12")
        .containsEntry(SUNSHINE + "/3600s", "1800.0")
        .containsEntry("cloud_ceiling[[ft_i]]", "missing")
        .containsEntry("cloud_area_fraction[%]", "50.0");
  }

  @Test
  void metEireannDaysKeepTheirDate() {
    var rows =
        put.read(
            """
            date,ind,maxtp,ind,mintp,igmin,gmin,ind,rain,cbl,wdsp,glorad
            01-feb-2020,0,9.5,0, , , ,0,1.5,1001.0, ,300
            """);

    assertThat(rows)
        .containsExactly(
            Map.of(
                "key",
                "S 2020-02-01T23:59:00Z",
                "air_temperature_maximum[Cel]" + DAY,
                "9.5",
                RAIN + DAY,
                "1.5",
                "surface_air_pressure[hPa]" + DAY,
                "1001.0",
                "integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air[J/cm2]" + DAY,
                "300"));
  }

  @Test
  void metEireannMonthsSeparateExtremesFromTheirMeans() {
    var rows =
        put.read(
            """
            year,month,meant,maxtp,mintp,mnmax,mnmin,rain,gmin,wdsp,maxgt,sun
            2020,2,6.0,14.0,-3.0,9.0,3.0,67.5,-5.5,12.0, ,56
            """);

    assertThat(rows.get(0))
        .containsEntry("key", "S 2020-02-29T23:59:00Z")
        .containsEntry("air_temperature_maximum[Cel]" + MONTH, "14.0")
        .containsEntry("mean_daily_maximum_temperature[Cel]" + MONTH, "9.0");
  }

  @Test
  void metOfficeMonthsLoseTheirMarksAndMisalignedRowsAreRejected() {
    var rows =
        put.read(
            """
            Hill
            Location 300000E 400000N, Lat 55.000 Lon -6.000, 150m amsl
               yyyy  mm   tmax    tmin      af    rain     sun
                          degC    degC    days      mm   hours
               2019  12    11.5     2.5       0    60.5    30.0
               2020   1    ---     1.5       4    50.5    10.0#
               2020   2   10.5*   -1.5*     12*  103.5*   20.0*  Provisional
               2020   3    11.5     2.5       0    60.5    30.0
            Site closed
            """);

    assertThat(rows)
        .extracting(row -> row.get("key"), row -> row.get(RAIN + MONTH))
        .containsExactly(
            tuple("S 2020-01-31T23:59:00Z", "50.5"), tuple("S 2020-02-29T23:59:00Z", "103.5"));
    assertThat(rows.get(1))
        .containsEntry("mean_daily_minimum_temperature[Cel]" + MONTH, "-1.5")
        .containsEntry(SUNSHINE + MONTH, "72000.0");
    assertThat(put.sink.reasons()).hasSize(2).allMatch(why -> why.contains("misaligned"));
  }

  @Test
  void meteoFranceHoursAreUtcAndDoubtfulValuesFail() {
    var rows =
        new Put()
            .read(FRENCH_HOURS + "1000001;HILL;46.5;5.5;500;2020070113;0.5;1;21.5;2;9;9;30;9\n");

    assertThat(rows.get(0))
        .containsEntry("key", "01000001 2020-07-01T13:00:00Z")
        .containsEntry(RAIN + "/3600s", "0.5")
        .containsEntry(TEMPERATURE, "21.5")
        .containsEntry("air_temperature_qc[]!text", "failed:2")
        .containsEntry("cloud_area_fraction[%]", "missing")
        .containsEntry(SUNSHINE + "/3600s", "1800");
  }

  @Test
  void meteoFranceOverseasHoursAreNotTakenForUtc() {
    String file = FRENCH_HOURS + "97400001;HILL;-21.0;55.5;10;2020070113;0.5;1;21.5;1;;;;\n";

    assertThatThrownBy(() -> new Put().read(file)).hasMessageContaining("--zone");
  }

  @Test
  void meteoFranceDaysKeepTheirDate() {
    var rows =
        new Put()
            .read(
                """
                NUM_POSTE;NOM_USUEL;LAT;LON;ALTI;AAAAMMJJ;RR;QRR;TN;QTN;HTN;QHTN
                 75000001;HILL;48.5;2.5;40;20200701;4.5;1;11.5;1;450;9
                """);

    assertThat(rows.get(0))
        .containsEntry("key", "75000001 2020-07-01T23:59:00Z")
        .containsEntry(RAIN + DAY, "4.5")
        .containsEntry("air_temperature_minimum[Cel]" + DAY, "11.5");
  }

  @Test
  void meteoSwissCodesGiveTheInterval() {
    String heading = "station_abbr;reference_timestamp;tre200%s0;rre150%s0;sre000%<s0\n";
    String row = "HIL;01.07.2020 00:00;15.5;0.5;5\n";

    assertThat(new Put().read(heading.formatted("s", "z") + row).get(0))
        .containsEntry("key", "HIL 2020-07-01T00:00:00Z")
        .containsEntry(TEMPERATURE, "15.5")
        .containsEntry(RAIN + "/600s", "0.5")
        .containsEntry(SUNSHINE + "/600s", "300");
    assertThat(new Put().read(heading.formatted("h", "h") + row).get(0))
        .containsEntry("key", "HIL 2020-07-01T00:00:00Z")
        .containsEntry(TEMPERATURE + "/3600s", "15.5");
    assertThat(new Put().read(heading.formatted("d", "d") + row).get(0))
        .containsEntry("key", "HIL 2020-07-01T23:59:00Z")
        .containsEntry(RAIN + DAY, "0.5");
  }

  @Test
  void meteostatDaysMayHaveAMidnight() {
    var rows = put.read(METEOSTAT_DAYS + "2020-07-02 0:00:00,9.5,5,15.5,8.5,,,19.5,,1013.5,60\n");

    assertThat(rows.get(0))
        .containsEntry("key", "S 2020-07-02T23:59:00Z")
        .containsEntry("wind_speed[km/h]" + DAY, "19.5")
        .containsEntry("air_pressure_at_mean_sea_level[hPa]" + DAY, "1013.5")
        .containsEntry(SUNSHINE + DAY, "3600");
  }

  @Test
  void meteostatMonthsAreNotTakenForDays() {
    String months =
        METEOSTAT_DAYS + "2020-07-01,9,5,15,80,,,9,,1013,\n2020-08-01,9,5,15,70,,,9,,1013,\n";

    assertThatThrownBy(() -> put.read(months)).hasMessageContaining("has no unit");
  }

  @Test
  void meteostatHoursNeedAZone() {
    String file =
        """
        time,temp,dwpt,rhum,prcp,snow,wdir,wspd,wpgt,pres,tsun,coco
        2020-07-01 12:00:00,10.5,9.5,94.0,0.5,,170.0,11.5,,1010.5,,7
        """;

    assertThatThrownBy(() -> new Put().station("S").read(file)).hasMessageContaining("--zone");
    assertThat(put.zone("Europe/Rome").read(file).get(0))
        .containsEntry("key", "S 2020-07-01T10:00:00Z")
        .containsEntry(RAIN + "/3600s", "0.5");
  }

  @Test
  void rp5HasLocalTimesAndMillimetresOfMercury() {
    assertThat(new Put().zone("Europe/Moscow").read(RP5).get(0))
        .containsEntry("key", "20001 2020-07-01T09:00:00Z")
        .containsEntry("surface_air_pressure[mm[Hg]]", "740.0")
        .containsEntry("air_pressure_at_mean_sea_level[mm[Hg]]", "750.5");
  }

  @Test
  void rp5HasTheSameRowsInTheFormOfASheet() {
    String sheet = RP5.replace("\"", "").replace(';', ',').replaceFirst("# Weather.*", "\"$0\"");
    assertThat(new Put().zone("UTC").read(sheet)).isEqualTo(new Put().zone("UTC").read(RP5));
  }

  @Test
  void rp5DescribesWindAndPrecipitationInWords() {
    var rows =
        put.zone("UTC")
            .read(
                RP5
                    + """
                    "01.07.2020 09:00";"";"";"";"";"";"Ветер, дующий с юго-юго-востока";"";"Осадков нет";"12";
                    "01.07.2020 06:00";"";"";"";"";"";"Calm, no wind";"";"Trace of precipitation";"6";
                    """);

    assertThat(rows)
        .extracting(row -> row.get("wind_from_direction[deg]"))
        .containsExactly("315", "157.5", "missing");
    assertThat(rows.get(1)).containsEntry(RAIN + "/43200s", "0");
    assertThat(rows.get(2)).containsEntry(RAIN + "/21600s", "0.0001");
    assertThat(put.sink.rejectedCells).isEmpty();
  }

  @Test
  void nycflights13HasEnglishUnits() {
    var rows =
        new Put()
            .read(
                """
                origin,year,month,day,hour,temp,dewp,humid,wind_dir,wind_speed,wind_gust,precip,pressure,visib,time_hour
                JFK,2013,1,1,1,40.5,26.5,57,270,11.5,NA,0.02,1012,10,2013-01-01T06:00:00Z
                """);

    assertThat(rows.get(0))
        .containsEntry("key", "JFK 2013-01-01T06:00:00Z")
        .containsEntry("air_temperature[[degF]]", "40.5")
        .containsEntry("wind_speed[[mi_i]/h]", "11.5");
  }

  @Test
  void partsOfTheTimeMayNameTheirWhole() {
    var rows =
        put.read(
            """
            Year MonthOfYear DayOfMonth DayOfYear HourOfDay(UTC) AirTemperature(C) LongwaveRadiationUp(W/m2)
            2020 5 3 124 7 -30.5 190.5
            """);

    assertThat(rows.get(0))
        .containsEntry("key", "S 2020-05-03T07:00:00Z")
        .containsEntry("surface_upwelling_longwave_flux_in_air[W/m2]", "190.5");
  }

  @Test
  void partsOfTheTimeMayHaveTwoLetters() {
    var rows = put.zone("UTC").read("YR,MO,DA,HR,MI,Temp (C)\n2020,4,15,15,20,5.5\n");

    assertThat(rows).containsExactly(Map.of("key", "S 2020-04-15T15:20:00Z", TEMPERATURE, "5.5"));
  }

  @Test
  void aClockMayBeNamedByItsStandardZone() {
    var rows =
        put.zone("America/Denver").read("Year,DOY,MST,Temp (C)\n2020,200,59,5\n2020,200,100,6\n");

    assertThat(rows)
        .extracting(row -> row.get("key"))
        .containsExactly("S 2020-07-18T07:59:00Z", "S 2020-07-18T08:00:00Z");
  }

  @Test
  void anEstimateBesideEachDateIsNoClock() {
    var rows = put.zone("UTC").read("Year,DOY,EST,Temp (C)\n2020,200,120,5\n2020,201,100,6\n");

    assertThat(rows.get(0)).containsEntry("key", "S 2020-07-18T23:59:00Z");
  }

  @Test
  void aSentenceInTheTitleIsNotTheHeading() {
    var rows =
        put.zone("UTC")
            .read(
                """
                The temperature and the humidity are measured at the station on the hill by a new sensor.
                year month day hour temp
                - - - - degC
                2020 7 1 12 15.5
                2020 7 1 13 16.5
                """);

    assertThat(rows.get(1)).isEqualTo(Map.of("key", "S 2020-07-01T13:00:00Z", TEMPERATURE, "16.5"));
  }
}
