package org.mesohub.format.table.layout.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.TextInput;

/** The mapping that a refusal offers reads a table as detection does. */
class MappingDraftTest {
  private static final String ZONE = "Europe/Berlin";
  private static final TextInput HOURLY =
      TextInput.of(
          "station,time,kind,Temp (°C),Wind (m/s)",
          "A,2023-07-13 12:00,x,215,88",
          "A,2023-07-13 13:00,y,220,3");

  /** The draft for a table that lacks its zone, with the answer. */
  private static String draft(TextInput input) {
    String refusal = input.refusal();
    return refusal.substring(refusal.indexOf("\n\n")).replace("zone : ?", "zone : " + ZONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "station,time,Rain (mm),SDK|A,2023-07-13 12:00,0,2|A,2023-07-13 13:00,999.9,-999",
        "station,date,Rain (mm),Sky|A,2023-07-13,1,fair|A,2023-07-14,2,dull",
        "station,date,Rain (mm)|A,2023-05-31,40|A,2023-06-30,30|A,2023-07-31,20",
        "station,date,Rain (mm)|A,2023-07-03,4|A,2023-07-10,3|A,2023-07-17,2",
        "station,Month,Rain (mm)|A,2023-06,40|A,2023-07,30",
        "station,Date/Time (LST),Temp (°C)|A,2023-07-13 12:00,21.5",
        "station,time,Temp (0.1 °C),Level (0.1 m)|A,2023-07-13 12:00,215,7",
        "station,time,temp_c,temp_qc|A,2023-07-13 12:00,21.5,1|A,2023-07-13 13:00,22,failed",
        "station,date,rain_mm,rain_qc,Note|A,2023-07-13,1,3,|A,2023-07-14,2,0,",
        "station,time,temp_c,Temp (°F),wind_ms,Visibility|7.0,2023-07-13 12:00,20,68,3,10",
        "time,A - Temp (°C),B - Temp (°C)|2023-07-13 12:00,20,-99",
        "station,date,variable,value,unit|A,2023-07-13,rain,4,mm|A,2023-07-14,rain,5,mm"
      })
  void an_answered_draft_gives_the_rows_of_detection(String lines) {
    TextInput input = TextInput.of(lines.split("\\|", -1));

    assertThat(input.mapping(draft(input)).rows()).isEqualTo(input.zone(ZONE).rows()).isNotEmpty();
  }

  @Test
  void an_answered_unit_reads_like_one_in_the_heading() {
    String rows = "A,2023-07-13,70\nA,2023-07-14,-99";
    TextInput open = TextInput.of("station,date,Temp", rows);

    assertThat(open.mapping(draft(open).replace("[?]", "[degF]")).rows())
        .isEqualTo(TextInput.of("station,date,Temp (°F)", rows).zone(ZONE).rows());
  }

  @Test
  void a_draft_takes_codes_factors_filters_and_constants() {
    assertThat(
            HOURLY
                .mapping(
                    draft(HOURLY),
                    "scale Temp (°C) : 0.1",
                    "missing Wind (m/s) : 88",
                    "where kind : x",
                    "ignore : kind",
                    "surface_altitude[m] : 34")
                .rows())
        .containsExactly(
            "A 2023-07-13T10:00:00Z air_temperature[Cel]=21.5 wind_speed[m/s]=missing SELV=34");
  }

  @Test
  void a_line_without_effect_is_refused() {
    assertThat(HOURLY.mapping(draft(HOURLY), "scale kind : 2").refusal()).contains("'kind'");
    assertThat(HOURLY.mapping(draft(HOURLY), "where sort : x").refusal()).contains("'sort'");
  }

  @Test
  void repeated_rows_are_separated_as_the_draft_advises() {
    TextInput input =
        TextInput.of(
            "station,time,mast,Temp (°C)",
            IntStream.range(0, 6)
                .mapToObj(i -> "A,2023-07-13 12:00,m" + i + "," + i)
                .collect(Collectors.joining("\n")));
    String draft = draft(input);

    assertThat(input.mapping(draft, "where mast : m2").rows()).hasSize(1);
    assertThat(input.mapping(draft.replace("= station", "= station + mast")).rows()).hasSize(6);
  }

  @Test
  void unknown_headings_are_stored_once_the_draft_confirms_them() {
    TextInput input = TextInput.of("station,time,Foo", "A,2023-07-13 12:00,1");

    assertThat(input.mapping(draft(input)).rows())
        .containsExactly("A 2023-07-13T10:00:00Z Foo[]=1");
  }
}
