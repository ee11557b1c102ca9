package org.mesohub.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.mesohub.alerts.Outbox.Attempt;
import org.mesohub.config.AlertSettings.Rule;
import org.mesohub.proto.internal.v1.AlertMessage;

class OutboxTest {
  private static final long SECOND = 1_000_000;

  private final Outbox outbox = new Outbox();
  private Rule rule = Rules.of("when: silent, mail: [a@x, b@x]");
  private AlertLedger ledger = messages(2);

  private AlertLedger messages(int count) {
    AlertLedger all = AlertLedger.EMPTY;
    for (int i = 0; i < count; i++) {
      all = all.adding("c", RuleMachine.message(rule, "m" + i, i), List.of());
    }
    return all;
  }

  /** The attempts of some seconds. */
  private List<String> run(int from, int to, Predicate<Destination> dead) {
    var log = new ArrayList<String>();
    for (long second = from; second < to; second++) {
      for (Attempt attempt : outbox.start(Map.of(rule, ledger), second * SECOND)) {
        log.add(second + " " + attempt.message().getState() + " " + attempt.destinations());
        for (Destination one : attempt.destinations()) {
          outbox.finish(attempt.message(), one, dead.test(one) ? "down" : "", second * SECOND);
        }
      }
      ledger = outbox.apply(rule, ledger);
      outbox.stored(Set.of());
    }
    return log;
  }

  @Test
  void a_dead_destination_backs_off_keeps_its_order_and_delays_no_other() {
    assertThat(run(0, 15, to -> to.key().equals("b@x")))
        .containsExactly(
            "0 m0 [webhook 127.0.0.1]",
            "0 m0 [mail a@x, mail b@x]",
            "1 m1 [webhook 127.0.0.1]",
            "1 m1 [mail a@x]",
            "2 m0 [mail b@x]",
            "6 m0 [mail b@x]",
            "14 m0 [mail b@x]");
    assertThat(ledger.outbox().get(0).getFailuresMap()).isEqualTo(Map.of("b@x", "down"));

    rule = Rules.of("when: silent, mail: [a@x, c@x]");
    assertThat(run(15, 20, to -> false)).containsExactly("15 m0 [mail c@x]", "16 m1 [mail c@x]");
    assertThat(ledger.outbox()).isEmpty();
  }

  @Test
  void nothing_is_sent_again_while_an_attempt_runs_or_its_outcome_is_unstored() {
    rule = Rules.of("when: silent");
    Attempt first = outbox.start(Map.of(rule, ledger), 0).get(0);
    assertThat(outbox.start(Map.of(rule, ledger), SECOND)).isEmpty();

    outbox.finish(first.message(), first.destinations().get(0), "", SECOND);
    outbox.stored(Set.of("r"));
    assertThat(run(2, 4, to -> false)).containsExactly("3 m1 [webhook 127.0.0.1]");
  }

  @Test
  void the_oldest_messages_are_dropped_beyond_the_limits() {
    assertThat(Outbox.bounded(messages(Outbox.MESSAGES_MAX + 1), 0).outbox())
        .hasSize(Outbox.MESSAGES_MAX)
        .first()
        .extracting(AlertMessage::getState)
        .isEqualTo("m1");
    assertThat(Outbox.bounded(ledger, Outbox.AGE_MAX + 1).outbox())
        .extracting(AlertMessage::getState)
        .containsExactly("m1");
  }
}
