package org.mesohub.http.wire.pattern;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.pattern.Term.Alternative;
import org.mesohub.http.wire.pattern.Term.Assertion;
import org.mesohub.http.wire.pattern.Term.CharSet;
import org.mesohub.http.wire.pattern.Term.Cluster;
import org.mesohub.http.wire.pattern.Term.Group;
import org.mesohub.http.wire.pattern.Term.Repeat;

/**
 * Finds the structure of an expression in the dialect of {@link Pattern}, which does not expose its
 * own. It neither validates nor interprets character sets: both are left to {@link Pattern}. For an
 * invalid expression it terminates with a tree that means nothing.
 */
final class SyntaxParser {
  /** Deepest nesting of groups and classes; every later stage recurses over it. */
  static final int DEPTH_MAX = 250;

  private static final int END = -1;
  private static final String DIGITS = "0123456789";
  private static final String OCTAL_DIGITS = "01234567";

  private final String source;
  private int at;
  private int flags;
  private int depth;

  /** Capturing groups opened so far; decides how many digits belong to a backreference. */
  private int captures;

  private SyntaxParser(String source) {
    this.source = source;
  }

  /** Throws {@link PatternLimitException} if the expression is nested too deeply. */
  static Syntax parse(String expression) {
    var parser = new SyntaxParser(withoutQuotes(expression));
    return new Syntax(parser.source, new Group(0, parser.alternatives(), true));
  }

  /** Quotes are resolved before anything else, also within classes and comments. */
  private static String withoutQuotes(String expression) {
    var out = new StringBuilder();
    int from = 0;
    while (from < expression.length()) {
      if (expression.startsWith("\\Q", from)) {
        int close = expression.indexOf("\\E", from + 2);
        int to = close < 0 ? expression.length() : close;
        escape(expression.substring(from + 2, to), out);
        from = to + 2;
      } else {
        int to = Math.min(expression.length(), from + (expression.charAt(from) == '\\' ? 2 : 1));
        out.append(expression, from, to);
        from = to;
      }
    }
    return out.toString();
  }

  private static void escape(String literal, StringBuilder out) {
    for (int i = 0; i < literal.length(); i++) {
      char c = literal.charAt(i);
      if (i == 0 && DIGITS.indexOf(c) >= 0) {
        out.append("\\x3"); // so that it does not continue an escape before the quote
      } else if (c < 0x80 && !Character.isLetterOrDigit(c)) {
        out.append('\\');
      }
      out.append(c);
    }
  }

  private List<Alternative> alternatives() {
    var alternatives = new ArrayList<Alternative>();
    do {
      int start = at;
      var terms = new ArrayList<Term>();
      for (int c = peek(); c != END && c != '|' && c != ')'; c = peek()) {
        Term operand = c == '(' ? group() : atom();
        if (operand != null) {
          terms.add(quantified(operand));
        }
      }
      alternatives.add(new Alternative(start, at, terms));
    } while (accept("|"));
    return alternatives;
  }

  /** Null for flags alone, which hold to the end of the enclosing group. */
  private @Nullable Group group() {
    int start = at++;
    int outerFlags = flags;
    boolean plain = true;
    if (!accept("?")) {
      captures++;
    } else if (accept("=!>")) {
      plain = false;
    } else if (accept("<")) {
      plain = !accept("=!");
      if (plain) {
        captures++;
        skipPast('>');
      }
    } else if (readFlags() == ')') {
      return null;
    }
    descend();
    List<Alternative> alternatives = alternatives();
    depth--;
    read();
    flags = outerFlags;
    return new Group(start, alternatives, plain);
  }

  /** Applies flags and returns the character that ends them. */
  private int readFlags() {
    boolean on = true;
    int c = read();
    for (; c != END && c != ')' && c != ':'; c = read()) {
      on &= c != '-';
      flags = on ? flags | flag(c) : flags & ~flag(c);
    }
    return c;
  }

  private static int flag(int letter) {
    return switch (letter) {
      case 'i' -> Pattern.CASE_INSENSITIVE;
      case 'm' -> Pattern.MULTILINE;
      case 's' -> Pattern.DOTALL;
      case 'd' -> Pattern.UNIX_LINES;
      case 'u' -> Pattern.UNICODE_CASE;
      case 'c' -> Pattern.CANON_EQ;
      case 'x' -> Pattern.COMMENTS;
      case 'U' -> Pattern.UNICODE_CHARACTER_CLASS | Pattern.UNICODE_CASE;
      default -> 0;
    };
  }

  private Term atom() {
    int start = at;
    if (peek() == '{') {
      return new Assertion(start, start, flags);
    }
    int c = read();
    if (c == '[') {
      skipClass();
    }
    int escaped = c == '\\' ? skipEscape() : END;
    if (c == '^' || c == '$' || isOneOf(escaped, "AbBGzZk123456789")) {
      return new Assertion(start, at, flags);
    }
    return isOneOf(escaped, "RX") ? new Cluster(start) : new CharSet(start, at, flags);
  }

  private Term quantified(Term operand) {
    int c = peek();
    if (!accept("?*+{")) {
      return operand;
    }
    int min = c == '+' ? 1 : 0;
    int max = c == '?' ? 1 : Repeat.UNBOUNDED;
    if (c == '{') {
      min = number(0);
      max = accept(",") ? number(Repeat.UNBOUNDED) : min;
      read();
    }
    return new Repeat(operand, min, max, !accept("?") && accept("+"));
  }

  private int number(int absent) {
    if (!isOneOf(peek(), DIGITS)) {
      return absent;
    }
    long number = 0;
    while (isOneOf(peek(), DIGITS)) {
      number = Math.min(Integer.MAX_VALUE, number * 10 + read() - '0');
    }
    return (int) number;
  }

  /** From behind the opening bracket. A closing one is a literal while the class is empty. */
  private void skipClass() {
    descend();
    if (source.startsWith("^", at)) {
      at++;
    }
    do {
      if (accept("[")) {
        skipClass();
      } else if (!acceptIntersection()) {
        skipRange();
      }
    } while (peek() != END && !accept("]"));
    depth--;
  }

  /** With comments on, a single ampersand before a blank is dropped, and any member follows. */
  private boolean acceptIntersection() {
    if (!accept("&")) {
      return false;
    }
    int behind = at;
    if (peek() == '&') {
      at++;
      return true;
    }
    if (at == behind) {
      at--;
    }
    return false;
  }

  private void skipRange() {
    int escaped = read() == '\\' ? skipEscape() : END;
    boolean isSet =
        isOneOf(escaped, "dDhHpPsSVwW") || (escaped == 'v' && !source.startsWith("-", at));
    if (!isSet && peek() == '-' && !source.startsWith("-[", at) && !source.startsWith("-]", at)) {
      at++;
      if (read() == '\\') {
        skipEscape();
      }
    }
  }

  /** From behind the backslash; returns the character that follows it. */
  private int skipEscape() {
    int kind = readRaw();
    switch (kind) {
      case '0' -> skipOctal();
      case '1', '2', '3', '4', '5', '6', '7', '8', '9' -> skipGroupNumber(kind - '0');
      case 'c' -> read();
      case 'k' -> skipPast('>');
      case 'N', 'p', 'P' -> skipBracesOr(1);
      case 'x' -> skipBracesOr(2);
      case 'u' -> skipUnicode();
      case 'b' -> {
        if (peek() == '{' && source.startsWith("{g", at)) {
          skipPast('}');
        }
      }
      default -> {}
    }
    return kind;
  }

  private void skipOctal() {
    int first = read();
    if (accept(OCTAL_DIGITS) && first <= '3') {
      accept(OCTAL_DIGITS);
    }
  }

  private void skipGroupNumber(int firstDigit) {
    int number = firstDigit;
    while (isOneOf(peek(), DIGITS) && number * 10 + peek() - '0' <= captures) {
      number = number * 10 + read() - '0';
    }
  }

  private void skipBracesOr(int characters) {
    if (accept("{")) {
      skipPast('}');
    } else {
      for (int i = 0; i < characters; i++) {
        read();
      }
    }
  }

  /** Two escapes of a surrogate pair are one character. */
  private void skipUnicode() {
    if (Character.isHighSurrogate(readCodeUnit())) {
      int behind = at;
      if (!(accept("\\") && accept("u") && Character.isLowSurrogate(readCodeUnit()))) {
        at = behind;
      }
    }
  }

  private char readCodeUnit() {
    int unit = 0;
    for (int i = 0; i < 4; i++) {
      unit = unit * 16 + Character.digit(read(), 16);
    }
    return (char) unit;
  }

  private void descend() {
    if (++depth > DEPTH_MAX) {
      throw new PatternLimitException(
          "is nested more than " + DEPTH_MAX + " levels deep; remove parentheses or brackets");
    }
  }

  private void skipPast(char last) {
    int c = read();
    while (c != END && c != last) {
      c = read();
    }
  }

  private boolean accept(String characters) {
    boolean found = isOneOf(peek(), characters);
    if (found) {
      at++;
    }
    return found;
  }

  private int read() {
    peek();
    return readRaw();
  }

  /** The next character; moves over blanks and comments where the flags allow them. */
  private int peek() {
    while ((flags & Pattern.COMMENTS) != 0 && isOneOf(peekRaw(), " \t\n\013\f\r#")) {
      if (readRaw() == '#') {
        String ends = (flags & Pattern.UNIX_LINES) != 0 ? "\0\n" : "\0\n\r\u0085\u2028\u2029";
        while (peekRaw() != END && !isOneOf(peekRaw(), ends)) {
          readRaw();
        }
      }
    }
    return peekRaw();
  }

  private int readRaw() {
    int c = peekRaw();
    at += c == END ? 0 : Character.charCount(c);
    return c;
  }

  private int peekRaw() {
    return at < source.length() ? source.codePointAt(at) : END;
  }

  private static boolean isOneOf(int c, String characters) {
    return c != END && characters.indexOf(c) >= 0;
  }
}
