package org.mesohub.http.wire.mesonet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.station.Description;
import org.mesohub.storage.scan.InvalidQueryException;

class MesonetRequestTest {
  private static final long NOW = Timestamps.parse("2018-03-16 22:30");

  private static MesonetRequest parse(Kind kind, String query) {
    return MesonetRequest.parse(kind, MesonetRequest.params(query), NOW);
  }

  @Test
  void theEndOfATimeSeriesIsInside() {
    MesonetRequest request =
        parse(Kind.TIMESERIES, "stid=kslc&start=201803162200&end=201803162215&token=x");
    assertThat(request.range())
        .isEqualTo(
            new TimeRange(
                Timestamps.parse("2018-03-16 22:00"), Timestamps.parse("2018-03-16 22:15") + 1));
  }

  @Test
  void nearestTimeLooksBeforeAndAfterAndWithoutATimeForTheLatest() {
    MesonetRequest request = parse(Kind.NEAREST, "stid=kslc&attime=201803162200&within=30,15");
    assertThat(request.range())
        .isEqualTo(
            new TimeRange(
                Timestamps.parse("2018-03-16 21:30"), Timestamps.parse("2018-03-16 22:15") + 1));
    assertThat(parse(Kind.NEAREST, "stid=kslc").isAnyAge()).isTrue();
    assertThat(parse(Kind.NEAREST, "stid=kslc&within=60").range().fromMicros())
        .isEqualTo(Timestamps.parse("2018-03-16 21:30"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "start=201803162200&end=201803162300|stations:",
        "stid=KSLC|time:",
        "stid=KSLC&recent=1&start=201803162200|time:",
        "stid=KSLC&start=201802300000&end=201803162300|start:",
        "stid=KSLC&start=201803162300&end=201803162200|end:",
        "stid=KSLC&start=201803162200|end:",
        "stid=KSLC&recent=-5|recent:",
        "stid=KSLC&recent=NaN|recent:",
        "stid=KSLC&recent=60&vars=air_temp,,wind_speed|vars:",
        "stid=KSLC&recent=60&units=temp%7Cm|units:",
        "stid=KSLC&recent=60&units=imperial|units:",
        "stid=KSLC&recent=60&bbox=1,2,3|bbox:",
        "recent=60&bbox=-120,41,-119,40|bounding box:",
        "recent=60&radius=91,0,5|radius:",
        "recent=60&radius=40,-111,far|radius:",
        "stid=KSLC&recent=60&obtimezone=MST|obtimezone:",
        "stid=KSLC&recent=60&timeformat=%25Q|timeformat:",
        "stid=KSLC&recent=60&timeformat=%25A%25A%25A%25A%25A%25A%25A%25A|timeformat:",
        "stid=KSLC&recent=60&output=xml|output:",
        "stid=KSLC,WBB&recent=60&output=csv|output:",
        "stid=KSLC&recent=60&qc_checks=advanced|qc_checks:",
        "stid=KSLC&recent=60&cwa=SLC|cwa:",
        "stid=KSLC&recent=60&limit=0.5|limit:",
        "stid=KSLC&recent=60&recent=30|recent:",
        "sttid=KSLC&recent=60|sttid:",
        "stid=%8&recent=60|URL:",
        "stid=%ff&recent=60|URL:"
      })
  void whatIsWrongIsNamedFirst(String query, String name) {
    assertThatThrownBy(() -> parse(Kind.TIMESERIES, query))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageStartingWith(name);
  }

  @Test
  void stationsAreChosenByEverythingThatIsSaid() {
    List<Site> all =
        List.of(
            site("1", "KSLC", "40.77", "-111.96", "UT"),
            site("153", "WBB", "40.76", "-111.85", "UT"),
            site("1", "KDEN", "39.85", "-104.65", "CO"),
            site("7", "LOST", "", "", ""));
    assertThat(chosen("stid=kslc,WBB", all)).containsExactly("KSLC", "WBB");
    assertThat(chosen("state=ut&network=!1", all)).containsExactly("WBB");
    assertThat(chosen("bbox=-112,40,-111.9,41", all)).containsExactly("KSLC");
    assertThat(chosen("radius=WBB,10", all)).containsExactly("WBB", "KSLC");
    assertThat(chosen("radius=40.77,-111.96,500&limit=1", all)).containsExactly("KSLC");
    assertThat(chosen("status=active", all)).hasSize(4); // as they are told without a list
    assertThat(chosen("status=inactive", all)).isEmpty();
  }

  @Test
  void listsMayComeAsMesoPySendsThemWithAParameterForEachValue() {
    List<Site> all =
        List.of(
            site("1", "KSLC", "40.77", "-111.96", "UT"),
            site("153", "WBB", "40.76", "-111.85", "UT"),
            site("1", "KDEN", "39.85", "-104.65", "CO"));
    assertThat(chosen("stid=kden&stid=wbb", all)).containsExactly("WBB", "KDEN");
    assertThat(chosen("bbox=-112&bbox=40&bbox=-111.9&bbox=41", all)).containsExactly("KSLC");
    assertThat(chosen("radius=40&radius=-111.9&radius=40", all)).isEmpty();
    assertThat(chosen("radius=wbb&radius=10", all)).containsExactly("WBB", "KSLC");
  }

  @Test
  void periodsOfRecordMayBeGivenByDays() {
    assertThat(parse(Kind.METADATA, "obrange=20150101").range().fromMicros())
        .isEqualTo(Timestamps.parse("2015-01-01"));
    assertThat(parse(Kind.METADATA, "obrange=20040101,20060101").range())
        .isEqualTo(new TimeRange(Timestamps.parse("2004-01-01"), Timestamps.parse("2006-01-02")));
  }

  @Test
  void stationsAreChosenByWhatTheyHaveValuesOf() {
    List<Site> all =
        List.of(
            site("1", "KSLC", "40.77", "-111.96", "UT", "air_temperature", "wind_speed"),
            site("153", "WBB", "40.76", "-111.85", "UT", "air_temperature"),
            site("7", "LOST", "", "", ""));
    assertThat(chosen("vars=air_temp,wind_speed", all)).containsExactly("KSLC", "WBB");
    assertThat(chosen("vars=air_temp,wind_speed&varsoperator=and", all)).containsExactly("KSLC");
    assertThat(chosen("vars=pressure", all)).isEmpty();
    assertThat(chosen("vars=wind_speed&limit=1", all)).containsExactly("KSLC");
  }

  @Test
  void variablesThatOnlyFilesKnowAreKnownWhereAStationHasThem() {
    List<Site> all =
        List.of(
            site("1", "KSLC", "40.77", "-111.96", "UT", "air_temperature"),
            site("153", "WBB", "40.76", "-111.85", "UT", "BattV_Min"));
    assertThat(chosen("vars=BattV_Min", all)).containsExactly("WBB");
    assertThat(chosen("stid=kslc&vars=BattV_Min", all)).isEmpty();
    assertThat(chosen("vars=Cloud_layer_1_code", all)).as("the original has it").isEmpty();
    assertThatThrownBy(() -> chosen("vars=air_tmp", all))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageStartingWith("vars: no variable 'air_tmp'; the closest matches are air_temp");
  }

  @Test
  void theLargestStationsAreReadFirstUnlessDistanceCounts() {
    List<Site> all = List.of(withRows("SMALL", 90_000), withRows("LARGE", 900_000));
    String days = "&start=201803010000&end=201804010000";
    assertThat(groups("network=1" + days, all)).containsExactly("LARGE", "SMALL");
    assertThat(groups("radius=SMALL,10" + days, all)).containsExactly("SMALL", "LARGE");
  }

  private static List<String> groups(String query, List<Site> all) {
    MesonetRequest request = parse(Kind.TIMESERIES, query);
    return MesonetPlan.selections(request, request.stations(all)).stream()
        .map(selection -> selection.stations().get(0).station())
        .toList();
  }

  /** A single row tells nothing but where the station is. */
  private static Site withRows(String id, long rows) {
    Site site = site("1", id, "40.77", "-111.96", "UT");
    return new Site(
        site.key(),
        Description.of(site.latitude(), site.longitude(), "", "", "UT", "US", "", "", ""),
        Timestamps.parse("2018-03-01"),
        Timestamps.parse("2018-04-01"),
        rows,
        rows == 1 ? List.of() : List.of("air_temperature"));
  }

  @Test
  void aLimitCountsWithoutAnyOtherChoice() {
    List<Site> all =
        List.of(
            site("1", "KPVU", "40.77", "-111.96", "UT", "air_temperature"),
            site("1", "KSLC", "40.77", "-111.96", "UT", "air_temperature"));
    assertThat(asked("limit=1", all)).containsExactly(new StationSelector("1", "KPVU"));
    assertThat(asked("stid=kslc,kpvu&limit=1", all))
        .containsExactly(new StationSelector("1", "KPVU"));
    assertThat(asked("stid=kslc,other&limit=2", all)) // perhaps other clusters have it
        .containsExactly(new StationSelector("", "OTHER"), new StationSelector("1", "KSLC"));
    assertThat(asked("stid=kslc", all)).containsExactly(new StationSelector("1", "KSLC"));
  }

  @Test
  void aLimitCountsOnlyStationsThatHaveRowsAroundTheTime() {
    List<Site> all =
        List.of(
            site("1", "CLOSED", "40.77", "-111.96", "UT", "air_temperature"), withRows("KSLC", 10));
    String near = "radius=40.77,-111.96,20&limit=1&attime=";
    assertThat(asked(Kind.NEAREST, near + "201803162215&within=30", all))
        .containsExactly(new StationSelector("1", "KSLC"));
    assertThat(
            asked(
                Kind.NEAREST,
                near + "201803162215&within=30",
                List.of(withRows("BARE", 1), withRows("KSLC", 10))))
        .containsExactly(new StationSelector("1", "KSLC"));
    assertThat(asked(Kind.NEAREST, near + "197001010010&within=30", all))
        .containsExactly(new StationSelector("1", "CLOSED"));
  }

  private static List<StationSelector> asked(String query, List<Site> all) {
    return asked(Kind.LATEST, query, all);
  }

  private static List<StationSelector> asked(Kind kind, String query, List<Site> all) {
    MesonetRequest request = parse(kind, query);
    return MesonetPlan.selections(request, request.stations(all)).get(0).stations();
  }

  private static List<String> chosen(String query, List<Site> all) {
    return parse(Kind.METADATA, query).stations(all).stream()
        .map(Found::site)
        .map(site -> site.key().station())
        .toList();
  }

  private static Site site(
      String network, String id, String lat, String lon, String state, String... variables) {
    return new Site(
        new StationKey(network, id),
        Description.of(lat, lon, "", "", state, "US", "", "", ""),
        1,
        2,
        3,
        List.of(variables));
  }
}
