package org.mesohub.storage.segment.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.segment.ChunkId;

class ObjectPagesTest {
  private static final long MIB = 1 << 20;

  private final Map<ChunkId, byte[]> stored = new HashMap<>();

  private static ChunkId id(int number) {
    return ChunkId.ofHash(ByteBuffer.allocate(ChunkId.BYTES).putInt(number).array());
  }

  private ObjectPages pages() {
    return new ObjectPages(this::store);
  }

  private void store(byte[] page) {
    stored.put(ChunkId.of(page), page);
  }

  private void check(ObjectContent content, int blocks) {
    List<ChunkId> visited = new ArrayList<>();
    Set<ChunkId> named = new HashSet<>();
    long[] bytes = new long[1];
    ObjectBlocks.visit(
        content,
        stored::get,
        named::add,
        (id, size) -> {
          visited.add(id);
          bytes[0] += size;
        });
    assertThat(visited).hasSize(blocks);
    for (int i = 0; i < blocks; i++) {
      assertThat(visited.get(i)).isEqualTo(id(i));
    }
    assertThat(bytes[0]).isEqualTo(content.size());
    assertThat(stored.keySet()).containsAll(named);
    for (int at = 0; at < blocks; ) {
      List<ChunkId> some = ObjectBlocks.from(content, at, stored::get);
      assertThat(some.get(0)).as("block %d of %d", at, blocks).isEqualTo(id(at));
      at += some.size();
    }
  }

  @Test
  void every_block_is_found_in_order_and_an_upload_that_goes_on_makes_the_same_pages() {
    var random = new Random(5);
    for (int blocks : new int[] {1, 2, 1_023, 1_024, 1_025, 2_048, 2_049, 5_000}) {
      ObjectPages pages = pages();
      ObjectPages other = pages();
      for (int i = 0; i < blocks; i++) {
        if (i > 0 && random.nextInt(blocks) < 10) {
          other = ObjectPages.after(other.content(i * MIB), stored::get, this::store);
        }
        pages.add(id(i));
        other.add(id(i));
      }
      long size = blocks * MIB - 17;
      ObjectContent content = pages.content(size);
      assertThat(other.content(size)).isEqualTo(content);
      assertThat(content.blocks()).isEqualTo(blocks);
      check(content, blocks);
    }
  }

  @Test
  void more_than_a_tebibyte_takes_three_levels() {
    int blocks = (1 << 20) + 1_500;
    ObjectPages pages = pages();
    for (int i = 0; i < blocks; i++) {
      pages.add(id(i));
    }
    ObjectContent content = pages.content(blocks * MIB);
    assertThat(content.height()).isEqualTo(3);
    for (int at : new int[] {0, 1_023, 1_024, 777_777, (1 << 20) - 1, 1 << 20, blocks - 1}) {
      assertThat(ObjectBlocks.from(content, at, stored::get).get(0)).isEqualTo(id(at));
    }
    ObjectPages more = ObjectPages.after(content, stored::get, this::store);
    pages.add(id(blocks));
    more.add(id(blocks));
    assertThat(more.content(blocks * MIB + 1)).isEqualTo(pages.content(blocks * MIB + 1));
  }

  /** As Amazon describes it: level by level, one that is left over goes up as it is. */
  private static ChunkId levelByLevel(List<ChunkId> blocks) {
    List<ChunkId> level = blocks;
    while (level.size() > 1) {
      List<ChunkId> above = new ArrayList<>();
      for (int i = 0; i < level.size(); i += 2) {
        above.add(
            i + 1 == level.size()
                ? level.get(i)
                : ChunkId.of(
                    ByteBuffer.allocate(2 * ChunkId.BYTES)
                        .put(level.get(i).hash())
                        .put(level.get(i + 1).hash())
                        .array()));
      }
      level = above;
    }
    return level.get(0);
  }

  @Test
  void the_tree_hash_is_that_of_joining_pairs_level_by_level() {
    var hash = new TreeHash();
    assertThat(hash.hash()).isEqualTo(ChunkId.of(new byte[0]));
    List<ChunkId> blocks = new ArrayList<>();
    for (int i = 0; i < 130; i++) {
      blocks.add(id(i));
      hash.add(id(i));
      assertThat(hash.hash()).as("%d blocks", i + 1).isEqualTo(levelByLevel(blocks));
    }
  }
}
