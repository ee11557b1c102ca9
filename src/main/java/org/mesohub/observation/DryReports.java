package org.mesohub.observation;

import java.util.regex.Pattern;
import org.mesohub.Internal;

/** An automatic station omits the hourly amount of its METAR when the hour is dry. */
@Internal(shared = true)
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

  private DryReports() {}

  /**
   * Whether a report confirms an amount of zero beside it. IEM writes zero for any report without
   * an amount, also where nobody measures.
   */
  public static boolean allowsZero(String report) {
    return isDry(report)
        || (OBSERVED.matcher(report).lookingAt()
            && !NOT_DRY.matcher(report).find()
            && !RECENT.matcher(report).find());
  }

  /** Whether a report says that nothing fell since the last routine report. */
  public static boolean isDry(String report) {
    return AUTOMATIC.matcher(report).find() && !NOT_DRY.matcher(report).find();
  }
}
