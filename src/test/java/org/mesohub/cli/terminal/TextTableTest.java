package org.mesohub.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TextTableTest {
  private static final String[] ROWS = {
    "STATION|TIME|temperature (°F)|wind speed (kt)|sea-level pressure (mbar)|snowfall (in)|remark|adjusted",
    "JFK|2019-11-01 00:24|66.00|26.00|1004.30||the sensor was replaced after a storm in the night|",
    "JFK|2019-11-01 00:51|-7.25|22.00|1003.50|||offset"
  };

  private static TextTable table(String... rows) {
    var table = new TextTable(true);
    Stream.of(rows).forEach(row -> table.row(row.split("\\|", -1)));
    return table;
  }

  @Test
  void a_table_that_fits_is_not_changed() {
    assertThat(table(ROWS).render(200)).isEqualTo(table(ROWS).render()).hasLineCount(3);
  }

  @Test
  void a_wide_table_has_constants_once_and_folds_headings_and_texts() {
    assertThat(table(ROWS).render(83))
        .isEqualTo(
            """
            STATION: JFK

            TIME              temperature  wind   sea-level  remark                    adjusted
                              (°F)         speed  pressure
                                           (kt)   (mbar)
            2019-11-01 00:24        66.00  26.00    1004.30  the sensor was replaced
                                                               after a storm in the
                                                               night
            2019-11-01 00:51        -7.25  22.00    1003.50                            offset
            """);
  }

  @Test
  void preferred_columns_stay_and_the_omitted_ones_are_named() {
    TextTable table = table(ROWS);
    table.prefer(List.of("TIME", "adjusted"));

    assertThat(table.render(44))
        .isEqualTo(
            """
            STATION: JFK

            TIME              temperature (°F)  adjusted
            2019-11-01 00:24             66.00
            2019-11-01 00:51             -7.25  offset

            Not shown: wind speed (kt); sea-level
              pressure (mbar); remark
            To see all columns, use: -f table | less -S
            """);
  }

  @Test
  void at_any_width_the_lines_fit_and_a_number_is_whole_or_its_column_is_named() {
    for (int width = 16; width < 170; width++) {
      int limit = width;
      String text = table(ROWS).render(width);
      String[] parts = (text.replaceAll("\\s+", " ") + "Not shown:").split("Not shown:", -1);

      assertThat(text.lines()).as(text).allMatch(line -> line.length() <= limit);
      assertThat(parts[0].contains(" 1004.30 ") && parts[0].contains(" 1003.50 "))
          .as(text)
          .isNotEqualTo(parts[1].contains("sea-level pressure (mbar)"));
    }
  }

  @Test
  void one_row_becomes_a_list_but_equal_rows_stay_rows() {
    String heading = "STATION|temperature (°F)";

    assertThat(table(heading, "JFK|66.00").render(24))
        .isEqualTo("STATION: JFK\ntemperature (°F): 66.00\n");
    assertThat(table(heading, "JFK|66.00", "JFK|66.00").render(24).lines())
        .filteredOn(line -> line.matches("JFK +66.00"))
        .hasSize(2);
  }

  @Test
  void a_word_that_is_wider_than_the_terminal_is_not_cut() {
    String id = "x".repeat(40);

    assertThat(table("ID|N", id + "|1", "y|2").render(30)).contains(id + "\n", "Not shown: N");
  }
}
