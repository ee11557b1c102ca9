package org.mesohub.format.table.layout.stationlist;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Collected;
import org.mesohub.format.StationRecord;
import org.mesohub.format.TextInput;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;

class ListColumnsTest {
  private static final String PLACE = "station,latitude,longitude,";

  private static List<String> periods(Collected list) {
    return list.stations.stream()
        .map(station -> station.details().period())
        .map(period ->
            time(period.fromMicros(), TimeRange.TIME_MIN_MICROS)
                + "/"
                + time(period.toMicros(), TimeRange.TIME_END_MICROS))
        .toList();
  }

  private static String time(long micros, long open) {
    return micros == open
        ? ".."
        : Instant.EPOCH.plus(micros, ChronoUnit.MICROS).toString().replace("T00:00:00Z", "");
  }

  private static StationRecord.Details only(Collected list) {
    assertThat(list.reasons()).isEmpty();
    assertThat(list.stations).hasSize(1);
    return list.stations.get(0).details();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "from,to|2020-07-01,2021-01-15|2020-07-01/2021-01-15",
        "Valid From,Valid To|2019,2021-03|2019-01-01/2021-03-01",
        "date_from,date_to|31.01.2020,present|2020-01-31/..",
        "from,to|20200131,9999-12-31|2020-01-31/..",
        "from,to|,2020-07-01 06:30|../2020-07-01T06:30:00Z",
        "from,to|1750,2020-07-01T02:00+02:00|../2020-07-01",
        "from,until|2020-07-01,2021-01-15|2020-07-01/2021-01-15",
        "start_date,to|2020-07-01,2021-01-15|2020-07-01/2021-01-15",
        "start_date,end_date|2020-07-01,2021-01-15|../..",
        "from,to|-9999,0000-00-00|../..",
        "from,to|,|../.."
      })
  void a_period_has_dates_years_or_times(String headings, String cells, String period) {
    assertThat(periods(TextInput.of(PLACE + headings, "A,40,-111," + cells).read()))
        .containsExactly(period);
  }

  @Test
  void the_end_is_excluded_unless_the_next_period_begins_after_it() {
    Collected abutting =
        TextInput.of(PLACE + "from,to", "A,40,-111,2010,2020-07-01", "A,41,-112,2020-07-01,")
            .read();
    Collected inclusive =
        TextInput.of(PLACE + "from,to", "A,41,-112,2020-07-01,", "A,40,-111,2010,2020-06-30")
            .read();

    assertThat(periods(abutting)).containsExactly("2010-01-01/2020-07-01", "2020-07-01/..");
    assertThat(abutting.notes).anyMatch(note -> note.contains("'to' is excluded"));
    assertThat(periods(inclusive)).containsExactly("2020-07-01/..", "2010-01-01/2020-07-01");
    assertThat(inclusive.notes).anyMatch(note -> note.contains("'to' is included"));
  }

  @Test
  void a_gap_of_one_day_among_abutting_periods_stays_a_gap() {
    Collected list =
        TextInput.of(
                PLACE + "from,to",
                "A,40,-111,2010,2015-03-01",
                "A,41,-112,2015-03-01,2020-06-30",
                "A,42,-113,2020-07-01,")
            .read();

    assertThat(periods(list))
        .containsExactly("2010-01-01/2015-03-01", "2015-03-01/2020-06-30", "2020-07-01/..");
  }

  @Test
  void an_end_is_a_stated_assumption_if_the_list_does_not_show_its_convention() {
    assertThat(TextInput.of(PLACE + "from,to", "A,40,-111,2010,2020").read().warnings)
        .anyMatch(warning -> warning.contains("the period to '2020' ends on 2020-01-01 at 00:00"));
  }

  @Test
  void the_height_of_a_device_is_not_the_elevation() {
    Collected device =
        TextInput.of(PLACE + "variable,height_m,model", "A,40,-111,TMPF,2,HMP155").read();

    assertThat(only(device).entries())
        .containsExactly(new Change.Sensor("air_temperature", "2", "HMP155", ""));
    assertThat(device.stations.get(0).description().get(Field.ELEVATION)).isEmpty();
  }

  @Test
  void one_field_of_each_station_is_a_list() {
    assertThat(
            TextInput.of("station,time_zone", "A,Europe/Vienna", "B,America/Denver")
                .read()
                .stations)
        .extracting(station -> station.key().station() + " " + station.timeZone())
        .containsExactly("A Europe/Vienna", "B America/Denver");
  }

  @Test
  void a_legend_and_the_readings_of_visits_are_not_lists() {
    assertThat(TextInput.of("code,description,comment", "M,missing,not observed").refusal())
        .contains("not a known format");
    assertThat(
            TextInput.of(PLACE + "visit_date,stake", "A,40,-111,2020-07-01,12")
                .zone("UTC")
                .read()
                .stations)
        .isEmpty();
  }

  @Test
  void the_zone_and_the_order_of_dates_are_stated_or_reported() {
    TextInput list = TextInput.of(PLACE + "from", "A,40,-111,2020-07-01");
    TextInput ambiguous = TextInput.of(PLACE + "from", "A,40,-111,01/02/2020");

    assertThat(list.read().warnings).anyMatch(warning -> warning.contains("read as UTC"));
    assertThat(periods(list.zone("America/Denver").read()))
        .containsExactly("2020-07-01T06:00:00Z/..");
    assertThat(ambiguous.refusal()).contains("--time-format");
    assertThat(periods(ambiguous.timeFormat("dd/MM/yyyy").read())).containsExactly("2020-02-01/..");
  }

  @Test
  void an_invalid_period_or_half_a_position_rejects_the_line() {
    Collected list =
        TextInput.of(
                PLACE + "from,to",
                "A,40,-111,2021,2020",
                "B,40,-111,2021-02-30,",
                "C,40,,2021,",
                "D,40,-111,2021,")
            .read();

    assertThat(list.stations).extracting(station -> station.key().station()).containsExactly("D");
    assertThat(list.reasons())
        .satisfiesExactly(
            reason -> assertThat(reason).contains("is empty"),
            reason -> assertThat(reason).startsWith("from '2021-02-30' is not"),
            reason -> assertThat(reason).contains("only one of latitude and longitude"));
  }

  @Test
  void a_line_gives_one_description_a_sensor_and_a_note() {
    Collected list =
        TextInput.of(
                PLACE
                    + "elevation_m,from,WIGOS ID,wmo,icao,variable,height_m,sensor,serial,note,owner",
                "A,40,-111,,2020,0-20000-0-72572,72572.0,KSLC,TMPF,2,HMP155,X1,new mast,Physics")
            .read();

    List<Edit> edits = list.stations.get(0).edits();
    assertThat(edits)
        .extracting(Edit::change)
        .containsExactly(
            new Change.Describe(
                list.stations.get(0).description(),
                Set.of(Field.ELEVATION),
                Map.of("wigos", "0-20000-0-72572", "wmo", "72572", "icao", "KSLC"),
                Map.of("owner", "Physics"),
                false),
            new Change.Sensor("air_temperature", "2", "HMP155", "X1"),
            new Change.Note("new mast"));
    assertThat(edits).extracting(Edit::period).containsOnly(only(list).period());
  }

  @Test
  void what_is_not_recognized_is_an_attribute() {
    Collected list =
        TextInput.of(
                PLACE + "elevation,from,begin,wigos,model,wind_sensor_height,owner,owner",
                "A,40,-111,4600,NOAA,1999-01-01,72572,CR1000,10,Physics,Farm")
            .read();

    assertThat(only(list).attributes())
        .isEqualTo(
            Map.of(
                "elevation", "4600",
                "from", "NOAA",
                "begin", "1999-01-01",
                "wigos", "72572",
                "model", "CR1000",
                "wind_sensor_height", "10",
                "owner", "Physics",
                "owner ($11)", "Farm"));
    assertThat(list.stations.get(0).edits())
        .singleElement()
        .satisfies(edit -> assertThat(((Change.Describe) edit.change()).keepsHistory()).isTrue());
    assertThat(list.warnings).anyMatch(warning -> warning.contains("not a WIGOS identifier"));
  }

  @Test
  void what_exceeds_the_limits_is_reported() {
    String headings =
        IntStream.range(0, 300).mapToObj(i -> "extra" + i + "x").collect(Collectors.joining(","));
    Collected wide = TextInput.of(PLACE + headings, "A,40,-111" + ",x".repeat(300)).read();
    Collected longer =
        TextInput.of(
                PLACE + "owner,note", "A,40,-111," + "x".repeat(1_025) + "," + "y".repeat(9_000))
            .read();

    assertThat(only(wide).attributes()).hasSize(256);
    assertThat(wide.warnings).anyMatch(warning -> warning.contains("at most 256 attributes"));
    assertThat(wide.notes).anyMatch(note -> note.matches("not stored: .*extra299x"));
    assertThat(only(longer)).isEqualTo(StationRecord.Details.NONE);
    assertThat(longer.cellReasons())
        .containsExactly(
            "owner is longer than 1024 bytes", "the note is longer than 8192 bytes; shorten it");
  }

  @Test
  void a_list_needs_no_position_if_all_its_columns_are_known() {
    Collected swaps =
        TextInput.of("station,from,sensor,height_ft,serial", "A,2020-07-01,wind speed,10,W7")
            .read();

    assertThat(only(swaps).entries())
        .containsExactly(new Change.Sensor("wind_speed", "3.05", "", "W7"));
    assertThat(
            TextInput.of("network,station,time,note", "n,A,2020-07-01T00:00Z,dew").read().stations)
        .isEmpty();
  }

  @Test
  void a_producers_period_of_record_is_an_attribute() {
    Collected list =
        TextInput.of(
                "USAF,WBAN,STATION NAME,CTRY,STATE,ICAO,LAT,LON,ELEV(M),BEGIN,END",
                "725720,24127,SALT LAKE,US,UT,KSLC,+40.778,-111.969,+1287.8,19411101,20240101")
            .read();

    assertThat(only(list))
        .isEqualTo(
            new StationRecord.Details(
                TimeRange.ALL,
                false,
                Map.of("icao", "KSLC"),
                Map.of("BEGIN", "19411101", "END", "20240101"),
                List.of()));
  }

  @Test
  void undated_lines_with_different_positions_are_reported() {
    assertThat(TextInput.of(PLACE + "start", "A,40,-111,2010", "A,41,-112,2020").read().warnings)
        .anyMatch(warning -> warning.contains("the last one applies to all times"));
  }

  @Test
  void a_mapping_names_the_period_and_other_columns() {
    Collected list =
        TextInput.of("Nr;Breite;Laenge;Seit;Kennung;Traeger;Intern", "7;48.1;11.5;2020;10865;DWD;x")
            .mapping(
                "station = Nr",
                "latitude[deg] = Breite",
                "longitude[deg] = Laenge",
                "from = Seit",
                "column wmo = Kennung",
                "ignore : Intern")
            .read();

    assertThat(periods(list)).containsExactly("2020-01-01/..");
    assertThat(only(list).identifiers()).isEqualTo(Map.of("wmo", "10865"));
    assertThat(only(list).attributes()).isEqualTo(Map.of("Traeger", "DWD"));
    assertThat(list.notes).contains("not stored: Intern");
  }

  @Test
  void json_lists_have_the_same_columns() {
    Collected list =
        Collected.of(
            """
            [{"station": "A", "latitude": 40, "longitude": -111, "from": "2020-07-01",
              "icao": "KSLC", "site": {"soil": "loam"}}]
            """);

    assertThat(periods(list)).containsExactly("2020-07-01/..");
    assertThat(only(list).attributes()).isEqualTo(Map.of("site.soil", "loam"));
  }

  @Test
  void the_summaries_of_mesohub_stations_are_not_attributes() {
    Collected list =
        TextInput.of(
                "network,station,latitude,longitude,first,last,rows,source,variables",
                "n,A,40,-111,2020-01-01T00:00:00Z,2020-01-02T00:00:00Z,2,a.csv,air_temperature")
            .read();

    assertThat(only(list)).isEqualTo(StationRecord.Details.NONE);
    assertThat(list.notes).contains("not stored: first, last, rows, source, variables");
  }
}
