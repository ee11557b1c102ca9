package org.mesohub.http.wire.edr;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.Selection;

class EdrCollectionTest {
  private static final List<Site> SITES =
      Stream.concat(
              Stream.of("a:b", "Zu\u0308rich"), IntStream.range(0, 600).mapToObj(i -> "S" + i))
          .map(id -> Site.of(new StationKey("lab:n", id)))
          .toList();

  @ParameterizedTest
  @CsvSource({
    "S7,S7",
    "lab:n:S7,S7",
    "lab:n/S7,S7",
    "a:b,a:b",
    "lab:n:a:b,a:b",
    "Zürich,Zu\u0308rich",
    "s7,",
    "m:S7,"
  })
  void aLongListFindsEverySpellingOfALocation(String id, String station) {
    assertThat(EdrCollection.named(SITES, id, Selection.ALL).map(StationKey::station))
        .isEqualTo(Stream.ofNullable(station).toList());
  }
}
