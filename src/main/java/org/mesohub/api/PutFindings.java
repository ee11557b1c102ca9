package org.mesohub.api;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Question;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;

/**
 * Diagnostics of a put's input, besides rejected rows.
 *
 * @param rejectedCells unreadable cells in otherwise valid rows
 * @param notices the notes and the warnings
 * @param preview null unless the put asked for one
 * @param extent null unless the put may be a download, and has changed rows
 * @param questions those that are open
 * @param otherReadings ids of the puts that read the same file differently
 * @param variables by heading, the known variable and unit; only if proposals are accepted
 */
public record PutFindings(
    long rejectedCells,
    List<Notice> notices,
    @Nullable PutPreview preview,
    @Nullable PutExtent extent,
    List<Question> questions,
    List<String> otherReadings,
    Map<String, String> variables) {
  public static final PutFindings NONE = new PutFindings(0, List.of(), List.of());

  public PutFindings(long rejectedCells, List<String> notes, List<String> warnings) {
    this(
        rejectedCells,
        Stream.concat(notes.stream().map(Notice::note), warnings.stream().map(Notice::warning))
            .toList(),
        null,
        null,
        List.of(),
        List.of(),
        Map.of());
  }

  public static PutFindings of(long rejectedCells, List<Notice> notices) {
    return new PutFindings(rejectedCells, notices, null, null, List.of(), List.of(), Map.of());
  }

  /** How the input was understood. */
  public List<String> notes() {
    return Notice.texts(notices.stream().filter(one -> one.severity() == Severity.NOTE).toList());
  }

  /** What the sender should check. */
  public List<String> warnings() {
    return Notice.texts(notices.stream().filter(one -> one.severity() != Severity.NOTE).toList());
  }

  public PutFindings withExtent(@Nullable PutExtent other) {
    return new PutFindings(
        rejectedCells, notices, preview, other, questions, otherReadings, variables);
  }

  /** Returns a copy with what the sender may act on. */
  public PutFindings with(
      @Nullable PutPreview shown,
      List<Question> open,
      List<String> puts,
      Map<String, String> read) {
    return new PutFindings(rejectedCells, notices, shown, extent, open, puts, read);
  }

  public PutFindings with(Notice notice) {
    return withNotices(Stream.concat(notices.stream(), Stream.of(notice)).distinct().toList());
  }

  public PutFindings withWarning(String warning) {
    return with(Notice.warning(warning));
  }

  public PutFindings withNotices(List<Notice> all) {
    return new PutFindings(
        rejectedCells, all, preview, extent, questions, otherReadings, variables);
  }

  public PutFindings {
    notices = List.copyOf(notices);
  }
}
