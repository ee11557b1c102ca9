package org.mesohub.input.ingest.commit;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutFindings;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.storage.segment.Conflicts;
import org.mesohub.storage.store.RejectStore.Rejected;

/**
 * Handles the rows of a put that contradict each other. Unless the format says which of them
 * prevails, the later value is stored and the earlier one is kept as a rejected row.
 */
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

  /**
   * Protocols in which a row is a write that follows the earlier ones, and that a sender cannot
   * repeat in another form. They are never refused.
   */
  private static final Set<String> OF_WRITES = Set.of("columns", "contract", "influx");

  private static final String REASON =
      "a later row of the input has other values for this station and time";

  private ConflictReport() {}

  /** The error for a file that loses more values than can be kept; otherwise null. */
  static @Nullable ApiException refusal(String format, Conflicts conflicts) {
    return conflicts.isComplete() || hasPrecedence(format) || OF_WRITES.contains(format)
        ? null
        : ApiException.invalid(
            PutCode.TOO_MANY_ROWS_CONTRADICT.of(finding(conflicts), sheets(format)));
  }

  /** The values that lose, as rejected rows. Their lines are not known after the sort. */
  static List<Rejected> rejects(PutInfo put, Conflicts conflicts, long nowMicros) {
    if (conflicts.rows() == 0 || hasPrecedence(put.format())) {
      return List.of();
    }
    return conflicts.lost().stream()
        .limit(Conflicts.LINES_MAX)
        .map(text -> new Rejected(put.putId(), put.options().source(), 0, REASON, text, nowMicros))
        .toList();
  }

  /**
   * The findings with a note if the format defines precedence, and otherwise a first warning.
   *
   * @param format several are joined by {@code +}
   */
  static PutFindings addTo(PutFindings findings, String format, Conflicts conflicts) {
    if (conflicts.rows() == 0) {
      return findings;
    }
    if (hasPrecedence(format)) {
      return findings.with(
          Notice.note(finding(conflicts) + "; the format's order of precedence applies"));
    }
    Notice warning =
        PutCode.ROWS_CONTRADICT.of(
            finding(conflicts),
            conflicts.isComplete()
                ? "the earlier ones"
                : "the first " + Conflicts.LINES_MAX + " earlier ones",
            sheets(format));
    return findings.withNotices(
        Stream.concat(Stream.of(warning), findings.notices().stream()).toList());
  }

  private static boolean hasPrecedence(String format) {
    return Arrays.stream(format.split("\\+", -1)).allMatch(WITH_PRECEDENCE::contains);
  }

  private static String finding(Conflicts conflicts) {
    return "%d %s an earlier row of this input with the same station and time (%s)"
        .formatted(
            conflicts.rows(),
            conflicts.rows() == 1 ? "row contradicts" : "rows contradict",
            conflicts.example());
  }

  private static String sheets(String format) {
    return format.contains("xls") ? " with --sheet" : "";
  }
}
