package org.mesohub.observation;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the METAR and SYNOP reports that omit their amount because it is zero. */
public final class DryReports {
  /** The station type that always has a gauge; observers also type a zero for the letter. */
  private static final Pattern AUTOMATIC = Pattern.compile(" A[O0]2");

  /** The gauge is out of order, or the report has an amount or weather that contradicts zero. */
  private static final Pattern NOT_DRY =
      Pattern.compile(" (PNO|P[0-9/]{4}|[-+]?(SH|TS|FZ)?(RA|SN|DZ|PL|UP|GR|GS)+)\\b");

  /** The identifiers of the United States, whose observers measure precipitation. */
  private static final Pattern OBSERVED =
      Pattern.compile("(?:(?:METAR|SPECI) )?(?:K...|P[AHG]..|TJ..) [0-9]{6}Z (?!AUTO)");

  /** Precipitation began or ended since the last report. */
  private static final Pattern RECENT = Pattern.compile("(RA|SN|DZ|PL|UP|GR|GS)[BE][0-9]");

  /** The station, which may be repeated; iR = 3 (WMO table 1819); and no amount in section 1. */
  private static final Pattern DRY_SYNOP =
      Pattern.compile(
          "(?:(?:CC[A-Z] )?AAXX \\S{5} )?([0-9]{5}) (?:\\1 )?+3[0-7/][0-9/]{3} [0-9/]{5}"
              + "(?!(?: [0-5/]\\S{4}){0,6} 6(?!000|///))");

  private DryReports() {}

  /** The WMO index of a SYNOP that states that nothing fell; -1 for any other report. */
  public static int drySynopStation(String report) {
    Matcher dry = DRY_SYNOP.matcher(report);
    return dry.lookingAt() ? Integer.parseInt(dry.group(1)) : -1;
  }

  /** Whether a WMO index is of India, whose amounts accumulate from 03 UTC. */
  public static boolean isIndian(int station) {
    return station >= 42_000 && station < 43_400;
  }

  /** From 1 to 24, for an hour of the day in UTC. */
  public static int hoursSince0300(int hour) {
    return Math.floorMod(hour - 4, 24) + 1;
  }

  /** The hours that a SYNOP's past weather covers, by its hour in UTC. */
  public static int synopticHours(int hour) {
    return hour % 6 == 0 ? 6 : hour % 3 == 0 ? 3 : 1;
  }

  /**
   * Whether a report confirms an amount of zero beside it. IEM writes zero for any report without
   * an amount, also where nobody measures.
   */
  public static boolean allowsZero(String report) {
    return report.contains("AAXX ")
        || drySynopStation(report) >= 0
        || isDry(report)
        || (OBSERVED.matcher(report).lookingAt()
            && !NOT_DRY.matcher(report).find()
            && !RECENT.matcher(report).find());
  }

  /** Whether a METAR says that nothing fell since the last routine report. */
  public static boolean isDry(String report) {
    return AUTOMATIC.matcher(report).find() && !NOT_DRY.matcher(report).find();
  }
}
