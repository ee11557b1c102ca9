package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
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
  void the_nearest_of_many_names_have_the_fewest_edits() {
    var random = new Random(112);
    Supplier<String> id =
        () -> "net/" + Integer.toString(random.nextInt(1 << random.nextInt(24)), 7);
    for (int trial = 0; trial < 200; trial++) {
      List<String> known = Stream.generate(id).limit(300).distinct().toList();
      String text = id.get() + "x";
      ToIntFunction<String> edits = name -> plainDistance(text, name);

      assertThat(Suggestions.nearest(text, known).stream().mapToInt(edits).toArray())
          .isEqualTo(known.stream().mapToInt(edits).sorted().limit(3).toArray());
    }
  }

  private static int plainDistance(String a, String b) {
    var edits = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        int best = i + j;
        if (i > 0 && j > 0) {
          best = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
          best = Math.min(best, 1 + Math.min(edits[i - 1][j], edits[i][j - 1]));
        }
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          best = Math.min(best, edits[i - 2][j - 2] + 1);
        }
        edits[i][j] = best;
      }
    }
    return edits[a.length()][b.length()];
  }

  @Test
  void an_unlike_name_is_neither_similar_nor_closest() {
    List<String> known = List.of("listen", "data");

    assertThat(Suggestions.similar("help", known)).isEmpty();
    assertThat(Suggestions.closest("help", known)).isEmpty();
    assertThat(Suggestions.closest("LSITEN", known, 1)).contains("listen");
  }
}
