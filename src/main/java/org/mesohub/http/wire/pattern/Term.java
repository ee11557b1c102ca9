package org.mesohub.http.wire.pattern;

import java.util.List;

/** A part of a regular expression. Offsets are into {@link Syntax#source}. */
sealed interface Term {
  /** Offset of the term's first character. */
  int start();

  /**
   * One character out of a set: a literal, an escape, a class or the dot.
   *
   * @param flags those of {@link java.util.regex.Pattern} that are in force
   */
  record CharSet(int start, int end, int flags) implements Term {}

  /** One or more characters: {@code \R} or {@code \X}. */
  record Cluster(int start) implements Term {}

  /**
   * What can succeed without reading a character: an anchor, a backreference, or the empty operand
   * of a quantifier in braces that follows no other.
   *
   * @param flags those of {@link java.util.regex.Pattern} that are in force
   */
  record Assertion(int start, int end, int flags) implements Term {}

  /**
   * Parentheses, or the whole expression.
   *
   * @param plain false for lookaround and atomic groups
   */
  record Group(int start, List<Alternative> alternatives, boolean plain) implements Term {}

  /** An operand with a quantifier; greedy and reluctant ones accept the same texts. */
  record Repeat(Term operand, int min, int max, boolean possessive) implements Term {
    static final int UNBOUNDED = Integer.MAX_VALUE;

    @Override
    public int start() {
      return operand.start();
    }
  }

  /** The terms between two bars of a group. */
  record Alternative(int start, int end, List<Term> terms) {}
}
