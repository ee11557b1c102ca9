package org.mesohub.http.wire.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;

/** Each engine, and the choice between them, against {@link Pattern}. */
@Tag("long")
class PatternOracleTest {
  private static final List<String> ATOMS =
      words(
          "a a a b b A B 1 . . [ab] [^a] [Aa] [a-c&&[^b]] []a] [a[1]] [[:alpha:]] \\w \\W \\d \\s \\h"
              + " \\v \\p{Lu} \\P{Alpha} \\pL \\x61 \\x{41} \\0141 \\u0061 \\. \\Qa.\\E é \\u212a"
              + " \\ud83d\\ude00 \\n - _ ] } ^ $ \\b \\B \\A \\z \\Z \\G");
  private static final List<String> BACKTRACKING_ATOMS = words("\\1 \\2 \\11 \\R \\X \\k<n> {2}");
  private static final List<String> GROUPS = words("( ( (?: (?: (?i: (?-i: (?s: (?iu: (?x: (?<n>");
  private static final List<String> BACKTRACKING_GROUPS = words("(?= (?! (?<= (?<! (?> (?m: (?U:");
  private static final List<String> QUANTIFIERS =
      words("? * + ?? *? +? {0} {1} {2} {0,1} {0,2} {1,} {2,} {2,3} {2,3}?");
  private static final List<String> BACKTRACKING_QUANTIFIERS = words("?+ *+ ++ {1,2}+ {0,1001}");

  /** Pieces that put the parser's idea of where a token ends to the test. */
  private static final List<String> TOKENS =
      List.of(
          "a",
          "b",
          "1",
          "0",
          "[",
          "[",
          "]",
          "]",
          "[^",
          "^",
          "-",
          "&",
          "&&",
          "(",
          ")",
          "(a)",
          "(?:",
          "(?x)",
          "(?-x)",
          "(?d)",
          "(?i)",
          "(?c)",
          " ",
          " ",
          "#",
          "\n",
          "\r",
          "\0",
          "\u0085",
          "|",
          "?",
          "*",
          "+",
          "{1}",
          "{1,",
          "}",
          "\\",
          "\\Q",
          "\\E",
          "\\c",
          "\\0",
          "\\1",
          "\\x6",
          "\\v",
          "\\w",
          "\\p",
          "L",
          "{L}",
          "\\b",
          "{g}",
          "\\N{DIGIT ONE}",
          "😀");

  private static final List<String> ASCII = List.of("a", "a", "a", "b", "b", "A", "1", " ", "-");
  private static final List<String> ANY =
      List.of(
          "a", "b", "1", "k", "]", "[", "(", ")", "?", "!", "z", "&", "-", " ", "#", "^", "é", "É",
          "\n", "\r", "\u0085", "😀");

  private int linearMatches;
  private int matches;

  @Test
  void wellFormedExpressionsMatchAsInJava() {
    compare(0, 6_000, random -> expression(random, 3, random.nextBoolean()));
    assertThat(linearMatches).as("texts that the linear engine matched").isGreaterThan(5_000);
  }

  @Test
  void arbitraryTokensAreRejectedOrMatchAsInJava() {
    compare(0, Seeds.count(15_000, 30_000), PatternOracleTest::tokens);
    assertThat(matches).as("texts that matched").isGreaterThan(5_000);
  }

  @Test
  @Tag("slow")
  void manyMoreSeeds() {
    compare(6_000, 60_000, random -> expression(random, 3, random.nextBoolean()));
    compare(30_000, 400_000, PatternOracleTest::tokens);
  }

  @Test
  void knownDifferencesOfTheDialectsDoNotShow() {
    List<String> texts =
        List.of("", "a", "A", "ax", "Ax", "ay", "Ay", "a\n", "\r", "\013", "k", "\u212a", ":", "]");
    for (String expression :
        List.of(
            "A.|[Aa]y",
            "[Aa]x|Ay",
            "(^|a){2}",
            "a$\\s*",
            ".",
            "\\s",
            "(?i)k",
            "(?iu)\u212a",
            "[[:alpha:]]",
            "[a-z&&[^a]]",
            "(?m)^",
            "(?U)a+",
            "a{1}{2}",
            "(?x)[+- ]]",
            "(?x)[a& ](]",
            "(?x)a # (\n x")) {
      compare(expression, texts, "listed");
    }
  }

  private void compare(int fromSeed, int toSeed, Function<Random, String> expressions) {
    for (int seed = fromSeed; seed < toSeed; seed++) {
      var random = new Random(seed * 0x9E3779B97F4A7C15L);
      String expression = expressions.apply(random);
      var texts = new ArrayList<String>();
      for (int i = 0; i < 40; i++) {
        texts.add(join(random, i % 2 == 0 ? ASCII : ANY, random.nextInt(1 + i / 8)));
      }
      compare(expression, texts, "seed " + seed);
    }
  }

  private void compare(String expression, List<String> texts, String origin) {
    Pattern oracle;
    try {
      oracle = Pattern.compile(expression);
    } catch (PatternSyntaxException invalid) {
      assertThatThrownBy(() -> TextPattern.compile(expression), "%s: %s", origin, expression)
          .isInstanceOf(PatternSyntaxException.class);
      return;
    }
    var budget = new MatchBudget();
    Predicate<String> chosen = TextPattern.compile(expression).matcher(budget);
    Syntax syntax = SyntaxParser.parse(expression);
    var backtracking = new BacktrackingEngine(syntax);
    LinearEngine linear = LinearEngine.supports(syntax) ? LinearEngine.compile(syntax) : null;
    for (String text : texts) {
      boolean expected;
      try {
        expected = oracle.matcher(text).matches();
      } catch (NullPointerException | IndexOutOfBoundsException noOracle) {
        // Pattern itself fails on some intersections and on grapheme boundaries.
        assertThatThrownBy(() -> backtracking.matches(text, Long.MAX_VALUE, budget))
            .as("%s: /%s/ on '%s'", origin, expression, text)
            .isInstanceOf(PatternLimitException.class);
        continue;
      }
      var results = new ArrayList<Boolean>();
      results.add(chosen.test(text));
      results.add(backtracking.matches(text, Long.MAX_VALUE, budget));
      if (linear != null && LinearEngine.supports(text)) {
        results.add(linear.matches(text));
        linearMatches += expected ? 1 : 0;
      }
      matches += expected ? 1 : 0;
      assertThat(results).as("%s: /%s/ on '%s'", origin, expression, text).containsOnly(expected);
    }
  }

  private static String tokens(Random random) {
    return (random.nextInt(3) == 0 ? "(?x)" : "") + join(random, TOKENS, 1 + random.nextInt(8));
  }

  private static String expression(Random random, int depth, boolean backtracking) {
    var out = new StringBuilder();
    do {
      for (int terms = random.nextInt(4); terms > 0; terms--) {
        if (depth > 0 && random.nextInt(4) == 0) {
          out.append(pick(random, GROUPS, BACKTRACKING_GROUPS, backtracking));
          out.append(expression(random, depth - 1, backtracking)).append(')');
        } else {
          out.append(pick(random, ATOMS, BACKTRACKING_ATOMS, backtracking));
        }
        if (random.nextBoolean()) {
          out.append(pick(random, QUANTIFIERS, BACKTRACKING_QUANTIFIERS, backtracking));
        }
        out.append(random.nextInt(30) == 0 ? "(?i)" : "");
      }
      out.append('|');
    } while (random.nextInt(3) == 0);
    return out.substring(0, out.length() - 1);
  }

  private static String pick(Random random, List<String> usual, List<String> rare, boolean both) {
    return join(random, both && random.nextInt(4) == 0 ? rare : usual, 1);
  }

  private static String join(Random random, List<String> pieces, int count) {
    var out = new StringBuilder();
    for (int i = 0; i < count; i++) {
      out.append(pieces.get(random.nextInt(pieces.size())));
    }
    return out.toString();
  }

  private static List<String> words(String text) {
    return List.of(text.split(" "));
  }
}
