package org.mesohub.format.table.layout.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.format.table.layout.providers.ArchiveRows.cells;
import static org.mesohub.format.table.layout.providers.ArchiveRows.column;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.TextInput;

class IemOneMinuteTest {
  private static final String DOWNLOAD =
      """
      station,station_name,lat,lon,valid(America/Chicago),tmpf,sknt,gust_drct,gust_sknt,vis1_coeff,vis1_nd,ptype,precip,pres1,pres2
      AAA,FIELD,41.5,-93.25,2022-07-01 00:01,70,5,182,7,0.05,N,R-,0.01,28.9,M
      """;

  @ParameterizedTest
  @ValueSource(strings = {",", "\t", " "})
  void everySeparatorGivesTheSameColumns(String separator) {
    assertThat(cells(TextInput.of(DOWNLOAD.replace(",", separator))).get(0))
        .containsEntry("key", "AAA 2022-07-01T05:01:00Z")
        .containsEntry("SLAT", "41.5")
        .containsEntry("TMPF", "70")
        .containsEntry("GUST", "7")
        .containsEntry("wind_gust_from_direction[deg]", "182")
        .containsEntry("rain[[in_i]]/60s", "0.01")
        .containsEntry("surface_air_pressure[[in_i'Hg]]", "28.9")
        .containsEntry("surface_air_pressure[[in_i'Hg]]#1", "missing")
        .containsEntry("vis1_coeff", "0.05")
        .containsEntry("vis1_nd", "N")
        .containsEntry("ptype", "R-");
  }

  @Test
  void theHeadingMayHaveAnyZone() {
    assertThat(column(TextInput.of(DOWNLOAD.replace("America/Chicago", "Etc/UTC")), "key"))
        .containsExactly("AAA 2022-07-01T00:01:00Z");
    assertThat(column(TextInput.of(DOWNLOAD.replace("America/Chicago", "Etc/GMT+6")), "key"))
        .containsExactly("AAA 2022-07-01T06:01:00Z");
    assertThat(column(TextInput.of(DOWNLOAD.replace("Chicago", "New_York")), "key"))
        .containsExactly("AAA 2022-07-01T04:01:00Z");
  }
}
