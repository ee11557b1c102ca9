package org.mesohub.format;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.notice.PutCode;

/**
 * The input as a whole cannot be read (a bad row is a reject instead). The message says what was
 * seen, where, and what is accepted.
 */
public final class FormatException extends RuntimeException implements Noticed {
  private static final long serialVersionUID = 1L;

  private final long offset;
  private transient List<Question> questions = List.of();
  private transient @Nullable InputTable table;
  private transient @Nullable Notice notice;

  /** A refusal that concerns no particular byte; its offset is 0. */
  @Internal
  public FormatException(String message) {
    this(message, 0);
  }

  @Internal
  public FormatException(Notice notice) {
    this(notice.text(), notice);
  }

  /** For a released message that is not the text of its notice. */
  @Internal
  public FormatException(String message, Notice notice) {
    this(message);
    this.notice = notice;
  }

  public FormatException(String message, long offset) {
    super(message);
    this.offset = offset;
  }

  public FormatException(String message, long offset, Throwable cause) {
    super(message, cause);
    this.offset = offset;
    if (cause instanceof FormatException inner) {
      questions = inner.questions;
      table = inner.table;
      notice = message.equals(inner.getMessage()) ? inner.notice : null;
    }
  }

  /** The same refusal of one file of an archive, or of one sheet. */
  @Internal
  public FormatException inMember(String name) {
    var named = new FormatException(name + ": " + getMessage(), offset, this);
    named.notice = notice == null ? null : PutCode.IN_MEMBER.of(name, notice);
    return named;
  }

  @Override
  public @Nullable Notice notice() {
    return notice;
  }

  /** A refusal of the whole input that the sender can answer. */
  @Internal
  public static FormatException asking(String message, Question question) {
    return asking(message, List.of(question), null);
  }

  /**
   * A refusal of the whole input that the sender can answer.
   *
   * @param table as far as it was understood
   */
  @Internal
  public static FormatException asking(
      String message, List<Question> questions, @Nullable InputTable table) {
    var refusal = new FormatException(message);
    refusal.questions = List.copyOf(questions);
    refusal.table = table;
    return refusal;
  }

  /** What the message asks of the sender; inherited from a cause. */
  public List<Question> questions() {
    return questions;
  }

  /** The refused table as far as it was understood; inherited from a cause. */
  public @Nullable InputTable table() {
    return table;
  }
}
