package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.StoredId;
import org.mesohub.storage.scan.GaugeCell.Instrument;

class GaugeCellTest {
  private static final Column RAIN = Column.decimal(PlainNames.PRECIPITATION, 3_600, "mm");

  @Test
  void an_instrument_keeps_the_spaces_of_its_id() {
    var stored = new StoredId(new StationKey("net", "Old  Mill"), new TimeRange(5, 9));
    String text = GaugeCell.text(List.of(), stored);
    assertThat(text).isEqualTo("(gauge) 5 Old  Mill");
    assertThat(GaugeCell.parse(text))
        .isEqualTo(new GaugeCell(List.of(), new Instrument(5, "Old  Mill")));
  }

  @Test
  void instruments_are_preferred_in_the_order_of_their_lines() {
    List<String> lines =
        List.of(
            "(gauge) -62135596800000000 A",
            "(gauge) -62135596800000000 AB",
            "(gauge) -62135596800000000 B",
            "(gauge) 1700000000000000 A",
            "(gauge) 900000000000000 A");
    for (String one : lines) {
      for (String other : lines) {
        assertThat(GaugeCell.parse(one).instrument().yieldsTo(GaugeCell.parse(other).instrument()))
            .as("%s, %s", one, other)
            .isEqualTo(one.compareTo(other) > 0);
      }
    }
  }

  @Test
  void a_gain_that_two_clusters_repeat_counts_once() {
    String gain = PlainNames.PRECIPITATION + " 1000000 9000000 2";
    assertThat(gainOf(gain + " 0\n" + gain + " 1")).isEqualTo(2);
  }

  private static double gainOf(String cell) {
    return new GaugeRules(GaugeCell.parse(cell), RAIN).gain(5_000_000);
  }
}
