package org.mesohub.http.wire.mesonet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.http.wire.mesonet.MesonetPlan.Rows;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;

class MesonetPlanTest {
  @Test
  void aStepThatIsCutToOneDayIsReadInKeyOrder() {
    var step = new Rows(Query.of(Selection.ALL).hinting(ScanHint.BY_STATION), false, null);

    Rows day = step.within(new TimeRange(0, Day.MICROS));
    Rows days = step.within(new TimeRange(0, Day.MICROS + 1));

    assertThat(day.isTogether()).isTrue();
    assertThat(day.query().hint()).isEqualTo(ScanHint.NONE);
    assertThat(days.isTogether()).isFalse();
    assertThat(days.query().hint()).isEqualTo(ScanHint.BY_STATION);
  }
}
