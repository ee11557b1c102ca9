package org.mesohub.observation.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Stamp;

class ManyIdsTest {
  private final List<Edit> edits = new ArrayList<>();

  private void add(int id, TimeRange period, Change change) {
    var stamp = new Stamp("e" + edits.size(), "", 1, edits.size(), "", "");
    edits.add(new Edit(new StationKey("n", "S" + id), period, change, "", stamp, 0));
  }

  @Test
  void aRuleHasOneEntryHoweverManyIdsItsStationHas() {
    for (int id = 0; id < 900; id++) {
      for (int time = 17 * id; time < 17 * (id + 1); time++) {
        add(id, new TimeRange(time, time + 1), new Change.Flag("all", Change.Grade.BAD));
      }
      add(id, TimeRange.ALL, new Change.Rename("S" + (id + 1)));
    }

    Rules rules = Rules.of(new Ledger(edits));

    assertThat(rules.size()).isEqualTo(17 * 900);
    assertThat(
            rules
                .cover(new StationKey("n", "S450"), new long[] {0, 17 * 900 - 1, 17 * 900})
                .grades(Column.decimal("air_temperature", 0, "Cel")))
        .containsExactly(Change.Grade.BAD, Change.Grade.BAD, null);
  }
}
