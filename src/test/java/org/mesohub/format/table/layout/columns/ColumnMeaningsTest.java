package org.mesohub.format.table.layout.columns;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.Resources;
import org.mesohub.format.Answers;
import org.mesohub.format.Question;
import org.mesohub.format.TextInput;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.layout.columns.ColumnMeanings.Field;
import org.mesohub.observation.Column;

class ColumnMeaningsTest {
  /** Each column is written as {@code heading=cell cell}. */
  private static List<Meaning> meanings(RowPeriod period, String... columns) {
    return ColumnMeanings.of(
        Stream.of(columns)
            .map(column -> column.split("=", -1))
            .map(parts -> Field.of(parts[0], List.of(parts[1].split(" ", -1))))
            .toList(),
        period);
  }

  private static List<String> read(String... columns) {
    return meanings(RowPeriod.INSTANT, columns).stream().map(ColumnMeaningsTest::describe).toList();
  }

  private static String describe(Meaning meaning) {
    return meaning.certainty() == Meaning.Certainty.OWN
        ? "OWN -"
        : meaning.certainty() + " " + ColumnNames.describe(meaning.column());
  }

  @Test
  void headingsOfOtherProducersAreReadByTheirParts() {
    List<String> rows = Resources.lines(ColumnMeaningsTest.class, "headings.tsv").toList();
    List<String> wrong = new ArrayList<>();
    for (String row : rows) {
      List<String> cells = List.of(row.split("\t", -1));
      for (String heading : cells.subList(3, cells.size())) {
        String found = read(heading + "=" + cells.get(2)).get(0);
        if (!found.equals(cells.get(0) + " " + cells.get(1))) {
          wrong.add(heading + ": " + found);
        }
      }
    }
    assertThat(rows).isNotEmpty();
    assertThat(wrong).isEmpty();
  }

  @Test
  void theDewPointSettlesTheScaleUnlessTheAirIsSaturated() {
    assertThat(read("temp=30 32 35", "dewpt=13.6 15.4 18.2", "hum=50 50 50"))
        .startsWith("CERTAIN air_temperature[[degF]]", "CERTAIN dew_point_temperature[[degF]]");
    assertThat(read("temp=30 32 35", "dewpt=18.4 20.3 23", "hum=50 50 50"))
        .startsWith("CERTAIN air_temperature[Cel]");
    assertThat(read("temp=30 32 35", "dewpt=30 32 35", "hum=100 100 100"))
        .startsWith("LIKELY air_temperature[Cel]");
  }

  @Test
  void otherColumnsOnlyProposeAUnit() {
    assertThat(read("wspd=3", "Gust (km/h)=9")).startsWith("LIKELY wind_speed[km/h]");
    assertThat(read("temp=20", "Rain (in)=0")).startsWith("LIKELY air_temperature[[degF]]");
    Meaning wind = meanings(RowPeriod.INSTANT, "wspd=3", "temp_c=9").get(0);
    assertThat(wind.lacksUnit()).isTrue();
    assertThat(wind.alternatives())
        .extracting(Column::unit)
        .containsExactly("m/s", "km/h", "[mi_i]/h", "[kn_i]");
  }

  @Test
  void gsodWindIsProposedInKnots() {
    assertThat(read("GUST=21.0", "WDSP=4.5", "MXSPD=8.0", "temp_f=70"))
        .startsWith(
            "LIKELY wind_speed_of_gust[[kn_i]]",
            "LIKELY wind_speed[[kn_i]]",
            "LIKELY wind_speed_maximum[[kn_i]]");
    assertThat(read("WDSP=4.5", "temp_c=9")).startsWith("LIKELY wind_speed[?]");
  }

  @Test
  void theHighestGustPrecedesTheMeanGust() {
    var input = TextInput.of("time,Wind Gust Avg,Wind Gust Max", "2026-01-01T10:00Z,4,9");

    assertThat(input.station("S").refusal())
        .contains("gust[?]#1 = Wind Gust Avg", "gust[?] = Wind Gust Max");
  }

  @Test
  void tenthsAreNotTakenForKelvin() {
    Meaning guessed = meanings(RowPeriod.INSTANT, "temp=" + "271 284 ".repeat(6)).get(0);
    Meaning stated = meanings(RowPeriod.INSTANT, "Suhu (0.1 °C)=271").get(0);

    assertThat(describe(guessed)).isEqualTo("LIKELY air_temperature[Cel]");
    assertThat(describe(stated)).isEqualTo("CERTAIN air_temperature[Cel]");
    assertThat(List.of(guessed.factor(), stated.factor())).containsOnly(new BigDecimal("0.1"));
  }

  @Test
  void aWholeNameKeepsTheFirstSensorAndTheOutdoorOneComesNext() {
    assertThat(read("Suhu (°C)=9", "Suhu luar (°C)=9", "temp_c=9"))
        .containsExactly(
            "CERTAIN air_temperature[Cel]#2",
            "CERTAIN air_temperature[Cel]#1",
            "CERTAIN air_temperature[Cel]");
  }

  @Test
  void otherCountersKeepTheirNamesBesideTheDailyRain() {
    assertThat(read("Hourly Rain (mm)=1", "Weekly Rain (mm)=9", "Daily Rain (mm)=2"))
        .containsExactly("OWN -", "OWN -", "CERTAIN precipitation_since_local_midnight[mm]");
  }

  @Test
  void aTotalBesideAnotherRainColumnIsNotProposedAsAmounts() {
    assertThat(read("Total Rain (mm)=0 0", "Daily Rain (mm)=0 0"))
        .startsWith("LIKELY precipitation_gauge_total[mm]");
  }

  @Test
  void valuesAndTheRowsPeriodTellAmountsFromCounters() {
    String amount = "lwe_thickness_of_precipitation_amount[mm]/86400s";

    assertThat(read("Yağış (mm)=" + "40 ".repeat(13) + "41"))
        .containsExactly("LIKELY precipitation_gauge_total[mm]");
    assertThat(read("Daily Rain (mm)=0 4 0 7 2 9 0")).containsExactly("LIKELY " + amount);
    assertThat(describe(meanings(RowPeriod.DAY, "Daily Rain (mm)=2").get(0)))
        .isEqualTo("CERTAIN " + amount);
  }

  @Test
  void aReadingAtAnHourIsNotCertainInADailyRow() {
    assertThat(meanings(RowPeriod.DAY, "Suhu 14h (°C)=21", "RH 9am=60", "Yağış 4 hrs (mm)=0"))
        .extracting(Meaning::certainty)
        .containsOnly(Meaning.Certainty.POSSIBLE);
  }

  @Test
  void aRatePerDayIsNotReadPerHour() {
    assertThat(describe(meanings(RowPeriod.DAY, "Rain rate (mm/day)=2").get(0)))
        .isEqualTo("POSSIBLE lwe_thickness_of_precipitation_amount[mm]/86400s");
  }

  @Test
  void aUnitAloneIsNotAskedBesideANamedTemperature() {
    assertThat(read("k=", "Hive (°C)=30", "temp_c=9")).startsWith("OWN -", "OWN -");
  }

  @Test
  void otherColumnsConfirmAShortHeadingThatHasNoRival() {
    assertThat(read("Relative(hPa)=1020", "Absolute(hPa)=1001", "temp_c=9"))
        .startsWith(
            "CERTAIN air_pressure_at_mean_sea_level[hPa]", "CERTAIN surface_air_pressure[hPa]");
    assertThat(read("Daily(mm)=2", "Rain Rate(mm/hr)=0"))
        .startsWith("CERTAIN precipitation_since_local_midnight[mm]");
    assertThat(read("Daily(mm)=2", "temp_c=9"))
        .startsWith("LIKELY precipitation_since_local_midnight[mm]");
    assertThat(read("Velocità (m/s)=2", "Gust (m/s)=4")).startsWith("CERTAIN wind_speed[m/s]");
    assertThat(read("Velocità (m/s)=2", "Gust (m/s)=4", "Wind (m/s)=3"))
        .startsWith("LIKELY wind_speed[m/s]#1");
    assertThat(read("Velocità=2", "Gust (m/s)=4")).startsWith("LIKELY wind_speed[m/s]");
    assertThat(read("DHT22 Temp (°C)=9", "Wind (m/s)=3"))
        .startsWith("CERTAIN air_temperature[Cel]");
  }

  @Test
  void numberedSensorsAreCertainBesideTheFirst() {
    assertThat(read("AirTemp2 (°C)=9", "AirTemp1 (°C)=9"))
        .containsExactly("CERTAIN air_temperature[Cel]#1", "CERTAIN air_temperature[Cel]");
    assertThat(read("AirTemp2 (°C)=9")).containsExactly("LIKELY air_temperature[Cel]");
  }

  @Test
  void aFurtherProbeIsProposedOnlyIfItNamesTheAir() {
    assertThat(read("Temp_TC1_C=22", "temp_c=9")).startsWith("POSSIBLE air_temperature[Cel]#1");
    assertThat(read("AirTemp2 (°C)=9", "temp_c=9")).startsWith("LIKELY air_temperature[Cel]#1");
  }

  @Test
  void aPressureBesideThatAtSeaLevelIsProposedAsTheStations() {
    assertThat(read("Druck (hPa)=1009", "SLP (hPa)=1015"))
        .startsWith("LIKELY surface_air_pressure[hPa]");
  }

  @Test
  void aSecondWindTakesTheUnitOfTheFirstOnlyWithSimilarValues() {
    assertThat(read("ws=2.5", "Wind (km/h)=9")).startsWith("LIKELY wind_speed[?]#1");
    assertThat(read("ws=8.5", "Wind (km/h)=9")).startsWith("LIKELY wind_speed[km/h]#1");
  }

  @Test
  void aNumberedHumidityDoesNotDisplaceTheOutdoorOne() {
    var input = TextInput.of("time,RH_1,RH_out", "2026-01-01T10:00Z,41,92").station("S");

    assertThat(input.accept().rows()).singleElement().asString().endsWith("Z RH_1[]=41 RELH=92");
    assertThat(input.questions()).extracting(Question::column).containsExactly("RH_1");
  }

  @Test
  void aBeaufortForceIsKeptWithAWarning() {
    for (String heading : List.of("Wind (Bft)", "wind_beaufort")) {
      var read =
          TextInput.of("time,temp_c," + heading, "2026-01-01T10:00Z,9,4").station("S").read();

      assertThat(read.rows())
          .singleElement()
          .asString()
          .containsPattern("(?i)(bft|beaufort)\\S*=4");
      assertThat(read.warnings).singleElement().asString().contains(heading, "Beaufort force");
    }
  }

  @Test
  void anAnswerAboutAFurtherSensorLeavesTheUnitSettled() {
    var input =
        TextInput.of(
            "time,temp,dewpt,hum,RH_6",
            "2026-01-01T10:00Z,30,18.4,50,90",
            "2026-01-01T11:00Z,32,20.3,50,90",
            "2026-01-01T12:00Z,35,23,50,90");

    assertThat(input.station("S").answered("relative_humidity[%]#1 = RH_6").questions()).isEmpty();
  }

  @Test
  void anAbbreviationOfAnotherQuantityLendsNoStatistic() {
    assertThat(read("Tx Viento=1", "Wind (km/h)=9"))
        .startsWith("POSSIBLE wind_speed_of_gust[km/h]");
    assertThat(read("Tx aire (°C)=21")).containsExactly("CERTAIN air_temperature_maximum[Cel]");
  }

  @Test
  void twoLettersBesideAnUnknownWordAreNotProposed() {
    assertThat(read("smd_wd=45", "Wind (km/h)=9")).startsWith("POSSIBLE wind_from_direction[deg]");
    assertThat(read("hill_wdir=45", "Wind (km/h)=9")).startsWith("LIKELY wind_from_direction[deg]");
  }

  @Test
  void theTablesUnitsSettleAWholeNameButNotTheKindOfPressure() {
    String[] units = {"columns : detected", "units : metric, m/s"};
    var speed = TextInput.of("time,Speed,Temperature", "2026-01-01T10:00Z,1.5,13.6").station("S");
    var pressure = TextInput.of("time,Pressure", "2026-01-01T10:00Z,1003.5").station("S");

    assertThat(speed.mapping(units).rows())
        .singleElement()
        .asString()
        .contains("wind_speed[m/s]=1.5", "air_temperature[Cel]=13.6");
    assertThat(pressure.mapping(units).refusal())
        .contains("'Pressure' has an unclear meaning")
        .doesNotContain("has no unit");
  }

  @Test
  void hundredthsAreScaled() {
    assertThat(meanings(RowPeriod.INSTANT, "Rain (0.01 in)=12", "Rain (1/100 mm)=12"))
        .extracting(Meaning::factor)
        .containsOnly(new BigDecimal("0.01"));
  }

  @Test
  void neitherMilesPerHourNorTenthsSuggestOtherUnits() {
    assertThat(meanings(RowPeriod.INSTANT, "temp=12.5", "rain=0.2", "Wind (mph)=4"))
        .extracting(Meaning::lacksUnit)
        .containsExactly(true, true, false);
    assertThat(meanings(RowPeriod.INSTANT, "rain=12", "Suhu (0.1 °C)=251").get(0).lacksUnit())
        .isTrue();
  }

  @Test
  void aPossibleMeaningIsAskedWithoutADefault() {
    var proposals = new Proposals(Answers.NONE, null, "n", "", List.of());
    for (Meaning meaning : meanings(RowPeriod.INSTANT, "Hive temp=30", "Suhu=21.5")) {
      assertThat(proposals.takes("x", meaning, RowPeriod.INSTANT)).isFalse();
    }
    assertThat(proposals.questions())
        .extracting(Question::proposal)
        .containsExactly("", "air_temperature[Cel] = x");
  }
}
