package org.mesohub.observation.station;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchFoldTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "KSLC|kslc",
        "ZÜRICH|zurich",
        "Zu\u0308rich|zurich",
        "Gießen GIEẞEN|giessen giessen",
        "TROMSØ|tromso",
        "Łódź|lodz",
        "Đà Nẵng|da nang",
        "İstanbul Iğdır|istanbul igdir",
        "Þórshöfn Ærø|thorshofn aero",
        "Hawaiʻi L’Aquila|hawai'i l'aquila",
        "ΒΟΛΟΣ Βόλος|βολοσ βολοσ",
        "東京|東京"
      })
  void caseAndAccentsAreFolded(String text, String folded) {
    assertThat(SearchFold.of(text)).isEqualTo(folded);
    assertThat(SearchFold.of(folded)).isEqualTo(folded);
  }

  @Test
  void vowelSignsAreNoAccents() {
    assertThat(SearchFold.of("पुणे")).isNotEqualTo(SearchFold.of("पण"));
  }
}
