package org.mesohub.notice;

import org.mesohub.Internal;

/** The notices of puts and their previews. */
@Internal(shared = true)
public enum PutCode implements Code {
  ;

  private final Template template;

  PutCode(Severity severity, String pattern, Remedy remedy) {
    this.template = new Template(severity, pattern, remedy);
  }

  @Override
  public Template template() {
    return template;
  }
}
