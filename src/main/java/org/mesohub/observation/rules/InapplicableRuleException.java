package org.mesohub.observation.rules;

/** An adjustment covers values whose unit it cannot be converted to. */
public final class InapplicableRuleException extends RuntimeException {
  private static final long serialVersionUID = 1;

  InapplicableRuleException(String message) {
    super(message);
  }
}
