package org.mesohub.format;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/**
 * The input as a whole cannot be read (a bad row is a reject instead). The message says what was
 * seen, where, and what is accepted.
 */
public final class FormatException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long offset;
  private transient List<Question> questions = List.of();
  private transient @Nullable InputTable table;

  /** A refusal that concerns no particular byte; its offset is 0. */
  @Internal
  public FormatException(String message) {
    this(message, 0);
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
    }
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
  @Internal(shared = true)
  public List<Question> questions() {
    return questions;
  }

  /** The refused table as far as it was understood; inherited from a cause. */
  @Internal(shared = true)
  public @Nullable InputTable table() {
    return table;
  }

  /** Offset in the input as fed, in bytes. */
  public long offset() {
    return offset;
  }
}
