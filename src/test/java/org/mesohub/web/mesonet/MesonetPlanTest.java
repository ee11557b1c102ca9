package org.mesohub.web.mesonet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Query;
import org.mesohub.query.ScanHint;
import org.mesohub.query.Selection;
import org.mesohub.web.mesonet.MesonetPlan.Step;

class MesonetPlanTest {
  @Test
  void aStepThatIsCutToOneDayIsReadInKeyOrder() {
    var step = new Step(Query.of(Selection.ALL).hinting(ScanHint.BY_STATION), false, null);

    Step day = step.within(new TimeRange(0, Day.MICROS));
    Step days = step.within(new TimeRange(0, Day.MICROS + 1));

    assertThat(day.isTogether()).isTrue();
    assertThat(day.query().hint()).isEqualTo(ScanHint.NONE);
    assertThat(days.isTogether()).isFalse();
    assertThat(days.query().hint()).isEqualTo(ScanHint.BY_STATION);
  }
}
