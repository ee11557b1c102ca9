package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.mesohub.api.routing.PassCursor.ChoiceId;

/**
 * Rows passed on by the cursor, while those who pass them on die, lose answers, note late, and
 * others take their place with what was noted last.
 */
class PassCursorTest {
  private static final ChoiceId CHOICE = new ChoiceId(1, 2);
  private static final int DAYS = 5;

  /** A row: which day, by which commit. */
  private record Row(int day, long commit, int number) {}

  /** The sender's catalogue and the note that its members agree on; the taker's rows. */
  private static final class World {
    final Random random;
    final List<Row> committed = new ArrayList<>();
    final Map<Integer, Long> dayVersions = new HashMap<>();
    final Set<Row> taken = new HashSet<>();
    long commit;
    long takerCommit;
    byte[] noted;
    long version;

    World(Random random) {
      this.random = random;
    }

    void put() {
      commit++;
      for (int i = random.nextInt(3); i >= 0; i--) {
        int day = random.nextInt(DAYS);
        committed.add(new Row(day, commit, committed.size()));
        dayVersions.put(day, commit);
      }
    }

    /** The taker has lost what it took last, and begins with other commits. */
    void loseRows() {
      taken.clear();
      takerCommit = 0;
    }
  }

  /** A node that passes on; what it knows is gone when it dies. */
  private static final class Sender {
    final World world;
    PassCursor at;
    long version;

    Sender(World world) {
      this.world = world;
      this.version = world.version;
      this.at = PassCursor.read(world.noted, CHOICE, world.commit);
    }

    /** A step; false when it found out that another one passes on, or that it must begin anew. */
    boolean step() {
      if (at.isBetweenRounds()) {
        at = at.begin(world.commit);
        return true;
      }
      int next = DAYS;
      for (int day = 0; day < DAYS; day++) {
        if (day >= at.nextDay() && world.dayVersions.getOrDefault(day, 0L) > at.commit()) {
          next = day;
          break;
        }
      }
      if (next == DAYS) {
        at = at.ended();
        return world.random.nextInt(3) == 0 || note();
      }
      Set<Row> rows = new TreeSet<>(java.util.Comparator.comparingInt(Row::number));
      for (Row row : world.committed) {
        if (row.day == next && row.commit > at.commit() && row.commit <= at.round()) {
          rows.add(row);
        }
      }
      for (Row row : rows) {
        if (world.random.nextInt(12) == 0) {
          return false; // died in the middle of the day
        }
        world.takerCommit += world.taken.add(row) ? 1 : 0;
        if (world.random.nextInt(12) == 0) {
          return false; // the answer was lost
        }
      }
      if (world.takerCommit < at.takerCommit()) {
        at = PassCursor.start(CHOICE);
        return note();
      }
      at = at.passed(next, world.takerCommit);
      return world.random.nextBoolean() || note();
    }

    private boolean note() {
      if (version != world.version) {
        return false;
      }
      world.noted = at.toBytes();
      version = ++world.version;
      return true;
    }
  }

  @Test
  void everything_arrives_whoever_dies_and_whatever_is_lost() {
    for (int seed = 0; seed < 5_000; seed++) {
      var random = new Random(seed);
      var world = new World(random);
      List<Sender> senders = new ArrayList<>(List.of(new Sender(world)));
      for (int step = 0; step < 60; step++) {
        if (random.nextInt(3) == 0) {
          world.put();
        }
        if (random.nextInt(20) == 0) {
          senders.add(new Sender(world)); // a new leader, while the old one does not know
        }
        int which = random.nextInt(senders.size());
        if (!senders.get(which).step()) {
          senders.set(which, new Sender(world));
        }
      }
      var last = new Sender(world);
      for (int left = 1_000; last.at.commit() < world.commit; left--) {
        assertThat(left).as("steps of seed " + seed).isPositive();
        if (!last.step()) {
          last = new Sender(world);
        }
      }
      assertThat(world.taken)
          .as("seed " + seed)
          .containsExactlyInAnyOrderElementsOf(world.committed);
    }
  }

  @Test
  void a_taker_that_lost_its_rows_gets_them_again() {
    var world = new World(new Random(3));
    for (int i = 0; i < 20; i++) {
      world.put();
    }
    var sender = new Sender(world);
    while (sender.at.commit() < world.commit) {
      sender = sender.step() ? sender : new Sender(world);
    }
    world.loseRows();
    world.put();
    for (int step = 0; step < 200; step++) {
      sender = sender.step() ? sender : new Sender(world);
    }
    assertThat(world.taken).containsExactlyInAnyOrderElementsOf(world.committed);
  }

  @Test
  void another_choice_or_another_catalogue_begins_anew() {
    PassCursor there = PassCursor.start(CHOICE).begin(7).passed(3, 9);
    assertThat(PassCursor.read(there.toBytes(), CHOICE, 7)).isEqualTo(there);
    assertThat(PassCursor.read(there.toBytes(), CHOICE, 6)).isEqualTo(PassCursor.start(CHOICE));
    var other = new ChoiceId(1, 3);
    assertThat(PassCursor.read(there.toBytes(), other, 7)).isEqualTo(PassCursor.start(other));
    byte[] later = there.toBytes();
    later[0] = 2;
    assertThatThrownBy(() -> PassCursor.read(later, CHOICE, 7))
        .hasMessageContaining("newer release");
  }
}
