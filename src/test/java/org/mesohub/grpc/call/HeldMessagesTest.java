package org.mesohub.grpc.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.admission.Shares;

class HeldMessagesTest {
  private static final long MIB = 1 << 20;

  private final Shares budget = new Shares(32 * MIB);
  private final HeldMessages first = new HeldMessages(budget, "a");
  private final HeldMessages second = new HeldMessages(budget, "a");

  @Test
  void aMessageIsHeldUntilItsCallEnds() {
    first.keep(4 * MIB);
    first.holdParsed(16 * MIB);
    assertThat(budget.taken()).isEqualTo(20 * MIB);
    assertRefused(() -> second.holdParsed(16 * MIB), Reason.OVERLOADED);

    first.close();
    first.holdParsed(MIB);
    second.holdParsed(16 * MIB);

    assertThat(budget.taken()).isEqualTo(16 * MIB);
  }

  @Test
  void aStreamIsChargedForItsLargestMessage() {
    first.holdParsed(MIB);
    first.holdParsed(3 * MIB);
    first.holdParsed(2 * MIB);

    assertThat(budget.taken()).isEqualTo(3 * MIB);
  }

  @Test
  void whatCannotFitAloneIsTooLarge() {
    first.keep(4 * MIB);

    assertRefused(() -> first.holdParsed(24 * MIB), Reason.TOO_LARGE);
  }

  @Test
  void smallMessagesPassWhenTheBudgetIsFull() {
    assertThat(budget.tryTake("b", 32 * MIB)).isTrue();

    first.keep(1_000);
    first.holdParsed(10_000);

    assertThat(budget.heldBy("a")).isZero();
  }

  private static void assertRefused(Runnable action, Reason reason) {
    assertThatThrownBy(action::run)
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }
}
