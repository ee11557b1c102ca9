package org.mesohub.http.wire.pattern;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A client's regular expression. It matches whole texts exactly as {@link Pattern} does, or fails
 * with {@link PatternLimitException}; it never guesses. Immutable.
 *
 * <p>{@link LinearEngine} matches what it supports, {@link BacktrackingEngine} the rest. Where the
 * linear bound is large, as for a list of a thousand stations, backtracking is usually far below
 * it. It then goes first, with that bound as its limit, so the cost is at most twice the bound.
 */
public final class TextPattern {
  static final int LENGTH_MAX = 10_000;

  /** Largest {@link Syntax#requiredSize}; no text is long enough to need more. */
  static final long REQUIRED_SIZE_MAX = 100_000_000;

  /** Steps for one text in the backtracking engine. */
  static final long BACKTRACKING_STEPS_MAX = 1_000_000;

  /** Steps for one text in the linear engine, which cannot be interrupted. */
  private static final long LINEAR_STEPS_MAX = 10_000_000;

  /** Up to this bound the linear engine goes first: a row's allowance pays for it. */
  private static final long LINEAR_FIRST_STEPS = MatchBudget.STEPS_PER_ROW / 2;

  /** Steps that compiling for the linear engine takes for each term. */
  private static final int STEPS_PER_COMPILED_TERM = 100;

  private final String expression;
  private final Syntax syntax;
  private final long size;

  /** Setting up a matcher takes a step for each group. */
  private final long setupSteps;

  private final boolean regular;
  private final BacktrackingEngine backtracking;

  private TextPattern(String expression, Syntax syntax) {
    this.expression = expression;
    this.syntax = syntax;
    this.size = syntax.expandedSize();
    this.setupSteps = 1 + expression.chars().filter(c -> c == '(').count();
    this.regular = LinearEngine.supports(syntax);
    this.backtracking = new BacktrackingEngine(syntax);
  }

  /**
   * Throws {@link PatternSyntaxException} for an invalid expression and {@link
   * PatternLimitException} for one that is too large. No repeat is expanded here.
   */
  public static TextPattern compile(String expression) {
    if (expression.length() > LENGTH_MAX) {
      throw new PatternLimitException("has more than " + LENGTH_MAX + " characters; shorten it");
    }
    Syntax syntax = SyntaxParser.parse(expression);
    // As a second alternative: the analysis of a leading literal takes quadratic time.
    Pattern.compile("|" + expression);
    if (syntax.requiredSize() > REQUIRED_SIZE_MAX) {
      throw new PatternLimitException(
          "is too large: its counted repetitions expand to more than %d terms; use smaller counts"
              .formatted(REQUIRED_SIZE_MAX));
    }
    return new TextPattern(expression, syntax);
  }

  /**
   * Tests whole texts at the cost of a budget; for one thread at a time. A test throws what {@link
   * MatchBudget#spend} throws, and {@link PatternLimitException} if one text takes too long.
   */
  public Predicate<String> matcher(MatchBudget budget) {
    return new BudgetedMatcher(budget);
  }

  /** The expression as it was written; result caches use it in their keys. */
  @Override
  public String toString() {
    return expression;
  }

  private final class BudgetedMatcher implements Predicate<String> {
    private final MatchBudget budget;
    private boolean compiled;
    private @Nullable LinearEngine linear;

    BudgetedMatcher(MatchBudget budget) {
      this.budget = budget;
    }

    @Override
    public boolean test(String text) {
      budget.spend(setupSteps);
      long bound = size * (text.length() + 1);
      Boolean matches = null;
      if (regular && bound <= LINEAR_STEPS_MAX && LinearEngine.supports(text)) {
        if (bound > LINEAR_FIRST_STEPS) {
          matches = backtracking.matches(text, Math.min(bound, BACKTRACKING_STEPS_MAX), budget);
        }
        if (matches == null) {
          matches = matchesLinearly(text, bound);
        }
      }
      if (matches == null) {
        matches = backtracking.matches(text, BACKTRACKING_STEPS_MAX, budget);
      }
      if (matches == null) {
        throw new PatternLimitException("takes too long; write it without nested repetitions");
      }
      return matches;
    }

    private @Nullable Boolean matchesLinearly(String text, long bound) {
      if (!compiled) {
        compiled = true;
        if (budget.reserveProgram(size)) {
          budget.spend(size * STEPS_PER_COMPILED_TERM);
          linear = LinearEngine.compile(syntax);
        }
      }
      if (linear == null) {
        return null;
      }
      budget.spend(bound);
      return linear.matches(text);
    }
  }
}
