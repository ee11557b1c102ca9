package org.mesohub.query.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.catalog.Catalogue;
import org.mesohub.storage.catalog.CatalogueState;

class LedgerStoreTest {
  private CatalogueState state = CatalogueState.empty("c");
  private int writesLeft = Integer.MAX_VALUE;

  private LedgerStore store() {
    return new LedgerStore(
        () -> state.registers(),
        entry -> {
          if (writesLeft-- <= 0) {
            throw new IllegalStateException("no leader");
          }
          var transition = Catalogue.apply(state, 1, entry.setFormat(Catalogue.FORMAT).build());
          state = transition.state();
          return transition.answer();
        });
  }

  /** Ids and times that compress no better than real ones. */
  private static AlertLedger firing(int stations, int seed) {
    var random = new Random(seed);
    var firing = new TreeMap<StationKey, Long>();
    while (firing.size() < stations) {
      firing.put(
          new StationKey("net" + random.nextInt(50), Integer.toString(random.nextInt(1 << 25), 36)),
          (1_700_000_000L + random.nextInt(3_600)) * 1_000_000);
    }
    return new AlertLedger("silent", 1, firing, List.of(), AlertLedger.EMPTY.progress());
  }

  @Test
  void five_rules_of_twenty_thousand_stations_fit_and_more_degrade_visibly() {
    LedgerStore store = store();
    AlertLedger large = firing(20_000, 0);
    var unstored = new ArrayList<Boolean>();
    for (int rule = 0; !unstored.contains(true); rule++) {
      store.save(
          "r" + rule, new AlertLedger("silent", rule, large.firing(), List.of(), large.progress()));
      unstored.add(store.isUnstored("r" + rule));
    }
    String last = "r" + (unstored.size() - 1);

    assertThat(unstored).hasSizeBetween(6, 15);
    assertThat(store().load("r4").firing().equals(large.firing())).isTrue();
    assertThat(store.load(last).firing().equals(large.firing())).isTrue();
    assertThat(store().load(last)).isEqualTo(AlertLedger.EMPTY);

    store.save(last, firing(3, 0));
    assertThat(store.isUnstored(last)).isFalse();
    store.names().forEach(store::delete);
    assertThat(state.registers().byName()).isEmpty();
  }

  @Test
  void an_interrupted_write_leaves_the_old_ledger_or_the_new_one() {
    AlertLedger before = firing(9_000, 1);
    AlertLedger after = firing(9_000, 2);
    var outcomes = new ArrayList<Boolean>();
    for (int writes = 0; writes < 3; writes++) {
      writesLeft = Integer.MAX_VALUE;
      LedgerStore store = store();
      store.load("r");
      store.save("r", before);
      assertThat(state.registers().byName()).hasSize(2);
      writesLeft = writes;
      assertThatThrownBy(() -> store.save("r", after)).hasMessage("no leader");
      AlertLedger read = store().load("r");
      assertThat(read.equals(before) || read.equals(after)).isTrue();
      outcomes.add(read.equals(after));
    }
    assertThat(outcomes).containsExactly(false, false, true);
  }

  @Test
  void a_former_leader_cannot_overwrite_a_newer_ledger() {
    LedgerStore former = store();
    former.load("r");
    store().save("r", firing(1, 1));

    assertThatThrownBy(() -> former.save("r", firing(2, 2))).hasMessageContaining("concurrently");
    assertThat(former.load("r")).isEqualTo(firing(1, 1));
  }
}
