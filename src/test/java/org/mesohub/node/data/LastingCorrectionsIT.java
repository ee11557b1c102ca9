package org.mesohub.node.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A correction outlasts a source that repeats itself, and converts each value once. */
class LastingCorrectionsIT extends CommandsOnNode {
  private static final String TIPS = "--column tips=rain~mm*0.2 --column Wind=wind_speed[m/s]";
  private static final String DAILY_RAIN = "lwe_thickness_of_precipitation_amount[mm]/86400s";
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]=";

  /** Hourly temperatures from midnight; an underscore leaves out a row. */
  private static String hours(String values) {
    String[] cells = values.split(" ");
    return "time,air_temperature[Cel]\n"
        + IntStream.range(0, cells.length)
            .filter(hour -> !cells[hour].equals("_"))
            .mapToObj(hour -> "2024-07-01T%02d:00Z,%s\n".formatted(hour, cells[hour]))
            .collect(Collectors.joining());
  }

  private static String tips(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(
            minute -> Instant.parse("2020-01-01T00:00:00Z").plusSeconds(60L * minute) + ",1,10\n")
        .collect(Collectors.joining("", "time,tips,Wind\n", ""));
  }

  private String numbers(String network) {
    return values("--raw -n " + network).stream()
        .map(one -> one.replaceFirst(".*=", ""))
        .collect(Collectors.joining(" "));
  }

  private List<String> distinct(String network) {
    return values("--raw -n " + network).stream().map(one -> one.substring(17)).distinct().toList();
  }

  private Run send(String network, String source, String values) {
    return put(network, "--source " + source, hours(values));
  }

  @Test
  void a_repeated_file_undoes_no_correction_but_a_new_value_does() {
    send("repeat", "logger.csv", "10 45 12");
    send("repeat", "fix.csv", "_ 11");

    Run again = send("repeat", "logger.csv", "10 45 12 13");
    assertThat(numbers("repeat")).isEqualTo("10 11 12 13");
    assertThat(again.out()).contains("1 stored, 3 unchanged, 0 corrected");
    assertThat(again.err()).contains("1 value");

    send("repeat", "logger.csv", "10 44 12 13");
    send("repeat", "fix.csv", "_ 11");
    assertThat(numbers("repeat")).isEqualTo("10 44 12 13");
    send("repeat", "logger.csv", "10 45 12 13");
    assertThat(numbers("repeat")).isEqualTo("10 45 12 13");
  }

  /** Puts the rain of 2 June at the midnight that ends it. */
  private Run atMidnight(String network, String zone, String source, String rain) {
    return put(
        network,
        "--source " + source,
        "time,%s\n2025-06-03T00:00%s,%s\n".formatted(DAILY_RAIN, zone, rain));
  }

  private void dated(String network, String zone, String rain) {
    put(network, "--source dated.csv --zone " + zone, "date,precip_mm\n2025-06-02," + rain + "\n");
  }

  /** The summary's value, and then that of the midnight row. */
  private String dailyRain(String network) {
    return values("--raw -n " + network).stream()
        .filter(one -> !one.contains("table_date"))
        .map(one -> one.replaceFirst(".*=", ""))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-06:00", "+00:00"})
  void a_correction_at_midnight_also_corrects_the_summary_of_its_day(String zone) {
    String network = "day" + zone.substring(1, 3);
    dated(network, zone, "41");
    atMidnight(network, zone, "logger.csv", "34");
    assertThat(dailyRain(network)).as("a first value corrects nothing").isEqualTo("41 34");

    Run exact = atMidnight(network, zone, "exact.csv", "38");
    assertThat(exact.out()).contains("0 stored, 0 unchanged, 1 corrected");
    atMidnight(network, zone, "logger.csv", "34");
    dated(network, zone, "41");
    assertThat(dailyRain(network)).isEqualTo("38 38");
    assertThat(ok("get --from 2025 --to 2026 --count -n " + network)).isEqualTo("2\n");

    ok("revert --yes --source exact.csv");
    assertThat(dailyRain(network)).isEqualTo("41 34");

    atMidnight(network, zone, network + ".csv", "39");
    atMidnight(network, zone, network + ".csv --replace", "39.0");
    assertThat(dailyRain(network)).isEqualTo("39 39");

    dated(network, zone, "42");
    atMidnight(network, zone, network + ".csv", "39");
    assertThat(dailyRain(network)).isEqualTo("42 39");

    atMidnight(network, zone, "blank.csv", "-9999");
    assertThat(dailyRain(network)).isEmpty();
  }

  @Test
  void a_file_with_both_rows_of_a_day_is_stored_as_it_is() {
    String both = "time," + DAILY_RAIN + "\n2025-06-02T23:59Z,41\n2025-06-03T00:00Z,";
    put("both", "", both + "34\n");
    put("both", "", both + "38\n");

    assertThat(dailyRain("both")).isEqualTo("41 38");
  }

  @Test
  void a_correction_in_another_unit_reaches_the_summary_under_a_former_id() {
    atMidnight("former", "Z", "logger.csv", "34");
    dated("former", "UTC", "41");
    ok("station rename former/X Y");

    ok(
        "put - --network former --station Y --source inches.csv",
        "time," + DAILY_RAIN.replace("mm", "[in_i]") + "\n2025-06-03T00:00Z,2\n");

    assertThat(dailyRain("former")).isEqualTo("2 2");
  }

  @Test
  void a_file_under_another_name_says_which_correction_it_undoes() {
    send("renamed", "logger.csv", "45");
    send("renamed", "fix.csv", "11");

    assertThat(send("renamed", "other.csv", "45").err()).contains("warning", "1 value", "revert");
    assertThat(numbers("renamed")).isEqualTo("45");
  }

  @Test
  void a_deleted_row_returns_only_for_a_sender_that_may_delete() {
    String feed = ok("token create logger --rights put").strip();
    send("deleted", "logger.csv", "10 11 46");
    ok("delete -s deleted/X --from 2024-07-01T01:00Z --to 2024-07-01T03:00Z --yes");

    Run limited =
        run(
            feed,
            "put - --network deleted --station X --source logger.csv",
            hours("10 21 46 13"),
            false);
    assertThat(numbers("deleted")).isEqualTo("10 21 13");
    assertThat(limited.err()).contains("1 row", "deleted");

    assertThat(send("deleted", "logger.csv", "10 21 46 13").err()).contains("1 row", "deleted");
    assertThat(numbers("deleted")).isEqualTo("10 21 46 13");
  }

  @Test
  void a_reverted_file_is_stored_again() {
    String feed = ok("token create reverted --rights put").strip();
    send("reverted", "reverted.csv", "10 11");
    ok("revert --yes --source reverted.csv");

    run(feed, "put - --network reverted --station X --source reverted.csv", hours("10 11"), false);
    assertThat(numbers("reverted")).isEqualTo("10 11");
  }

  @Test
  void a_correction_by_hand_outlasts_a_new_factor_and_the_repeated_file() {
    put("hand", "--source logger.csv " + TIPS, tips(0, 2));
    put(
        "hand",
        "--source fix.csv",
        "time,lwe_thickness_of_precipitation_amount[mm]\n2020-01-01T00:00Z,9.5\n");

    assertThat(ok("sensors set hand/X tips=*0.5 Wind=km/h --apply", "").err())
        .contains("another heading");
    put("hand", "--source logger.csv", tips(0, 3));
    assertThat(values("-n hand -v rain"))
        .map(one -> one.substring(17))
        .containsExactly(RAIN + "9.5", RAIN + "0.5", RAIN + "0.5");
  }

  @Test
  void the_rows_of_a_running_feed_are_converted_once() throws Exception {
    put("feed", TIPS, tips(0, 30_000));
    var isRunning = new AtomicBoolean(true);
    var started = new CompletableFuture<Void>();
    CompletableFuture<Integer> sent =
        CompletableFuture.supplyAsync(
                () -> {
                  int minute = 30_000;
                  do {
                    put("feed", "", tips(minute, ++minute));
                    started.complete(null);
                  } while (isRunning.get());
                  return minute;
                })
            .whenComplete((rows, failure) -> started.complete(null));
    started.get();
    ok("sensors set feed/X tips=*0.5 --apply");
    isRunning.set(false);

    int rows = sent.get();
    assertThat(values("-n feed -v rain")).hasSize(rows).allMatch(one -> one.endsWith("=0.5"));
  }

  @ParameterizedTest
  @ValueSource(ints = {3_000, 50_000})
  void a_put_that_is_under_way_gets_the_new_meaning_or_is_refused(int rows) throws Exception {
    String network = "held" + rows;
    put(network, TIPS, tips(0, 10));
    byte[] body = tips(10, rows).getBytes(UTF_8);
    String path = "/observations?station=X&network=" + network;
    String response;
    try (var socket = new Socket("127.0.0.1", node.port())) {
      socket
          .getOutputStream()
          .write(
              "POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer %s\r\nConnection: close\r\nContent-Length: %d\r\n\r\n"
                  .formatted(path, ops, body.length)
                  .getBytes(UTF_8));
      socket.getOutputStream().write(body, 0, body.length - 100);
      ok("sensors set " + network + "/X tips=*0.5 Wind=km/h --apply");
      socket.getOutputStream().write(body, body.length - 100, 100);
      response = new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    assertThat(response).matches(rows < 10_000 ? "(?s)HTTP/1.1 200.*" : "(?s)HTTP/1.1 (200|503).*");
    assertThat(values("-v rain -n " + network))
        .hasSize(response.startsWith("HTTP/1.1 200") ? rows : 10);
    assertThat(distinct(network)).containsExactlyInAnyOrder(RAIN + "0.5", "wind_speed[km/h]=10");
  }

  @Test
  void a_revert_keeps_the_knowledge_of_how_later_rows_were_read() {
    String corrected = "sensors set undone/X tips=rain~mm*0.5 Wind=km/h --apply";
    put("undone", "--source first.csv " + TIPS, tips(0, 1));
    String commit = commitOf(ok(corrected));
    put("undone", "", tips(0, 2));
    String revert = ok("revert --yes --commit " + commit);
    assertThat(revert).contains("1 corrected");
    assertThat(distinct("undone")).containsExactlyInAnyOrder(RAIN + "0.2", "wind_speed[m/s]=10");
    put("undone", "", tips(0, 3));
    String redo = commitOf(ok("revert --yes --commit " + commitOf(revert)));
    assertThat(distinct("undone")).containsExactlyInAnyOrder(RAIN + "0.5", "wind_speed[km/h]=10");
    ok("revert --yes --commit " + redo);
    assertThat(distinct("undone")).containsExactlyInAnyOrder(RAIN + "0.2", "wind_speed[m/s]=10");

    ok("sensors set undone/X tips=rain~mm*0.2 Wind=m/s --apply");
    assertThat(distinct("undone")).containsExactlyInAnyOrder(RAIN + "0.2", "wind_speed[m/s]=10");
    ok(corrected);
    assertThat(distinct("undone")).containsExactlyInAnyOrder(RAIN + "0.5", "wind_speed[km/h]=10");
    assertThat(ok(corrected)).contains("no stored values change");
  }

  @Test
  void values_that_a_revert_brings_back_get_the_corrections_in_force() {
    put("back", "--source logger.csv " + TIPS, tips(0, 2));
    String deletion = commitOf(ok("delete -s back/X --to 2020-01-01T00:01Z --yes"));
    ok("sensors set back/X tips=*0.5 Wind=km/h --apply");

    String revert = commitOf(ok("revert --yes --commit " + deletion));
    assertThat(numbers("back")).isEqualTo("0.5 10 0.5 10");
    assertThat(distinct("back")).containsExactlyInAnyOrder(RAIN + "0.5", "wind_speed[km/h]=10");
    ok("revert --yes --commit " + revert);
    assertThat(numbers("back")).isEqualTo("0.5 10");
  }

  @Test
  void the_records_of_a_station_apply_to_either_unicode_form_of_its_id() {
    String decomposed = "PEN\u0303A";
    String composed = "PE\u00d1A";
    ok("put - --network accent --station " + decomposed + " " + TIPS, tips(0, 1));
    ok("sensors set accent/" + composed + " tips=*0.5 --apply");
    ok("put - --network accent --station " + composed, tips(1, 2));
    ok("put - --network accent --station " + decomposed, tips(2, 3));

    assertThat(numbers("accent")).isEqualTo("0.5 10 0.5 10 0.5 10");
  }

  @Test
  void corrections_leave_no_rounding_error() {
    put("exact", TIPS, tips(0, 1));
    for (String factor : List.of("0.3", "0.7", "0.254", "0.1")) {
      ok("sensors set exact/X tips=*" + factor + " --apply");
      assertThat(distinct("exact")).contains(RAIN + factor);
    }
  }

  @Test
  @Tag("thorough")
  void superseded_changes_take_no_space() {
    String heading = "tips" + "x".repeat(200);
    put(
        "often",
        "--column " + heading + "=rain~mm*0.2",
        "time,RH (%)," + heading + "\n2024-05-01T10:00Z,50,1\n");
    // Each change has over 250 bytes, and a table's records may have 64 KiB.
    for (int change = 1; change <= 280; change++) {
      ok("sensors set often/X " + heading + "=*" + change);
    }

    ok("sensors set often/X " + heading + "=*0.5 --apply");
    assertThat(distinct("often")).contains(RAIN + "0.5");
  }

  @Test
  void a_corrected_unit_reaches_the_later_reports_of_a_console() throws Exception {
    String path = "/data/report/" + ok("console create unit/X").strip();
    post(path, "windspeedmph=4.5&dateutc=2024-05-01+10:00");
    ok("sensors set unit/X wind_speed=km/h --apply");
    post(path, "windspeedmph=4.5&dateutc=2024-05-01+11:00");

    assertThat(values("-n unit")).hasSize(2).allMatch(one -> one.endsWith("wind_speed[km/h]=4.5"));
  }

  @Test
  void a_revert_undoes_the_answers_of_its_put() {
    String table = "time,Temp,RH (%)\n2024-05-01 10:00,50.7,50\n";
    put(
        "answers",
        "--source wrong.csv --remember --zone Europe/London --column Temp=temp~degC",
        table);
    ok("revert --yes --source wrong.csv");

    assertThat(ok("sensors list --network answers")).doesNotContain("Europe/London", "the table");
    assertThat(run(ops, "put - --network answers --station X", table, false).err())
        .contains("--zone");

    put("answers", "--remember --zone America/Chicago --column Temp=temp~degF", table);
    put(
        "answers",
        "--source worse.csv --remember --zone Europe/London --column Temp=temp~degC",
        table.replace("-05-", "-06-"));
    ok("revert --yes --source worse.csv");
    put("answers", "", table.replace("-05-", "-07-"));
    assertThat(values("-n answers -v air_temperature"))
        .containsExactly("2024-05-01T15:00 TMPF=50.7", "2024-07-01T15:00 TMPF=50.7");
  }
}
