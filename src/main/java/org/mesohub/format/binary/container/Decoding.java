package org.mesohub.format.binary.container;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.mesohub.format.FormatException;

/**
 * Reports the failures of a library's decoder as damaged input. Libraries throw unchecked
 * exceptions of any type for bad bytes, so calls of the sink, whose exceptions must pass unchanged,
 * belong outside of {@link #call}.
 *
 * @param subject what is decoded: "the zip archive"
 */
public record Decoding(String subject) {
  private static final int DETAIL_CHARS_MAX = 200;

  /** A call of a decoder. */
  public interface Step<T> {
    T run() throws IOException;
  }

  public <T> T call(Step<T> step) {
    try {
      return step.run();
    } catch (FormatException | UncheckedIOException e) {
      throw e;
    } catch (IOException | RuntimeException | StackOverflowError e) {
      throw damaged(e);
    }
  }

  public FormatException damaged(Throwable cause) {
    String message = cause.getMessage();
    String fallback = cause instanceof EOFException ? "it ends unexpectedly" : "invalid data";
    String detail =
        message == null ? fallback : ArchiveMembers.printable(message, DETAIL_CHARS_MAX);
    return new FormatException(message(detail), 0, cause);
  }

  public FormatException damaged(String detail) {
    return new FormatException(message(detail));
  }

  private String message(String detail) {
    return "%s is damaged or truncated (%s): send the complete file again"
        .formatted(subject, detail);
  }
}
