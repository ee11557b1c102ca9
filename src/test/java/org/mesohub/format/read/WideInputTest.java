package org.mesohub.format.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/** Inputs with many columns or long texts: batches stay small, and no cell is lost. */
class WideInputTest {
  private static final String TIME = "2024-01-01T00:00:00Z";

  @Test
  void ten_thousand_stations_with_a_variable_each_are_rejected_with_the_limit() {
    assertThatThrownBy(() -> Collected.of(synoptic(10_000)))
        .isInstanceOf(FormatException.class)
        .hasMessageContainingAll("4,097", "limit is 4,096", "split the input");
  }

  @Test
  void as_many_as_the_limit_are_read_in_small_batches() {
    Collected read = Collected.of(synoptic(CellLimits.PUT_COLUMNS_MAX));

    assertThat(read.rows())
        .isEqualTo(
            IntStream.range(0, CellLimits.PUT_COLUMNS_MAX)
                .mapToObj(i -> "1/S" + i + " " + TIME + " v" + i + "[]=" + i)
                .toList());
    assertThat(read.batches)
        .allMatch(batch -> batch.rows() * batch.columns().size() <= CellLimits.BATCH_CELLS_MAX);
  }

  @Test
  void every_table_with_too_many_columns_names_their_number() {
    var options = ReaderOptions.DEFAULTS.withHints(new SourceHints("", 0L, 0, ZoneOffset.UTC, ""));
    String names = names(5_000, "");
    String units = ",m".repeat(5_000);
    for (String table :
        List.of(
            "network,station,time," + names(5_000, "[K]") + "\n",
            "Station_ID,Date_Time," + names + "\n," + units + "\n",
            "TOA5,S\nTIMESTAMP,RECORD," + names + "\nTS,RN" + units + "\n",
            "station,valid," + names + "\n")) {
      byte[] bytes = table.getBytes(StandardCharsets.UTF_8);
      assertThatThrownBy(() -> Collected.of(options, reader -> reader.feed(bytes, 0, bytes.length)))
          .as(table.substring(0, 20))
          .hasMessageContainingAll("5,000", "4,096");
    }
  }

  @Test
  void a_heading_longer_than_a_line_fails_the_put_instead_of_every_row() {
    assertThatThrownBy(() -> Collected.of("network,station,time," + names(20_000, "[K]") + "\n"))
        .hasMessageContaining("limit is 4,096");
    assertThatThrownBy(() ->
            Collected.of("network,station,time," + names(2_000, "_".repeat(40) + "[K]") + "\n"))
        .hasMessageContaining("heading is longer");
  }

  @Test
  void columns_that_appear_within_a_row_keep_its_earlier_cells() {
    for (int seed = 0; seed < 5; seed++) {
      var random = new Random(seed);
      var sink = new Collected();
      var filler = new BatchFiller(ReaderOptions.DEFAULTS, sink);
      var expected = new ArrayList<String>();
      for (int row = 0; row < 8_000; row++) {
        filler.startRow();
        var text = new StringBuilder("default/S " + Timestamps.format(row));
        // Ascending, and none skipped, so that the order of the columns is that of their numbers.
        int newest = Math.max(1, (row - 5_000) / 5);
        for (int c : new int[] {random.nextInt(Math.max(1, newest - 1)), newest}) {
          boolean isText = c % 3 == 0;
          var column =
              new Column("c" + c, "", 0, 0, "", isText ? ValueKind.TEXT : ValueKind.DECIMAL);
          if (isText) {
            filler.text(filler.column(column), String.valueOf(row));
          } else {
            filler.decimal(filler.column(column), row, 0);
          }
          text.append(' ').append(VariableDictionary.label(column)).append('=').append(row);
        }
        if (random.nextInt(10) > 0) {
          filler.endRow(filler.stations.intern(new byte[] {'S'}, 0, 1, 0, 0), row);
          expected.add(text.toString());
        }
      }
      filler.flush();

      assertThat(sink.rows()).as("seed %d", seed).isEqualTo(expected);
      assertThat(sink.batches)
          .allMatch(batch ->
              batch.columns().stream().mapToInt(cells -> cells.states().length).sum() <= 1 << 20);
    }
  }

  @Test
  void long_texts_end_a_batch_and_those_of_rejected_rows_do_not_pile_up() {
    var csv = new StringBuilder("network,station,time,note[]!text,a[K]\n");
    for (int row = 0; row < 20_000; row++) {
      boolean bad = row < 10_000;
      csv.append(bad ? "N,," : "N,S,")
          .append(TIME)
          .append(',')
          .append(row)
          .append("x".repeat(1_000))
          .append(",1\n");
    }
    Collected read = Collected.of(csv.toString());

    assertThat(read.rowCount()).isEqualTo(10_000);
    var note = new Column("note", "", 0, 0, "", ValueKind.TEXT);
    assertThat(read.cell(0, note)).startsWith("10000x");
    assertThat(read.batches)
        .allMatch(batch ->
            ((ColumnVector.Texts) batch.columns().get(batch.indexOf(note).orElseThrow()))
                    .dictionary()
                    .length
                < 4_100);
  }

  @Test
  void a_station_too_large_to_index_at_once_is_read_like_a_small_one() {
    int rows = 1_000;
    String observations =
        "\"OBSERVATIONS\":{\"date_time\":["
            + IntStream.range(0, rows)
                .mapToObj(
                    i -> i % 200 < 140 ? "\"bad\"" : '"' + Timestamps.format(i * 60_000_000L) + '"')
                .collect(Collectors.joining(","))
            + "],\"a_set_1\":["
            + IntStream.range(0, rows)
                .mapToObj(i -> i % 7 == 0 ? "null" : i + ".5")
                .collect(Collectors.joining(" , "))
            + "],\"b_set_1\":["
            + "1,".repeat(600)
            + "\"late text\"]}";
    String start = "{\"STATION\":[{\"STID\":\"S\",\"MNET_ID\":\"1\",";

    List<String> small = Collected.of(start + observations + "}]}").rows();
    List<String> large =
        Collected.of(start + "\"PADDING\":\"" + "x".repeat(2 << 20) + "\"," + observations + "}]}")
            .rows();

    assertThat(large).hasSize(300).isEqualTo(small);
  }

  @Test
  void a_comment_of_many_blanks_is_skipped() {
    String csv =
        "# STATION: S\n#"
            + " ".repeat(60_000)
            + "x\nStation_ID,Date_Time,a_set_1\n,,m\nS,"
            + TIME
            + ",1\n";

    assertThat(Collected.of(csv).rowCount()).isOne();
  }

  private static String names(int count, String suffix) {
    return IntStream.range(0, count)
        .mapToObj(i -> "c" + i + suffix)
        .collect(Collectors.joining(","));
  }

  private static String synoptic(int stations) {
    return IntStream.range(0, stations)
        .mapToObj(i ->
            "{\"STID\":\"S%d\",\"MNET_ID\":\"1\",\"OBSERVATIONS\":{\"date_time\":[\"%s\"],\"v%d_set_1\":[%d]}}"
                .formatted(i, TIME, i, i))
        .collect(Collectors.joining(",", "{\"STATION\":[", "]}"));
  }
}
