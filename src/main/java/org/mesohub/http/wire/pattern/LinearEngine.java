package org.mesohub.http.wire.pattern;

import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.pattern.Term.Alternative;
import org.mesohub.http.wire.pattern.Term.Assertion;
import org.mesohub.http.wire.pattern.Term.CharSet;
import org.mesohub.http.wire.pattern.Term.Group;
import org.mesohub.http.wire.pattern.Term.Repeat;

/**
 * RE2/J, for the expressions and texts on which it provably agrees with {@link Pattern}. Its time
 * is bounded by the expanded size of the expression times the length of the text.
 *
 * <p>The dialects differ in classes, escapes, case folding and line ends. None of these is
 * translated by rule: texts are limited to printable ASCII, and each character set is written out
 * as the characters that {@link Pattern} accepts for it.
 */
final class LinearEngine {
  private static final char FIRST = ' ';
  private static final char LAST = '~';

  /** The largest count that RE2/J accepts. */
  private static final int COUNT_MAX = 1_000;

  /** Flags under which an anchor or a set depends on more than ASCII and its position. */
  private static final int UNSUPPORTED_FLAGS =
      Pattern.MULTILINE | Pattern.UNICODE_CHARACTER_CLASS | Pattern.CANON_EQ;

  /** What the anchors mean in a text without line ends. */
  private static final Map<String, String> ANCHORS =
      Map.of(
          "^", "\\A", "\\A", "\\A", "\\G", "\\A", "$", "\\z", "\\Z", "\\z", "\\z", "\\z", "\\b",
          "\\b", "\\B", "\\B");

  /**
   * In no text, and in every set. It keeps RE2/J from turning {@code [Aa]} into a case-insensitive
   * literal, which it confuses with {@code A} when it factors alternatives.
   */
  private static final String FILLER = "\\x{E000}";

  private final com.google.re2j.Pattern pattern;

  private LinearEngine(com.google.re2j.Pattern pattern) {
    this.pattern = pattern;
  }

  static boolean supports(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < FIRST || text.charAt(i) > LAST) {
        return false;
      }
    }
    return true;
  }

  static boolean supports(Syntax syntax) {
    return supports(syntax.source(), syntax.root(), false);
  }

  /** Anchors within repeats differ: {@link Pattern} ends a repeat at its first empty iteration. */
  private static boolean supports(String source, Term term, boolean repeated) {
    if (term instanceof CharSet set) {
      return (set.flags() & UNSUPPORTED_FLAGS) == 0;
    }
    if (term instanceof Assertion assertion) {
      return !repeated
          && (assertion.flags() & UNSUPPORTED_FLAGS) == 0
          && ANCHORS.containsKey(source.substring(assertion.start(), assertion.end()));
    }
    if (term instanceof Repeat repeat) {
      return !repeat.possessive()
          && (repeat.max() == Repeat.UNBOUNDED ? repeat.min() : repeat.max()) <= COUNT_MAX
          && supports(source, repeat.operand(), true);
    }
    if (!(term instanceof Group group) || !group.plain()) {
      return false;
    }
    for (Alternative alternative : group.alternatives()) {
      for (Term part : alternative.terms()) {
        if (!supports(source, part, repeated)) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * Compiles a supported expression; null if that fails. RE2/J expands counted repeats without any
   * limit, so the caller checks {@link Syntax#expandedSize} first.
   */
  static @Nullable LinearEngine compile(Syntax syntax) {
    try {
      String translated = new Translator(syntax.source()).translate(syntax.root());
      return new LinearEngine(com.google.re2j.Pattern.compile(translated));
    } catch (StackOverflowError e) {
      return null;
    }
  }

  /** Whether the whole of a supported text matches; null if the stack does not suffice. */
  @Nullable Boolean matches(String text) {
    try {
      return pattern.matches(text);
    } catch (StackOverflowError e) {
      return null;
    }
  }

  private static final class Translator {
    private final String source;

    /** Translated sets by flags and source. */
    private final Map<String, String> sets = new HashMap<>();

    Translator(String source) {
      this.source = source;
    }

    String translate(Term term) {
      if (term instanceof CharSet set) {
        String written = source.substring(set.start(), set.end());
        return sets.computeIfAbsent(
            set.flags() + " " + written, key -> members(Pattern.compile(written, set.flags())));
      }
      if (term instanceof Assertion anchor) {
        return ANCHORS.getOrDefault(source.substring(anchor.start(), anchor.end()), "");
      }
      if (term instanceof Repeat repeat) {
        String max = repeat.max() == Repeat.UNBOUNDED ? "" : Integer.toString(repeat.max());
        return translate(repeat.operand()) + "{" + repeat.min() + "," + max + "}";
      }
      var group = new StringJoiner("|", "(?:", ")");
      for (Alternative alternative : ((Group) term).alternatives()) {
        var sequence = new StringBuilder();
        for (Term part : alternative.terms()) {
          sequence.append(translate(part));
        }
        group.add(sequence);
      }
      return group.toString();
    }

    private static String members(Pattern set) {
      var out = new StringBuilder("[");
      Matcher matcher = set.matcher("");
      int rangeStart = -1;
      for (char c = FIRST; c <= LAST + 1; c++) {
        boolean member = c <= LAST && matcher.reset(String.valueOf(c)).matches();
        if (member && rangeStart < 0) {
          rangeStart = c;
        } else if (!member && rangeStart >= 0) {
          out.append("\\x").append(Integer.toHexString(rangeStart));
          out.append("-\\x").append(Integer.toHexString(c - 1));
          rangeStart = -1;
        }
      }
      return out.append(FILLER).append(']').toString();
    }
  }
}
