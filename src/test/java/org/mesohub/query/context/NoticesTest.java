package org.mesohub.query.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;

class NoticesTest {
  private static final Notice WARNING = ReadCode.NO_INTERVALS.of("lab");
  private static final PeerOutcome OK = new PeerOutcome("lab", State.OK, 7, "");
  private static final PeerOutcome WARNED = OK.withWarning(WARNING);
  private static final PeerOutcome DOWN = new PeerOutcome("lab", State.UNREACHABLE, 0, "refused");
  private static final AnswerName ROWS = AnswerName.lasting("rows");

  @Test
  void noOrderOfOutcomesErasesAFailureOrAWarning() {
    var outcomes = new ArrayList<>(List.of(OK, WARNED, DOWN, OK, WARNED));
    for (int seed = 0; seed < 50; seed++) {
      Collections.shuffle(outcomes, new Random(seed));
      Notices notices = Notices.acceptingFailures();
      outcomes.forEach(one -> notices.record(List.of(one)));

      assertThat(notices.with(List.of(OK)))
          .as("seed %d", seed)
          .singleElement()
          .satisfies(peer -> {
            assertThat(peer.state()).isEqualTo(State.UNREACHABLE);
            assertThat(peer.warnings()).containsExactly(WARNING);
            assertThat(peer.rows()).isEqualTo(7);
          });
    }
  }

  @Test
  void aFailureThatWasSwallowedStillRefusesTheNextRead() {
    var notices =
        new Notices(failures -> {
          throw new IllegalStateException(failures.get(0).cluster());
        });
    assertThatIllegalStateException().isThrownBy(() -> notices.record(List.of(DOWN)));

    assertThatIllegalStateException()
        .isThrownBy(() -> notices.record(List.of(OK)))
        .withMessage("lab");
  }

  @Test
  void aDoubtBecomesAWarningOnlyIfItsClusterContributes() {
    Notices notices = Notices.acceptingFailures();
    notices.doubt("lab", WARNING);
    notices.record(List.of(new PeerOutcome("farm", State.OK, 1, "")));
    assertThat(notices.all()).isEmpty();
    assertThat(notices.name(ROWS)).isNull();

    notices.record(List.of(OK));

    assertThat(notices.all()).containsExactly(WARNING);
  }

  @Test
  void theCacheKeyCoversTheNoticesAndAnIncompleteResultHasNone() {
    Notices notices = Notices.acceptingFailures();
    assertThat(notices.name(ROWS)).isEqualTo(ROWS);

    notices.add(ReadCode.NO_ROWS.of());
    assertThat(notices.name(ROWS)).isNotNull().isNotEqualTo(ROWS);

    notices.record(List.of(DOWN));
    assertThat(notices.name(ROWS)).isNull();
  }
}
