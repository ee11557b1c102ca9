package org.mesohub.api.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Caller;

class RelayTurnsTest {
  private static final int PLACES = 8;

  private static int callers;

  /** Somebody who has no place yet asks for one. */
  private static Future<Void> enter(Turns turns) {
    return turns.enter(new Caller("caller" + callers++, Long.MAX_VALUE), () -> true);
  }

  /** Fills the turns of a kind. */
  private static void fill(RelayTurns turns, int clusters) {
    Future<Void> last = enter(turns.of(clusters));
    while (last.succeeded()) {
      last = enter(turns.of(clusters));
    }
  }

  @Test
  void clusters_whose_clients_fill_them_answer_each_other() {
    var here = new RelayTurns(PLACES, "answers are made");
    var there = new RelayTurns(PLACES, "answers are made");
    fill(here, 0);
    fill(there, 0);
    assertThat(enter(here.of(1)).succeeded()).isTrue();
    assertThat(enter(there.of(1)).succeeded()).isTrue();
    // Filled by what others pass on as well, they still answer what came a longer way.
    for (int clusters = 1; clusters <= 4; clusters++) {
      fill(here, clusters);
      assertThat(enter(here.of(clusters + 1)).succeeded()).isTrue();
    }
  }

  @Test
  void all_that_others_ask_takes_little_more_than_what_clients_do() {
    var turns = new RelayTurns(1_000, "answers are made");
    for (int clusters = 1; clusters <= 16; clusters++) {
      fill(turns, clusters);
    }
    assertThat(turns.taken()).isBetween(900, 1_100);
    assertThat(turns.of(17)).isSameAs(turns.of(16));
  }
}
