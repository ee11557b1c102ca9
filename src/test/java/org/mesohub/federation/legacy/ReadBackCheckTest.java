package org.mesohub.federation.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.format.ForeignText;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.observation.ObservationBatch;

class ReadBackCheckTest {
  /** STN, time, MNET, SLAT, SLON, SELV, TMPF, SKNT, ..., WTHR, P24I. */
  private static final String ROW =
      "KSLC,2018-03-16"
          + " 12:00:00,1,40.77,-111.95,1288.0,50.25,-9999,None,None,None,None,None,None,%s,%s";

  private static ObservationBatch rows(String... lines) {
    var read = new ArrayList<ObservationBatch>();
    ForeignText.read(
        List.of(String.join("\n", lines).getBytes(StandardCharsets.UTF_8)),
        new RowSink() {
          @Override
          public void batch(ObservationBatch batch) {
            read.add(batch);
          }

          @Override
          public void reject(Reject reject) {
            throw new AssertionError(reject.reason());
          }
        });
    return read.get(0);
  }

  private static boolean isThere(String own, String answer) {
    var back = new ReadBackCheck(rows(own));
    back.accept(rows(answer));
    return back.missing() == 0;
  }

  @Test
  void a_row_is_there_when_its_values_are() {
    String own = ROW.formatted("5", "0.1");
    assertThat(isThere(own, own)).isTrue();
    assertThat(isThere(own, own.replace("50.25", "50.2500001"))).as("a double").isTrue();
    assertThat(isThere(own, own.replace("50.25", "50.35"))).isFalse();
    assertThat(isThere(own, own.replace("50.25", "None"))).isFalse();
    assertThat(isThere(own, own.replace("-9999", "3.0"))).as("missing by now").isFalse();
    assertThat(isThere(own, own.replace("-9999", "None"))).isTrue();
    assertThat(isThere(own, own.replace("40.77", "41.00"))).as("its own position").isTrue();
    assertThat(isThere(own, own.replace("5,0.1", "5,5.0"))).as("filled from WTHR").isTrue();
    assertThat(isThere(own, own.replace("5,0.1", "5,3.0"))).isFalse();
    assertThat(isThere(own, own.replace(",1,", ",2,"))).as("another network").isFalse();
    assertThat(isThere(own, own.replace("12:00:00", "12:00:01"))).isFalse();
    assertThat(isThere(ROW.formatted("None", "None"), own)).as("more than was sent").isTrue();
  }

  @Test
  void what_is_missing_is_named_with_what_is_in_its_place() {
    String other = ROW.formatted("None", "None").replace("KSLC", "KBUN");
    var back = new ReadBackCheck(rows(ROW.formatted("None", "None"), other));
    back.accept(rows(other, ROW.formatted("None", "None").replace("50.25", "49.0")));
    assertThat(back.missing()).isEqualTo(1);
    assertThat(back.missingRows().stationAt(0)).hasToString("1/KSLC");
    assertThat(back.firstMissing())
        .isEqualTo(
            "1/KSLC of 2018-03-16 12:00:00, which is stored with TMPF 49.0 in place of 50.25");
  }
}
