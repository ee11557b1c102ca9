package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class NotedDaysTest {
  private static SortedMap<Integer, SortedSet<String>> days(Random random, int pairs, int span) {
    var days = new TreeMap<Integer, SortedSet<String>>();
    for (int i = 0; i < pairs; i++) {
      days.computeIfAbsent(17_000 + random.nextInt(span), day -> new TreeSet<>())
          .add("n" + random.nextInt(9));
    }
    return days;
  }

  @Test
  void what_is_noted_is_read_again_and_never_less() {
    int exact = 0;
    for (long seed = 0; seed < 300; seed++) {
      var random = new Random(seed);
      var noted = NotedDays.NONE;
      var all = new TreeMap<Integer, SortedSet<String>>();
      for (int put = random.nextInt(6); put >= 0; put--) {
        SortedMap<Integer, SortedSet<String>> more = days(random, random.nextInt(60), 200);
        more.forEach(
            (day, networks) -> all.computeIfAbsent(day, d -> new TreeSet<>()).addAll(networks));
        noted = NotedDays.read(noted.with(more).toBytes());
        assertThat(noted.with(more)).as("seed %d", seed).isSameAs(noted);
      }
      exact += noted.days().equals(all) ? 1 : 0;
      for (int day = 16_999; day < 17_201; day++) {
        for (String network : all.getOrDefault(day, new TreeSet<>())) {
          assertThat(noted.has(day, network)).as("seed %d, %s on %d", seed, network, day).isTrue();
        }
      }
      // Joined parts name more days, and none beyond the first and the last.
      if (!all.isEmpty()) {
        assertThat(noted.days().firstKey()).isEqualTo(all.firstKey());
        assertThat(noted.days().lastKey()).isEqualTo(all.lastKey());
      }
    }
    assertThat(exact).isBetween(50, 299);
  }

  @Test
  void years_of_many_networks_take_few_bytes() {
    var days = new TreeMap<Integer, SortedSet<String>>();
    var random = new Random(1);
    for (int day = 0; day < 3_650; day++) {
      for (int network = 0; network < 150; network++) {
        if (random.nextInt(10) > 0) {
          days.computeIfAbsent(day, d -> new TreeSet<>()).add("network" + network);
        }
      }
    }
    assertThat(new NotedDays(days).toBytes()).hasSizeLessThan(8_000);
  }

  @Test
  void a_query_concerns_what_it_asks_for_and_a_digest_leaves_what_it_may_hold() {
    for (long seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      var noted = new NotedDays(days(random, 40, 30));
      SortedMap<Integer, SortedSet<String>> held = days(random, 40, 30);
      var keeper = new FilterKeeper(1);
      held.forEach(keeper::set);
      SortedSet<String> networks =
          random.nextBoolean() ? null : new TreeSet<>(List.of("n1", "n2", "n3"));
      int first = 17_000 + random.nextInt(30);
      var wanted = new Wanted(Scope.AUTO, first, first + random.nextInt(9), networks);
      NotedDays asked = noted.within(wanted);
      NotedDays left = noted.within(keeper.digest("c", 1, 0));
      for (int day = 17_000; day < 17_030; day++) {
        for (int n = 0; n < 9; n++) {
          String network = "n" + n;
          boolean isAsked =
              day >= wanted.firstDay()
                  && day <= wanted.lastDay()
                  && (networks == null || networks.contains(network));
          boolean isNoted = noted.has(day, network);
          assertThat(asked.has(day, network)).isEqualTo(isNoted && isAsked);
          if (held.getOrDefault(day, new TreeSet<>()).contains(network)) {
            assertThat(left.has(day, network)).isEqualTo(isNoted);
          }
        }
      }
    }
    NotedDays nothingThere =
        new NotedDays(days(new Random(1), 5, 5)).within(new FilterKeeper(1).digest("empty", 1, 0));
    assertThat(nothingThere.isEmpty()).isTrue();
  }
}
