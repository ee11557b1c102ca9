package org.mesohub.format.table.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.format.table.mapping.ColumnOrigin.ACCEPTED;
import static org.mesohub.format.table.mapping.ColumnOrigin.ANSWER;
import static org.mesohub.format.table.mapping.ColumnOrigin.RECORD;
import static org.mesohub.format.table.mapping.ColumnOrigin.REMEMBERED;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;

class ColumnTableTest {
  private static final List<String> HEADINGS = List.of("Date", "Temp", "Rain", "İİİ", "Wind");

  private static List<String> lines(ColumnTable table) {
    return table.entries().map(entry -> entry.line().text()).toList();
  }

  private record Said(ColumnOrigin origin, int column, String use, String reference) {
    String line() {
      return use + (use.equals("ignore") ? " : " : " = ") + reference;
    }
  }

  @Test
  void theHighestOriginGivesEachColumnItsUseInAnyOrderAndSpelling() {
    List<ColumnOrigin> rising = List.of(RECORD, REMEMBERED, ACCEPTED, ANSWER);
    for (int seed = 0; seed < Seeds.count(200, 2_000); seed++) {
      var random = new Random(seed);
      List<Said> all = new ArrayList<>();
      var expected = new Said[HEADINGS.size()];
      for (ColumnOrigin origin : rising) {
        for (int column = 0; column < HEADINGS.size(); column++) {
          String heading = HEADINGS.get(column);
          List<String> spellings = List.of(heading, heading.replace('a', 'A'), "$" + (column + 1));
          String use = random.nextInt(4) == 0 ? "ignore" : "own probe_" + all.size() + "[]";
          if (random.nextBoolean()) {
            expected[column] = new Said(origin, column, use, spellings.get(random.nextInt(3)));
            all.add(expected[column]);
          }
        }
      }
      Collections.shuffle(all, random);
      var table = new ColumnTable(HEADINGS);
      all.forEach(said -> table.write(said.origin, said.line()));

      assertThat(lines(table))
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(
              all.stream().filter(said -> said == expected[said.column]).map(Said::line).toList());
    }
  }

  @Test
  void aFactorEndsWithItsMeaningButCodesForMissingValuesStay() {
    var table =
        new ColumnTable(HEADINGS)
            .write(ANSWER, "own tips[] = $3")
            .write(REMEMBERED, "own rain[mm] = Rain\nscale Rain : 0.2\nmissing Rain : -1");

    assertThat(lines(table)).containsExactly("missing Rain : -1", "own tips[] = $3");
  }

  @Test
  void aProposalKeepsAFactorThatWasGivenAlone() {
    for (ColumnOrigin origin : List.of(REMEMBERED, ANSWER)) {
      var table =
          new ColumnTable(HEADINGS)
              .write(origin, "scale İİİ : 0.2")
              .write(ACCEPTED, "own x[] = İİİ");

      assertThat(table.linesOf("$4", "Tips")).isEqualTo("own x[] = Tips\nscale Tips : 0.2");
    }
  }

  @Test
  void aVariableThatThePutGivesToAnotherColumnLeavesItsEarlierOne() {
    var table =
        new ColumnTable(HEADINGS)
            .write(REMEMBERED, "air_temperature[Cel] = Temp\nscale Temp : 0.1")
            .write(ANSWER, "air_temperature[K] = Wind");

    assertThat(lines(table)).containsExactly("air_temperature[K] = Wind");
  }

  @Test
  void anOptionReplacesASettingAndLastsButIsNoLineOfTheMapping() {
    var table =
        new ColumnTable(HEADINGS)
            .option("zone", "UTC")
            .write(RECORD, "zone : -06:00\ntime = Date\nwhere Wind : 1");

    assertThat(table.mapping().settings().zone()).isNull();
    assertThat(table.lastingSettings(any -> true).values())
        .containsExactly("time = Date", "zone : UTC");
  }

  @Test
  void aPatternOfStationsOutlastsWhatIsSaidOfOneColumn() {
    var table =
        new ColumnTable(HEADINGS)
            .write(RECORD, "station = *\nair_temperature[Cel] = *")
            .write(ANSWER, "time = Date\nignore : Wind");

    assertThat(table.replaced()).isEmpty();
  }
}
