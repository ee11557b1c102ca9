package org.mesohub.http.wire.pattern;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.pattern.Term.Alternative;
import org.mesohub.http.wire.pattern.Term.Assertion;
import org.mesohub.http.wire.pattern.Term.CharSet;
import org.mesohub.http.wire.pattern.Term.Group;
import org.mesohub.http.wire.pattern.Term.Repeat;

/**
 * {@link Pattern} with a limit on its steps. Immutable.
 *
 * <p>Counting the characters that a matcher reads is not enough: {@code ((){1000}){1000}} reads
 * none. So a checkpoint is inserted wherever work can pass without reading: before every group,
 * quantifier and assertion, and at the end of every alternative. A checkpoint always matches, and
 * makes the matcher call the text, which counts the call and throws when the limit is reached.
 */
final class BacktrackingEngine {
  /**
   * Nothing follows the end, so this always matches. With transparent bounds a lookahead asks the
   * text for its length.
   */
  private static final String CHECKPOINT = "(?!\\zx)";

  /** At the end of a text, alternatives fail without reading: one in so many has a checkpoint. */
  private static final int ALTERNATIVES_PER_CHECKPOINT = 8;

  /** A class is tested member by member: so many of its characters make a read cost a step more. */
  private static final int CLASS_CHARS_PER_STEP = 32;

  private final Pattern pattern;
  private final int stepsPerCall;

  /**
   * @param syntax of a valid expression
   */
  BacktrackingEngine(Syntax syntax) {
    var writer = new CheckpointWriter(syntax.source());
    this.pattern = Pattern.compile(writer.write(syntax.root()));
    this.stepsPerCall = 1 + writer.longestSet / CLASS_CHARS_PER_STEP;
  }

  /** Whether the whole text matches; null if the steps or the stack do not suffice to decide. */
  @Nullable Boolean matches(String text, long stepsMax, MatchBudget budget) {
    try {
      return pattern
          .matcher(new MeteredText(text, stepsMax, budget))
          .useTransparentBounds(true)
          .matches();
    } catch (OutOfSteps | StackOverflowError e) {
      return null;
    } catch (IndexOutOfBoundsException e) {
      // The JDK fails so on some grapheme boundaries.
      throw new PatternLimitException("cannot be evaluated; check its use of \\b{g}");
    }
  }

  private static final class OutOfSteps extends RuntimeException {
    private static final long serialVersionUID = 1;

    OutOfSteps() {
      super(null, null, false, false);
    }
  }

  private final class MeteredText implements CharSequence {
    private final String text;
    private final MatchBudget budget;
    private long stepsLeft;

    MeteredText(String text, long stepsMax, MatchBudget budget) {
      this.text = text;
      this.stepsLeft = stepsMax;
      this.budget = budget;
    }

    private void step() {
      budget.spend(stepsPerCall);
      stepsLeft -= stepsPerCall;
      if (stepsLeft < 0) {
        throw new OutOfSteps();
      }
    }

    @Override
    public char charAt(int index) {
      step();
      return text.charAt(index);
    }

    @Override
    public int length() {
      step();
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.subSequence(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /** Copies an expression and inserts the checkpoints, from left to right. */
  private static final class CheckpointWriter {
    private final String source;
    private final StringBuilder out = new StringBuilder();
    private int copied;
    private int longestSet;

    CheckpointWriter(String source) {
      this.source = source;
    }

    String write(Group root) {
      visit(root.alternatives(), false);
      return out.append(source, copied, source.length()).toString();
    }

    private void visit(List<Alternative> alternatives, boolean enclosed) {
      for (int i = 0; i < alternatives.size(); i++) {
        Alternative alternative = alternatives.get(i);
        // The first one also spares the compiler its quadratic analysis of a leading literal.
        if (i % ALTERNATIVES_PER_CHECKPOINT == 0 && (i > 0 || !enclosed)) {
          insert(alternative.start(), CHECKPOINT);
        }
        for (Term term : alternative.terms()) {
          if (!(term instanceof CharSet)) {
            insert(term.start(), CHECKPOINT);
          }
          visit(term);
        }
        if (enclosed) {
          insert(alternative.end(), CHECKPOINT);
        }
      }
    }

    private void visit(Term term) {
      if (term instanceof CharSet set) {
        longestSet = Math.max(longestSet, set.end() - set.start());
      } else if (term instanceof Group group) {
        visit(group.alternatives(), true);
      } else if (term instanceof Repeat repeat) {
        if (repeat.operand() instanceof Assertion assertion) {
          insert(assertion.start(), "(?:" + CHECKPOINT);
          insert(assertion.end(), ")");
        } else {
          visit(repeat.operand());
        }
      }
    }

    private void insert(int offset, String text) {
      out.append(source, copied, offset).append(text);
      copied = offset;
    }
  }
}
