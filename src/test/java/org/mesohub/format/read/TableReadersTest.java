package org.mesohub.format.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RealFiles;
import org.mesohub.format.Reject;
import org.mesohub.format.SourceHints;
import org.mesohub.observation.Timestamps;

public class TableReadersTest {
  public static final String DAT =
      """
       PARM =  TMPF;SKNT;QFLG;PRES;WNUM;P01I;P24I;HI24;TRD2;RSS1


      ROOF,40.75,-111.85,4806,8,20180316/2215,51.8,7,2,853.1,740,0.01,,60.1,49.2,3,
      HILL,,,,153,20180316/2210,,3.2,,,,,0.40,,,
      HILL,,,,153,20180316/2270,1,,,,,,,,,
      HILL,40.75,-111.85
      """;

  public static final String IEM =
      """
      #DEBUG: Format Typ    -> onlycomma
      #DEBUG: Time Zone     -> America/Chicago
      station,valid,lon,lat,tmpf,drct,p01i,vsby,skyc1,skyl2,wxcodes,metar
      DSM,2014-03-01 00:40,-93.66,41.53,M,130.00,T,10.00,BKN,1500.00,-SN BR,"KDSM 010640Z, AUTO"
      DSM,2014-07-01 00:40,-93.66,41.53,69.80,,0.0001,10.00,M,M,M,M
      DSM,2014-03-09 02:30,-93.66,41.53,69.80,,0.0001,10.00,M,M,M,M
      DSM,2014-07-01 00:40,-93.66
      """;

  public static final String OKLAHOMA =
      """
        101 ! (c) Copyright Oklahoma Climatological Survey. All rights reserved.
         3 2014 02 28 00 00 00
       STID  STNM  TIME   TAIR   TS25   RAIN
       ACME   110     0   -4.6   -998   0.00
       ACME   110  1440   -4.7    4.1   0.25
      """;

  public static final String TOA5 =
      """
      "TOA5","Uni Hill","CR1000","E4567","CR1000.Std.25","CPU:a.CR1","47801","Table5"
      "TIMESTAMP","RECORD","AirTC_Avg","AirTC_Max","WS_ms_Max","Rain_mm_Tot","BattV_Min","QNH"
      "TS","RN","Deg C","Deg C","meters/second","mm","Volts","hPa"
      "","","Avg","Max","Max","Tot","Min","Smp"
      "2014-01-01 23:55:00",17,21.37,22.1,5.2,0,12.9,1013.2
      "2014-01-01 24:00:00",18,"NAN",-7999,5.2,0.2,12.9,1013.2
      """;

  public static final String SYNOPTIC =
      """
      # STATION: WBB
      # STATION NAME: U of U William Browning Building
      # LATITUDE: 40.76623
      # LONGITUDE: -111.84755
      # ELEVATION [ft]: 4806
      # STATE: UT
      Station_ID,Date_Time,air_temp_set_1,air_temp_set_2,weather_condition_set_1d,new_thing_set_1
      ,,Celsius,Fahrenheit,text,ug/m3
      WBB,2018-03-16T22:54:00Z,12.5,55.1,"rain, light",7
      WBB,03/16/2018 22:55 UTC,,55.2,,
      """;

  public static Collected read(SourceHints hints, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return Collected.of(
        ReaderOptions.DEFAULTS.withHints(hints), reader -> reader.feed(bytes, 0, bytes.length));
  }

  @Test
  void iem_downloads_in_the_zone_that_they_name() {
    Collected all = Collected.of(IEM);

    assertThat(all.rows())
        .containsExactly(
            "default/DSM 2014-03-01T06:40:00Z SLON=-93.66 SLAT=41.53 air_temperature[[degF]]=missing"
                    .replace("air_temperature[[degF]]", "TMPF")
                + " DRCT=130.00 lwe_thickness_of_precipitation_amount[[in_i]]/3600s=0.0001"
                + " visibility_in_air[[mi_i]]=10.00 sky_cover_text[]!text=BKN"
                + " cloud_base_altitude[[ft_i]]#1=1500.00 present_weather_text[]!text=-SN BR"
                + " raw_report[]!text=KDSM 010640Z, AUTO",
            "default/DSM 2014-07-01T05:40:00Z SLON=-93.66 SLAT=41.53 TMPF=69.80"
                + " lwe_thickness_of_precipitation_amount[[in_i]]/3600s=0.0001"
                + " visibility_in_air[[mi_i]]=10.00 sky_cover_text[]!text=missing"
                + " cloud_base_altitude[[ft_i]]#1=missing present_weather_text[]!text=missing"
                + " raw_report[]!text=missing");
    assertThat(all.reasons())
        .containsExactly(
            "time '2014-03-09 02:30' is repeated or skipped by daylight saving time in"
                + " America/Chicago: pass the fixed offset of the clock as the zone",
            "row has 3 fields, expected 12");
    assertThat(Collected.of(IEM.replace(',', '\t').replace("\t AUTO", ", AUTO")).rowCount())
        .isEqualTo(2);
  }

  @Test
  void iem_downloads_without_their_zone_need_it_told() {
    String bare = IEM.substring(IEM.indexOf("station,valid"));
    assertThatThrownBy(() -> Collected.of(bare))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("--zone");
    assertThat(read(SourceHints.NONE.withZone(ZoneId.of("America/Chicago")), bare).rows())
        .isEqualTo(Collected.of(IEM).rows());
  }

  @Test
  void mesowest_dat_has_its_variables_between_commas_and_elevations_in_feet() {
    Collected all = Collected.of(DAT);
    assertThat(all.rows())
        .containsExactly(
            "8/ROOF 2018-03-16T22:15:00Z SLAT=40.75 SLON=-111.85 surface_altitude[[ft_i]]=4806"
                + " TMPF=51.8 SKNT=7 QFLG[]=2 surface_air_pressure[mbar]=853.1 WTHR=740"
                + " lwe_thickness_of_precipitation_amount[[in_i]]/3600s=0.01 HI24[[degF]]=60.1"
                + " road_surface_temperature[[degF]]#1=49.2 RSS1[]=3",
            "153/HILL 2018-03-16T22:10:00Z SKNT=3.2 P24I=0.40");
    assertThat(all.reasons())
        .containsExactly(
            "time '20180316/2270' is not yyyyMMdd/HHmm within 1800 to 2199",
            "row has 3 fields, expected 16");
  }

  @Test
  void oklahoma_counts_minutes_and_keeps_codes_as_flags() {
    assertThat(Collected.of(OKLAHOMA).rows())
        .containsExactly(
            "default/ACME 2014-02-28T00:00:00Z air_temperature[Cel]=-4.6"
                + " soil_temperature[Cel]@-0.25=missing precipitation_since_0000_utc[mm]=0.00"
                + " soil_temperature_qc[]@-0.25!text=-998",
            "default/ACME 2014-03-01T00:00:00Z air_temperature[Cel]=-4.7"
                + " soil_temperature[Cel]@-0.25=4.1 precipitation_since_0000_utc[mm]=0.25");
    for (String end : List.of("\r", "\r\n")) {
      assertThat(Collected.of(OKLAHOMA.replace("\n", end)).rows())
          .isEqualTo(Collected.of(OKLAHOMA).rows());
    }
  }

  @Test
  void loggers_need_the_zone_of_their_clock() {
    assertThatThrownBy(() -> Collected.of(TOA5))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("--zone");
    Collected all = read(SourceHints.NONE.withZone(ZoneId.of("-07:00")), TOA5);
    assertThat(all.rows())
        .containsExactly(
            "default/Uni_Hill 2014-01-02T06:55:00Z air_temperature[Cel]/300s=21.37"
                + " air_temperature_maximum[Cel]/300s=22.1 wind_speed_of_gust[m/s]/300s=5.2"
                + " lwe_thickness_of_precipitation_amount[mm]/300s=0 BattV_Min[V]/300s=12.9"
                + " QNH[hPa]=1013.2 altimeter_setting[hPa]=1013.2",
            "default/Uni_Hill 2014-01-02T07:00:00Z air_temperature[Cel]/300s=missing"
                + " air_temperature_maximum[Cel]/300s=missing wind_speed_of_gust[m/s]/300s=5.2"
                + " lwe_thickness_of_precipitation_amount[mm]/300s=0.2 BattV_Min[V]/300s=12.9"
                + " QNH[hPa]=1013.2 altimeter_setting[hPa]=1013.2");
  }

  @Test
  void loggers_may_have_several_sensors_and_deviations_are_no_directions() {
    String table =
        """
        "TOA5","Hill","CR1000","E4567","CR1000.Std.25","CPU:a.CR1","47801","Table5"
        "TIMESTAMP","WS_ms_S_WVT","WS_ms_U_WVT","WindDir_D1_WVT","WindDir_SD1_WVT","AirTC_Avg","AirTC_2_Avg","Rain_mm_Tot","Rain_mm_2_Tot"
        "TS","meters/second","meters/second","Deg","Deg","Deg C","Deg C","mm","mm"
        "","WVc","WVc","WVc","WVc","Avg","Avg","Tot","Tot"
        "2014-01-01 12:00:00",3.1,2.9,270.5,12.3,21.1,20.9,0.2,0
        """;
    assertThat(read(SourceHints.NONE.withZone(ZoneOffset.UTC), table).rows())
        .containsExactly(
            "default/Hill 2014-01-01T12:00:00Z wind_speed[m/s]=3.1 WS_ms_U_WVT[m/s]=2.9"
                + " DRCT=270.5 WindDir_SD1_WVT[deg]=12.3"
                + " air_temperature[Cel]=21.1 air_temperature[Cel]#1=20.9"
                + " lwe_thickness_of_precipitation_amount[mm]=0.2"
                + " lwe_thickness_of_precipitation_amount[mm]#1=0");
  }

  @Test
  void clocks_may_change_at_any_minute() {
    var lordHowe =
        new LocalTimeResolver(ZoneId.of("Australia/Lord_Howe")); // by half an hour, at 02:00
    assertThat(lordHowe.parse("2018-04-01 01:10")).isEqualTo(Timestamps.parse("2018-03-31T14:10Z"));
    assertThat(lordHowe.parse("2018-04-01 01:45")).isEqualTo(Timestamps.INVALID);
    assertThat(lordHowe.parse("2018-04-01 02:00")).isEqualTo(Timestamps.parse("2018-03-31T15:30Z"));
    assertThat(lordHowe.parse("2018-10-07 02:15")).isEqualTo(Timestamps.INVALID);
    assertThat(lordHowe.parse("2018-10-07 02:30")).isEqualTo(Timestamps.parse("2018-10-06T15:30Z"));
  }

  @Test
  void times_by_the_clock_are_those_of_the_platform_in_any_order() {
    var random = new Random(1);
    for (String name : List.of("America/Denver", "Europe/Berlin", "Asia/Kolkata", "Africa/Cairo")) {
      ZoneId zone = ZoneId.of(name);
      var clock = new LocalTimeResolver(zone);
      LocalDateTime shown = LocalDateTime.of(1979, 1, 1, 0, 0);
      for (int i = 0; i < 5_000; i++) {
        shown = shown.plusMinutes(random.nextInt(20_000) - (random.nextInt(9) == 0 ? 40_000 : 0));
        var offsets = zone.getRules().getValidOffsets(shown);
        long expected =
            offsets.size() == 1
                ? shown.toEpochSecond(offsets.get(0)) * 1_000_000L
                : Timestamps.INVALID;
        assertThat(clock.parse(shown.toString())).as("%s in %s", shown, name).isEqualTo(expected);
      }
    }
  }

  @Test
  void synoptic_csv_has_its_units_in_a_line_and_its_place_above() {
    assertThat(Collected.of(SYNOPTIC).rows())
        .containsExactly(
            "default/WBB 2018-03-16T22:54:00Z SLAT=40.76623 SLON=-111.84755"
                + " surface_altitude[[ft_i]]=4806 air_temperature[Cel]=12.5"
                + " air_temperature[[degF]]#1=55.1 present_weather_text[]!text=rain, light"
                + " new_thing[ug/m3]=7",
            "default/WBB 2018-03-16T22:55:00Z SLAT=40.76623 SLON=-111.84755"
                + " surface_altitude[[ft_i]]=4806 air_temperature[[degF]]#1=55.2");
  }

  @Test
  void synoptic_csv_without_its_units_is_refused() {
    for (String units : List.of("", ",,\"Cel\nsius\",Fahrenheit,text,ug/m3\n")) {
      String text = SYNOPTIC.replace(",,Celsius,Fahrenheit,text,ug/m3\n", units);
      assertThatThrownBy(() -> Collected.of(text))
          .isInstanceOf(FormatException.class)
          .hasMessageContaining("units");
    }
  }

  @Test
  void a_mapping_tells_what_any_table_means() {
    String mapping =
        """
        # of the roof
        station : Uni Roof
        network = Netz
        time = Datum + Zeit
        timeFormat : dd.MM.yyyy HH:mm
        zone : Europe/Berlin
        decimal : ,
        missing : -99, defekt
        air_temperature[Cel]@2 = Temp (°C)
        wind_speed[km/h] = Wind
        latitude : 52.5
        """;
    String table =
        """
        Wetterdaten vom Dach;;;;;

        Netz;Datum;Zeit;Temp (°C);Wind;Bemerkung
        uni;16.03.2018;23:30;-1,25;12;"a; b"
        uni;16.07.2018;23:30;defekt;-99;
        uni;31.06.2018;23:30;1;2;
        uni;16.07.2018;23:30;1.25;2;
        ;;;;;
        """;
    Collected all = read(SourceHints.NONE.withMapping(mapping), table);
    assertThat(all.rows())
        .containsExactly(
            "uni/Uni_Roof 2018-03-16T22:30:00Z SLAT=52.5 air_temperature[Cel]=-1.25"
                + " wind_speed[km/h]=12",
            "uni/Uni_Roof 2018-07-16T21:30:00Z SLAT=52.5 air_temperature[Cel]=missing"
                + " wind_speed[km/h]=missing",
            "uni/Uni_Roof 2018-07-16T21:30:00Z SLAT=52.5 wind_speed[km/h]=2");
    assertThat(all.reasons())
        .containsExactly(
            "time '31.06.2018 23:30' is not in the form of the timeFormat dd.MM.yyyy HH:mm");
    assertThat(all.rejectedCells)
        .extracting(Reject::reason)
        .containsExactly("Temp (°C) '1.25' has the decimal mark '.', but ',' was given");

    byte[] windows = table.getBytes(java.nio.charset.Charset.forName("windows-1252"));
    var hints = SourceHints.NONE.withMapping(mapping + "encoding : windows-1252\n");
    assertThat(
            Collected.of(
                    ReaderOptions.DEFAULTS.withHints(hints),
                    reader -> reader.feed(windows, 0, windows.length))
                .rows())
        .isEqualTo(all.rows());
    assertThat(
            Collected.of(
                    ReaderOptions.DEFAULTS.withHints(SourceHints.NONE.withMapping(mapping)),
                    reader -> reader.feed(windows, 0, windows.length))
                .rows())
        .isEqualTo(all.rows());

    assertThatThrownBy(() -> read(SourceHints.NONE.withMapping(mapping), "a,b\n1,2\n"))
        .hasMessageContaining("Temp (°C)")
        .hasMessageContaining("a,b");
    assertThatThrownBy(
            () -> read(SourceHints.NONE.withMapping("station:a\ntime=t\nfoo=b"), "t,b\n"))
        .hasMessageContaining("line 3 of the mapping names 'foo'");
    assertThatThrownBy(() ->
            read(
                SourceHints.NONE.withMapping("station:a\ntime=t\nTMPF=b"),
                "t,b\n2018-01-01 10:00,1\n"))
        .hasMessageContaining("table's timestamps have no time zone");
    Collected summed =
        read(
            SourceHints.NONE.withMapping("station:a\ntime=t\nTMPF=b"),
            "t,b\n2018-01-01T10:00:00Z,2\nTotal,2\n,3\n");
    assertThat(summed.rows()).hasSize(1);
    assertThat(summed.reasons())
        .containsExactly(
            "time 'Total' is not a date yyyy-MM-dd HH:mm:ss; check it, or state its time format",
            "time '' is not a date yyyy-MM-dd HH:mm:ss; check it, or state its time format");
    Collected named =
        read(
            SourceHints.NONE.withMapping("station:a\ntime=t\nTMPF=b"),
            "t,b\n0001-01-01T00:00:00Z,1\n2018-01-01T10:00:00Z,2\n9999-12-31T23:59:59Z,3\n");
    assertThat(named.rowCount()).isOne();
    assertThat(named.reasons()).hasSize(2).allMatch(why -> why.contains("not within 1800 to 2199"));
  }

  @Test
  void texts_as_windows_saves_them_are_read_alike() {
    List<String> rows = Collected.of(SYNOPTIC).rows();
    for (String text : List.of("\uFEFF" + SYNOPTIC, "\uFEFF" + SYNOPTIC.replace("\n", "\r\n"))) {
      for (var charset :
          List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE, StandardCharsets.UTF_8)) {
        byte[] bytes = text.getBytes(charset);
        Collected all =
            Collected.of(
                ReaderOptions.DEFAULTS,
                reader -> {
                  for (int i = 0; i < bytes.length; i++) {
                    reader.feed(bytes, i, 1);
                  }
                });
        assertThat(all.rows()).as("%s", charset).isEqualTo(rows);
      }
    }
  }

  @Test
  void a_real_download_of_iem() {
    byte[] file = RealFiles.read("iem_asos.tsv");
    Collected all = Collected.of(file);
    long lines =
        new String(file, StandardCharsets.UTF_8)
            .lines()
            .filter(line -> !line.startsWith("#") && !line.startsWith("station"))
            .count();
    assertThat(all.rejects).isEmpty();
    assertThat(all.rowCount()).isEqualTo((int) lines);
  }
}
