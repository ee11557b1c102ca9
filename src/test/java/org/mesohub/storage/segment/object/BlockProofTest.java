package org.mesohub.storage.segment.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.CorruptChunkException;

class BlockProofTest {
  private static final int GROUP = BlockProof.GROUP_BLOCKS;

  /** Hashes of blocks of which only the last, one byte long, is really there. */
  private static List<ChunkId> hashes(int blocks) {
    List<ChunkId> hashes = new ArrayList<>();
    for (int i = 0; i < blocks; i++) {
      hashes.add(ChunkId.of(new byte[] {(byte) i, (byte) (i >> 8)}));
    }
    hashes.set(blocks - 1, ChunkId.of(new byte[1]));
    return hashes;
  }

  private static List<ChunkId> groups(List<ChunkId> hashes) {
    List<ChunkId> groups = new ArrayList<>();
    for (int from = 0; from < hashes.size(); from += GROUP) {
      groups.add(BlockProof.join(hashes.subList(from, Math.min(hashes.size(), from + GROUP))));
    }
    return groups;
  }

  /** The tree of groups is the tree of blocks, whatever their number. */
  @Test
  void groups_prove_blocks_of_objects_of_any_size() {
    for (int blocks : new int[] {1, 2, 3, 1023, 1024, 1025, 2048, 2049, 3077, 4096, 7 * 1024 + 5}) {
      List<ChunkId> hashes = hashes(blocks);
      ChunkId whole = BlockProof.join(hashes);
      long size = (blocks - 1L) * TreeHash.BLOCK_BYTES + 1;
      var proof = new BlockProof(size, whole, blocks - 1L);
      int group = (blocks - 1) / GROUP * GROUP;
      assertThatCode(
              () -> {
                proof.groups(BlockProof.packed(groups(hashes)));
                proof.blocks(BlockProof.packed(hashes.subList(group, blocks)));
                proof.block(new byte[1]);
              })
          .as("%d blocks", blocks)
          .doesNotThrowAnyException();
      assertThat(proof.next()).isEqualTo(blocks);
    }
  }

  @Test
  void whatever_is_changed_is_found() {
    List<ChunkId> hashes = hashes(2049);
    ChunkId whole = BlockProof.join(hashes);
    byte[] groups = BlockProof.packed(groups(hashes));
    byte[] last = BlockProof.packed(hashes.subList(2048, 2049));
    for (long seed = 0; seed < 50; seed++) {
      var random = new Random(seed);
      byte[][] parts = {groups.clone(), last.clone(), new byte[1]};
      byte[] changed = parts[random.nextInt(parts.length)];
      changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(8));
      var proof = new BlockProof(2048L * TreeHash.BLOCK_BYTES + 1, whole, 2048);
      assertThatThrownBy(
              () -> {
                proof.groups(parts[0]);
                proof.blocks(parts[1]);
                proof.block(parts[2]);
              })
          .as("seed %d", seed)
          .isInstanceOf(CorruptChunkException.class);
    }
  }

  @Test
  void nothing_is_taken_without_the_hashes_before_it() {
    ChunkId hash = ChunkId.of(new byte[1]);
    var proof = new BlockProof(1, hash, 0);
    assertThatThrownBy(() -> proof.block(new byte[1])).isInstanceOf(CorruptChunkException.class);
    assertThatThrownBy(() -> proof.blocks(hash.hash())).isInstanceOf(CorruptChunkException.class);
    proof.groups(hash.hash());
    assertThatThrownBy(() -> proof.block(new byte[1])).isInstanceOf(CorruptChunkException.class);
    assertThatThrownBy(() -> proof.blocks(new byte[0])).isInstanceOf(CorruptChunkException.class);
    proof.blocks(hash.hash());
    assertThatThrownBy(() -> proof.block(new byte[2])).isInstanceOf(CorruptChunkException.class);
    proof.block(new byte[1]);
    assertThatThrownBy(() -> proof.block(new byte[0])).isInstanceOf(CorruptChunkException.class);
  }
}
