package org.mesohub.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.storage.placement.Room;
import org.mesohub.storage.store.DatabaseSpace;
import org.mesohub.storage.store.DiskSpace;

class DiskSpaceMonitorTest {
  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;

  @TempDir Path folder;

  @Test
  void whatMayStillBeStoredIsWhatCapacityLeavesAndNothingOnAFullNode() throws Exception {
    Files.write(folder.resolve("data"), new byte[(int) (4 * MIB)]);
    var room = room(64 * MIB, DatabaseSpace.NOTHING_ELSEWHERE);
    assertThat(room.freeBytes()).isEqualTo(64 * MIB - room.usedBytes()).isLessThan(61 * MIB);
    var unlimited = room(Long.MAX_VALUE, DatabaseSpace.NOTHING_ELSEWHERE);
    assertThat(unlimited.freeBytes()).isEqualTo(unlimited.diskFreeBytes()).isGreaterThan(64 * MIB);
    assertThat(room(18 * MIB, DatabaseSpace.NOTHING_ELSEWHERE).freeBytes())
        .as("16 MiB are kept back")
        .isZero();
  }

  @Test
  void aDatabaseElsewhereCountsAndItsDiskMustHaveRoom() {
    var roomy = new DiskSpace(5 * GIB, 10 * GIB);
    DiskSpaceMonitor room = room(GIB, new DatabaseSpace(900 * MIB, roomy));
    assertThat(room.now().full()).isFalse();
    assertThat(room.usedBytes()).isGreaterThanOrEqualTo(900 * MIB);
    assertThat(room(GIB, new DatabaseSpace(GIB, roomy)).now().shortage())
        .hasValueSatisfying(why -> assertThat(why).contains("of its capacity of 1024 MiB"));

    DiskSpaceMonitor tight =
        room(Long.MAX_VALUE, new DatabaseSpace(GIB, new DiskSpace(100 * MIB, 10 * GIB)));
    assertThat(tight.diskFreeBytes()).isEqualTo(100 * MIB);
    assertThat(tight.now().shortage())
        .hasValueSatisfying(why -> assertThat(why).contains("disk has 100 MiB left"));
  }

  @Test
  void aFullNodeStatesWhatEachLimitNeeds() {
    var database = new DatabaseSpace(60 * MIB + MIB / 2, new DiskSpace(150 * MIB, GIB));

    assertThat(room(64 * MIB, database).now().why())
        .endsWith(
            "17 MiB of its capacity and 10 MiB on MongoDB's disk must be freed before puts resume"
                + " ('mesohub delete --purge' frees space; a plain delete does not)");
  }

  @Test
  void theStatedAmountIsTheLeastThatEndsTheShortage() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      long capacity = random.nextLong(64 * MIB, 20 * GIB);
      long used = capacity + random.nextLong(-15 * MIB, GIB);
      long free = random.nextLong(128 * MIB);
      long size = random.nextLong(GIB, 20 * GIB);
      Room full = Room.of(capacity).after(used, free, size);

      DiskSpace none = DatabaseSpace.NOTHING_ELSEWHERE.disk();
      Matcher stated =
          Pattern.compile("(\\d+) MiB of its capacity and (\\d+) MiB on its data disk must")
              .matcher(SpaceDeficit.explain(full, used, new DiskSpace(free, size), none).why());

      assertThat(stated.find()).as("seed %d", seed).isTrue();
      used -= Long.parseLong(stated.group(1)) * MIB;
      free += Long.parseLong(stated.group(2)) * MIB;
      assertThat(full.after(used, free, size).full()).as("seed %d", seed).isFalse();
      assertThat(full.after(used + MIB, free, size).full()).as("seed %d", seed).isTrue();
      assertThat(full.after(used, free - MIB, size).full()).as("seed %d", seed).isTrue();
    }
  }

  private DiskSpaceMonitor room(long capacityBytes, DatabaseSpace elsewhere) {
    return new DiskSpaceMonitor(folder, capacityBytes, () -> Future.succeededFuture(elsewhere));
  }
}
