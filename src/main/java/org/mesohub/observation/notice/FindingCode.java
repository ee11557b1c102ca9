package org.mesohub.observation.notice;

/** The findings of the checks, and the reasons for a state in the overview. */
public enum FindingCode implements Code {
  FINDING(Severity.WARNING, "{fault}", Remedy.NONE),
  FINDING_WITH_EVIDENCE(Severity.WARNING, "{fault} ({evidence})", Remedy.NONE),
  FIRST_OF_SEVERAL(Severity.NOTE, "{times} times, first {evidence}", Remedy.NONE),
  MEASURED(Severity.NOTE, "{value}", Remedy.NONE),
  MEASURED_BY(Severity.NOTE, "{sensor} {value}", Remedy.NONE),
  FIRST_AND_LAST(Severity.NOTE, "{first} at first, last {last}", Remedy.NONE),
  JUMP(Severity.NOTE, "{from} to {to}", Remedy.NONE),
  EXPECTED(Severity.NOTE, "{measured}, expected about {expected}", Remedy.NONE),
  TOO_HIGH(Severity.NOTE, "{sensor} about {difference} too high", Remedy.NONE),
  TOO_LOW(Severity.NOTE, "{sensor} about {difference} too low", Remedy.NONE),
  ABOVE_OTHER_SENSOR(Severity.NOTE, "about {difference} higher; either may be wrong", Remedy.NONE),
  BELOW_OTHER_SENSOR(Severity.NOTE, "about {difference} lower; either may be wrong", Remedy.NONE),
  BESIDE_OTHER_GAUGE(
      Severity.NOTE, "{measured}, another gauge {other}; either may be wrong", Remedy.NONE),
  LIMIT_NOT_APPLIED(
      Severity.WARNING, "a limit of {station} was not applied: {problem}", Remedy.NONE),
  PEERS_NOT_LISTED(
      Severity.NOTE,
      "only stations stored in this cluster are listed",
      Remedy.of("scope all adds those of peers", "")),
  OVERVIEW_LACKS_PEERS(
      Severity.WARNING,
      "incomplete: no response from {clusters}, whose stations are unavailable or missing",
      Remedy.of("see 'mesohub peer status'", "see the Cluster page")),
  OVERVIEW_LACKS_ROWS(
      Severity.WARNING,
      "stations of {networks} may be missing, because stored rows are lost",
      Remedy.of("see 'mesohub status'", "see the Cluster page")),
  UNIT_NOT_CONVERTIBLE(
      Severity.NOTE,
      "{variable} is empty at {stations}, whose unit cannot be converted to '{unit}'",
      Remedy.everywhere("select them separately")),
  CHECKS_PENDING(
      Severity.NOTE,
      "the checks of {stations} are not done, so findings may be missing or outdated",
      Remedy.NONE),
  CHECKS_FAILED(Severity.WARNING, "the checks of {station} failed: {cause}", Remedy.NONE),
  CHECKS_LACK_NEIGHBOURS(
      Severity.WARNING,
      "the checks of {stations} lack the neighbours of a peer that does not respond",
      Remedy.of("see 'mesohub peer status'", "see the Cluster page")),
  CHECKS_SHORTENED(
      Severity.NOTE,
      "with so many rows, findings cover only the last {days} days",
      Remedy.of("'mesohub check' finds earlier ones", "")),
  TODAY_IN_UTC(
      Severity.NOTE,
      "today is the UTC day at {stations}, for lack of a time zone",
      Remedy.of("record one with 'mesohub station set ID --time-zone ZONE'", ""));

  private final Template template;

  FindingCode(Severity severity, String pattern, Remedy remedy) {
    this.template = new Template(severity, pattern, remedy);
  }

  @Override
  public Template template() {
    return template;
  }
}
