package org.mesohub.format.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.format.Collected;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.format.TextInput;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Timestamps;

/** Random tables, written as people and spreadsheets save them, must give the values they hold. */
class TableRewriteTest {
  private static final int SEEDS = Seeds.count(350, 1_000);
  private static final ZoneOffset ZONE = ZoneOffset.ofHours(-7);
  private static final List<String> VARIABLES =
      List.of(
          "air_temperature",
          "relative_humidity",
          "air_pressure_at_mean_sea_level",
          "present_weather_text");

  private static final List<String> TIME_FORMS =
      List.of(
          "uuuu-MM-dd HH:mm:ss",
          "uuuu-MM-dd'T'HH:mm",
          "dd.MM.uuuu HH:mm",
          "M/d/uuuu H:mm",
          "d/M/uuuu HH:mm:ss",
          "M/d/uuuu h:mm a",
          "uuuu/MM/dd HH:mm",
          "d-MMM-uuuu HH:mm",
          "uuuu-MM-dd'T'HH:mm:ss'-07:00'");

  private static final List<String> TEXTS =
      List.of("RA", "rain, light", "a;b", "say \"fog\"", "grêle à 5°", "two\nlines", "tab\there");

  /** A format's headings for station, time and {@link #VARIABLES}; null where it has none. */
  private enum Layout {
    OWN("station", "time", "air_temperature[Cel]", "RELH", "PMSL", "present_weather_text[]!text"),
    PLAIN("Station", "Date Time", "Temp (°C)", "rh", "slp_hpa", "present_weather_text"),
    IEM("station", "valid", "tmpc", "relh", "mslp", "wxcodes"),
    SYNOPTIC(
        "Station_ID",
        "Date_Time",
        "air_temp_set_1",
        "relative_humidity_set_1",
        "sea_level_pressure_set_1",
        "weather_condition_set_1d"),
    MAPPED("Wo", "Wann", "Wärme", "F", "Druck", "Wetter");

    final List<String> headings;

    Layout(String... headings) {
      this.headings = List.of(headings);
    }
  }

  private static final String MAPPING =
      "station = Wo\ntime = Wann\nair_temperature[Cel] = Wärme\nRELH = F\nPMSL = Druck\n"
          + "present_weather_text = Wetter";

  @Test
  void every_way_of_saving_a_table_gives_its_values() {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      Layout layout = pick(random, List.of(Layout.values()));
      var file = new Rewrite(random, layout);
      SourceHints hints =
          TextInput.HINTS
              .withZone(ZoneId.of("-07:00"))
              .withMapping(layout == Layout.MAPPED ? MAPPING : "");
      String context =
          "seed " + seed + ":\n" + file.text.substring(0, Math.min(1_000, file.text.length()));
      Collected read;
      try {
        read =
            Collected.of(
                ReaderOptions.DEFAULTS.withHints(hints),
                reader -> {
                  for (int at = 0; at < file.bytes.length; ) {
                    int piece = Math.min(file.bytes.length - at, 1 + random.nextInt(3_000));
                    reader.feed(file.bytes, at, piece);
                    at += piece;
                  }
                });
      } catch (RuntimeException e) {
        throw new AssertionError(context, e);
      }
      assertThat(read.reasons()).as(context).isEmpty();
      assertThat(read.cellReasons()).as(context).isEmpty();
      assertThat(values(read)).as(context).isEqualTo(file.expected);
    }
  }

  private static Map<String, String> values(Collected read) {
    Map<String, String> values = new TreeMap<>();
    for (ObservationBatch batch : read.batches) {
      for (ColumnVector cells : batch.columns()) {
        for (int row = 0; row < batch.rows(); row++) {
          if (VARIABLES.contains(cells.column().variable())
              && cells.states()[row] != CellState.ABSENT) {
            values.put(
                key(
                    batch.stationAt(row).station(),
                    batch.timeMicros()[row],
                    cells.column().variable()),
                Collected.cell(cells, row));
          }
        }
      }
    }
    return values;
  }

  private static String key(String station, long micros, String variable) {
    return station + " " + Timestamps.format(micros) + " " + variable;
  }

  private static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** One random table in one random style, and the values that it holds. */
  private static final class Rewrite {
    final Map<String, String> expected = new HashMap<>();
    final String text;
    final byte[] bytes;
    private final Random random;
    private final String separator;
    private final boolean decimalComma;
    private final boolean quoteAll;
    private final String lineEnd;

    Rewrite(Random random, Layout layout) {
      this.random = random;
      this.separator = pick(random, List.of(",", ",", ";", "\t", "|", " "));
      this.decimalComma = random.nextInt(3) == 0;
      this.quoteAll = random.nextInt(4) == 0;
      this.lineEnd = pick(random, List.of("\n", "\r\n", "\r"));
      List<List<String>> table = new ArrayList<>();
      table.add(headings(layout));
      if (layout == Layout.SYNOPTIC) {
        table.add(new ArrayList<>(List.of("", "", "Celsius", "%", "Millibars", "text")));
      }
      int firstRow = table.size();
      addRows(table);
      if (layout == Layout.OWN) {
        IntStream.range(0, table.size()).forEach(i -> table.get(i).add(i == 0 ? "network" : "n"));
      }
      if (random.nextBoolean()) {
        IntStream.range(0, table.size())
            .forEach(i -> table.get(i).add(i == 0 ? "Checked by" : i < firstRow ? "" : "Eva"));
      }
      this.text = join(table);
      String charset =
          pick(random, List.of("UTF-8", "UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252"));
      boolean mark =
          !charset.equals("windows-1252") && (!charset.equals("UTF-8") || random.nextBoolean());
      this.bytes = ((mark ? "\uFEFF" : "") + text).getBytes(Charset.forName(charset));
    }

    private List<String> headings(Layout layout) {
      int letterCase = random.nextInt(3);
      return layout.headings.stream()
          .map(name ->
              letterCase == 0
                  ? name
                  : letterCase == 1 ? name.toUpperCase(Locale.ROOT) : name.toLowerCase(Locale.ROOT))
          .collect(Collectors.toCollection(ArrayList::new));
    }

    private void addRows(List<List<String>> table) {
      var form = DateTimeFormatter.ofPattern(pick(random, TIME_FORMS), Locale.US);
      String noValue = pick(random, List.of("NaN", "NA", "#N/A"));
      // From the 13th on, which shows the order of day and month.
      LocalDateTime time =
          LocalDateTime.of(1990 + random.nextInt(30), 1 + random.nextInt(12), 13, 0, 0);
      for (int rows = random.nextInt(50) == 0 ? 3_000 : 1 + random.nextInt(12); rows > 0; rows--) {
        time = time.plusMinutes(1 + random.nextInt(900));
        String station = pick(random, List.of("ROOF", "Köln", "K12"));
        long micros = time.toEpochSecond(ZONE) * 1_000_000;
        List<String> row = new ArrayList<>(List.of(station, form.format(time)));
        List<String> values =
            List.of(
                BigDecimal.valueOf(random.nextInt(7_000) - 3_000, 2).toPlainString(),
                String.valueOf(random.nextInt(98)),
                BigDecimal.valueOf(9_500 + random.nextInt(900), 1).toPlainString(),
                pick(random, TEXTS));
        for (int i = 0; i < values.size(); i++) {
          boolean isText = i == values.size() - 1;
          int fate = random.nextInt(10);
          String value = fate == 0 && !isText ? "missing" : values.get(i);
          if (fate != 1) {
            expected.put(key(station, micros, VARIABLES.get(i)), value);
          }
          row.add(
              fate == 1
                  ? ""
                  : value.equals("missing")
                      ? noValue
                      : decimalComma && !isText ? value.replace('.', ',') : value);
        }
        table.add(row);
      }
    }

    private String join(List<List<String>> table) {
      List<Integer> order =
          IntStream.range(0, table.get(0).size()).boxed().collect(Collectors.toList());
      if (random.nextBoolean()) {
        Collections.shuffle(order, random);
      }
      String padding = separator.repeat(order.size() - 1);
      List<String> lines = new ArrayList<>();
      if (random.nextInt(3) == 0) {
        lines.add(cell("Weather of the farm") + (random.nextBoolean() ? padding : ""));
        lines.add("Exported" + separator + "2024-06-01");
        lines.add("");
      }
      for (List<String> row : table) {
        lines.add(
            order.stream().map(row::get).map(this::cell).collect(Collectors.joining(separator)));
        if (random.nextInt(15) == 0) {
          lines.add(random.nextBoolean() ? padding : "");
        }
      }
      return String.join(lineEnd, lines) + (random.nextBoolean() ? lineEnd : "");
    }

    private String cell(String value) {
      boolean blanks = separator.equals(" ");
      boolean quoted =
          quoteAll
              || value.contains(separator)
              || value.matches("(?s).*[\"\n\t].*")
              || (blanks && value.isEmpty());
      return quoted ? '"' + value.replace("\"", "\"\"") + '"' : value;
    }
  }
}
