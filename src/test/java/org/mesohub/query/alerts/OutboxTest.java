package org.mesohub.query.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.query.alerts.Outbox.Attempt;
import org.mesohub.query.alerts.Transport.Result;

class OutboxTest {
  private static final long SECOND = 1_000_000;

  private final Outbox outbox = new Outbox();
  private final Set<String> overtaken = new HashSet<>();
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
          outbox.finish(
              attempt.message(), one, Result.of(dead.test(one) ? "down" : ""), second * SECOND);
        }
      }
      ledger = outbox.apply(rule, ledger, overtaken);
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

    outbox.finish(first.message(), first.destinations().get(0), Result.of(""), SECOND);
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

  private void add(String state, String... stations) {
    ledger =
        ledger.adding(
            "c",
            RuleMachine.message(rule, state, ledger.sequence()),
            Stream.of(stations)
                .map(id -> AlertLedger.entry(new StationKey("n", id), 0).setDetail("cold").build())
                .toList());
  }

  /** What one round sends, if every attempt has this result. */
  private String round(Outbox box, long at, Result result) {
    var sent = new StringJoiner(" ");
    for (Attempt attempt : box.start(Map.of(rule, ledger), at)) {
      sent.add(attempt.message().getState());
      attempt
          .message()
          .getStationsList()
          .forEach(one -> sent.add(one.getStation() + ":" + one.getDetail()));
      attempt.destinations().forEach(to -> box.finish(attempt.message(), to, result, at));
    }
    ledger = AlertLedger.of(box.apply(rule, ledger, overtaken).toProto());
    box.stored(Set.of());
    return sent.toString();
  }

  @Test
  void later_messages_pass_a_refused_one_which_then_omits_their_stations() {
    var refused = new Result("400", true, 0);
    rule = Rules.of("when: silent");
    ledger = AlertLedger.EMPTY;
    add("firing", "A", "B");
    add("resolved", "A");
    assertThat(round(outbox, 0, refused)).isEqualTo("firing A:cold B:cold");
    assertThat(round(outbox, 1, Result.of(""))).isEqualTo("resolved A:cold");
    assertThat(round(outbox, Outbox.REFUSED_PAUSE - 1, refused)).isEmpty();
    assertThat(round(outbox, Outbox.REFUSED_PAUSE, refused)).isEqualTo("firing B:cold");
    assertThat(outbox.failure(ledger, Destination.of(rule).get(0))).isEqualTo("400");

    var ofNextLeader = new Outbox();
    add("resolved", "B");
    assertThat(round(ofNextLeader, 0, refused)).isEqualTo("firing B:cold");
    assertThat(round(ofNextLeader, 1, Result.of(""))).isEqualTo("resolved B:cold");
    assertThat(ledger.outbox()).isEmpty();
  }

  @Test
  void a_pause_applies_to_all_recipients_of_the_mail_server_and_to_no_webhook() {
    rule = Rules.exactly("name: r, when: silent, mail: [a@x]");
    ledger = messages(1);
    round(outbox, 0, new Result("535", false, 120));
    rule = Rules.of("when: silent, mail: [b@x]");
    assertThat(run(1, 200, to -> false))
        .containsExactly("1 m0 [webhook 127.0.0.1]", "120 m0 [mail b@x]");
  }

  @Test
  void only_alertmanager_gets_the_firing_stations_again() {
    var ok = Result.of("");
    rule = Rules.of("when: silent, body: alertmanager");
    ledger = AlertLedger.EMPTY.withFiring(new TreeMap<>(Map.of(new StationKey("n", "A"), 0L)));
    add("firing", "A");
    round(outbox, 0, ok);
    assertThat(round(outbox, 0, ok)).isEqualTo("firing A:cold");
    assertThat(round(outbox, Outbox.REPEAT_PAUSE - 1, ok)).isEmpty();
    assertThat(round(outbox, Outbox.REPEAT_PAUSE, Result.of("down"))).isEqualTo("firing A:cold");
    assertThat(outbox.failure(ledger, Destination.of(rule).get(0))).isEqualTo("down");
    assertThat(round(new Outbox(), 0, ok)).isEqualTo("firing A:still firing");
    rule = Rules.of("when: silent");
    assertThat(round(new Outbox(), 0, ok)).isEmpty();
  }

  @Test
  void later_messages_pass_a_lasting_server_error_and_an_outage_keeps_the_order() {
    var error = Result.of("HTTP status 500");
    var ok = Result.of("");
    rule = Rules.of("when: silent");
    ledger = AlertLedger.EMPTY;
    List.of("A", "B", "C", "D").forEach(station -> add("firing", station));
    for (int second = 0; second <= 300; second += 60) {
      assertThat(round(outbox, second * SECOND, error)).isEqualTo("firing A:cold");
    }
    assertThat(round(outbox, 300 * SECOND, ok)).isEqualTo("firing B:cold");
    assertThat(round(outbox, 300 * SECOND, error)).isEqualTo("firing C:cold");
    assertThat(round(outbox, 359 * SECOND, ok)).isEmpty();
    assertThat(round(outbox, 360 * SECOND, error)).isEqualTo("firing A:cold");
    assertThat(round(outbox, 360 * SECOND, error)).isEqualTo("firing D:cold");
    for (String station : List.of("A", "C", "D")) {
      assertThat(round(outbox, 420 * SECOND, ok)).isEqualTo("firing " + station + ":cold");
    }
  }

  @Test
  void an_overtaken_message_counts_as_dropped_once() {
    rule = Rules.of("when: silent");
    ledger = AlertLedger.EMPTY;
    add("firing", "A", "B");
    add("resolved", "A");
    add("resolved", "B");
    round(outbox, 0, new Result("400", true, 0));
    assertThat(overtaken).isEmpty();
    round(outbox, 1, Result.of(""));
    assertThat(overtaken).containsExactly(ledger.outbox().get(0).getId());
    overtaken.clear();
    round(outbox, 2, Result.of(""));
    assertThat(overtaken).isEmpty();
  }
}
