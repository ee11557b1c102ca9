package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuggestionsTest {
  @ParameterizedTest
  @CsvSource({
    "gte,get,1",
    "abcd,badc,2",
    "kitten,sitting,3",
    "ca,abc,3",
    "'',abc,3",
    "same,same,0"
  })
  void a_transposition_is_one_edit(String a, String b, int edits) {
    assertThat(Suggestions.editDistance(a, b)).isEqualTo(edits);
    assertThat(Suggestions.editDistance(b, a)).isEqualTo(edits);
  }

  @Test
  void swapped_letters_come_before_other_single_edits() {
    List<String> stations = List.of("AKF", "BKF", "CKF", "JFK", "KBKF", "KJEF");

    assertThat(Suggestions.nearest("JKF", stations)).containsExactly("JFK", "AKF", "BKF");
  }

  @Test
  void an_unlike_name_is_neither_similar_nor_closest() {
    List<String> known = List.of("listen", "data");

    assertThat(Suggestions.similar("help", known)).isEmpty();
    assertThat(Suggestions.closest("help", known)).isEmpty();
    assertThat(Suggestions.closest("LSITEN", known, 1)).contains("listen");
  }
}
