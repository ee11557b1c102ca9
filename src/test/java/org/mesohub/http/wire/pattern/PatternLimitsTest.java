package org.mesohub.http.wire.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Without their limits these cases run for hours; the timeout only ends such a run. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PatternLimitsTest {
  /** About half of what one text may take, without reading a character. */
  private static final String COSTLY = "(?=.)((){500}){1000}x";

  private final MatchBudget budget = new MatchBudget();

  @Test
  void expressionsThatAreTooLargeAreRejectedBeforeAnyText() {
    for (String expression :
        List.of(
            "((((){1000}){1000}){1000}){1000}x",
            "((((a{1000}){1000}){1000}){1000}){1000}",
            "((a{2147483647}){2147483647}){2147483647,}",
            "(".repeat(4_000) + ")".repeat(4_000),
            "[".repeat(4_000) + "a" + "]".repeat(4_000),
            "a".repeat(TextPattern.LENGTH_MAX + 1))) {
      assertThatThrownBy(() -> TextPattern.compile(expression))
          .isInstanceOf(PatternLimitException.class);
    }
  }

  @Test
  void largeCountsAreNotExpanded() {
    assertThat(matcher("(((.{0,1000}){0,1000}){0,1000}){0,1000}").test("KSLC")).isTrue();
    assertThat(matcher("\\w{1,2147483647}").test("KSLC")).isTrue();
    assertThat(matcher("a{1001}").test("a".repeat(1_001))).isTrue();
  }

  @Test
  void theDeepestNestingAndTheLongestExpressionWork() {
    int depth = SyntaxParser.DEPTH_MAX;
    assertThat(matcher("(".repeat(depth) + "a" + ")+".repeat(depth)).test("a")).isTrue();
    String longest = "a".repeat(TextPattern.LENGTH_MAX);
    assertThat(matcher(longest).test(longest)).isTrue();
  }

  @Test
  void regularExpressionsThatMakeBacktrackingExplodeAreAnswered() {
    assertThat(matcher("(.*){20}x").test("a".repeat(60))).isFalse();
    assertThat(matcher("(a?){40}a{40}").test("a".repeat(40))).isTrue();
    assertThat(matcher("(|)".repeat(60) + "x").test("KSLC")).isFalse();
    assertThat(matcher("(a|b)*").test("ab".repeat(30_000))).as("deep recursion").isTrue();
  }

  static Stream<String> workWithoutInput() {
    return Stream.of(
        "(((){300}){300}){300}x",
        "(?=.)" + "(|)".repeat(60) + "x",
        "(?=.)" + "(?:)?".repeat(60) + "x",
        "^?".repeat(60) + "x",
        "^{40000000}x",
        "{40000000}x",
        "()\\1{40000000}x",
        "(?=){40000000}x",
        "(?=((){3000}){3000})x",
        "(?<=((){3000}){3000})x",
        "(?x) ( ( # [\n ) {3000} ) {3000} x # ]",
        "\\Q[\\E?((){3000}){3000}]",
        "[](]?((){3000}){3000}x",
        "\\c[?((){3000}){3000}]");
  }

  @ParameterizedTest
  @MethodSource
  void workWithoutInput(String expression) {
    Predicate<String> matcher = matcher(expression);
    assertThatThrownBy(() -> matcher.test("KSLC"))
        .isInstanceOf(PatternLimitException.class)
        .hasMessageContaining("takes too long");
  }

  @Test
  void backtrackingThatExplodesOrOverflowsTheStackIsRejected() {
    assertThatThrownBy(() -> matcher("(.*){20}\\1x").test("a".repeat(60)))
        .isInstanceOf(PatternLimitException.class);
    assertThatThrownBy(() -> matcher("(.*){20}x").test("é".repeat(60)))
        .isInstanceOf(PatternLimitException.class);
    assertThatThrownBy(() -> matcher("(?=a)(a|b)*").test("ab".repeat(100_000)))
        .isInstanceOf(PatternLimitException.class);
  }

  @Test
  void theExpressionsOfARequestShareOneBudgetThatRowsCannotHoard() {
    List<Predicate<String>> matchers = List.of(matcher(COSTLY), matcher(COSTLY));
    assertThat(matchers.get(0).test("KSLC")).isFalse();
    budget.addRows(Integer.MAX_VALUE);
    long textsMax = 3 * MatchBudget.STEPS_MAX / TextPattern.BACKTRACKING_STEPS_MAX;

    assertThatThrownBy(
            () -> {
              for (int i = 0; i < textsMax; i++) {
                budget.addRows(1);
                matchers.get(i % 2).test("S" + i);
              }
            })
        .isInstanceOf(PatternLimitException.class)
        .hasMessageContaining("over all rows");
  }

  @Test
  void aLongListOfStationsIsPaidForByItsRows() {
    Predicate<String> listed =
        matcher(
            IntStream.range(10_000, 11_400)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining("|", "^(", ")$")));
    budget.spend(MatchBudget.STEPS_MAX - 1_000_000);
    int found = 0;
    for (int station = 10_000; station < 100_000; station += 10) {
      budget.addRows(1);
      found += listed.test(Integer.toString(station)) ? 1 : 0;
    }
    assertThat(found).isEqualTo(140);
  }

  @Test
  void programsOfOneRequestAreLimitedTogether() {
    String exploding = "(.*a){25}(b?){1000}(c?){1000}(d?){1000}x";
    assertThat(matcher(exploding).test("a".repeat(60))).isFalse();
    assertThatThrownBy(() -> matcher(exploding).test("a".repeat(60)))
        .isInstanceOf(PatternLimitException.class);
  }

  @Test
  void cancellingStopsBothEngines() {
    List<Predicate<String>> matchers = List.of(matcher("K.*"), matcher(COSTLY));
    budget.cancel();
    for (Predicate<String> matcher : matchers) {
      assertThatThrownBy(() -> matcher.test("KSLC")).isInstanceOf(CancellationException.class);
    }
  }

  @Test
  void cancellingStopsBacktrackingWithinAText() {
    var engine = new BacktrackingEngine(SyntaxParser.parse(COSTLY));
    budget.cancel();
    assertThatThrownBy(() -> engine.matches("KSLC", Long.MAX_VALUE, budget))
        .isInstanceOf(CancellationException.class);
  }

  private Predicate<String> matcher(String expression) {
    return TextPattern.compile(expression).matcher(budget);
  }
}
