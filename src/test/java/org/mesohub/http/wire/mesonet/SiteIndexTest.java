package org.mesohub.http.wire.mesonet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.SiteIndex;
import org.mesohub.observation.StationKey;

class SiteIndexTest {
  private static final String LETTERS = "aAbBkKiIİıßüÜΣσς09-_ 東";

  private static String id(Random random) {
    return random
        .ints(1 + random.nextInt(4), 0, LETTERS.length())
        .mapToObj(at -> LETTERS.substring(at, at + 1))
        .collect(Collectors.joining());
  }

  @Test
  void findsWhatAScanFindsInTheSameOrder() {
    var random = new Random(1);
    List<Site> sites =
        IntStream.range(0, 2_000)
            .mapToObj(i -> Site.of(new StationKey("n" + i, id(random))))
            .toList();
    for (int i = 0; i < 300; i++) {
      Choice choice = Choice.of(Stream.generate(() -> id(random)).limit(1 + i % 7).toList());
      Predicate<Site> named = site -> choice.hasName(site.key().station());

      List<Site> candidates = SiteIndex.candidates(sites, choice.spelled()).toList();

      assertThat(candidates).hasSizeLessThan(sites.size());
      assertThat(candidates.stream().filter(named))
          .as("%s", choice)
          .isEqualTo(sites.stream().filter(named).toList());
    }
  }
}
