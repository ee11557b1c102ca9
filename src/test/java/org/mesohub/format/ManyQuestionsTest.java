package org.mesohub.format;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ManyQuestionsTest {
  @Test
  @Tag("long")
  void aRefusalHasTheFirstQuestionsAndTheNumberOfTheOthers() {
    for (TextInput input : new TextInput[] {table(4_000), table(4_000).ask()}) {
      FormatException refusal = catchThrowableOfType(FormatException.class, input::read);

      assertThat(refusal.questions()).hasSize(12);
      assertThat(refusal.questions().get(0).column()).isEqualTo("c0");
      assertThat(refusal.getMessage())
          .contains("further questions that are not listed: 3988")
          .hasSizeLessThan(150_000);
    }
  }

  @Test
  void aTableOfOrdinaryWidthHasAllItsQuestions() {
    assertThat(table(200).ask().questions()).hasSize(200);
    assertThat(table(200).ask().refusal()).doesNotContain("not listed");
  }

  @Test
  void aNumberedLetterIsNotCalledAUnit() {
    assertThat(table(1).questions().get(0).reason())
        .endsWith("because its letter may stand for a unit");
  }

  private static TextInput table(int width) {
    return TextInput.of(
        "station,time" + IntStream.range(0, width).mapToObj(i -> ",c" + i).collect(joining()),
        "W,2024-01-01T00:00Z" + ",1".repeat(width));
  }
}
