package org.mesohub.observation.notice;

/** The failures on which a program acts, and the doubts about how a request was written. */
public enum FailureCode implements Code {
  RANGE_ENDS_IN_1970(
      Severity.WARNING,
      "the range ends at 1970-01-01, because to_us is 0 or omitted after a negative from_us",
      Remedy.everywhere("state the times in selection.range, where an omitted bound is open")),
  RANGE_STARTS_IN_1970(
      Severity.WARNING,
      "the range starts at 1970-01-01, because from_us is 0 or omitted",
      Remedy.everywhere("state the times in selection.range, where an omitted bound is open")),

  // Peers recognize the next two by their wording where a call passes on no notice.
  NO_CREDENTIALS(
      Severity.ERROR,
      "this node wants a token: send authorization metadata, Bearer <token>",
      Remedy.NONE),
  NOT_INVITED(
      Severity.ERROR,
      "it has removed this cluster, or has no invitation for it{detail}: ask its operator for a new invitation",
      Remedy.NONE);

  private final Template template;

  FailureCode(Severity severity, String pattern, Remedy remedy) {
    this.template = new Template(severity, pattern, remedy);
  }

  @Override
  public Template template() {
    return template;
  }
}
