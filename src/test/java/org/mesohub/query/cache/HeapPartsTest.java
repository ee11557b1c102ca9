package org.mesohub.query.cache;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapPartsTest extends PartStoreContract {
  @Override
  PartStore store() {
    return new HeapParts(20 << 20);
  }

  /** What the far store has comes near when it is used. */
  @Test
  void aLayerInFrontHasWhatWasUsed() throws Exception {
    var far = new HeapParts(20 << 20);
    await(far.put("a", new byte[] {1}));
    var near = new HeapParts(1 << 20);
    var both = new LayeredParts(near, far);
    assertThat(await(both.get("a"))).containsExactly(1);
    assertThat(await(near.get("a"))).containsExactly(1);
    await(both.put("b", new byte[] {2}));
    assertThat(await(far.get("b"))).containsExactly(2);
    assertThat(await(both.get("c"))).isNull();
  }

  @Test
  void staysWithinItsRoomAndKeepsWhatIsAskedForOften() throws Exception {
    var store = new HeapParts(1 << 20);
    await(store.put("hot", new byte[10_000]));
    for (int i = 0; i < 1_000; i++) {
      assertThat(await(store.get("hot"))).as("after %d others", i).isNotNull();
      await(store.put("once." + i, new byte[10_000]));
    }
    assertThat(store.held().bytes()).isLessThanOrEqualTo(1 << 20);
    assertThat(store.held().evictions()).isPositive();
  }
}
