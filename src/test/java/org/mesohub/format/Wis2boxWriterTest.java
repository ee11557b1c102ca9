package org.mesohub.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;

class Wis2boxWriterTest {
  private static final String KEY = "0-840-0-A,2024-05-01T12:00:00Z,";

  private RecordHistory history = RecordHistory.of(Description.of("40", "-111"));
  private final Wis2boxWriter writer = new Wis2boxWriter(key -> history);

  private String written(String... lines) {
    var out = new ByteBuilder(1024);
    writer.head(out);
    TextInput.of(lines).read().batches.forEach(batch -> writer.rows(batch, out));
    return new String(out.toBytes(), UTF_8);
  }

  /** The cells of the first row after the position. */
  private static String cells(String csv) {
    List<String[]> rows = csv.lines().map(line -> line.split(",", -1)).toList();
    return IntStream.range(14, rows.get(0).length)
        .filter(i -> !rows.get(1)[i].isEmpty())
        .mapToObj(i -> rows.get(0)[i] + "=" + rows.get(1)[i])
        .collect(Collectors.joining(" "));
  }

  @Test
  void the_sample_of_wis2box_is_written_as_it_was_read() {
    String sample = new String(RealFiles.read("field/aws_example.csv"), UTF_8);

    assertThat(written(sample).lines()).containsExactlyElementsOf(sample.lines().toList());
    assertThat(writer.notes()).isEmpty();
  }

  @Test
  void every_column_is_read_back() {
    List<String> headings = written("station,time,TMPF").lines().toList();
    String row =
        "0,20000,0,15015,15,15,1,2022,3,31,1,0,47.5,23.5,503,504.5,95010,101040,1448,2,298.15,294.55,"
            + "80,3,1,2,0.25,0.004,10,-10,30,3.1,31,5,40,9,20,11,1.5,4.7,5.3,7.9,9.5,11.4";

    assertThat(written(headings.get(0), row).lines()).containsExactly(headings.get(0), row);
  }

  @Test
  void units_and_traces_become_those_of_bufr_and_are_read_back() {
    String csv =
        written(
            "station,time,TMPF,air_pressure_at_mean_sea_level[hPa],SKNT,surface_snow_thickness[cm],"
                + "lwe_thickness_of_precipitation_amount[mm]/3600s,P24I",
            KEY + "35.6,1013.2,10,0.0001,0.0001,0.5");

    assertThat(cells(csv))
        .isEqualTo(
            "msl_pressure=101320 air_temperature=275.15 snow_depth=-0.01 wind_speed=5.1444444"
                + " total_precipitation_1_hour=-0.1 total_precipitation_24_hours=12.7");
    assertThat(TextInput.of(csv).rows().get(0))
        .contains("surface_snow_thickness[m]=0.0001", "amount[mm]/3600s=0.0001");
  }

  @Test
  void heights_and_periods_are_stated_and_other_values_named() {
    String csv =
        written(
            "station,time,air_temperature[Cel]/60s,air_temperature[Cel]@9,relative_humidity[%]/3600s,"
                + "wind_speed[m/s]@3/300s,wind_from_direction[deg]@30,wind_speed_of_gust[m/s]",
            KEY + "10,9,50,4,270,8");

    assertThat(cells(csv))
        .isEqualTo(
            "air_temperature=283.15 anemometer_height=3 time_period_of_wind=-5 wind_speed=4");
    assertThat(writer.notes())
        .containsExactly(
            "the wis2box template cannot hold these values: air_temperature[Cel]@9,"
                + " relative_humidity[%]/3600s, wind_from_direction[deg]@30, wind_speed_of_gust[m/s]",
            "means were written as instantaneous values: air_temperature[Cel]/60s");
  }

  @Test
  void saturation_and_north_survive_the_conversion_to_bufr() {
    String heading = "station,time,relative_humidity[%],wind_from_direction[deg]";

    assertThat(cells(written(heading, KEY + "100.8,0.2")))
        .isEqualTo("relative_humidity=100 wind_direction=360");
    assertThat(writer.notes()).singleElement().asString().contains("humidity above 100%");
    assertThat(cells(written(heading, "0-840-0-B,2024-05-01T12:00:00Z,99.6,0")))
        .isEqualTo("relative_humidity=99.6 wind_direction=0");
  }

  @Test
  void records_supply_what_rows_lack() {
    Map<String, String> ids = Map.of("wigos", "0-20000-0-06260", "wmo", "06260");
    for (Change change :
        List.of(
            new Change.Describe(Description.NONE, Set.of(), ids, Map.of(), false),
            new Change.Sensor("air_temperature", "1.5", "", ""))) {
      history = history.with(new Edit(new StationKey("", "A"), TimeRange.ALL, change, ""));
    }

    assertThat(written("station,time,air_temperature[K]", "A,2024-05-01T12:00:30Z,280"))
        .contains("\n0,20000,0,06260,6,260,,2024,5,1,12,0,40,-111,,,,,,1.5,280,");
    assertThat(writer.notes()).singleElement().asString().contains("rounded down to the minute");
  }

  @Test
  void keys_that_the_template_cannot_hold_are_refused() {
    assertThatThrownBy(() -> written("station,time,TMPF", "06260,2024-05-01T12:00:00Z,50"))
        .hasMessageContaining("06260 has no WIGOS identifier");
    assertThatThrownBy(
            () -> written("station,time,TMPF", KEY + "50", "0-840-0-A,2024-05-01T12:00:30Z,51"))
        .hasMessageContaining("several rows in the minute");
  }
}
