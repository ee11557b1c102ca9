package org.mesohub.observation.station;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchWordsTest {
  @ParameterizedTest
  @CsvSource({
    "city salt, true",
    "SÁLT slc, true",
    "faa lake, true",
    "'city, salt', true",
    "salt denver, false"
  })
  void every_word_must_occur_in_any_order(String text, boolean found) {
    Described station = () -> Description.of("", "", "", "Salt Lake City", "", "", "NWS/FAA");
    assertThat(new SearchWords(text).matches("KSLC", station, RecordHistory.NONE)).isEqualTo(found);
  }
}
