package org.mesohub.api;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.Question;
import org.mesohub.notice.Notice;
import org.mesohub.notice.Severity;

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
    @Internal(shared = true) List<Notice> notices,
    @Internal(shared = true) @Nullable PutPreview preview,
    @Internal(shared = true) @Nullable PutExtent extent,
    @Internal(shared = true) List<Question> questions,
    @Internal(shared = true) List<String> otherReadings,
    @Internal(shared = true) Map<String, String> variables) {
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

  @Internal(shared = true)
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

  @Internal(shared = true)
  public PutFindings withExtent(@Nullable PutExtent other) {
    return new PutFindings(
        rejectedCells, notices, preview, other, questions, otherReadings, variables);
  }

  /** Returns a copy with what the sender may act on. */
  @Internal(shared = true)
  public PutFindings with(
      @Nullable PutPreview shown,
      List<Question> open,
      List<String> puts,
      Map<String, String> read) {
    return new PutFindings(rejectedCells, notices, shown, extent, open, puts, read);
  }

  @Internal(shared = true)
  public PutFindings with(Notice notice) {
    return withNotices(Stream.concat(notices.stream(), Stream.of(notice)).distinct().toList());
  }

  @Internal(shared = true)
  public PutFindings withWarning(String warning) {
    return with(Notice.warning(warning));
  }

  @Internal(shared = true)
  public PutFindings withNotices(List<Notice> all) {
    return new PutFindings(
        rejectedCells, all, preview, extent, questions, otherReadings, variables);
  }

  @Internal(shared = true)
  public PutFindings {
    notices = List.copyOf(notices);
  }
}
