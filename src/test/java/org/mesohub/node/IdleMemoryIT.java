package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.ChildJvm;

/** A process of its own, whose heap is far greater than what lives in it. */
@Tag("long")
class IdleMemoryIT {
  private static final int HEAP_MIB = 256;

  @ParameterizedTest
  @ValueSource(strings = {"-Xmx256m", "-Xmx512m"})
  void anIdleProcessGivesItsHeapBack(String heapMax) throws Exception {
    assertThat(heapMibAfter(60, heapMax)).isLessThan(HEAP_MIB / 4);
  }

  @Test
  void whatTheCommandLineSetsStays() throws Exception {
    assertThat(heapMibAfter(6, "-XX:MaxHeapFreeRatio=71")).isEqualTo(HEAP_MIB);
  }

  /** Or as soon as it has shrunk. */
  private static int heapMibAfter(int seconds, String option) throws Exception {
    Process idle =
        ChildJvm.withClassPath(
                "-XX:+UseG1GC",
                "-XX:InitialHeapSize=" + HEAP_MIB + "m",
                "-XX:MinHeapSize=8m",
                "-Xmx" + HEAP_MIB + "m",
                option,
                IdleHeap.class.getName(),
                String.valueOf(seconds),
                String.valueOf(HEAP_MIB))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader output = idle.inputReader(StandardCharsets.UTF_8)) {
      return Integer.parseInt(output.readLine());
    } finally {
      idle.destroyForcibly().waitFor();
    }
  }
}
