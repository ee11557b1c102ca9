package org.mesohub.http.wire.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.http.wire.Params;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;

class SeriesRequestTest {
  private static final long NOW = Timestamps.parse("2018-06-01T00:00Z");

  private static SeriesRequest parse(String query) {
    return SeriesRequest.parse(Params.parse("station=1/KSLC&" + query), NOW, Set.of());
  }

  @ParameterizedTest
  @CsvSource({
    "to=2018-03-16T22:30Z, 2018-03-15T22:30Z, 2018-03-16T22:30:00.000001Z",
    "from=2018-03&to=2018-04&zone=America/Denver, 2018-03-01T07:00Z, 2018-04-01T06:00Z",
    "from=2018-03-16&hours=6, 2018-03-16T00:00Z, 2018-03-16T06:00Z",
    "from=now-2d, 2018-05-30T00:00Z, 2018-06-01T00:00Z",
  })
  void two_of_from_to_and_hours_give_the_period(String query, String from, String to) {
    assertThat(parse(query).range())
        .isEqualTo(new TimeRange(Timestamps.parse(from), Timestamps.parse(to)));
  }

  @Test
  void variables_quality_and_commit_reach_the_query() {
    Query query = parse("var=TMPF,wind&qc=remove&as-of=7").query(false);

    assertThat(query.variables())
        .containsExactly(
            "air_temperature", "wind_speed", "wind_speed_of_gust", "wind_from_direction");
    assertThat(parse("").showsRejected()).isFalse();
    assertThat(parse("qc=mark").showsRejected()).isTrue();
    assertThat(parse("raw=true").showsRejected()).isTrue();
    assertThat(parse("raw=true&qc=remove").showsRejected()).isFalse();
    assertThat(query.asOfCommit()).isEqualTo(7);
  }

  @Test
  void a_common_name_selects_the_curves_of_its_variables() {
    assertThat(parse("var=temp,gusts,slp").variables())
        .containsExactly("air_temperature", "wind_speed_of_gust", "air_pressure_at_mean_sea_level");
    assertThat(parse("var=rain").variables()).isEqualTo(parse("var=precipitation").variables());
  }

  @ParameterizedTest
  @CsvSource({
    "zone=station, depends on the station",
    "from=1991, at most 366 days",
    "from=2018&to=2018-02&hours=3, remove one",
    "var=RELH, does not draw",
    "where=TMPF>3, does not apply",
    "network=2, is not that of station",
    "as-of=last, number of a commit",
  })
  void what_cannot_apply_is_refused(String query, String reason) {
    assertThatThrownBy(() -> parse(query))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining(reason);
  }
}
