package org.mesohub.format.table.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Question.Choice;
import org.mesohub.observation.Column;

class SunlightTest {
  private static final Column FLUX =
      Column.decimal("surface_downwelling_shortwave_flux_in_air", 0, "W/m2");
  private static final Column TOTAL =
      Column.decimal("integral_wrt_time_of_" + FLUX.variable(), 0, "J/m2");
  private static final Column MINUTES = Column.decimal("duration_of_sunshine", 0, "min");
  private static final double UNKNOWN = Double.NaN;

  /** The other readings that are offered for rows of an hour, or of the column's interval. */
  private static List<String> offered(
      Column column, double celsius, int rows, IntToDoubleFunction value) {
    Sunlight sunlight = Sunlight.ofColumn(column);
    var values = new ValueSample();
    var clocks = new ClockSteps();
    for (int row = 0; row < rows; row++) {
      long clock = 1_000_000L * row * Math.max(3_600, column.intervalSeconds());
      clocks.add(0, clock, 0);
      sunlight.add(0, clock, value.applyAsDouble(row));
      values.add(value.applyAsDouble(row));
    }
    var reading = new ColumnReading("x", "x", column, BigDecimal.ONE, false);
    Finding finding = sunlight.finding(reading, values, celsius, clocks);
    return finding == null ? List.of() : finding.others().stream().map(Choice::value).toList();
  }

  private static IntToDoubleFunction days(double noon, int hours) {
    return row ->
        Math.abs(row % 24 - 12) < hours / 2.0
            ? noon * Math.cos((row % 24 - 12) * Math.PI / hours)
            : 0;
  }

  @Test
  void radiation_in_another_unit_is_offered_that_unit() {
    assertThat(offered(FLUX, 20, 24, days(0.9, 14)).getFirst()).endsWith("scale x : 1000");
    assertThat(offered(FLUX, UNKNOWN, 168, days(3.2, 14)).getFirst()).contains("[MJ/m2]/3600s");
    assertThat(offered(TOTAL, -10, 48, days(0.8, 7)).getFirst()).contains("[MJ/m2]");
    assertThat(offered(TOTAL, 20, 24, days(3_200, 14)).getFirst()).contains("[kJ/m2]");
    assertThat(offered(TOTAL.withInterval(86_400), UNKNOWN, 9, day -> 600 + day))
        .anyMatch(line -> line.contains("[Ly]"));
    assertThat(offered(FLUX.withInterval(86_400), 22, 30, day -> 20 + day % 9))
        .anyMatch(line -> line.contains("[MJ/m2]/86400s"));
    assertThat(offered(FLUX.withInterval(86_400), UNKNOWN, 365, day -> 2 + day % 28)).isNotEmpty();
  }

  @Test
  void hours_of_sunshine_are_no_minutes() {
    assertThat(offered(MINUTES, UNKNOWN, 24, days(1, 14)))
        .containsExactly("duration_of_sunshine[h] = x");
    assertThat(offered(MINUTES.withInterval(86_400), UNKNOWN, 14, day -> day % 12)).hasSize(1);
  }

  @Test
  void real_darkness_raises_nothing() {
    IntToDoubleFunction noise = row -> row * 7 % 11 / 10.0;
    assertThat(offered(FLUX, 5, 720, days(2, 5))).as("polar twilight").isEmpty();
    assertThat(offered(FLUX, UNKNOWN, 720, noise)).as("polar night").isEmpty();
    assertThat(offered(FLUX, 20, 168, days(20, 12))).as("a dark week").isEmpty();
    assertThat(offered(FLUX, -4, 168, days(2, 12))).as("snow on the sensor").isEmpty();
    assertThat(offered(FLUX, 25, 12, noise)).as("one night").isEmpty();
    assertThat(offered(FLUX, 25, 720, row -> 0)).as("a dead sensor").isEmpty();
    assertThat(offered(FLUX, 25, 720, row -> row == 12 ? 1 : 0)).as("one value").isEmpty();
    assertThat(offered(FLUX.withInterval(86_400), 2, 90, day -> day % 20)).as("winter").isEmpty();
    assertThat(offered(MINUTES.withInterval(86_400), 2, 7, day -> 3 * day)).as("dull").isEmpty();
  }
}
