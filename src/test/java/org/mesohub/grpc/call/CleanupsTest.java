package org.mesohub.grpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CleanupsTest {
  private final Cleanups cleanups = new Cleanups();
  private final List<String> released = new ArrayList<>();

  @Test
  void everyActionRunsOnceInReverseOrder() {
    cleanups.add(() -> released.add("slot"));
    cleanups.add(cleanups::run);
    cleanups.add(() -> released.add("snapshot"));
    assertThat(released).isEmpty();

    cleanups.run();
    cleanups.run();

    assertThat(released).containsExactly("snapshot", "slot");
  }

  @Test
  void aLateActionRunsAtOnce() {
    cleanups.run();

    cleanups.add(() -> released.add("slot"));

    assertThat(released).containsExactly("slot");
  }

  @Test
  void aFailingActionDoesNotStopTheOthers() {
    cleanups.add(() -> released.add("slot"));
    cleanups.add(() -> {
      throw new IllegalStateException("expected by the test");
    });

    cleanups.run();

    assertThat(released).containsExactly("slot");
  }
}
