package org.mesohub.storage.placement;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RoomTest {
  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;
  private static final long DISK = 100 * GIB;

  @Test
  void aNodeIsFullBeforeItsCapacityIsReachedAndSaysWhichLimitItMet() {
    Room room = Room.of(GIB);

    assertThat(room.after(970 * MIB, DISK, DISK).full()).isFalse();
    Room full = room.after(974 * MIB, DISK, DISK);
    assertThat(full.full()).isTrue();
    assertThat(full.shortage())
        .hasValueSatisfying(why -> assertThat(why).contains("974 MiB of its capacity of 1024 MiB"));
  }

  @Test
  void theSpareSpaceEndsWhereTheNodeIsFull() {
    Room room = Room.of(100 * MIB);

    assertThat(room.spareBytes(82 * MIB, DISK, DISK)).isEqualTo(2 * MIB);
    assertThat(room.after(84 * MIB, DISK, DISK).full()).isFalse();
    assertThat(room.after(84 * MIB + 1, DISK, DISK).full()).isTrue();
    assertThat(room.spareBytes(90 * MIB, DISK, DISK)).isZero();
    assertThat(room.spareBytes(0, 515 * MIB, DISK)).isEqualTo(3 * MIB);
  }

  @Test
  void aFullNodeHasRoomAgainOnlyAfterSomethingWasFreed() {
    Room full = Room.of(GIB).after(974 * MIB, DISK, DISK);

    Room still = full.after(970 * MIB, DISK, DISK);
    assertThat(still.full()).isTrue();
    Room again = still.after(955 * MIB, DISK, DISK);
    assertThat(again.full()).isFalse();
    assertThat(again.shortage()).isEmpty();
    assertThat(again.after(970 * MIB, DISK, DISK).full()).isFalse();
  }

  @Test
  void aDiskThatIsNearlyFullCountsWhateverTheCapacity() {
    Room room = Room.of(Long.MAX_VALUE);

    assertThat(room.after(GIB, 513 * MIB, DISK).full()).isFalse();
    Room full = room.after(GIB, 511 * MIB, DISK);
    assertThat(full.shortage())
        .hasValueSatisfying(why -> assertThat(why).contains("disk has 511 MiB left"));
    assertThat(full.after(GIB, 600 * MIB, DISK).full()).isTrue();
    assertThat(full.after(GIB, 641 * MIB, DISK).full()).isFalse();
  }

  @Test
  void aSmallDiskIsFullWhileItsStoreCanStillWriteToFreeSpace() {
    Room room = Room.of(Long.MAX_VALUE);

    assertThat(room.after(0, 129 * MIB, GIB).full()).isFalse();
    assertThat(room.after(0, 127 * MIB, GIB).full()).isTrue();
    assertThat(room.lends(0, Room.FREE_BYTES_MIN, GIB)).isTrue();
    assertThat(room.lends(0, Room.FREE_BYTES_MIN - 1, GIB)).isFalse();
  }
}
