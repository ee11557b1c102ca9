package org.mesohub.notice;

import org.mesohub.Internal;

/** The findings of the checks, and the reasons for a state in the overview. */
@Internal(shared = true)
public enum FindingCode implements Code {
  ;

  private final Template template;

  FindingCode(Severity severity, String pattern, Remedy remedy) {
    this.template = new Template(severity, pattern, remedy);
  }

  @Override
  public Template template() {
    return template;
  }
}
