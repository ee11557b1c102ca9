package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CopiesTest {
  private static SortedMap<Integer, SortedSet<String>> pairs(Random random) {
    var pairs = new TreeMap<Integer, SortedSet<String>>();
    for (int i = random.nextInt(6); i > 0; i--) {
      pairs.computeIfAbsent(random.nextInt(4), day -> new TreeSet<>()).add("n" + random.nextInt(3));
    }
    return pairs;
  }

  private static boolean has(SortedMap<Integer, SortedSet<String>> pairs, int day, String network) {
    return pairs.getOrDefault(day, new TreeSet<>()).contains(network);
  }

  @Test
  void those_pairs_are_found_that_more_than_one_cluster_may_have() {
    for (long seed = 0; seed < 2_000; seed++) {
      var random = new Random(seed);
      List<SortedMap<Integer, SortedSet<String>>> all = new ArrayList<>();
      for (int i = 0; i < 1 + random.nextInt(4); i++) {
        all.add(pairs(random));
      }
      List<Share> shares = new ArrayList<>();
      for (int i = 1; i < all.size(); i++) {
        if (!all.get(i).isEmpty()) {
          shares.add(new Share("c" + i, all.get(i), new TreeMap<>()));
        }
      }
      Copies copies = Copies.of(shares, all.get(0));
      for (int day = 0; day < 4; day++) {
        for (String network : List.of("n0", "n1", "n2")) {
          int at = day;
          boolean several = all.stream().filter(pairs -> has(pairs, at, network)).count() > 1;
          for (Share share : shares) {
            boolean told =
                copies.shares().stream()
                    .anyMatch(s -> s.peer().equals(share.peer()) && s.has(at, network));
            assertThat(told)
                .as("seed %d, %s, day %d, %s", seed, share.peer(), day, network)
                .isEqualTo(several && share.has(day, network));
          }
          boolean here =
              copies.own() != null
                  && copies.own().stream()
                      .anyMatch(part ->
                          part.firstDay() <= at
                              && at <= part.lastDay()
                              && part.networks().contains(network));
          assertThat(here)
              .as("seed %d, here", seed)
              .isEqualTo(several && has(all.get(0), day, network));
        }
      }
    }
  }

  @Test
  void a_peer_of_which_nothing_is_known_may_have_everything() {
    var one = new TreeMap<Integer, SortedSet<String>>();
    one.put(1, new TreeSet<>(List.of("n")));
    var known = new Share("a", one, new TreeMap<>());
    var unknown = new Share("b", null, new TreeMap<>());
    assertThat(Copies.of(List.of(unknown), new TreeMap<>()).isEmpty()).isTrue();
    assertThat(Copies.of(List.of(known, unknown), new TreeMap<>()).shares())
        .containsExactly(known, unknown);
    assertThat(Copies.of(List.of(unknown), one).own()).isEmpty();
  }
}
