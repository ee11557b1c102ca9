package org.mesohub.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CompactDecimalsTest {
  private static final int VERSION_AT = 4;

  private static byte[] encode(List<VersionRows.Row> rows, DecimalCoding coding) {
    var chunks = new ArrayList<EncodedChunk>();
    var encoder = new ChunkEncoder(chunks::add, 0, coding);
    encoder.add(VersionRows.batch(rows));
    encoder.finish();
    assertThat(chunks).hasSize(1);
    return chunks.getFirst().bytes();
  }

  @Test
  void everyNumberKeepsItsWrittenDigits() {
    int compact = 0;
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      var rows =
          VersionRows.hourly(random, 1 + random.nextInt(seed % 50 == 0 ? 9_000 : 200), seed % 5);
      byte[] bytes = encode(rows, DecimalCoding.COMPACT);
      byte[] earlier = encode(rows, DecimalCoding.AS_WRITTEN);

      assertThat(VersionRows.of(Chunk.open(bytes))).as("seed %d", seed).isEqualTo(rows);
      assertThat(VersionRows.of(Chunk.open(earlier))).as("seed %d", seed).isEqualTo(rows);
      assertThat(earlier[VERSION_AT]).isEqualTo((byte) 3);
      compact += bytes[VERSION_AT] == 5 ? 1 : 0;
    }
    assertThat(compact).isGreaterThan(150);
  }

  @Test
  void trimmedSamplesAndTheirExtremesTakeFarLessSpace() {
    var rows = VersionRows.hourly(new Random(1), 9_000, 0);

    assertThat(encode(rows, DecimalCoding.COMPACT).length)
        .isLessThan(encode(rows, DecimalCoding.AS_WRITTEN).length * 6 / 10);
  }
}
