package org.mesohub.notice;

import org.mesohub.Internal;

/** The notices of edits, reverts, alert rules, tokens and partners. */
@Internal(shared = true)
public enum ChangeCode implements Code {
  ;

  private final Template template;

  ChangeCode(Severity severity, String pattern, Remedy remedy) {
    this.template = new Template(severity, pattern, remedy);
  }

  @Override
  public Template template() {
    return template;
  }
}
