package org.mesohub.observation.notice;

import static org.mesohub.observation.notice.Severity.ERROR;
import static org.mesohub.observation.notice.Severity.NOTE;
import static org.mesohub.observation.notice.Severity.WARNING;

/** The notices of reads. */
public enum ReadCode implements Code {
  /** A sentence without a code of its own, such as one from another release. */
  TEXT(NOTE, "{text}", Remedy.NONE),

  /** A part of another notice. */
  EITHER(NOTE, "{one} or {other}", Remedy.NONE),

  // The names of a selection.
  UNKNOWN_STATION(WARNING, "station {name} is unknown; {hint}", Remedy.NONE),
  UNKNOWN_NETWORK(WARNING, "network {name} is unknown; {hint}", Remedy.NONE),
  EMPTY_GROUP(WARNING, "no selected station has {group}; {hint}", Remedy.NONE),
  MORE_UNKNOWN(WARNING, "these names select nothing either: {names}", Remedy.NONE),
  STATION_IN_OTHER_NETWORK(
      WARNING,
      "station {name} is not in network {networks}; it is stored as {stations}",
      Remedy.NONE),
  UNCONFIRMED_NAME(
      WARNING,
      "{names} was not found, and cluster {clusters} did not list its stations",
      Remedy.everywhere("check the name, or try again later")),
  NAMESAKE(
      NOTE,
      "station {name} means {stations}, and not a partner's {namesakes}",
      Remedy.everywhere("to read that station, name it with its network")),
  UNSHARED_NETWORK(
      WARNING,
      "network '{network}' is not shared with this cluster, or was renamed",
      Remedy.of(
          "mesohub peer status lists the shared networks", "the Cluster page lists the partners")),

  // Past states.
  COMMIT_OF_TIME(NOTE, "as of {time}: commit {commit}", Remedy.NONE),
  COMMIT_OF_TIME_UNSURE(
      WARNING,
      "as of {time}: commit {commit} is read, but up to {count} more, from the last six hours before that time, may be missing, because their times are no longer kept",
      Remedy.everywhere("cite the commit, and not the time")),
  PAST_OF_OTHER_CLUSTER(
      ERROR,
      "'{name}' is of another cluster, and only the owner of a station has its history",
      Remedy.everywhere("ask that cluster, or select only this cluster's stations")),
  PAST_WITHOUT_PEERS(
      WARNING,
      "other clusters may have rows or rules of these stations, which a past commit does not include",
      Remedy.NONE),

  // Networks whose indoor sensors are withheld.
  HISTORY_WITHHELD(
      WARNING,
      "the history of {networks} has no values, because earlier versions may be of indoor or private sensors",
      Remedy.of("send a token with the right to read", "sign in")),
  COMMIT_WITHHELD(
      ERROR,
      "commit {commit} of {networks} is withheld, because earlier values may be of indoor or private sensors; the oldest readable is commit {latest}",
      Remedy.of("send a token with the right to read", "sign in")),

  UNKNOWN_VARIABLE(
      ERROR, "unknown variable '{name}'; the nearest known names are {nearest}", Remedy.NONE),

  // Indices.
  INDEX_LACKS_VARIABLE(
      ERROR,
      "{index} needs {variables}, which {lack}",
      Remedy.of("choose other stations or indices", "")),
  INDEX_LACKS_SITE(
      ERROR,
      "reference evapotranspiration needs {fact}, which {lack}",
      Remedy.of(
          "record it with 'mesohub station set' and {flags}, or put a station list",
          "record it on the station's page")),
  RECORD_TOO_SHORT(
      ERROR,
      "normals and percentiles need 80 % of the years {base}, and the longest record, that of {station}, is from {first} to {last}",
      Remedy.everywhere("{advice}")),

  // Other clusters.
  ROWS_MISSING(
      ERROR,
      "Rows may be missing: no complete response from {causes}",
      Remedy.everywhere("try again later")),
  OLD_COPY(
      WARNING,
      "cluster {cluster} is down, and its rows are from a copy that is {seconds} s old (complete at {time})",
      Remedy.NONE),
  NO_INTERVALS(
      WARNING,
      "cluster {cluster} did not list its stations, so statistics ignore their recorded intervals and zones",
      Remedy.everywhere("try again")),
  NO_OWN_COLUMNS(
      WARNING,
      "cluster {cluster} did not say which columns it has, so the names of variables were resolved without them",
      Remedy.everywhere("try again")),
  NO_NEIGHBOURS(
      WARNING,
      "cluster {cluster} did not respond, so its stations were not used as neighbours, unless they are copied here",
      Remedy.NONE),
  OWNER_DID_NOT_ANSWER(
      WARNING,
      "cluster {cluster} did not answer the question itself, so its stations were judged here, without its reviews and its list of rules",
      Remedy.NONE),
  NAME_UNRESOLVED(
      ERROR,
      "cluster {cluster} did not list its stations, so the meaning of '{name}' there is unknown",
      new Remedy(
          "try again, name the networks, or use scope local",
          "try again, name the networks, or use scope local",
          "try again later")),
  FORMER_IDS_UNKNOWN(
      ERROR,
      "cluster {cluster} did not list its stations, so their former ids are unknown",
      Remedy.everywhere("try again, or list without naming stations")),
  STATION_UNAVAILABLE(
      ERROR,
      "cluster {clusters} did not respond, and may have the station {station}",
      Remedy.everywhere("try again later")),
  WORKBOOK_INCOMPLETE(
      ERROR,
      "cluster {cluster} did not respond in full, so the workbook would be incomplete",
      Remedy.everywhere("try again later, or choose another network")),
  LIST_TOO_LARGE(ERROR, "{text}", Remedy.NONE),

  // What a request leaves to a default.

  CUT_AT_START(
      NOTE,
      "the range starts within the period {period}, which therefore lacks its part before {time}",
      Remedy.NONE),
  CUT_AT_END(
      NOTE,
      "the range ends within the period {period}, which therefore lacks its part from {time} on",
      Remedy.everywhere("the end of a range is excluded")),
  WHOLE_PERIOD(
      NOTE,
      "the period {period} is computed whole, although the range divides it at {time}",
      new Remedy("for the range alone, use --every all", "for the range alone, use every=all", "")),
  LAST_DAY_EXCLUDED(
      NOTE,
      "{date} is not included, because the end of a range is excluded",
      Remedy.everywhere("to include it, end the range at {next}")),

  // Values that a result leaves out.
  UNADJUSTABLE(
      WARNING,
      "values of {station} {variables}{others} are unknown: an adjustment does not fit the unit or size of the values",
      Remedy.of("see 'mesohub adjust --list'", "see the station's page")),
  UNKNOWN_RAIN_PERIOD(
      WARNING,
      "totals leave out precipitation of station {station}{others}: with a flag of MADIS and no interval, its period is unknown",
      Remedy.of(
          "if the file is not from MADIS, put it again with a --mapping that has the line 'passed : CODE, CODE'",
          "if the file is not from MADIS, upload it again with a mapping that has the line 'passed : CODE, CODE'")),
  COARSE_AMOUNTS(
      WARNING,
      "totals leave out the amounts of station {station}{others}: each covers more than 1.5 periods",
      Remedy.of(
          "choose a longer period, or the statistic long_sum of 'stats'",
          "choose a longer period")),
  RAIN_LEFT_OVER(
      WARNING,
      "totals of station {station}{others} leave out rain that fell during a gap of more than 1.5 periods: the gauge rose by {depth} from {from} to {to}",
      Remedy.of(
          "choose a longer period, or the statistic long_sum of 'stats'",
          "choose a longer period")),
  DOUBTFUL_RAIN(
      WARNING,
      "totals of station {station}{others} have steps that may be rain or a fault: {cause}, {depth} at {time}, {counted}{earlier}",
      Remedy.of(
          "see 'mesohub check', and flag or dismiss them; or declare the gauge with 'mesohub sensors gauge'",
          "flag or dismiss them on the station's page")),

  // Checks.
  NOTHING_TO_CHECK(
      NOTE, "not checked: no selected values that have checks: {stations}", Remedy.NONE),
  NOT_CHECKED(NOTE, "not checked: {check}, {reason}: {amount} of {stations}", Remedy.NONE),
  REPORT_NOT_CHECKED(
      WARNING,
      "The values were not checked for faults of sensors ({cause})",
      Remedy.everywhere("check them before use.")),
  DISMISSED_FINDINGS(
      NOTE,
      "dismissed findings are left out",
      new Remedy("--raw includes them", "raw includes them", "")),

  // Why a result lacks rows. The argument "of" names the station or network, if it concerns one.
  NO_ROWS(
      NOTE,
      "no rows",
      Remedy.of(
          "'mesohub stations' shows what is stored", "the Stations page shows what is stored")),
  MANY_ABSENT(NOTE, "the result has no {kind} named {names}", Remedy.NONE),
  NOTHING_STORED(
      NOTE,
      "no rows{of}: nothing is stored",
      Remedy.of("'mesohub put' stores files", "the Upload page stores files")),
  ONLY_LISTED(
      NOTE,
      "no rows{of}: only a station list is stored",
      Remedy.of("'mesohub put' stores observations", "the Upload page stores observations")),
  NONE_THEN_OR_NOW(
      NOTE, "no rows{of}: none matched at that commit, and none is stored now", Remedy.NONE),
  NONE_AT_COMMIT(
      NOTE,
      "no rows{of}: there were none at commit {commit}",
      Remedy.of("'mesohub commits' lists the puts", "the History page lists the uploads")),
  OUTSIDE_RECORD(
      NOTE,
      "no rows{of}: the record runs from {first} to {last}, outside the requested times",
      Remedy.NONE),
  GAP(
      NOTE,
      "no rows{of}: the record runs from {first} to {last}, but the selected part is a gap or was deleted{elsewhere}",
      Remedy.NONE),
  OUTSIDE_BOX(
      NOTE,
      "no rows{of}: no position is inside the box",
      new Remedy(
          "--bbox takes W,S,E,N, and 'mesohub stations' shows the positions",
          "bbox takes W,S,E,N",
          "")),
  TESTED_NOT_STORED(
      NOTE,
      "no rows{of}: a condition tests {variable}, and the stored variables are {stored}",
      Remedy.NONE),
  NONE_MATCHES(
      NOTE,
      "no rows{of}: none matches the conditions",
      Remedy.of("check the values, and add their unit as in 'TMPF>25 C'", "check the values")),
  ROWS_WITHOUT_RESULT(
      NOTE, "{subject} has rows but no result; its variables are {stored}", Remedy.NONE),
  VARIABLE_NOT_STORED(
      NOTE, "no values of {variable}: the selected stations have {stored}", Remedy.NONE),
  VARIABLE_DERIVABLE(
      NOTE,
      "no values of {variable}: the selected stations have {stored}",
      new Remedy("try --derive", "try derive", "")),
  VARIABLE_ELSEWHERE(
      NOTE, "no values of {variable} in this result, although some are stored", Remedy.NONE);

  private final Template template;

  ReadCode(Severity severity, String pattern, Remedy remedy) {
    this.template = new Template(severity, pattern, remedy);
  }

  @Override
  public Template template() {
    return template;
  }
}
