package org.mesohub.http.wire.erddap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.http.wire.pattern.MatchBudget;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;

class TableRequestTest {
  private static final long NOW = Timestamps.parse("2018-03-16 22:30");
  private static final long LAST = Timestamps.parse("2018-03-16 22:20");
  private static final Dataset DATASET =
      new Dataset(
          "observations", "", "x", 1, Timestamps.parse("2018-03-01"), LAST, List.of(), Set.of());

  private static TableRequest parse(String query) {
    return TableRequest.parse(DATASET, TableColumns.of(List.of()), query, NOW);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "station%2Ctime%26time%3E%3D1521237600.0%26station%3D%22KSLC%22", // all of it encoded
        "station,time&time>=1521237600.0&station=\"KSLC\"",
        "station,time&time%3E=2018-03-16T22:00:00Z&station=%22KSLC%22",
        "s.station,s.time&s.time>=2018-03-16T22&station=~\"KSLC\"&.draw=markers"
      })
  void aQueryMeansTheSameHoweverItIsEncoded(String query) {
    TableRequest request = parse(query);
    assertThat(request.names()).containsExactly("station", "time");
    Selection selection = request.query().selection();
    assertThat(selection.range())
        .isEqualTo(new TimeRange(Timestamps.parse("2018-03-16 22:00"), TimeRange.TIME_END_MICROS));
    assertThat(selection.stations()).containsExactly(new StationSelector("", "KSLC"));
    assertThat(request.rest()).isEmpty();
  }

  @Test
  void whatHasNoPlaceIsNotAtAPlaceEither() {
    assertThat(parse("time&latitude>=40").query().selection().bbox()).isNotNull();
    assertThat(parse("time&latitude!=0").query().selection().bbox()).isNull();
  }

  @Test
  void anAmpersandInsideOfQuotesBelongsToTheValue() {
    assertThat(DapText.parts("a&b=\"x&y\"&c=%22z%26%22"))
        .containsExactly("a", "b=\"x&y\"", "c=\"z&\"");
    assertThat(DapText.parts("a%26b%3D%22x%26y%22")).containsExactly("a", "b=\"x&y\"");
    assertThat(DapText.parts(null)).containsExactly("");
  }

  @Test
  void clientsMadeOfTheDescriptionSendTheQueryAsAParameter() {
    assertThat(DapText.parts("query=a%2Cb%26c%3D%22x%26y%22&token=t%26"))
        .containsExactly("a,b", "c=\"x&y\"", "token=t&");
    assertThat(DapText.parts("query=a,b&c=%22x%26y%22")).containsExactly("a,b", "c=\"x&y\"");
  }

  @Test
  void theTokenMayStandFirst() {
    assertThat(DapText.parts("token=T")).containsExactly("");
    assertThat(DapText.parts("token=T&station,time")).containsExactly("station,time");
    assertThat(DapText.parts("token=T&time>=2018")).containsExactly("", "time>=2018");
    assertThat(DapText.parts("token=T&query=time%26distinct()"))
        .containsExactly("time", "distinct()");
  }

  @ParameterizedTest
  @CsvSource({
    "2018,2018-01-01",
    "2018-03,2018-03-01",
    "2018-03-16T22,2018-03-16 22:00",
    "2018-03-16 22:10,2018-03-16 22:10",
    "2018-03-16T22:10:30.5Z,2018-03-16 22:10:30.5",
    "2018-03-16T22:10:30-07:00,2018-03-17 05:10:30",
    "1521237600.0,2018-03-16 22:00",
    "1.5212376E9,2018-03-16 22:00",
    "now-7days,2018-03-09 22:30",
    "now-1month,2018-02-16 22:30",
    "max(time)-10minutes,2018-03-16 22:10",
    "min(time),2018-03-01"
  })
  void timesAreReadAsClientsWriteThem(String text, String meant) {
    assertThat(parse("time&time>=" + text).query().selection().range().fromMicros())
        .isEqualTo(Timestamps.parse(meant));
  }

  @Test
  void theLatestRowOfEachStationIsAskedForAsSuchOnlyWhenNothingElseIsToBeTested() {
    assertThat(parse("station,time&orderByMax(\"station,time\")").isLatest()).isTrue();
    assertThat(parse("network,station,time&orderByMax(\"network,station,time\")").functionsLeft())
        .isEmpty();
    assertThat(parse("station,time&orderByMax(\"station,time\")").functionsLeft()).hasSize(1);
    assertThat(parse("station,time&orderByMax(\"time\")").isLatest()).isFalse();
    assertThat(parse("station&distinct()").isLatest()).isTrue();
    assertThat(parse("station,latitude&distinct()").isLatest()).isFalse();
    assertThat(parse("station,time&air_temperature>3&orderByMax(\"station,time\")").isLatest())
        .isFalse();
  }

  @Test
  void aRegularExpressionMayTakeSoManySteps() {
    var station = new Cells.Texts(new int[] {0}, new String[] {"a".repeat(100)});
    assertThat(matches("a.*a", station)).isTrue();
    assertThat(matches(".*.*.*.*.*x", station)).as("linear").isFalse();
    assertThatThrownBy(() -> matches("(.*).*.*.*.*(?=x)", station))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining("takes too long");
  }

  private boolean matches(String expression, Cells cells) {
    Constraint constraint = parse("time&station=~\"" + expression + "\"").rest().get(0);
    return constraint.filter(new MatchBudget()).over(cells).test(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "statoin|Unrecognized variable=\"statoin\"",
        "time&statoin=\"x\"|Unrecognized constraint variable=\"statoin\"",
        "time&time|No operator found in constraint=\"time\"",
        "time&time==3|Use '=' instead of '=='",
        "time&station~=\"x\"|Use '=~' instead of '~='",
        "time&station=KSLC|For constraints of String variables",
        "time&station=\"KSLC|A closing doublequote is missing",
        "time&station=~\"(a\"|Constraint on station",
        "time&air_temperature>warm|Constraint on air_temperature",
        "time&air_temperature>Infinity|Constraint on air_temperature",
        "time&time>yesterday|time: 'yesterday'",
        "time&time>2018-02-30|time: '2018-02-30'",
        "time&time>now-7moons|time: 'now-7moons'",
        "time&orderBy(\"station\")|orderBy: col=station",
        "time&orderBy(\"\")|orderBy:",
        "time&orderBy(time)|orderBy:",
        "time&orderByLimit(\"time\")|orderByLimit:",
        "time&orderByClosest(\"time\")|orderByClosest:",
        "time&orderByMean(\"time/1fortnight\")|orderByMean:",
        "time&orderByMean(\"time/1month:5\")|orderByMean:",
        "time&orderByMean(\"time/5months\")|orderByMean:",
        "time&orderByMean(\"time/0\")|orderByMean:",
        "time&orderByMean(\"time/1e-320\")|orderByMean:",
        "time&orderByMean(\"time/1e300days\")|orderByMean:",
        "time,station&orderByMax(\"time,station\")|orderByMax:",
        "time&distinct()&distinct()&distinct()&distinct()&distinct()|distinct: at most 4 functions",
        "time&sum(\"time\")|sum: no such function",
        "time&units(\"SI\")|units:",
        "time&x=%1|URL:"
      })
  void whatIsWrongIsNamed(String query, String start) {
    assertThatThrownBy(() -> parse(query))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageStartingWith(start);
  }
}
