package org.mesohub.cluster.raft.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.mesohub.cluster.raft.folder.LogSegmentScanner.Tail;

class LogSegmentScannerTest {
  private static final int SEEDS = 3_000;
  private static final int SECTOR = 512;

  @Test
  void whatAPowerCutLeavesOfTheLastWriteIsToldFromWhatWasSynced() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      int entries = random.nextInt(4);
      byte[] synced = file(random, entries);
      byte[] written = entry(random);
      int size = synced.length + written.length + random.nextInt(3 * SECTOR);
      byte[] before = Arrays.copyOf(synced, size);
      byte[] after = before.clone();
      System.arraycopy(written, 0, after, synced.length, written.length);

      byte[] left = before.clone();
      for (int from = 0; from < size; from += SECTOR) {
        if (random.nextInt(4) > 0) {
          System.arraycopy(after, from, left, from, Math.min(SECTOR, size - from));
        }
      }
      if (random.nextInt(4) == 0) { // nor was the new length of the file synced
        left = Arrays.copyOf(left, synced.length + random.nextInt(size - synced.length + 1));
      }

      LogSegmentScanner segment = LogSegmentScanner.of(left);
      if (Arrays.equals(Arrays.copyOf(left, size), after)) {
        assertThat(segment.entries()).as("seed %d", seed).isEqualTo(entries + 1);
      } else {
        assertThat(segment.tail()).as("seed %d", seed).isNotEqualTo(Tail.DAMAGED);
        assertThat(segment.entries()).as("seed %d", seed).isEqualTo(entries);
        assertThat(segment.end()).as("seed %d", seed).isEqualTo(synced.length);
      }
    }
  }

  @Test
  void aFlippedBitIsNoPowerCut() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      int entries = 1 + random.nextInt(3);
      byte[] file = file(random, entries);
      file[random.nextInt(file.length)] ^= (byte) (1 << random.nextInt(8));
      byte[] padded = Arrays.copyOf(file, file.length + random.nextInt(2 * SECTOR));
      LogSegmentScanner segment = LogSegmentScanner.of(padded);
      assertThat(segment.tail()).as("seed %d", seed).isEqualTo(Tail.DAMAGED);
      assertThat(segment.entries()).as("seed %d", seed).isLessThan(entries);
    }
  }

  @Test
  void aFileWithoutEntriesIsFine() {
    assertThat(LogSegmentScanner.of(new byte[0]))
        .isEqualTo(new LogSegmentScanner(0, 0, Tail.NOTHING));
    assertThat(LogSegmentScanner.of(new byte[100]))
        .isEqualTo(new LogSegmentScanner(0, 0, Tail.NOTHING));
    byte[] header = Arrays.copyOf(file(new Random(0), 0), 4_096);
    assertThat(LogSegmentScanner.of(header)).isEqualTo(new LogSegmentScanner(0, 8, Tail.NOTHING));
  }

  @Test
  void intactEntriesAreFoundAroundDamage() throws Exception {
    byte[] one = LogEntryProto.newBuilder().setTerm(7).setIndex(1).build().toByteArray();
    byte[] two = LogEntryProto.newBuilder().setTerm(1L << 40).setIndex(2).build().toByteArray();
    var file = new ByteArrayOutputStream();
    file.writeBytes(file(new Random(0), 0));
    assertThat(LogSegmentScanner.intactEntries(file.toByteArray())).isEmpty();
    file.writeBytes(framed(one));
    file.writeBytes(framed(two));
    byte[] whole = file.toByteArray();
    assertThat(LogSegmentScanner.intactEntries(Arrays.copyOf(whole, 4_096)))
        .extracting(LogEntryProto::getTerm)
        .containsExactly(7L, 1L << 40);
    assertThat(LogSegmentScanner.intactEntries(Arrays.copyOf(whole, whole.length - 1)))
        .extracting(LogEntryProto::getTerm)
        .containsExactly(7L);
    whole[10] ^= 1;
    assertThat(LogSegmentScanner.intactEntries(whole))
        .as("behind a damaged entry")
        .extracting(LogEntryProto::getTerm)
        .containsExactly(1L << 40);
  }

  private static byte[] file(Random random, int entries) {
    var file = new ByteArrayOutputStream();
    file.writeBytes("RaftLog1".getBytes(StandardCharsets.UTF_8));
    for (int i = 0; i < entries; i++) {
      file.writeBytes(entry(random));
    }
    return file.toByteArray();
  }

  private static byte[] entry(Random random) {
    byte[] data = new byte[1 + random.nextInt(random.nextBoolean() ? 200 : 5_000)];
    random.nextBytes(data);
    return framed(data);
  }

  private static byte[] framed(byte[] data) {
    var entry = new ByteArrayOutputStream();
    for (int length = data.length; length > 0; length >>>= 7) {
      entry.write(length > 0x7F ? length & 0x7F | 0x80 : length);
    }
    entry.writeBytes(data);
    var crc = new CRC32C();
    crc.update(entry.toByteArray());
    entry.writeBytes(ByteBuffer.allocate(4).putInt((int) crc.getValue()).array());
    return entry.toByteArray();
  }
}
