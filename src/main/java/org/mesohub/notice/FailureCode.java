package org.mesohub.notice;

import org.mesohub.Internal;

/** The failures on which a program acts. */
@Internal(shared = true)
public enum FailureCode implements Code {
  ;

  private final Template template;

  FailureCode(Severity severity, String pattern, Remedy remedy) {
    this.template = new Template(severity, pattern, remedy);
  }

  @Override
  public Template template() {
    return template;
  }
}
