package org.mesohub.format.source.metar;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.Seeds;
import org.mesohub.format.Collected;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.observation.Timestamps;

class ReportDatesTest {
  private static final DateTimeFormatter GROUP = DateTimeFormatter.ofPattern("ddHHmm'Z'");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "date 2023-07-01 | 01 10 20 31 | 2023-07-01 2023-07-10 2023-07-20 2023-07-31 | false",
        "date 2023-07-31 | 01 10 20 31 | 2023-07-01 2023-07-10 2023-07-20 2023-07-31 | false",
        "date 2023-07-01 | 31 20 10 01 | 2023-07-31 2023-07-20 2023-07-10 2023-07-01 | false",
        "date 2023-07-01 | 01 20 | 2023-07-01 2023-07-20 | false",
        "date 2023-07-01 | 01 31 | 2023-07-01 2023-07-31 | false",
        "date 2023-07-01 | 02 15 30 | 2023-07-02 2023-07-15 2023-07-30 | false",
        "date 2023-07-01 | 26 28 30 | 2023-06-26 2023-06-28 2023-06-30 | false",
        "date 2023-07-01 | 30 01 | 2023-06-30 2023-07-01 | false",
        "date 2018-01-01 | 31 01 | 2017-12-31 2018-01-01 | false",
        "date 2023-12-20 | 20 28 05 12 | 2023-12-20 2023-12-28 2024-01-05 2024-01-12 | true",
        "date 2024-01-12 | 12 05 28 20 | 2024-01-12 2024-01-05 2023-12-28 2023-12-20 | false",
        "date 2024-02-01 | 01 15 29 01 | 2024-02-01 2024-02-15 2024-02-29 2024-03-01 | false",
        "date 2023-07-01 | 01 05 25 31 | 2023-07-01 2023-07-05 2023-07-25 2023-07-31 | false",
        "date 2023-07-01 | 01 05 28 06 12 | 2023-07-01 2023-07-05 2023-07-28 2023-07-06 2023-07-12 | false",
        "date 2023-07-01 | 10 01 20 15 28 | 2023-07-10 2023-07-01 2023-07-20 2023-07-15 2023-07-28 | true",
        "date 2023-07-01 | 01 15 28 10 25 | 2023-07-01 2023-07-15 2023-07-28 2023-08-10 2023-08-25 | true",
        "date 2023-07-01 | 20 | 2023-06-20 | true",
        "name X_20230701_20230731.txt | 20 | 2023-07-20 | false",
        "name X_2023-07-01_2023-07-31.txt | 01 20 31 | 2023-07-01 2023-07-20 2023-07-31 | false",
        "name X_20230701-20230831.txt | 01 15 28 10 25 | 2023-07-01 2023-07-15 2023-07-28 2023-08-10 2023-08-25 | false",
        "name X_202307.txt | 31 | 2023-07-31 | false",
        "name X-2019-08-01.txt | 31 01 | 2019-07-31 2019-08-01 | false",
        "today 2021-03-01 | 28 01 | 2021-02-28 2021-03-01 | false",
        "today 2023-08-15 | 01 10 20 31 | 2023-07-01 2023-07-10 2023-07-20 2023-07-31 | true"
      })
  void months_follow_from_the_order_and_the_hint(
      String hint, String days, String dates, boolean warns) {
    String value = hint.substring(hint.indexOf(' ') + 1);
    SourceHints hints =
        hint.startsWith("date")
            ? SourceHints.NONE.withAbout(Timestamps.parse(value))
            : hint.startsWith("name")
                ? SourceHints.NONE.withName(value)
                : SourceHints.NONE.withArrival(Timestamps.parse(value + " 13:00"));
    var text = new StringBuilder();
    for (String day : days.split(" ")) {
      text.append("KXYZ ").append(day).append("1200Z RMK N").append(text.length()).append('\n');
    }
    Collected all = MetarReaderTest.read(hints, text.toString());

    assertThat(all.rows().stream().map(row -> row.split(" ")[1].substring(0, 10)))
        .containsExactly(dates.split(" "));
    assertThat(all.warnings).hasSize(warns ? 1 : 0);
  }

  @Test
  void a_cycle_file_dates_each_report() {
    String text = "2019/12/31 23:54\nKXYZ 312354Z 05/00\n\n2020/01/01 00:54\nKXYA 010054Z 05/00\n";
    assertThat(keys(MetarReaderTest.read(SourceHints.NONE, text)))
        .containsExactly("default/KXYZ 2019-12-31T23:54:00Z", "default/KXYA 2020-01-01T00:54:00Z");
  }

  private record Observed(String station, LocalDateTime time) {}

  @Test
  void months_of_several_stations_are_dated_in_any_usual_order() {
    for (int seed = 0; seed < Seeds.count(100, 300); seed++) {
      var random = new Random(seed);
      YearMonth first = YearMonth.of(2019, 1).plusMonths(random.nextInt(24));
      boolean byName = random.nextBoolean();
      int months = byName ? 1 + random.nextInt(3) : 1;
      LocalDate from = first.atDay(1);
      LocalDate to = first.plusMonths(months - 1).atEndOfMonth();
      List<Observed> observed = new ArrayList<>();
      for (int station = random.nextInt(4); station >= 0; station--) {
        // Within a single month, a station may begin late.
        int late = months == 1 && station > 0 ? random.nextInt(26) : 0;
        for (LocalDateTime time = from.plusDays(late).atTime(0, 53);
            !time.toLocalDate().isAfter(to);
            time = time.plusHours(1 + random.nextInt(12))) {
          observed.add(new Observed("KXY" + station, time));
        }
      }
      if (random.nextBoolean()) {
        observed.sort(Comparator.comparing(Observed::time));
      }
      if (random.nextBoolean()) {
        Collections.reverse(observed);
      }
      SourceHints hints =
          byName
              ? SourceHints.NONE.withName("metar_" + from + "_" + to + ".txt")
              : SourceHints.NONE.withAbout(
                  Timestamps.parse(from.plusDays(random.nextInt(27)).toString()));

      assertThat(keys(MetarReaderTest.read(hints, text(observed))))
          .as("seed %d", seed)
          .isEqualTo(expected(observed));
    }
  }

  @Test
  void an_input_of_many_blocks_continues_across_months() {
    List<Observed> observed = new ArrayList<>();
    for (int hour = 0; hour < 24 * 70; hour++) {
      for (int station = 0; station < 3; station++) {
        observed.add(
            new Observed("KXY" + station, LocalDateTime.of(2022, 12, 1, 0, 53).plusHours(hour)));
      }
    }
    SourceHints hints = SourceHints.NONE.withAbout(Timestamps.parse("2022-12-01"));
    byte[] bytes = text(observed).getBytes(StandardCharsets.US_ASCII);
    for (int blockBytes : new int[] {10_000, 200_000, 1_000_000}) {
      var sink = new Collected();
      var reader = new MetarReader(ReaderOptions.DEFAULTS.withHints(hints), sink, blockBytes);
      reader.read(bytes);
      assertThat(keys(sink)).as("blocks of %d bytes", blockBytes).isEqualTo(expected(observed));
    }
  }

  private static String text(List<Observed> observed) {
    return observed.stream()
        .map(o -> o.station + " " + GROUP.format(o.time) + " RMK M" + o.time.getMonthValue())
        .collect(Collectors.joining("\n"));
  }

  private static List<String> expected(List<Observed> observed) {
    return observed.stream().map(o -> "default/" + o.station + " " + o.time + ":00Z").toList();
  }

  private static List<String> keys(Collected all) {
    Stream<String> rows = all.rows().stream();
    return rows.map(row -> row.substring(0, row.indexOf("Z air") + 1)).toList();
  }
}
