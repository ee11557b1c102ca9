package org.mesohub.format.source.nccsv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.format.records.Inputs.faults;
import static org.mesohub.format.records.Inputs.read;
import static org.mesohub.format.records.Inputs.refused;
import static org.mesohub.format.records.Inputs.rows;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.SourceHints;

public class NccsvReaderTest {
  public static final String BUOY =
      """
      *GLOBAL*,Conventions,"CF-1.6 NCCSV-1.1"
      *GLOBAL*,title,A buoy
      platform,*SCALAR*,B1
      platform,cf_role,timeseries_id
      latitude,*SCALAR*,40.5d
      latitude,units,degrees_north
      obs,*DATA_TYPE*,String
      obs,units,"M/d/yyyy H:mm"
      air_temperature,*DATA_TYPE*,float
      air_temperature,units,degree_C
      air_temperature,_FillValue,9.96921E36f
      air_temperature,missing_value,99f,-1.5f
      ticks,*DATA_TYPE*,long
      state,*DATA_TYPE*,char

      *END_METADATA*
      obs,air_temperature,ticks,state
      5/1/2024 12:00,18.50,12L,'\\u20AC'
      5/1/2024 13:00,99.0,,A
      5/1/2024 14:00,9.969209968386869E36,3L,\\uFFFF
      5/1/2024 15:00,-1.5,,
      *END_DATA*
      """;

  private static final List<String> ROWS =
      Stream.of(
              "12:00:00Z SLAT=40.5 air_temperature[Cel]=18.50 ticks[]=12 state[]!text=€",
              "13:00:00Z SLAT=40.5 air_temperature[Cel]=missing state[]!text=A",
              "14:00:00Z SLAT=40.5 air_temperature[Cel]=missing ticks[]=3",
              "15:00:00Z SLAT=40.5 air_temperature[Cel]=missing")
          .map(row -> "default/B1 2024-05-01T" + row)
          .toList();

  private static String file(String metadata, String rows) {
    return """
    *GLOBAL*,Conventions,"COARDS, NCCSV-1.2"
    network,*DATA_TYPE*,String
    station,*DATA_TYPE*,String
    time,*DATA_TYPE*,String
    time,units,"yyyy-MM-dd'T'HH:mm:ssZ"
    x,*DATA_TYPE*,double
    %s
    *END_METADATA*
    network,station,time,x
    %s
    *END_DATA*
    """
        .formatted(metadata, rows.replaceAll("(?m)^", "rt,A,"));
  }

  @Test
  void scalars_missing_values_suffixes_and_patterns_are_applied() {
    assertThat(rows(BUOY)).isEqualTo(ROWS);
    assertThat(rows(BUOY + BUOY.replace("B1", "B2"))).hasSize(8).last().asString().contains("/B2");
  }

  @Test
  void a_spreadsheet_may_have_saved_the_file() {
    String padded = "\uFEFF" + BUOY.replace("\n", ",,,\r\n");

    assertThat(rows(padded)).isEqualTo(ROWS);
    assertThat(rows(padded.replaceAll("\\*[A-Z_]+\\*", "\"$0\""))).isEqualTo(ROWS);
    assertThat(rows(padded.replace(',', ';').replace("18.50", "18,50"))).isEqualTo(ROWS);
  }

  @Test
  void metadata_may_have_any_length() {
    String history = "*GLOBAL*,history,\"" + "x,".repeat(100_000) + "\"\n";
    String comments = "obs,comment,\"one\ntwo\"\n".repeat(5_000);

    assertThat(rows(BUOY.replace("*END_META", history + comments + "*END_META"))).isEqualTo(ROWS);
  }

  @Test
  void texts_lose_their_escapes_and_nothing_else() {
    String rows =
        Stream.of("\\u003D1+1", "'=1", "\"a,\"\"b\"\"\\n\\\\n\"", "NA", "12", "C:\\users")
            .map(text -> "2024-05-01T12:00:00.5Z," + text)
            .collect(Collectors.joining("\n"));

    assertThat(rows(file("x,*DATA_TYPE*,String", rows)))
        .map(row -> row.replace("rt/A 2024-05-01T12:00:00.500000Z x[]!text=", ""))
        .containsExactly("=1+1", "'=1", "a,\"b\"\n\\n", "NA", "12", "C:\\users");
  }

  @Test
  void packed_numbers_are_unpacked_after_the_comparison_with_missing_values() {
    String packed = "x,scale_factor,0.1f\nx,add_offset,200.0f\nx,_FillValue,32767s\nx,units,K";

    assertThat(rows(file(packed, "2024-05-01T12:00:00Z,915\n2024-05-01T13:00:00Z,32767")))
        .containsExactly("rt/A 2024-05-01T12:00:00Z x[K]=291.5", "rt/A 2024-05-01T13:00:00Z");
  }

  @Test
  void times_are_utc_unless_the_file_says_otherwise() {
    String denver = "time,units,yyyyDDDHHmm\ntime,time_zone,US/Mountain";
    Map.of(
            "time,units,yyyyMMddHHmmss",
            "20240501180000",
            denver,
            "20241221200",
            "time,units,dd.MM.yyyy HH:mmZ",
            "01.05.2024 20:00+0200",
            "time,units,seconds since 1970-01-01T00:00:00Z",
            "1.7145864E9",
            "time,units,days since 2024-5-1 00:00 -06:00",
            "0.5",
            "",
            "2024-05-01T18:00:00")
        .forEach((metadata, time) ->
            assertThat(rows(file(metadata, time + ",1")))
                .as(metadata)
                .containsExactly("rt/A 2024-05-01T18:00:00Z x[]=1"));

    SourceHints berlin = SourceHints.NONE.withZone(ZoneId.of("Europe/Berlin"));
    refused(file(denver, "20241221200,1"), berlin, "--zone", "US/Mountain");
    refused(BUOY, berlin, "--zone");
    refused(file("time,units,months since 2000-01-01", "1,1"), "unsupported units");
    refused(file("time,units,days since 2000-01-01\ntime,calendar,noleap", "1,1"), "calendar");
  }

  @Test
  void a_mapping_names_the_variables_of_the_file() {
    SourceHints mapped =
        SourceHints.NONE.withMapping(
            "station = platform\ntime = obs\nwater_temperature[Cel] = air_temperature");

    assertThat(rows(BUOY, mapped).get(0))
        .isEqualTo("default/B1 2024-05-01T12:00:00Z water_temperature[Cel]=18.50");
  }

  @Test
  void faults_cost_their_cell_or_row_and_name_their_line() {
    Collected read =
        read(BUOY.replace("18.50", "warm").replace("5/1/2024 13", "noon").replace("-1.5,,", "1"));

    assertThat(read.rows()).hasSize(2);
    assertThat(faults(read))
        .containsExactly(
            "row 19: time 'noon:00' is not a time in the units 'M/d/yyyy H:mm'",
            "row 21: row has 2 fields, expected 4",
            "cell 18: air_temperature 'warm' is not a number");
  }

  @Test
  void a_file_without_its_end_or_without_data_is_refused() {
    int data = BUOY.indexOf("obs,air");
    for (int end = BUOY.indexOf("\n5/1"); end < BUOY.length() - 1; end++) {
      refused(BUOY.substring(0, end), "*END_DATA*", "truncated");
    }
    refused(BUOY.substring(0, 100), "*END_METADATA*", "truncated");
    refused(BUOY.replace("*END_DATA*\n", "") + BUOY, "truncated");
    refused(BUOY.substring(0, data), ".nccsvMetadata");
    refused(BUOY.substring(0, data) + "*END_DATA*\n", ".nccsvMetadata");
    refused(BUOY.replace(",ticks,", ",tick,"), "'tick'", "does not describe");
    assertThat(read(BUOY + "more\n").warnings).contains("the text after *END_DATA* is not read");
  }
}
