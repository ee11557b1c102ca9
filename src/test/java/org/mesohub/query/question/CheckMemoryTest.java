package org.mesohub.query.question;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.support.heap.HeapPool;

class CheckMemoryTest {
  private final CheckMemory memory = new CheckMemory();

  @AfterEach
  void release() {
    memory.endWork();
    memory.close();
  }

  @Test
  void tooManyStationsAreRefusedBeforeAnyIsChecked() {
    assertTooLarge(() -> memory.holdStations(Integer.MAX_VALUE, 1));
  }

  @Test
  void partsThatFitOnlySinglyAreTooLarge() {
    long part = HeapPool.PROCESS.requestBytesMax() * 6 / 10;
    memory.holdSeries(part);

    assertTooLarge(() -> memory.holdOutcomes(part));
  }

  @Test
  void groupsShrinkToTheRoomThatIsLeft() {
    long alone = memory.groupBytes();

    memory.holdOutcomes(HeapPool.PROCESS.requestBytesMax() - 2 * alone);

    assertThat(memory.groupBytes()).isLessThan(alone);
    memory.holdSeries(memory.groupBytes());
  }

  private static void assertTooLarge(Runnable action) {
    assertThatThrownBy(action::run)
        .isInstanceOfSatisfying(
            InvalidQueryException.class, e -> assertThat(e.isTooLarge()).isTrue())
        .hasMessageContainingAll("select fewer days or stations", "raise -Xmx");
  }
}
