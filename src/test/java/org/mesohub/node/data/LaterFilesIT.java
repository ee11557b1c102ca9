package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A station's later files keep the meanings of their columns, or are held back with a question. */
class LaterFilesIT extends CommandsOnNode {
  private static final String SOIL = "--zone UTC --column $2=soil_temperature[Cel]@-0.1";
  private static final String TWO = "time,Temp (C),Temp (C),RH (%)";

  /** The 24 hours of a day of July 2024, after a heading. */
  private static String day(String heading, int day, IntFunction<String> cells) {
    return IntStream.range(0, 24)
        .mapToObj(hour -> "2024-07-%02d %02d:00,%s\n".formatted(day, hour, cells.apply(hour)))
        .collect(Collectors.joining("", heading + "\n", ""));
  }

  /** 29 at 15:00, and 15 at 03:00. */
  private static double air(int hour) {
    return 22 + 7 * Math.cos((hour - 15) * Math.PI / 12);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }

  private static String twoTemperatures(int hour) {
    return number(14 + hour / 10.0) + "," + number(air(hour)) + ",70";
  }

  /** The message with which a file of station X is refused. */
  private String heldBack(String network, String options, String table) {
    Run run =
        run(
            ops,
            "put - --network %s --station X %s".formatted(network, options).strip(),
            table,
            false);
    assertThat(run.code()).as(run.out()).isNotZero();
    assertThat(run.err()).contains("nothing was stored");
    return run.err();
  }

  @Test
  void equalHeadingsKeepTheirMeaningsWhileOtherColumnsComeAndGo() {
    put("equal", SOIL, day(TWO, 1, LaterFilesIT::twoTemperatures));
    put("equal", "", day(TWO + ",Batt (V)", 2, hour -> twoTemperatures(hour) + ",12.6"));
    String moved = "time,Batt (V),Temp (C),Temp (C),RH (%)";
    put("equal", "", day(moved, 3, hour -> "12.6," + twoTemperatures(hour)));
    put("equal", "", day(moved, 4, hour -> "12.6," + twoTemperatures(hour)));
    ok("put - --network equal --station Y --zone UTC", day(TWO, 5, LaterFilesIT::twoTemperatures));

    assertThat(values("--network equal --var air_temperature"))
        .hasSize(5 * 24)
        .filteredOn(value -> value.contains("T15:00"))
        .allMatch(value -> value.endsWith(" air_temperature[Cel]=29.0"));
    assertThat(values("--network equal --var soil_temperature")).hasSize(5 * 24);
  }

  @Test
  void theMappingThatIsOfferedForATableWithoutAHeadingLasts(@TempDir Path folder)
      throws IOException {
    IntFunction<String> rows = day -> day("", day, hour -> "2001," + number(air(hour))).strip();
    String offered =
        heldBack("bare", "--zone UTC", rows.apply(1))
            .lines()
            .filter(line -> line.matches("\\S+ [:=] .*") && !line.equals("?[?] = $2"))
            .collect(Collectors.joining("\n"))
            .replace("?[?]", "air_temperature[Cel]");
    put("bare", "--mapping " + Files.writeString(folder.resolve("a.map"), offered), rows.apply(1));
    put("bare", "", rows.apply(2));

    assertThat(values("--network bare"))
        .hasSize(2 * 24)
        .contains("2024-07-02T15:00 air_temperature[Cel]=29.0");

    put("bare", "", rows.apply(2).replace("29.0", "29.1"));
    String wind = day("", 2, hour -> "2002," + number(3 + hour % 4)).strip();
    assertThat(heldBack("bare", "--accept", wind)).contains("it may be another variable");
    put("bare", "--column $3=wind_speed[m/s]", wind);
    assertThat(heldBack("bare", "", wind.replace("07-02", "07-03"))).contains("has no heading");
    assertThat(values("--network bare --var air_temperature"))
        .contains("2024-07-02T15:00 air_temperature[Cel]=29.1");
  }

  @Test
  void aCorrectedColumnOfAProfileFollowsTheIntervalOfEachFile() {
    String export =
        """
        \t\tTemp\tHi\tLow\tOut\t
        Date\tTime\tOut\tTemp\tTemp\tHum\tRain
        %1$d/14/2024\t10:00\t36.9\t37.0\t36.1\t80\t0.2
        %1$d/14/2024\t10:%2$d\t37.4\t37.5\t36.8\t78\t0.4
        """;
    put("archive", "--zone UTC --format weatherlink-us", export.formatted(1, 30));
    ok("sensors set --network archive --station X Rain=mm --apply");
    put("archive", "", export.formatted(2, 10));

    assertThat(values("--network archive"))
        .contains(
            "2024-01-14T10:30 lwe_thickness_of_precipitation_amount[mm]/1800s=0.4",
            "2024-02-14T10:10 lwe_thickness_of_precipitation_amount[mm]/600s=0.4");
  }

  @Test
  void aStationKeepsTheFormatThatWasChosenForItsExport() {
    String export =
        """
        \t\tTemp\tHi\tLow\tOut\tWind
        Date\tTime\tOut\tTemp\tTemp\tHum\tSpeed
        DAY/11/2023\t13:30\t13.6\t13.8\t12.9\t34\t4.8
        DAY/11/2023\t13:40\t13.5\t13.6\t12.9\t34\t3.2
        """;
    put("davis", "--zone UTC --format weatherlink-kmh", export.replace("DAY", "28"));
    put("davis", "", export.replace("DAY", "29"));
    Run other = run(ops, "put - --network davis --station Y", export.replace("DAY", "29"), false);
    put("davis", "--zone UTC --format weatherlink-ms", export.replace("DAY", "30"));

    assertThat(values("--network davis --var wind_speed"))
        .contains("2023-11-29T13:30 wind_speed[km/h]=4.8");
    assertThat(other.err()).contains("does not state its units");
    assertThat(heldBack("davis", "", export.replace("DAY", "27")))
        .contains("does not state its units");
  }

  @Test
  void theColumnsOfTheTimeAreFoundAgainWhenOthersComeBeforeThem() {
    String heading = "Time,Time,Temp (C),RH (%)";
    IntFunction<String> cells = hour -> "2024-07-%%02d %02d:07,20,70".formatted(hour);
    put(
        "timed",
        "--zone UTC --column $2=time --column $1=ignore",
        day(heading, 1, cells).replace("%02d", "01"));
    String later = day(heading, 2, cells).replace("%02d", "02");
    put("timed", "", later.replaceAll("(?m)^2024", "12.6,2024").replaceFirst("^", "Batt (V),"));

    assertThat(values("--network timed --var air_temperature"))
        .hasSize(48)
        .allMatch(value -> value.contains(":07 "));
  }

  @Test
  void aLaterColumnTakesOnlyTheRememberedUnitsThatTheRecordsBearOut() {
    put("gust", "--zone UTC --units english", day("time,Temp,Wind Speed", 1, hour -> "70,6"));
    ok("sensors set --network gust --station X Wind~Speed=kt --apply");
    String later = day("time,Temp,Wind Speed,Gust,Dew Point", 2, hour -> "70,6,9,50");

    assertThat(heldBack("gust", "", later)).contains("'Gust' has no unit");
    put("gust", "--accept", later);
    assertThat(values("--network gust"))
        .anyMatch(value -> value.contains("DWPF=50"))
        .anyMatch(value -> value.endsWith("GUST=9"));
  }

  @Test
  void aNewStationTakesAUnitThatWasGivenForOneColumn() {
    IntFunction<String> cells = hour -> number(air(hour)) + ",70";
    put("lone", "--zone UTC --column Temp=degF", day("time,Temp,RH (%)", 1, cells));
    ok("put - --network lone --station Y --zone UTC --accept", day("time,Temp,RH (%)", 2, cells));

    assertThat(values("--network lone --station Y --var air_temperature"))
        .contains("2024-07-02T15:00 TMPF=29.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"station", "Hut"})
  void aStationKeepsItsRecordsInAFileWithoutTheColumnOfStations(String heading) {
    String network = "sole-" + heading;
    String columns = "time,%s,Temp,RH (%%)".formatted(heading);
    ok(
        "put - --network %s --zone -06:00 --column Temp=degF --column %s=station"
            .formatted(network, heading),
        day(columns, 1, hour -> (hour % 2 == 0 ? "X" : "Y") + ",25,70"));
    put(network, "", day("time,Temp,RH (%)", 2, hour -> "26,70"));
    ok("put - --network " + network, day(columns, 3, hour -> "Y,27,70"));

    assertThat(values("--network %s --var air_temperature --zone UTC".formatted(network)))
        .hasSize(72)
        .contains("2024-07-03T05:00 TMPF=26")
        .allMatch(value -> value.contains("TMPF"));
  }

  @Test
  void theColumnThatAMappingHasNamedForTheStationLasts() throws IOException {
    Path mapping = Files.createTempFile("hut", ".map");
    Files.writeString(mapping, "columns : detected\nstation = Hut\nzone : UTC\nunits : english");
    ok("put - --network hut --mapping " + mapping, day("time,Hut,Temp", 1, hour -> "A,25"));
    Files.delete(mapping);
    ok("put - --network hut", day("time,Hut,Temp", 2, hour -> "A,26"));

    assertThat(values("--network hut --station A")).contains("2024-07-02T15:00 TMPF=26");
  }

  @Test
  void anAddedColumnThatNamesAMeasurementDoesNotBecomeAStationUnasked() {
    String put = "put - --network added";
    String heading = "Date,Ames,Boone,Colo";
    ok(put + " --zone UTC --column *=air_temperature[Cel]", day(heading, 1, hour -> "20,21,22"));
    ok(put, day(heading + ",Elkader", 2, hour -> "20,21,22,23"));
    IntFunction<String> cells = hour -> "20,21,22,12.6";

    assertThat(run(ops, put + " --accept", day(heading + ",Battery", 3, cells), false).err())
        .contains("'Battery' is new", "nothing was stored");
    ok(put + " --column Battery=ignore", day(heading + ",Battery", 3, cells));
    ok(put, day(heading + ",Battery", 4, cells));
    assertThat(values("--network added")).hasSize(13 * 24).noneMatch(one -> one.contains("12.6"));
  }

  @ParameterizedTest
  @CsvSource({
    "gain1, soil_temperature[Cel]@-0.1, Temp (°C), soil_temperature[Cel]@-0.1",
    "gain2, indoor, Temp [°C], indoor_",
    "gain3, private, Temp - °C, private_"
  })
  void aRecordFollowsAHeadingThatGainsAUnit(
      String network, String meaning, String later, String column) {
    put(network, "--zone UTC --column Temp=" + meaning, day("time,Temp,rh", 1, hour -> "15,50"));
    put(network, "", day("time," + later + ",rh", 2, hour -> "15,50"));
    put(network, "", day("time," + later + ",rh", 3, hour -> "15,50"));

    assertThat(values("--network " + network)).filteredOn(one -> one.contains(column)).hasSize(72);
  }

  @Test
  void aRecordFollowsItsColumnWhenTheRowOfUnitsChanges() {
    String heading = "time,Temp,rh\n,%s,%%";
    String soil = "--zone UTC --column Temp=soil_temperature[Cel]@-0.1";
    put("cells", soil, day(heading.formatted("°C"), 1, hour -> "15,50"));
    put("cells", "", day(heading.formatted("Deg C"), 2, hour -> "15,50"));
    put("cells", "", day(heading.formatted("°F"), 3, hour -> "59,50"));

    assertThat(values("--network cells --var soil_temperature"))
        .hasSize(72)
        .contains("2024-07-03T00:00 soil_temperature[[degF]]@-0.1=59");
  }

  @Test
  void equalHeadingsThatHaveChangedPlacesAreAskedAbout() {
    put("places", SOIL, day(TWO, 1, hour -> "12,20,70"));
    String swapped = day(TWO, 2, hour -> "19.5,12,70");

    assertThat(heldBack("places", "--accept", swapped))
        .contains("continues the stored values of", "soil_temperature[Cel]@-0.1 = $3");
    put(
        "places",
        "--remember --column $2=air_temperature[Cel] --column $3=soil_temperature[Cel]@-0.1",
        swapped);
    put("places", "", day(TWO, 3, hour -> "19,12,70"));
    assertThat(values("--network places --var soil_temperature"))
        .hasSize(72)
        .allMatch(one -> one.endsWith("=12"));
  }

  @Test
  void probesThatCrossWithTheWeatherAreNotAskedAbout() {
    put("cross", SOIL, day(TWO, 1, hour -> "16,20,70"));
    put("cross", "", day(TWO, 2, hour -> "16,11,70"));

    assertThat(values("--network cross --var air_temperature")).hasSize(48);
  }

  @Test
  void pressuresDoNotSwapTheirSensorsWhenTheirRecordsAreForgotten() {
    String heading = "time,Pressure (hPa),Station Pressure (hPa)";
    put("twice", "--zone UTC", day(heading, 1, hour -> "1012,985"));
    ok("sensors forget --network twice --station X *");

    assertThat(heldBack("twice", "--zone UTC", day(heading, 2, hour -> "1012,985")))
        .contains("continues the stored values of");
  }

  @Test
  void aCuratorsMarkFollowsAHeadingThatGainsAUnit() {
    put("marked", "--zone UTC --units english", day("time,Temp,Wind Speed", 1, hour -> "70,6"));
    ok("sensors set --network marked --station X Wind~Speed=private --apply");
    for (int day = 2; day <= 3; day++) {
      put("marked", "", day("time,Temp,Wind Speed (mph)", day, hour -> "70,6"));
    }

    assertThat(values("--network marked")).filteredOn(one -> one.contains("private_")).hasSize(72);
  }

  @Test
  void aFactorIsAskedAboutWhenItsHeadingGainsAUnit() {
    put("tipped", "--zone UTC --column tips=rain~mm*0.2", day("time,tips,rh", 1, hour -> "0,50"));

    assertThat(heldBack("tipped", "--accept", day("time,tips (mm),rh", 2, hour -> "0,50")))
        .contains("times 0.2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"private", "soil_temperature[Cel]"})
  void anAnsweredHeadingIsAskedAboutInAnotherTable(String meaning) {
    String network = "few" + meaning.length();
    String answer = "--zone UTC --column temp_c=" + meaning;
    put(network, answer, day("time,temp_c,rh,door,batt", 1, hour -> "15,50,1,12"));

    assertThat(heldBack(network, "--zone UTC --accept", day("time,temp_c", 2, hour -> "15")))
        .contains("like one of earlier files");
    put(network, answer, day("time,temp_c", 2, hour -> "15"));
    put(network, "", day("time,temp_c", 3, hour -> "15"));
    assertThat(values("--network " + network)).noneMatch(one -> one.contains("air_temperature"));
  }

  @Test
  void aPutRemovesNoMark() {
    IntFunction<String> table = day -> day("time,temp_c,wind_speed_ms", day, hour -> "20,3");
    put("kept", "--zone UTC --column wind_speed_ms=private", table.apply(1));
    put("kept", "--column wind_speed_ms=wind_speed[m/s] --remember", table.apply(2));
    put("kept", "", table.apply(3));

    assertThat(values("--network kept")).contains("2024-07-03T00:00 private_wind_speed_ms[]=3");
  }

  /** A HOBO export whose probes show the last two digits of their serial numbers. */
  private static String probes(int day, int... serials) {
    return IntStream.of(serials)
            .mapToObj(",\"Temp, °C (LGR S/N: 1, SEN S/N: %d)\""::formatted)
            .collect(Collectors.joining("", "#,\"Date Time, GMT+00:00\"", "\n"))
        + IntStream.of(serials)
            .mapToObj(serial -> "," + serial % 100)
            .collect(Collectors.joining("", "1,2024-07-%02d 12:00:00".formatted(day), "\n"));
  }

  @Test
  void probesKeepTheirSensorsByTheirSerialNumbers() {
    put("serials", "", probes(1, 211, 212));
    put("serials", "", probes(2, 212, 211));
    put("serials", "", probes(3, 212));

    assertThat(values("--network serials"))
        .hasSize(5)
        .allMatch(one -> one.endsWith("[Cel]=11") || one.endsWith("[Cel]#1=12"));
  }

  @Test
  void newProbesAreAskedAboutIfTheOldOnesHaveHadSeveralOrders() {
    put(
        "orders",
        "--column $3=air_temperature[Cel] --column $4=soil_temperature[Cel]",
        probes(1, 211, 212));
    put("orders", "", probes(2, 212, 211));

    assertThat(heldBack("orders", "", probes(3, 311, 312))).contains("which of them it is");
  }

  @Test
  void aUnitAloneIsRememberedForTheNetwork() {
    IntFunction<String> table = day -> day("time,Temp,Wind Speed", day, hour -> "70,6");
    put("knots", "--zone UTC --units english", table.apply(1));
    put("knots", "--column Wind~Speed=kt --remember", table.apply(2));
    ok("put - --network knots --station Y --zone UTC", table.apply(3));

    assertThat(values("--network knots --station Y")).contains("2024-07-03T00:00 SKNT=6");
  }

  @Test
  void theZoneOfAHeadingGoesBeforeTheRememberedOne() {
    put("zoned", "--zone -07:00", day("time,temp_c,rh,batt", 1, hour -> "20,50,12"));
    put("zoned", "", day("time_utc,temp_c,rh,batt", 5, hour -> hour + ",50,12"));

    assertThat(values("--network zoned --zone UTC"))
        .contains("2024-07-05T15:00 air_temperature[Cel]=15");
  }

  @Test
  void aCorrectedPositionFollowsItsColumnInEveryLaterFile() {
    put(
        "set",
        "--zone UTC --column $2=own --column $3=air_temperature[Cel]",
        day(TWO, 1, LaterFilesIT::twoTemperatures));
    ok("sensors set --network set --station X $2=soil_temperature[Cel]@-0.1");
    for (int day = 2; day <= 3; day++) {
      put(
          "set",
          "",
          day(
              "time,Batt (V),Temp (C),Temp (C),RH (%)",
              day, hour -> "12.6," + twoTemperatures(hour)));
    }

    assertThat(values("--network set --var soil_temperature"))
        .hasSize(2 * 24)
        .contains("2024-07-03T15:00 soil_temperature[Cel]@-0.1=15.5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --station X"})
  void aLoggersExportKeepsItsOrderOfDayAndMonth(String station) {
    String network = "order" + station.length();
    String export =
        """
        "#","Date Time, GMT+00:00","Temp, °C (LGR S/N: 77, SEN S/N: 1)"
        1,%s/2016 13:00:00,26.2
        """;
    ok("put - --network " + network + station, export.formatted("21/06"));
    ok("put - --network " + network + station, export.formatted("02/07"));

    assertThat(values("--network " + network + " --var air_temperature"))
        .contains("2016-07-02T13:00 air_temperature[Cel]=26.2");
  }

  @Test
  void theRemainingOneOfEqualHeadingsIsAskedAboutOnce() {
    put("gone", SOIL, day(TWO, 1, LaterFilesIT::twoTemperatures));
    String one = "time,Temp (C),RH (%)";
    IntFunction<String> soil = hour -> number(14 + hour / 10.0) + ",70";

    assertThat(heldBack("gone", "--accept", day(one, 2, soil))).contains("which of them it is");
    put("gone", "--column Temp~(C)=soil_temperature[Cel]@-0.1", day(one, 2, soil));
    put("gone", "", day(one, 3, soil));

    assertThat(values("--network gone --var air_temperature")).hasSize(24);
    assertThat(values("--network gone --var soil_temperature")).hasSize(3 * 24);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TWO,
        TWO + "\n,Soil,Air,Air",
        "z6-1,Port 1,Port 2,Port 1\n# Records: 24,Soil,Air,Soil\nTimestamp,°C Temperature,°C Temperature,m³/m³ Water Content"
      })
  void equalHeadingsWithDifferentValuesDoNotBecomeSensorsUnasked(String heading) {
    String network = "ask" + heading.length();
    String table = day(heading, 1, LaterFilesIT::twoTemperatures);

    assertThat(heldBack(network, "--zone UTC --accept", table))
        .contains("$2 and $3 have the same heading");
    put(network, SOIL, table);

    assertThat(values("--network " + network))
        .contains("2024-07-01T15:00 air_temperature[Cel]=29.0");
  }

  private static String hobo(int serial, int day) {
    return IntStream.range(0, 24)
        .mapToObj(
            hour -> "%d,07/%d/24 %02d:00:00,%s\n".formatted(hour + 1, day, hour, number(air(hour))))
        .collect(
            Collectors.joining(
                "",
                "\"Plot Title: 1\"\n\"#\",\"Date Time, GMT+00:00\",\"H08 Temp., °C (LGR S/N: %d)\"\n"
                    .formatted(serial),
                ""));
  }

  private static String twoProbes(int logger, String unit, int day) {
    return """
    "Plot Title: 1"
    "#","Date Time, GMT+00:00","Temp, %2$s (LGR S/N: %1$d, SEN S/N: 11)","Temp, %2$s (LGR S/N: %1$d, SEN S/N: 12)"
    1,07/%3$d/24 12:00:00,40.1,35.5
    2,07/%3$d/24 13:00:00,40.2,35.6
    """
        .formatted(logger, unit, day);
  }

  @Test
  void probesWithOneNameKeepTheirMeaningsWithAnotherLoggerOrUnit() {
    put("probes", "--column $4=soil_temperature[degF]@-0.1", twoProbes(1, "°F", 14));
    put("probes", "", twoProbes(2, "°F", 15));
    put("probes", "", twoProbes(2, "°C", 16));
    put("probes", "", twoProbes(3, "°C", 17));

    assertThat(values("--network probes --var air_temperature"))
        .hasSize(8)
        .allMatch(value -> value.contains("=40."));
    assertThat(values("--network probes --var soil_temperature"))
        .hasSize(8)
        .allMatch(value -> value.contains("=35."))
        .contains(
            "2024-07-15T12:00 soil_temperature[[degF]]@-0.1=35.5",
            "2024-07-17T12:00 soil_temperature[Cel]@-0.1=35.5");
  }

  @Test
  void anAnswerOutlastsTheUnitInItsHeadingButNotItsQuantity() {
    put(
        "unit",
        "--zone UTC --column Temp~(F)=soil_temperature[degF]@-0.1 --column Rain~(in)=own",
        "time,Temp (F),Rain (in)\n2024-07-01 00:00,60,1\n");
    put("unit", "", "time,Temp (C),Rain (mm/h)\n2024-07-02 00:00,15,2\n");

    assertThat(values("--network unit"))
        .contains("2024-07-02T00:00 soil_temperature[Cel]@-0.1=15")
        .noneMatch(value -> value.matches("2024-07-02.*in_i.*"));
  }

  @Test
  void anAddedColumnWithAnEqualHeadingIsAskedAbout() {
    put("twin", "--zone UTC", day("time,Temp (C),RH (%)", 1, hour -> number(air(hour)) + ",70"));

    assertThat(heldBack("twin", "", day(TWO, 2, LaterFilesIT::twoTemperatures)))
        .contains("which of them it is");
    put(
        "twin",
        SOIL + " --column $3=air_temperature[Cel]",
        day(TWO, 2, LaterFilesIT::twoTemperatures));
    put("twin", "", day(TWO, 3, LaterFilesIT::twoTemperatures));

    assertThat(values("--network twin --var air_temperature"))
        .hasSize(72)
        .contains("2024-07-03T15:00 air_temperature[Cel]=29.0");
  }

  @Test
  void aReplacedLoggerContinuesTheSeriesOfItsOwnStation() {
    put("serial", "--column $3=soil_temperature[Cel]@-0.1", hobo(1001, 14));
    ok("put - --network serial --station Y --column $3=air_temperature[Cel]", hobo(2001, 14));

    put("serial", "", hobo(1002, 15));
    ok("put - --network serial --station Y", hobo(2002, 15));

    assertThat(values("--network serial --station X"))
        .hasSize(48)
        .allMatch(value -> value.contains(" soil_temperature[Cel]@-0.1="));
    assertThat(values("--network serial --station Y"))
        .hasSize(48)
        .allMatch(value -> value.contains(" air_temperature[Cel]="));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--units english",
        "--column Temp=air_temperature[degF]",
        "--column Temp=air_temperature[degF] --remember"
      })
  void aLoggerThatChangesItsUnitIsHeldBack(String answer) {
    String network = "switch" + answer.length();
    put(network, "--zone UTC " + answer, day("time,Temp", 1, hour -> number(air(hour) * 1.8 + 32)));
    String celsius = day("time,Temp", 2, hour -> number(air(hour)));

    assertThat(heldBack(network, "", celsius)).contains("continues only in °C");
    assertThat(heldBack(network, "--accept", celsius)).contains("continues only in °C");
    assertThat(heldBack(network, "", day("time,Temp", 3, hour -> number(air(hour)))))
        .contains("--remember");
    put(network, "--column Temp=air_temperature[Cel] --remember", celsius);
    put(network, "", day("time,Temp", 3, hour -> number(air(hour))));

    assertThat(values("--network " + network))
        .contains("2024-07-02T15:00 air_temperature[Cel]=29.0");
  }

  @Test
  void winterASpikeAndAStatedUnitPassTheJoin() {
    put(
        "winter",
        "--zone UTC --units english",
        day("time,Temp", 1, hour -> number(air(hour) * 1.8 + 32)));
    put(
        "winter",
        "",
        day("time,Temp", 2, hour -> hour == 0 ? "17.1" : number(air(hour) * 1.8 + 32)));
    put("winter", "", day("time,Temp", 20, hour -> number(air(hour))));
    put("winter", "", day("time,Temp", 21, hour -> number(air(hour) - 15)));
    put(
        "winter",
        "--column Temp=air_temperature[degF]",
        day("time,Temp", 3, hour -> number(air(hour))));

    assertThat(values("--network winter"))
        .hasSize(5 * 24)
        .allMatch(value -> value.contains("TMPF"));
  }

  @Test
  void impossibleRainIsHeldBackButOneSpikeIsStored() {
    IntFunction<String> showers = hour -> hour % 4 == 1 ? "0.02" : hour % 4 == 2 ? "0.05" : "0";
    put("rain", "--zone UTC --units english", day("time,Rain", 1, showers));
    put("rain", "", day("time,Rain", 2, hour -> hour == 13 ? "24.6" : showers.apply(hour)));

    assertThat(
            heldBack(
                "rain",
                "",
                day(
                    "time,Rain",
                    3,
                    hour -> hour == 12 ? "5.2" : hour == 13 ? "24.6" : hour == 15 ? "12.8" : "0")))
        .contains("625 mm in one row");
    assertThat(values("--network rain")).hasSize(48);
  }

  /** A daily counter after a shower at 14:00. */
  private static String counter(int hour) {
    return hour < 14 ? "0" : hour == 14 ? "1.2" : "3.4";
  }

  private static String rain(int day, IntFunction<String> cells) {
    return day("time,Temp (C),Rain", day, hour -> number(air(hour)) + "," + cells.apply(hour));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--accept", "--units metric", "--column Rain=mm", "--column Rain=rain~mm"})
  void aCounterWhoseFirstFilesWereDryIsAskedAboutOnce(String answer) {
    String network = "dry" + answer.length();
    put(network, "--zone UTC " + answer, rain(1, hour -> "0"));
    put(network, "", rain(2, hour -> hour == 23 ? "0.2" : "0"));
    String wet = rain(3, LaterFilesIT::counter);
    String week =
        IntStream.range(4, 10)
            .mapToObj(day -> rain(day, hour -> day == 6 ? counter(hour) : "0"))
            .map(table -> table.substring(table.indexOf('\n') + 1))
            .collect(Collectors.joining("", wet, ""));

    assertThat(heldBack(network, "", wet)).containsOnlyOnce("hardly ever fall");
    assertThat(heldBack(network, "", week)).containsOnlyOnce("hardly ever fall");
    put(network, "--column Rain=precipitation_since_local_midnight[mm]", week);
    put(network, "", rain(10, LaterFilesIT::counter));

    assertThat(values("--network " + network))
        .contains("2024-07-10T23:00 precipitation_since_local_midnight[mm]=3.4");
  }

  @Test
  void amountsThatResembleACounterAreAskedAboutOnce() {
    put("steady", "--zone UTC --units metric", rain(1, hour -> "0"));
    heldBack("steady", "", rain(2, LaterFilesIT::counter));
    put("steady", "--column Rain=rain~mm", rain(2, LaterFilesIT::counter));
    put("steady", "", rain(3, LaterFilesIT::counter));

    assertThat(values("--network steady --var precipitation"))
        .contains("2024-07-03T23:00 lwe_thickness_of_precipitation_amount[mm]=3.4");
  }

  private static String sun(int day, double noon) {
    return day(
        "time,Temp (C),Sun",
        day,
        hour ->
            String.format(
                Locale.ROOT,
                "%.1f,%.2f",
                air(hour),
                noon * Math.max(0, Math.sin((hour - 5) * Math.PI / 14))));
  }

  @Test
  void aSummerWithoutSunIsAskedAboutOnce() {
    String watts = "--column Sun=surface_downwelling_shortwave_flux_in_air[W/m2]";
    put("sun", "--zone UTC " + watts, sun(1, 900));
    put("shade", "--zone UTC " + watts, sun(1, 900));

    assertThat(heldBack("sun", "--accept", sun(2, 3.2)))
        .containsOnlyOnce("far too little sun")
        .contains("[MJ/m2]/3600s = Sun");
    put(
        "sun",
        "--remember --column Sun=integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air[MJ/m2]/3600s",
        sun(2, 3.2));
    put("sun", "", sun(3, 3.2));
    assertThat(put("shade", watts, sun(2, 3.2)).err()).contains("far too little sun");
    put("shade", "", sun(3, 3.2));

    assertThat(values("--network sun")).anyMatch(one -> one.matches(".*03T12.*MJ/m2.*=3.20"));
    assertThat(values("--network shade")).anyMatch(one -> one.matches(".*03T12.*=3.20"));
  }

  @Test
  void sendersAreNeverHeldBack() throws Exception {
    String key = ok("console create sent/CONSOLE").strip();
    for (int day = 1; day <= 2; day++) {
      var lines = new StringBuilder();
      for (int hour = 0; hour < 24; hour++) {
        var time = LocalDateTime.of(2024, 7, day, hour, 0);
        String temperature = number(day == 1 ? air(hour) * 1.8 + 32 : air(hour));
        String rain = day == 1 ? "0" : counter(hour);
        lines.append(
            "m,station=LINES temp_f=%s,rain_mm=%s %d\n"
                .formatted(temperature, rain, time.toEpochSecond(ZoneOffset.UTC)));
        if (Math.abs(24 * day + hour - 48) <= 4) {
          post(
              "/data/report/" + key,
              "tempf=%s&dateutc=2024-7-%d+%d:0:0".formatted(temperature, day, hour));
        }
      }
      post("/write?db=sent&precision=s", lines.toString());
    }

    assertThat(values("--network sent --station LINES")).hasSize(2 * 48);
    assertThat(values("--network sent --station CONSOLE")).hasSize(9);
  }

  @Test
  void aRuleNamesOneOfTwoGaugesByItsHeading() {
    put(
        "gauges",
        "--zone UTC --column Tips=rain~mm --column Weighed~rain=precipitation[mm]#1",
        "time,Tips,Weighed rain\n2024-07-01 12:00,1,2\n2024-07-01 13:00,3,4\n");
    String rule = " -s gauges/X --from 2024-07-01T%d:00Z --to 2024-07-01T%<d:30Z --reason test";

    ok("flag -v Tips --as bad" + rule.formatted(12));
    ok("flag -v Weighed~rain --as bad" + rule.formatted(13));
    ok("adjust -v Tips --gain 2" + rule.formatted(13));

    assertThat(values("--network gauges --qc remove"))
        .map(value -> value.replaceFirst(".*=", ""))
        .filteredOn(value -> value.matches("[0-9.]+"))
        .containsExactly("2", "6");
  }

  @Test
  void aProfileDoesNotWarnOfAColumnThatHasBeenAnswered() {
    String doubt = "does not say what its temperature sensors measure";
    IntFunction<String> table = day -> hobo(7, day).replace("H08 Temp.", "Temp");

    assertThat(put("unsaid", "", table.apply(14)).err()).contains(doubt);
    assertThat(put("said", "--column $3=soil_temperature[Cel]@-0.1", table.apply(14)).err())
        .doesNotContain(doubt);
    assertThat(put("said", "", table.apply(15)).err()).doesNotContain(doubt);
  }

  private static String stations(int first, int last, int rows, String start) {
    var table = new StringBuilder("station,time,Temp\n");
    for (int station = first; station <= last; station++) {
      for (int row = 0; row < rows; row++) {
        table.append(
            "P%d,%s,%d\n"
                .formatted(station, LocalDateTime.parse(start).plusHours(row), 20 + row % 5));
      }
    }
    return table.toString();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 18})
  void everyStationOfAFileKeepsItsAnswers(int count) {
    String network = "many" + count;
    String put = "put - --network " + network;
    ok(
        put + " --units english --zone -05:00",
        stations(1, count, 2_400 / count, "2023-01-01T00:00"));
    ok(put, stations(count, count + 1, 2, "2024-01-01T00:00"));
    ok(put, stations(count + 1, count + 1, 2, "2024-02-01T00:00"));

    assertThat(values("--network %s --station P%d".formatted(network, count)))
        .contains("2024-01-01T05:00 TMPF=20");
    assertThat(values("--network %s --station P%d".formatted(network, count + 1)))
        .contains("2024-02-01T05:00 TMPF=20");
  }

  @Test
  void laterStationsKeepAnswersThatDifferFromTheNetworks() {
    String put = "put - --network own";
    ok(put + " --units metric --zone UTC", stations(1, 1, 2, "2023-01-01T00:00"));
    ok(put + " --units english --zone -05:00", stations(2, 20, 2, "2023-01-01T00:00"));
    ok(put, stations(20, 20, 2, "2024-01-01T00:00"));
    ok(put, stations(1, 1, 2, "2024-01-01T00:00"));

    assertThat(values("--network own --station P20")).contains("2024-01-01T05:00 TMPF=20");
    assertThat(values("--network own --station P1"))
        .contains("2024-01-01T00:00 air_temperature[Cel]=20");
  }

  private static String midnightLast(int first, int last) {
    var table = new StringBuilder("Date,Time,Temp (C)\n");
    for (int day = first; day <= last; day++) {
      for (int hour = 1; hour <= 24; hour++) {
        table.append("2024-07-%d,%02d:00,%d.%02d\n".formatted(day, hour % 24, day, hour));
      }
    }
    return table.toString();
  }

  @Test
  void aMidnightAfterTheEveningOfItsDateEndsThatDate() {
    assertThat(heldBack("last", "--zone UTC", midnightLast(14, 15))).contains("midnight : end");
    put("last", "--zone UTC --accept", midnightLast(14, 15));
    assertThat(
            heldBack(
                "last",
                "",
                "Date,Time,Temp (C)\n2024-07-20,00:00,1\n2024-07-20,01:00,2\n2024-07-20,02:00,3\n"))
        .contains("midnight : start");
    put("last", "", "Date,Time,Temp (C)\n2024-07-16,00:00,16.24\n2024-07-17,24:00,17.24\n");

    assertThat(values("--network last"))
        .filteredOn(value -> value.contains("T00:00"))
        .containsExactly(
            "2024-07-15T00:00 air_temperature[Cel]=14.24",
            "2024-07-16T00:00 air_temperature[Cel]=15.24",
            "2024-07-17T00:00 air_temperature[Cel]=16.24",
            "2024-07-18T00:00 air_temperature[Cel]=17.24");
  }

  @Test
  void aDayThatIsRepeatedOrRunsBackwardsKeepsItsMidnight() {
    var rows = day("time,Temp (C)", 1, hour -> number(air(hour))).lines().skip(1).toList();
    put("twice", "--zone UTC", "time,Temp (C)\n" + (String.join("\n", rows) + "\n").repeat(3));
    put("back", "--zone UTC", "time,Temp (C)\n" + String.join("\n", rows.reversed()));

    assertThat(values("--network twice")).hasSize(24).isEqualTo(values("--network back"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Date,Time,Rain (mm)|2024-07-%d,24:00",
        "Date,Hour,Rain (mm)|7/%d/2024,24",
        "time,Rain (mm)|2024-07-%dT24:00:00"
      })
  void aDailyRowOfHour24StaysOnItsDate(String form) {
    String network = "daily" + form.length();
    String[] parts = form.split("\\|", -1);
    String table =
        IntStream.rangeClosed(14, 20)
            .mapToObj(day -> parts[1].formatted(day) + (day == 14 ? ",5\n" : ",0\n"))
            .collect(Collectors.joining("", parts[0] + "\n", ""));

    assertThat(heldBack(network, "--zone UTC", table)).contains("interval : day");
    put(network, "--zone UTC --accept", table);

    assertThat(values("--network " + network + " --var precipitation"))
        .first()
        .asString()
        .startsWith("2024-07-14T23:59")
        .endsWith("=5");
  }

  @Test
  void datesThatASpreadsheetHasTurnedAreHeldBack() {
    String may = "time,Temp (C)\n05/30/21 12:00:00,11\n05/31/21 12:00:00,12\n";

    assertThat(heldBack("turned", "--zone UTC --accept", may + "2006-01-21 12:00,13\n"))
        .contains("jump from 2021-05-31 to 2006-01-21");
    put("turned", "--zone UTC", may + "2021-06-01 12:00,13\n");

    assertThat(values("--network turned")).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "YEAR,MONTH,DAY,MINUTE|2023,10,14",
        "Date,Minute|2023-10-14",
        "Year,DOY,Minute|2023,287"
      })
  void minutesOfTheDayAreNoClock(String form) {
    String network = "minutes" + form.length();
    String[] parts = form.split("\\|", -1);
    put(
        network,
        "--zone UTC",
        IntStream.range(0, 48)
            .mapToObj(row -> "%s,%d,8.%02d\n".formatted(parts[1], 30 * row, row))
            .collect(Collectors.joining("", parts[0] + ",Temp (C)\n", "")));

    assertThat(values("--network " + network))
        .hasSize(48)
        .contains(
            "2023-10-14T02:00 air_temperature[Cel]=8.04",
            "2023-10-14T23:30 air_temperature[Cel]=8.47");
  }

  @Test
  void theOfferedDateFormatReadsBareHours() {
    String table = "Date,Hour,Temp (C)\n5/1/2024,0,17.1\n5/1/2024,1,15.9\n5/1/2024,13,25.0\n";

    assertThat(heldBack("hours", "--zone UTC", table)).contains("--time-format M/d/yyyy");
    put("hours", "--zone UTC --time-format M/d/yyyy", table);

    assertThat(values("--network hours"))
        .hasSize(3)
        .contains("2024-05-01T13:00 air_temperature[Cel]=25.0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "time,Temp\n,Air\n,°F|",
        "# In degrees Fahrenheit.\ntime,Temp|",
        "time,Temp,units|,imperial"
      })
  void textThatNamesAnotherUnitWithholdsTheProposal(String form) {
    String[] parts = form.split("\\|", -1);

    assertThat(
            heldBack(
                "text",
                "--zone UTC --accept",
                day(parts[0], 1, hour -> number(air(hour)) + parts[1])))
        .contains("but the file says");
  }

  @Test
  void textThatNamesTheProposedUnitOrNoneLeavesIt() {
    put(
        "agree",
        "--zone UTC --accept",
        day("# Celsius, not Fahrenheit; in a 2 m screen\ntime,Temp", 1, hour -> number(air(hour))));

    assertThat(values("--network agree")).contains("2024-07-01T15:00 air_temperature[Cel]=29.0");
  }

  @Test
  void theOptionColumnNamesTimesAndStations() {
    String table = "Time,Sampled,Where,Temp (C)\n2024-07-0%1$d 00:07,2024-07-0%1$d 00:00,A,17.1\n";
    ok(
        "put - --network roles --zone UTC --column Sampled=time --column Where=station",
        table.formatted(1));
    ok("put - --network roles", table.formatted(2));
    put(
        "parts",
        "--zone UTC --column d=hour --column a=day --column b=month --column c=year",
        "a,b,c,d,Temp (C)\n3,7,2024,5,17.1\n");

    assertThat(values("--network roles --station A --var air_temperature"))
        .containsExactly(
            "2024-07-01T00:00 air_temperature[Cel]=17.1",
            "2024-07-02T00:00 air_temperature[Cel]=17.1");
    assertThat(values("--network parts"))
        .containsExactly("2024-07-03T05:00 air_temperature[Cel]=17.1");
  }

  @Test
  void theOfferedAnswerMakesEachColumnAStationForGood() {
    IntFunction<String> cells = hour -> number(air(hour)) + ",14.5";
    String put = "put - --network wide";

    assertThat(run(ops, put + " --zone UTC", day("Date,North,South", 1, cells), false).err())
        .contains("--column '*=VARIABLE[UNIT]'");
    ok(put + " --zone UTC --column *=air_temperature[Cel]", day("Date,North,South", 1, cells));
    ok(put, day("Date,North,South", 2, cells));

    assertThat(values("--network wide --station North"))
        .hasSize(48)
        .contains("2024-07-02T15:00 air_temperature[Cel]=29.0");
  }

  @Test
  void theColumnOfTheStationIsNotAlsoProposedForTheVariable() {
    String table = "NAME,Date,VALUE\nG1,2024-07-14 13:00,0.01\nG1,2024-07-14 13:17,0.02\n";

    assertThat(run(ops, "put - --network tips --zone UTC", table, false).err())
        .contains("station = NAME", "--column")
        .doesNotContain("variable = NAME");
  }

  @Test
  void aGivenUnitIsNotSaidToBeMissing() {
    assertThat(
            heldBack(
                "baro",
                "--zone UTC --column Pressure=inHg",
                day("time,Pressure", 1, hour -> "29." + (70 + hour))))
        .contains("no reduction to sea level")
        .doesNotContain("has no unit");
  }

  @Test
  void aRemarkBeyondTheHeadingCostsNoRowButAShiftedRowIsRejected() {
    String table =
        """
        time,Temp (C),RH (%)
        2024-07-01 00:00,17.1,70,Details
        2024-07-01 01:00,17,2,70
        2024-07-01 02:00,17,3,70,Details
        2024-07-01 03:00,17.4,70
        2024-07-01 04:00,17.5,70
        2024-07-01 05:00,17.6,70
        """;
    run(ops, "put - --network remark --station X --zone UTC", table, false);

    assertThat(values("--network remark --var air_temperature"))
        .map(value -> value.substring(11, 13))
        .containsExactly("00", "03", "04", "05");
  }
}
