package org.mesohub.quality;

import org.mesohub.Internal;

/** An adjustment covers values whose unit it cannot be converted to. */
@Internal(shared = true)
public final class InapplicableRuleException extends RuntimeException {
  private static final long serialVersionUID = 1;

  InapplicableRuleException(String message) {
    super(message);
  }
}
