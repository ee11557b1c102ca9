package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShareTest {
  private static final int DAYS = 3_650;

  /** Ten years of a hundred networks. */
  private static TreeMap<Integer, SortedSet<String>> years() {
    var days = new TreeMap<Integer, SortedSet<String>>();
    for (int day = 0; day < DAYS; day++) {
      days.put(
          day,
          IntStream.range(0, 100)
              .mapToObj(Integer::toString)
              .collect(Collectors.toCollection(TreeSet::new)));
    }
    return days;
  }

  private static Share share(TreeMap<Integer, SortedSet<String>> days) {
    return new Share("peer", days, Collections.emptySortedMap());
  }

  @Test
  void names_are_short_and_tell_shares_apart() {
    String name = share(years()).name();
    assertThat(name).hasSizeLessThan(1_000).isEqualTo(share(years()).name());
    TreeMap<Integer, SortedSet<String>> other = years();
    other.get(1_000).remove("50");
    assertThat(share(other).name()).isNotEqualTo(name);
    assertThat(new Share("peer", null, Collections.emptySortedMap()).name())
        .isNotEqualTo(new Share("peer", null, years()).name());
  }
}
