package org.mesohub.notice;

import org.mesohub.Internal;

/** The notices of reads. */
@Internal(shared = true)
public enum ReadCode implements Code {
  /** A sentence without a code of its own, such as one from another release. */
  TEXT(Severity.NOTE, "{text}", Remedy.NONE);

  private final Template template;

  ReadCode(Severity severity, String pattern, Remedy remedy) {
    this.template = new Template(severity, pattern, remedy);
  }

  @Override
  public Template template() {
    return template;
  }
}
