package org.mesohub.format.source.metar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.Collected;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RealFiles;
import org.mesohub.format.SourceHints;
import org.mesohub.format.read.TableReadersTest;
import org.mesohub.observation.Timestamps;

public class MetarReaderTest {
  public static final String BULLETINS =
      """
      \u0001
      455
      SAUS70 KWBC 011200
      METAR
      KIPJ 011150Z AUTO 18004G12KT 1 1/2SM -RA BR OVC010 21/M01 A3002 RMK AO2 SLP162 70004
           T02121006 60012 P0003=
      \u0003\u0001
      456
      SAUS70 KWBC 011200 CCA
      MTRIPJ
      METAR KIPJ 011150Z AUTO 18005KT 2SM 21/M01 A3002
      \u0003\u0001
      457
      SAXX KWBC 011200
      METAR 011200
      METAR KIPJ 011150Z AUTO 18004G12KT 1 1/2SM -RA BR OVC010 21/M01 A3002=
      METAR EGNJ 311150Z NIL=
      METAR UAAA 302350Z 33003MPS 300V020 CAVOK 33/06 Q1007 NOSIG=
      SPECI LKPD 011222Z VRB02KT 0800 FG VV001 // Q0998 TEMPO 9999=
      these are words=
      \u0003
      """;

  private static SourceHints named(String name) {
    return SourceHints.NONE.withName(name);
  }

  @Test
  void bulletins_are_dated_by_their_file_and_corrections_stay() {
    Collected all = TableReadersTest.read(named("metar_20190701_1200.txt"), BULLETINS);

    assertThat(all.rows()).hasSize(3);
    assertThat(all.rows().get(0))
        .startsWith("default/KIPJ 2019-07-01T11:50:00Z")
        .contains("SKNT=5", "GUST=missing", "present_weather_text[]!text=missing")
        .doesNotContain("PMSL", "sky_cover");
    assertThat(all.rows().get(1))
        .startsWith("default/UAAA 2019-06-30T23:50:00Z")
        .contains(
            "wind_speed[m/s]=3", "visibility_in_air[m]=10000", "altimeter_setting[mbar]=1007");
    assertThat(all.rows().get(2))
        .contains("DRCT=missing", "visibility_in_air[m]=800", "air_temperature[Cel]=missing");
    assertThat(all.rejects)
        .singleElement()
        .satisfies(reject -> {
          assertThat(reject.string()).isEqualTo("these are words");
          assertThat(reject.line()).isEqualTo(20);
        });
  }

  /** Reads without the detector. */
  static Collected read(SourceHints hints, String text) {
    var sink = new Collected();
    var reader = new MetarReader(ReaderOptions.DEFAULTS.withHints(hints), sink);
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    reader.read(bytes);
    return sink;
  }

  private static Collected read(String text) {
    return read(SourceHints.NONE.withAbout(Timestamps.parse("2024-01-15")), text);
  }

  private static boolean recognizes(String text) {
    return MetarReader.recognizes(text.lines().filter(line -> !line.isBlank()).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "18004G12KT 1 1/2SM -RA BR OVC010 21/M01 A3002 RMK SLP162 70004 T02121006 60012 P0003"
            + "| air_temperature[Cel]=21.2 dew_point_temperature[Cel]=-0.6 SKNT=4 GUST=12 DRCT=180"
            + " visibility_in_air[[mi_i]]=1.5 PMSL=1016.2 ALTI=30.02 P24I=0.04 /21600s=0.12"
            + " /3600s=0.03 sky_cover_text[]!text=OVC cloud_base_altitude[[ft_i]]=1000",
        "M25/M29 A3098 RMK SLP532 | PMSL=1053.2",
        "12/11 A2795 RMK SLP465 | PMSL=946.5",
        "M25/M29 Q1049 RMK SLP601 | PMSL=1060.1",
        "12/11 A2951 RMK SLP999 | PMSL=999.9",
        "12/11 RMK SLP499 | PMSL=1049.9",
        "12/11 RMK SLP500 | PMSL=950.0",
        "20/10 A3004 SLP171 RMK AO2 | PMSL=1017.1",
        "15004KT 1/0SM FEW080 | visibility_in_air[[mi_i]]=missing",
        "15004KT 11/2SM | visibility_in_air[[mi_i]]=1.5",
        "15004KT 23/4SM | visibility_in_air[[mi_i]]=2.75",
        "15004KT 5/16SM | visibility_in_air[[mi_i]]=0.3125",
        "15004KT 3000E -SHRA | visibility_in_air[m]=3000",
        "15004KT 4000 1200NW | visibility_in_air[m]=4000",
        "15004KT 20KM NCD | visibility_in_air[m]=20000",
        "FEW050CU BKN300CI | cloud_base_altitude[[ft_i]]=5000 sky_cover_text[]#1!text=BKN",
        "35006KT(E) 23/-1 | SKNT=6 air_temperature[Cel]=23 dew_point_temperature[Cel]=missing",
        "45004KT 9999 | DRCT=missing SKNT=4",
        "10/08 RMK PK WND 28045/1215 4/012 I1004 I3000 I6110"
            + "| peak_wind_speed[[kn_i]]=45 peak_wind_from_direction[deg]=280"
            + " surface_snow_thickness[[in_i]]=12 accretion[[in_i]]/3600s=0.04"
            + " accretion[[in_i]]/10800s=0.0001 accretion[[in_i]]/21600s=1.10",
        "10/08 RMK PK WND 100105/15 | peak_wind_speed[[kn_i]]=105 direction[deg]=100",
        "10/08 RMK P0000 60000 | /3600s=0.0001 /21600s=0.0001",
        "10/08 RMK 10142 21001 401121084 | maximum[Cel]/21600s=14.2 minimum[Cel]/21600s=-0.1"
            + " maximum[Cel]/86400s=11.2 minimum[Cel]/86400s=-8.4",
        "M05/M RMK T1052 | air_temperature[Cel]=-5.2 dew_point_temperature[Cel]=missing"
      })
  void groups_are_decoded(String groups, String cells) {
    String row = read("KXYZ 151153Z " + groups + "=").rows().get(0) + " ";
    for (String cell : cells.split(" ")) {
      assertThat(row).contains(cell + " ");
    }
  }

  @Test
  void groups_that_resemble_others_are_not_decoded() {
    Collected all = read("KXYZ 151153Z 1/0SM 10/08 RMK PK WND 20030 1215 I2004 6//// 19999=");
    assertThat(all.rows().get(0)).doesNotContain("minimum", "maximum", "accretion", "amount");
    assertThat(all.rejectedCells).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CLR 10/05 A3000 RMK SLP160 | CLR 10/05 A3000",
        "170V240 CLR 10/05 A3000 | CLR 10/05 A3000",
        "CLR 10/05 A3000 RMK SLP160 | CLR 10/05 A3000 RMK SL",
        "COR CLR 10/05 | OVC010 10/05 A3000 RMK P0125",
        "COR CLR 10/05 | CLR 10/05 RMK P0125",
        "CLR 10/05 Q1016 | CLR 10/05 Q101 6",
        "CCB CLR 10/05 | CCA CLR 11/05",
        "CLR 10/05 RMK COR 1202 | CLR 11/05 RMK AO2"
      })
  void the_correction_or_the_fuller_copy_wins_in_either_order(String winner, String loser) {
    String kept = "KXYZ 151153Z " + winner;
    String dropped = "KXYZ 151153Z " + loser;
    assertThat(read(kept + "=\n" + dropped + "=\n").rows()).isEqualTo(read(kept).rows());
    assertThat(read(dropped + "=\n" + kept + "=\n").rows()).isEqualTo(read(kept).rows());
  }

  private static final String TAF =
      """
      TAF
      KXYZ 151130Z 1512/1612 18012KT P6SM BKN040
           FM151800 22015G25KT 3SM RA OVC015=
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        TAF,
        "FTUS80 KWBC 151130\n" + TAF,
        "\u0001\r\r\n123 \r\r\nFTUS41 KOKX 151130 AAA\r\r\nTAFXYZ\r\r\n" + TAF + "\u0003",
        "TAF AMD KXYZ 151130Z 1512/1612 18012KT P6SM BKN040",
        "KXYZ 151130Z 151212 18012KT P6SM BKN040",
        "FCUK31 EGGY 151100\nEGXX 151100Z 18012KT 9999 BKN040=",
        "2024/01/15 11:40\nTAF KXYZ 1512/1612 18012KT P6SM BKN040",
        "202401151130 TAF KXYZ 151130Z 1512/1612 18012KT P6SM BKN040="
      })
  void a_taf_is_refused_by_name(String taf) {
    assertThat(recognizes(taf)).isTrue();
    assertThatThrownBy(() -> read(taf)).hasMessageContaining("this is a TAF");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "SMXX01 ABCD 151200\n", "\u0001\n001\nSIXX01 ABCD 151200\n"})
  void a_ship_report_is_refused_by_name(String heading) {
    String synop = heading + "BBXX\nSHIP 15121 99512 70123 41560\n62204 10081=\n";
    assertThat(recognizes(synop)).isTrue();
    assertThatThrownBy(() -> read(synop)).hasMessageContaining("SHIP (BBXX)");
  }

  private static final String OGIMET =
      """
      ##########################################################
      # Query made at 03/01/2023 10:00:00 UTC
      ##########################################################
      #  METAR/SPECI from EXYZ
      202302051200 METAR EXYZ 051200Z 25010KT 9999 FEW020
                   07/01 Q1020=
      202301051200 METAR COR EXYZ 051200Z 20005KT 9999 FEW020 05/02 Q1010=
      202301051130 METAR EXYZ 051130Z NIL=
      # No short TAF reports from EXYZ
      202301051100 TAF EXYZ 051100Z 0512/0612 20005KT 9999 FEW020
                   TEMPO 0512/0514 4000 RA=
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        OGIMET,
        "<html>\n<head><title>Reports, decoded</title></head>\n<body>Text\n<pre>"
            + OGIMET
            + "</pre>\nFooter</body></html>",
        """
        ESTACION,ANO,MES,DIA,HORA,MINUTO,PARTE
        EXYZ,2023,02,05,12,00,METAR EXYZ 051200Z 25010KT 9999 FEW020 07/01 Q1020=
        EXYZ,2023,01,05,12,00,METAR EXYZ 051200Z 20005KT 9999 FEW020 05/02 Q1010=
        EXYZ,2023,01,05,11,00,TAF EXYZ 051100Z 0512/0612 20005KT 9999 FEW020=
        """
      })
  void downloads_are_dated_by_their_own_timestamps(String download) {
    Collected all = read(SourceHints.NONE, download);
    assertThat(recognizes(download)).isTrue();
    assertThat(all.rows()).hasSize(2);
    assertThat(all.rows().get(0)).contains("2023-02-05T12:00:00Z air_temperature[Cel]=7 ");
    assertThat(all.rows().get(1)).contains("2023-01-05T12:00:00Z air_temperature[Cel]=5 ");
    assertThat(all.rejects).isEmpty();
    assertThat(all.warnings).singleElement().asString().contains("skipped 1 TAF");
  }

  @Test
  void a_date_that_contradicts_the_timestamps_fails_the_input() {
    String text = "202301051200 METAR EXYZ 051200Z 20005KT 05/02=\n";
    SourceHints agreeing = SourceHints.NONE.withAbout(Timestamps.parse("2023-01-01"));
    assertThat(TableReadersTest.read(agreeing, text).rows()).hasSize(1);
    assertThatThrownBy(
            () -> TableReadersTest.read(agreeing.withAbout(Timestamps.parse("2024-01-05")), text))
        .hasMessageContaining("--date");
  }

  @Test
  void a_sequence_number_is_not_a_group_of_the_report_before_it() {
    String text =
        "123 \nSAUS70 KWBC 151200\nKXYZ 151153Z 10/05 RMK AO2\n70004\nSAUS70 KWBC 151200\n"
            + "KXYA 151153Z 11/05 RMK AO2\nKXYB O51153Z 12/05=\n";
    assertThat(recognizes(text)).isTrue();
    Collected all = read(text);
    assertThat(all.rows()).hasSize(2).allMatch(row -> row.contains("RMK AO2 present"));
    assertThat(all.rejects).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "station,valid,metar\nXYZ,2024-01-15 11:53,KXYZ 151153Z 18005KT",
        "#DEBUG: x\nstation\tvalid\tmetar\nXYZ\t2024-01-15 11:53\tKXYZ 151153Z 18005KT",
        "raw_text,station_id,temp_c\nKXYZ 151153Z 18005KT,KXYZ,10",
        "time\tmetar\n2024-01-15 11:53\tKXYZ 151153Z 18005KT",
        "2024/01/15 11:53 18.5 55",
        "123\n456",
        "<html><body>Not found</body></html>"
      })
  void other_text_is_not_recognized(String text) {
    assertThat(recognizes(text)).isFalse();
  }

  @Test
  void any_mixture_of_groups_is_read_or_rejected() {
    String[] parts =
        (BULLETINS + OGIMET + TAF + "<pre> </pre> 2023/02/30 12:00 PK WND 99/0SM AAXX")
            .split("(?<=[ \\n])");
    for (int seed = 0; seed < 1_000; seed++) {
      var random = new Random(seed);
      var text = new StringBuilder("KXYZ 011200Z 10/05=\n");
      for (int i = 0; i < 80; i++) {
        text.append(
            random.nextInt(4) == 0
                ? "\nKXY%d %02d1200Z ".formatted(random.nextInt(3), random.nextInt(33))
                : parts[random.nextInt(parts.length)]);
      }
      SourceHints hints =
          List.of(SourceHints.NONE, named("20240229"), named("20230101_20230301")).get(seed % 3);
      Collected all = read(hints, text.toString());
      assertThat(all.rowCount() + all.rejects.size()).as("seed %d", seed).isPositive();
    }
  }

  @Test
  void bulletins_of_other_projects() {
    String kawn = new String(RealFiles.read("field/kawn.txt"), StandardCharsets.ISO_8859_1);
    assertThat(recognizes(kawn)).isTrue();
    assertThat(read(named("20240102"), kawn).rows()).hasSize(3);
    Collected all =
        read(new String(RealFiles.read("field/collective.txt"), StandardCharsets.ISO_8859_1));
    assertThat(all.rows()).hasSize(7);
    assertThat(all.rejects).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "BLU 25012G23KT 9999 SCT045",
        "BLU+ 25012G23KT 4000 RA",
        "BLACKBLU 25012G23KT 4000",
        "BLACK WHT 25012G23KT 4000",
        "WHT WHT 25012G23KT 4000",
        "BLU+BLU+ 25012G23KT 4000",
        "BLU/YLO1 25012G23KT 4000",
        "BLU+FCST CANCEL 25012G23KT 4000",
        "NOSIG 25012G23KT",
        "FM1300 25012G23KT 4000",
        "25012G23KT 4000 10/09 Q0990"
      })
  void forecasts_are_no_observations(String trend) {
    String report = "EHEH 011155Z AUTO 27012KT 230V320 9000 BKN041 22/11 Q1018 REDZ ";
    Collected all = TableReadersTest.read(named("metar_20190701_1200.txt"), report + trend + "=\n");

    assertThat(all.rows()).hasSize(1);
    assertThat(all.rows().get(0))
        .contains("air_temperature[Cel]=22 ", "DRCT=270 ", "SKNT=12 ", "GUST=missing")
        .contains("visibility_in_air[m]=9000", "altimeter_setting[mbar]=1018")
        .contains("present_weather_text[]!text=missing")
        .doesNotContain("sky_cover_text[]#1");
  }

  @Test
  void a_wind_that_is_missing_is_no_temperature() {
    String report = "CWOB 011200Z AUTO ///// ////SM //// FEW100 03/01 A3005=\n";
    assertThat(TableReadersTest.read(named("metar_20190701_1200.txt"), report).rows().get(0))
        .contains("air_temperature[Cel]=3 ", "dew_point_temperature[Cel]=1 ");
  }

  @Test
  void a_real_collective() {
    byte[] file = RealFiles.read("metar_20190701_1200.txt");
    Collected all =
        Collected.of(
            ReaderOptions.DEFAULTS.withHints(named("metar_20190701_1200.txt")),
            reader -> reader.feed(file, 0, file.length));

    var keys = new HashSet<String>();
    all.rows().forEach(row -> keys.add(row.substring(0, row.indexOf(":00Z "))));
    assertThat(all.rowCount()).isEqualTo(keys.size());
    assertThat(keys.size()).isBetween(9_000, 9_010);
    // Reports of Canadian automatic stations have a form of their own.
    all.rejects.removeIf(reject -> reject.string().contains("AUTO8"));
    assertThat(all.rejects.size()).isLessThan(30);
  }
}
