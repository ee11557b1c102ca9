package org.mesohub.ingest.commit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Set;
import org.mesohub.api.PutFindings;
import org.mesohub.segment.Conflicts;

/** Reports the rows of a put that contradict each other. */
final class ConflictReport {
  /** Formats in which a repeated key is routine, and whose rules say which report prevails. */
  private static final Set<String> WITH_PRECEDENCE =
      Set.of(
          "metar",
          "synop",
          "bufr",
          "madis",
          "mesowest",
          "mesowest-dat",
          "isd",
          "ghcnh",
          "lcd",
          "iem");

  private ConflictReport() {}

  /**
   * The findings with a note if the format defines precedence, and otherwise a first warning.
   *
   * @param format several are joined by {@code +}
   */
  static PutFindings addTo(PutFindings findings, String format, Conflicts conflicts) {
    if (conflicts.rows() == 0) {
      return findings;
    }
    String text =
        "%d %s an earlier row of this input with the same station and time (%s)"
            .formatted(
                conflicts.rows(),
                conflicts.rows() == 1 ? "row contradicts" : "rows contradict",
                conflicts.example());
    var notes = new ArrayList<>(findings.notes());
    var warnings = new ArrayList<>(findings.warnings());
    if (Arrays.stream(format.split("\\+", -1)).allMatch(WITH_PRECEDENCE::contains)) {
      notes.add(text + "; the format's order of precedence applies");
    } else {
      warnings.add(
          0,
          text
              + "; the later value is kept. Check the stations, times and --zone, or put the parts separately"
              + (format.contains("xls") ? " with --sheet" : ""));
    }
    return new PutFindings(findings.rejectedCells(), notes, warnings);
  }
}
