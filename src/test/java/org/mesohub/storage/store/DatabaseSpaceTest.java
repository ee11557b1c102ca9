package org.mesohub.storage.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class DatabaseSpaceTest {
  @Test
  void roomWithinTheFilesOfAServerIsFree() {
    JsonObject stats =
        new JsonObject()
            .put("dataSize", 600.0)
            .put("storageSize", 1_000.0)
            .put("indexSize", 50.0)
            .put("fsUsedSize", 9_000.0)
            .put("fsTotalSize", 10_000.0);

    assertThat(DatabaseSpace.of(stats))
        .isEqualTo(new DatabaseSpace(650, new DiskSpace(1_400, 10_000)));
  }

  @Test
  void aShardedClusterIsFullWhenOneShardIs() {
    var stats =
        new JsonObject(
            """
            {"dataSize": 900, "fsUsedSize": 10900, "fsTotalSize": 60000, "raw": {
              "a/h:1": {"dataSize": 400, "fsUsedSize": 1000, "fsTotalSize": 50000},
              "b/h:2": {"dataSize": 500, "fsUsedSize": 9900, "fsTotalSize": 10000},
              "unused/h:3": {"dataSize": 0, "fsUsedSize": 0, "fsTotalSize": 0}}}\
            """);

    assertThat(DatabaseSpace.of(stats))
        .isEqualTo(new DatabaseSpace(900, new DiskSpace(100, 10_000)));
  }

  @Test
  void aDiskThatTheServerDoesNotTellIsUnknown() {
    JsonObject stats = new JsonObject().put("dataSize", 600).put("storageSize", 100);

    assertThat(DatabaseSpace.of(stats)).isEqualTo(new DatabaseSpace(600, DiskSpace.UNKNOWN));
  }
}
