package org.mesohub.http.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.storage.scan.InvalidQueryException;

class RowMemoryTest {
  private final RowMemory memory = new RowMemory(1_000 * 4 * 32);

  @Test
  void anAnswerMayHoldWhatOthersLeaveAndFourFifthsAtMost() {
    RowMemory.Share first = memory.share("one");
    RowMemory.Share second = memory.share("other");
    first.hold(300);
    first.hold(600);
    second.hold(300);
    assertThatThrownBy(() -> second.hold(401))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("try again later");
    second.close();
    second.hold(400); // what was under way when its client left
    first.hold(800);
    assertThatThrownBy(() -> first.hold(801))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining("800 cells");
    first.hold(100);
    assertThat(memory.heldBytes()).isEqualTo(3_200);
    first.close();
    first.close();
    assertThat(memory.heldBytes()).isZero();
    memory.share("other").hold(800);
  }

  @Test
  void theAnswersOfOneClientLeaveRoomForOthers() {
    memory.share("greedy").hold(500);
    memory.share("greedy").hold(300);
    assertThatThrownBy(() -> memory.share("greedy").hold(1)).isInstanceOf(ApiException.class);
    assertThat(memory.isCrowded()).isFalse();

    RowMemory.Share modest = memory.share("modest");
    modest.hold(150);
    assertThatThrownBy(() -> modest.hold(250)).isInstanceOf(ApiException.class);
    assertThat(memory.isCrowded()).isTrue();
  }
}
