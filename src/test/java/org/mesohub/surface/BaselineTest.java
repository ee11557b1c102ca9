package org.mesohub.surface;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The comparison of a {@link Surface} with its baseline. */
class BaselineTest {
  private static final String RELEASED = "get\n  --limit\n  --where\nput\n";

  private final Surface surface = new Surface();
  private Path baseline;

  @BeforeEach
  void release(@TempDir Path folder) throws IOException {
    baseline = Files.writeString(folder.resolve("commands.txt"), RELEASED);
    surface.add("get", "--where");
  }

  private void keepEverything() {
    surface.satisfy("get", "--limit");
    surface.add("put");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRemovalFailsEvenWhenAdding(boolean add) {
    assertThatThrownBy(() -> surface.check(baseline, add))
        .hasMessageContainingAll("Released, but missing", "  get: --limit\n  put\n");
    assertThat(baseline).hasContent(RELEASED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewObligationFailsEvenWhenAdding(boolean add) {
    keepEverything();
    surface.require("put", "--source");

    assertThatThrownBy(() -> surface.check(baseline, add))
        .hasMessageContainingAll("New and mandatory", "put: --source");
    assertThat(baseline).hasContent(RELEASED);
  }

  @Test
  void anAdditionFailsUntilItIsAddedOnPurpose() throws IOException {
    keepEverything();
    surface.add("get", "--bbox");
    surface.require("delete", "--from");

    assertThatThrownBy(() -> surface.check(baseline, false))
        .hasMessageContainingAll("-Dsurface.add=true", "  delete\n  get: --bbox\n");
    assertThat(baseline).hasContent(RELEASED);

    surface.check(baseline, true);

    assertThat(baseline).hasContent("delete\n  --from\nget\n  --bbox\n  --limit\n  --where\nput\n");
    surface.check(baseline, false);
  }
}
