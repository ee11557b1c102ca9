package org.mesohub.observation.rules;

import java.util.regex.Pattern;
import org.mesohub.observation.station.Dismissal;
import org.mesohub.observation.station.Edit;

/** The reason of a flag that was made of a finding: {@code check NAME: evidence}. */
public final class FindingReason {
  public static final String PREFIX = "check ";

  /**
   * Replaces evidence from other networks, which a reader of the flag may not be allowed to see.
   */
  public static final String WITHHELD = "compared with nearby stations";

  /** Precedes the list of the neighbours that were compared. */
  public static final String NEIGHBOURS = "; neighbours ";

  private FindingReason() {}

  /**
   * The reason of an edit as clients and peers get it. Flags that {@code check} of release 0.3.0
   * has stored name the neighbours of any network.
   */
  public static String published(Edit edit) {
    String reason = edit.reason();
    int list = isOfCheck(edit) ? reason.indexOf(NEIGHBOURS) : -1;
    if (list < 0) {
      return reason;
    }
    String own = "(" + Pattern.quote(edit.station().network()) + "/[^ /]++ ?)++";
    return reason.substring(list + NEIGHBOURS.length()).matches(own)
        ? reason
        : reason.substring(0, reason.indexOf(':')) + ": " + WITHHELD;
  }

  /** Whether an edit was made of a finding. */
  public static boolean isOfCheck(Edit edit) {
    return edit.reason().startsWith(PREFIX)
        && Dismissal.CHECKS.stream()
            .anyMatch(check -> edit.reason().startsWith(check + ": ", PREFIX.length()));
  }
}
