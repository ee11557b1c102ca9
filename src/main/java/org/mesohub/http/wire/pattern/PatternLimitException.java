package org.mesohub.http.wire.pattern;

/**
 * A regular expression exceeds a limit. The message continues a sentence that begins with the
 * expression, as in "takes too long; ...".
 */
public final class PatternLimitException extends RuntimeException {
  private static final long serialVersionUID = 1;

  PatternLimitException(String message) {
    super(message, null, false, false);
  }
}
