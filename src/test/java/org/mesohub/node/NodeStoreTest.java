package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import org.junit.jupiter.api.Test;
import org.mesohub.cluster.raft.LogStop.Kind;

class NodeStoreTest {
  private static Kind after(Throwable cause) {
    return NodeStore.stopped(new IllegalStateException("Could not write to file", cause)).kind();
  }

  @Test
  void aStoreWhoseDiskHasFailedStaysClosedUntilSomebodyHasLooked() {
    assertThat(after(new IOException("Input/output error"))).isEqualTo(Kind.DISK_FAILED);
  }

  @Test
  void oneThatLeftNothingUnwrittenBehindIsOpenedAnew() {
    assertThat(after(new OutOfMemoryError())).isEqualTo(Kind.SHUT_DOWN);
    assertThat(after(new ClosedByInterruptException())).isEqualTo(Kind.SHUT_DOWN);
    assertThat(after(new IOException("No space left on device"))).isEqualTo(Kind.NO_ROOM);
    assertThat(after(new IOException("File too large"))).isEqualTo(Kind.NO_ROOM);
  }
}
