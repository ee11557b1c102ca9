package org.mesohub.input.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.ApiException;
import org.mesohub.format.Answers;
import org.mesohub.format.Collected;
import org.mesohub.format.profile.Profiles;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Timestamps;

@Tag("long")
class MessageDecoderTest {
  /** In the second of the two hours from 02:00 in Berlin. */
  private static final String ARRIVAL = "2024-10-27T01:30:00Z";

  private Answers answers = Answers.NONE;
  private long behindMicros;

  private Decoded decode(String keys, String payload, boolean isRetained) {
    long arrival = Instant.parse(ARRIVAL).toEpochMilli() * 1_000;
    byte[] bytes = payload.replace('\'', '"').getBytes(UTF_8);
    return new MessageDecoder(Brokers.with(keys).subscriptions(), Profiles.SHIPPED, answers)
        .decode(
            new ReceivedMessage(
                "wx/shed/up", bytes, isRetained, false, 0, arrival, arrival + behindMicros, null));
  }

  private List<String> rows(String keys, String payload) {
    Decoded decoded = decode(keys, payload, false);
    assertThat(decoded.fault).isEmpty();
    List<String> rows = new ArrayList<>();
    for (ObservationBatch batch : decoded.rows) {
      for (int i = 0; i < batch.rows(); i++) {
        int row = i;
        var cells = new TreeSet<String>();
        batch
            .columns()
            .forEach(one -> cells.add(one.column().variable() + "=" + Collected.cell(one, row)));
        rows.add(
            batch.stationAt(row) + " " + Timestamps.format(batch.timeMicros()[row]) + " " + cells);
      }
    }
    return rows;
  }

  private static String event(String time, int id) {
    return "{%s'model': 'Acme-TH', 'id': %d, 'temperature_C': 5, 'mic': 'CRC'}".formatted(time, id);
  }

  @ParameterizedTest
  @CsvSource({
    "a/#,a,true",
    "a/#,a/b/c,true",
    "a/+,a/b,true",
    "a/+,a/,true",
    "a/+,a,false",
    "a/+,a/b/c,false",
    "+/+,/b,true",
    "'#',$SYS/a,false",
    "$SYS/#,$SYS/a,true",
    "a/b,a/B,false"
  })
  void filters_match_as_the_standard_says(String filter, String topic, boolean matches) {
    assertThat(MessageDecoder.matches(filter, topic)).isEqualTo(matches);
  }

  @ParameterizedTest
  @CsvSource({"60,24,0", "60,300,0", "1440,40,0", "60,48,1"})
  void rows_that_contradict_their_reading_are_stored(int minutes, int count, int midnightsEarly) {
    String payload =
        IntStream.range(0, count)
            .mapToObj(i -> {
              var time =
                  LocalDateTime.of(2024, 5, 1, 0, 0)
                      .plusMinutes((long) (i + midnightsEarly) * minutes);
              return "{'time': '%s', 'temp_c': 9, 'rain_mm': %s}"
                  .formatted(
                      time.minusDays(time.getHour() == 0 ? midnightsEarly : 0),
                      i % 24 < 14 ? 0 : 3.4);
            })
            .collect(Collectors.joining(",", "[", "]"));

    assertThat(rows("stationLevel: 2, zone: UTC", payload)).hasSize(count);
    assertThat(decode("stationLevel: 2, zone: UTC", payload, false).warnings).isNotEmpty();
  }

  @Test
  void a_payload_without_a_time_takes_the_arrival_unless_it_is_retained() {
    String payload = "{'temp_c': 5, 'up_time': 86400, 'id': 3}";

    assertThat(rows("stationLevel: 2", payload))
        .containsExactly("home/shed " + ARRIVAL + " [air_temperature=5, id=3, up_time=86400]");
    assertThat(rows("", event("", 7)))
        .containsExactly("home/Acme-TH-7 " + ARRIVAL + " [air_temperature=5]");
    assertThat(decode("stationLevel: 2", payload, true).outcome()).isEqualTo(Outcome.IGNORED);
    assertThat(decode("", event("'time': '1714564800', ", 7), true).outcome())
        .isEqualTo(Outcome.STORED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'time': '2024-05-01T12:00:00Z', 'temp_c': 5}",
        "PASSKEY=12&dateutc=2024-05-01+12%3A00%3A00&tempf=5&model=5%",
        "{'ts': 1714564800, 'temp_c': 5}",
        "{'timestamp': 1714564800000, 'temp_c': 5}",
        "{'measured_at': '2024-05-01T14:00:00+02:00', 'temp_c': 5}",
        "[{'time': '2024-05-01T12:00:00Z', 'temp_c': 5}]",
        "{'rows': [{'time': '2024-05-01T12:00:00Z', 'temp_c': 5}]}",
        "{'dateTime': '1714564800.0', 'outTemp_C': '5'}"
      })
  void a_payloads_own_time_goes_before_the_arrival(String payload) {
    assertThat(rows("station: S", payload))
        .containsExactly("home/S 2024-05-01T12:00:00Z [air_temperature=5]");
  }

  @Test
  void a_mapping_needs_neither_a_time_nor_all_its_columns() {
    String keys = "station: S, mapping: \"air_temperature[Cel] = bme.t\\nwind_speed[m/s] = w\"";

    assertThat(rows(keys, "{'bme': {'t': 5}, 'other': 1}"))
        .containsExactly("home/S " + ARRIVAL + " [air_temperature=5]");
    assertThat(rows(keys, "{'Time': '2024-05-01T12:00:00Z', 'w': 2}"))
        .containsExactly("home/S 2024-05-01T12:00:00Z [wind_speed=2]");
  }

  /** A payload as it is, and as The Things Stack delivers it. */
  private static List<String> plainAndUplink(String payload) {
    return List.of(
        payload,
        "{'end_device_ids': {'device_id': 'S'}, 'uplink_message': {'decoded_payload': %s}}"
            .formatted(payload));
  }

  private void assertCells(String keys, String payload, String cells) {
    assertThat(rows("station: S" + keys, payload))
        .as(payload)
        .containsExactly("home/S " + ARRIVAL + " [" + cells + "]");
  }

  @Test
  void a_field_in_question_is_kept_until_it_is_answered() {
    for (String payload : plainAndUplink("{'temperature': 15}")) {
      answers = Answers.NONE;
      assertCells("", payload, "temperature=15");
      assertThat(decode("station: S", payload, false).warnings)
          .singleElement()
          .asString()
          .contains("sensors set --network home 'temperature=air_temperature[Cel]'");

      answers =
          answers.withLines(
              ColumnOrigin.REMEMBERED,
              (network, fields) ->
                  fields.equals(List.of("temperature"))
                      ? "air_temperature[Cel] = temperature\nscale temperature : 0.1"
                      : "");
      assertCells("", payload, "air_temperature=1.5");
      assertCells(
          ", mapping: 'soil_temperature[Cel] = temperature'", payload, "soil_temperature=15");
    }
  }

  @Test
  void a_running_series_keeps_its_name() {
    for (String payload : plainAndUplink("{'Temparature_degC': 15}")) {
      answers = Answers.NONE;
      assertCells("", payload, "air_temperature=15");
      answers =
          answers.withStored((network, column) -> column.variable().startsWith("Temparature"));
      assertCells("", payload, "Temparature_degC=15");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'m': [{'measurementId': '4097', 'measurementValue': 13.3}]} | | air_temperature=13.3 |
          {'m': [[{'measurementId': 4113, 'measurementValue': 2}], [{'measurementId': 4213, 'measurementValue': 9}, {'measurementId': 4190.0, 'measurementValue': 1}]]} | | lwe_precipitation_rate=2, precipitation_gauge_total=9, uv_index=1 |
          {'m': [{'name': 'Air Temperature', 'unit': 'C', 'value': 4}, 7]} | | air_temperature=4 | 'm.1'
          {'m': [{'n': 'temp_c', 'v': 4}, {'n': 'temp_c', 'v': 5}, {'n': 'humidity', 'v': 50}]} | | relative_humidity=50 | 'm.0.v'
          {'valid': true, 'm': [{'t': 4}]} | air_temperature[Cel] = m.0.t | air_temperature=4 |
          {'humidity': 50, 'm': [{'n': 'temp_c', 'v': 4, 't': -600}]} | | relative_humidity=50 | 'm.0.v'
          {'humidity': 50, 'm': [{'room': 'attic', 's': [{'n': 'temp_c', 'v': 4}]}]} | | relative_humidity=50 | 'm.0.s.0.v'
          {'humidity': 50, 'alarms': [{'name': 'temp_c', 'value': 30}]} | | relative_humidity=50 | 'alarms.0.value'
          {'humidity': 50, 'm': [{'name': 'station', 'value': 7}]} | | relative_humidity=50 | 'm.0.value'
          {'m': [[40]]} | air_temperature[Cel] = m[0][0]\\nscale m[0][0] : 0.1 | air_temperature=4.0 |
          {'t': 4} | air_temperature[Cel] = t\\nwind_speed[m/s] = m.9 | air_temperature=4 | 'm.9' has matched no field
          """)
  void arrays_are_read_by_names_and_paths(
      String fields, String mapping, String cells, String warning) {
    String keys = mapping == null ? "" : ", mapping: \"" + mapping + "\"";
    for (String payload : plainAndUplink(fields)) {
      String row = String.join("", rows("station: S" + keys, payload));
      String numbers = row.replaceAll(", \\w+=\\[.*](?=.)|\\w+=\\[.*], ", "");
      assertThat(numbers).isEqualTo("home/S " + ARRIVAL + " [" + cells + "]");
      // A plain message keeps an array with unread numbers as a text.
      assertThat(row.contains("=["))
          .isEqualTo(payload.equals(fields) && mapping == null && warning != null);
      assertThat(decode("station: S" + keys, payload, false).warnings)
          .hasSize(warning == null ? 0 : 1)
          .allMatch(text -> text.contains(warning));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'Time': '1970-01-01T00:00:12', 'temp_c': 3}",
        "{'timestamp': 12, 'temp_c': 3}",
        "{'timestamp': 86400123, 'temp_c': 3}",
        "{'time': null, 'temp_c': 3}",
        "{'dateTime': 12, 'outTemp_C': 3}",
        "PASSKEY=12&dateutc=2000-01-01+00%3A00%3A12&tempf=3"
      })
  void an_unset_clock_yields_to_the_arrival(String payload) {
    assertCells("", payload, "air_temperature=3");
    assertThat(decode("station: S", payload, false).warnings)
        .anyMatch(text -> text.contains("clock is not set"));
    assertThat(decode("station: S", payload, true).outcome()).isEqualTo(Outcome.IGNORED);
  }

  @Test
  void the_arrival_resolves_the_hour_that_the_clocks_repeat() {
    assertThat(rows("zone: Europe/Berlin", event("'time': '2024-10-27 02:29:58', ", 7)))
        .containsExactly("home/Acme-TH-7 2024-10-27T01:29:58Z [air_temperature=5]");
  }

  @Test
  void only_the_listed_stations_are_stored_under_their_new_names() {
    assertThat(rows("stations: {'Acme-TH-7*': SHED}", event("", 71)))
        .containsExactly("home/SHED " + ARRIVAL + " [air_temperature=5]");
    assertThat(rows("stations: [Acme-TH-7]", event("", 7))).hasSize(1);
    Decoded other = decode("stations: [Acme-TH-7]", event("", 71), false);
    assertThat(other.outcome()).isEqualTo(Outcome.IGNORED);
    assertThat(other.unlisted).containsExactly("Acme-TH-71");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "station: S | 21.5 | is no JSON object",
        "station: S | {'temp_c': 5 | ends too early",
        "qos: 1 | PASSKEY=12&tempf=60 | set the subscription's station",
        "station: S | {'station': 'T', 'temp_c': 5} | names the station T",
        "station: S | {'model': 'Acme-TH', 'id': 7, 'temperature_C': 5} | stations: {Acme-TH-7: S}",
        "qos: 1 | {'temp_c': 5} | set the subscription's station",
        "qos: 1 | {'usUnits': 1, 'dateTime': 1714564800, 'outTemp': 5} | set the subscription's station",
        "qos: 1 | {'time': '2024-05-01 12:00:00', 'model': 'A-B', 'humidity': 5} | set the subscription's zone",
        "qos: 1 | {'time': '@0.2s', 'model': 'A-B', 'humidity': 5} | @0.2s",
        "station: S | {'measured_at': 1714564800, 'temp_c': 5} | which column is the time",
        "stationLevel: 4 | {'temp_c': 5} | no level 4"
      })
  void a_message_that_cannot_be_read_names_its_cause(String keys, String payload, String cause) {
    Decoded decoded = decode(keys, payload, false);

    assertThat(decoded.outcome()).isEqualTo(Outcome.UNREADABLE);
    assertThat(decoded.fault).contains(cause);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1970-01-01T00:00:00Z",
        "1970-06-01T12:00:00Z",
        "1985-03-02T07:11:12Z",
        "2000-01-01T00:00:12Z",
        "2007-01-18T18:00:00Z",
        "2070-01-01T00:00:00Z"
      })
  void a_time_that_may_be_an_archives_is_kept_with_a_warning(String time) {
    String payload = "{'time': '%s', 'temp_c': 3}".formatted(time);
    assertThat(rows("station: S", payload))
        .containsExactly("home/S " + time + " [air_temperature=3]");
    assertThat(decode("station: S", payload, false).warnings)
        .anyMatch(text -> text.contains("check the sender's clock"));
  }

  @Test
  void a_failed_search_for_a_column_does_not_discard_the_message() {
    var failure = ApiException.unavailable("no replica responds");
    answers =
        answers.withStored((network, column) -> {
          throw failure;
        });
    for (String payload : plainAndUplink("{'Temparature_degC': 15}")) {
      assertThatThrownBy(() -> decode("station: S", payload, false)).isSameAs(failure);
    }
  }

  private void answer(String field, String lines) {
    answers =
        answers.withLines(
            ColumnOrigin.REMEMBERED,
            (network, fields) -> fields.equals(List.of(field)) ? lines : "");
  }

  @Test
  void a_scale_may_precede_its_variable() {
    answer("tips", "scale tips : 0.2\nlwe_thickness_of_precipitation_amount[mm] = tips");
    for (String payload : plainAndUplink("{'tips': 3}")) {
      assertCells("", payload, "lwe_thickness_of_precipitation_amount=0.6");
    }
  }

  @Test
  void a_room_warns_and_a_pool_is_water() {
    assertThat(decode("station: S", "{'temp_c': 21, 'location': 'Bedroom'}", false).warnings)
        .anyMatch(text -> text.contains("not in the open air"));
    assertThat(decode("station: S", "{'temp_c': 21, 'location': 'roof'}", false).warnings)
        .isEmpty();
    String pool =
        "{'time': '1729992600', 'model': 'Bresser-6in1', 'id': 2, 'sensor_type': 3, 'temperature_C': 28, 'mic': 'CRC'}";
    assertThat(rows("", pool).get(0)).contains("water_temperature=28");
  }

  @Test
  void credentials_are_not_stored() {
    for (String payload :
        plainAndUplink("{'PASSKEY': 'AB', 'apiKey': 12, 'wifi': {'password': 'x'}, 'temp_c': 3}")) {
      assertCells("", payload, "air_temperature=3");
    }
  }

  @Test
  void a_consoles_json_is_read_like_its_form_unless_a_series_is_running() {
    String payload =
        "{'PASSKEY': 'AB', 'stationtype': 'GW', 'dateutc': '2024-10-27 01:30:00', 'tempf': 50, 'drain_piezo': '0.2'}";
    assertCells("", payload, "air_temperature=50, precipitation_since_local_midnight=0.2");
    answers = answers.withStored((network, column) -> column.equals(Column.text("stationtype")));
    assertThat(rows("station: S", payload).get(0))
        .contains("drain_piezo=0.2")
        .doesNotContain("PASSKEY");
  }

  @Test
  void an_answer_for_another_gauge_leaves_a_senders_rain() {
    String packet = "{'dateTime': 1729992600, 'usUnits': 17, 'rain': 0.1}";
    answer("rain", "lwe_thickness_of_precipitation_amount[mm] = rain\nscale rain : 0.2");
    assertCells("", packet, "lwe_thickness_of_precipitation_amount=0.1");
    assertThat(decode("station: S", packet, false).warnings)
        .singleElement()
        .asString()
        .contains("is not applied");
    answer("rain_mm", "lwe_thickness_of_precipitation_amount[mm] = rain_mm");
    assertThat(rows("", event("'rain_mm': 100, ", 7)).get(0))
        .contains("precipitation_gauge_total=100");
  }

  @ParameterizedTest
  @CsvSource({
    "ET,in,[in_i]",
    "snowDepth,cm,cm",
    "pm2_5,microgram_per_meter_cubed,ug/m3",
    "soilMoist1,centibar,kPa",
    "windrun,mile,[mi_i]",
    "cloudbase,meter,m",
    "leafWet1,count,''"
  })
  void weewx_names_with_a_suffix_have_the_archives_columns(
      String name, String suffix, String unit) {
    String packet = "{'dateTime': 1729992600, 'usUnits': 1, '%s_%s': 2}".formatted(name, suffix);
    assertThat(decode("station: S", packet, false).rows.get(0).columns().get(0).column())
        .isEqualTo(Column.decimal(name, 0, unit));
  }

  @Test
  void a_second_sensor_warns_until_it_has_its_own_column() {
    String line = "air_temperature[Cel]#1 = temperature_C";
    for (String payload : plainAndUplink("{'temp_c': 3, 'temperature_C': 20}")) {
      answers = Answers.NONE;
      assertThat(decode("station: S", payload, false).warnings)
          .anyMatch(text -> text.contains("'temperature_C=air_temperature[Cel]#1'"));
      answer("temperature_C", line);
      assertThat(decode("station: S", payload, false).warnings).isEmpty();
    }
  }

  @Test
  void only_the_stations_own_series_keeps_its_name() {
    String uplink = plainAndUplink("{'Temparature_degC': 15}").get(1);
    answers = answers.withStored((of, column) -> List.of("", "OLD").contains(of.station()));
    assertCells("", uplink, "air_temperature=15");
    assertThat(rows("stations: {S: OLD}", uplink).get(0)).endsWith("[Temparature_degC=15]");
  }

  @Test
  void aClockThatIsBehindTheLogStampsNoRow() {
    behindMicros = 3 * 86_400_000_000L;
    String keys = "stationLevel: 2";
    for (String untimed :
        List.of(
            "{'temperature_C':1.5}",
            "PASSKEY=1&dateutc=now&tempf=50",
            "PASSKEY=1&dateutc=2000-01-01+00:00:00&tempf=50")) {
      Decoded refused = decode(keys, untimed, false);
      assertThat(refused.rows).as(untimed).isEmpty();
      assertThat(refused.fault).contains("the clock of the node is wrong");
    }
    for (String timed :
        List.of(
            "{'time':'2024-10-30T01:30:00Z','temperature_C':1.5}",
            "PASSKEY=1&dateutc=2024-10-30+01:30:00&tempf=50")) {
      Decoded kept = decode(keys, timed, false);
      assertThat(kept.rows.get(0).timeMicros()[0]).isEqualTo(Timestamps.parse("2024-10-30T01:30Z"));
      assertThat(kept.warnings).noneMatch(text -> text.contains("sender's clock"));
    }
  }
}
