package org.mesohub.web.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.web.Params;
import org.mesohub.web.Site;

class FieldRequestTest {
  private static final long NOW = Timestamps.parse("2020-01-01");

  private static Site site(String id, String latitude, String last, String variable) {
    long micros = Timestamps.parse(last);
    return new Site(
        new StationKey("1", id),
        latitude,
        latitude,
        "",
        "",
        "",
        "",
        "",
        "",
        "",
        micros,
        micros,
        1,
        List.of(variable));
  }

  private static long latest(String query, Site... sites) {
    return FieldRequest.parse(Params.parse(query), List.of(sites), NOW).timeMicros();
  }

  @Test
  void aFewRecentStationsOutweighAnArchiveButAFastClockWithinItDoesNot() {
    var sites = new Site[200];
    Arrays.setAll(sites, i -> site("S" + i, "40", "2018-03-16 22:10", "air_temperature"));
    sites[0] = site("FAST", "40", "2018-03-17 05:10", "air_temperature");
    assertThat(latest("", sites)).isEqualTo(Timestamps.parse("2018-03-16 22:10"));

    for (String time : List.of("2019-06-01 00:00", "2019-12-31 23:50")) {
      sites[1] = site("NEW", "40", time, "air_temperature");
      assertThat(latest("", sites)).isEqualTo(Timestamps.parse(time));
    }
  }

  @Test
  void theLatestTimeIsThatOfStationsWithValuesOnTheMap() {
    Site shown = site("KSLC", "40.77", "2018-03-16 22:10", "air_temperature");
    Site nowhere = site("EDDB", "", "2019-07-01 12:50", "air_temperature");
    Site other = site("WBB", "40.7", "2018-05-01 00:00", "wind_speed");
    assertThat(latest("", shown, nowhere, other)).isEqualTo(Timestamps.parse("2018-03-16 22:10"));
    assertThat(latest("variable=wind_speed", shown, nowhere, other))
        .isEqualTo(Timestamps.parse("2018-05-01 00:00"));
    assertThat(latest("", nowhere)).isEqualTo(Timestamps.parse("2019-07-01 12:50"));
  }
}
