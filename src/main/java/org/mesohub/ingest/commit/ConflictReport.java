package org.mesohub.ingest.commit;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.api.PutFindings;
import org.mesohub.notice.Notice;
import org.mesohub.notice.PutCode;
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
    if (Arrays.stream(format.split("\\+", -1)).allMatch(WITH_PRECEDENCE::contains)) {
      return findings.with(Notice.note(text + "; the format's order of precedence applies"));
    }
    Notice warning =
        PutCode.ROWS_CONTRADICT.of(text, format.contains("xls") ? " with --sheet" : "");
    return findings.withNotices(
        Stream.concat(Stream.of(warning), findings.notices().stream()).toList());
  }
}
