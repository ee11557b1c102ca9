package org.mesohub.cli.option;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.api.NoticeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.NoticeText;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;
import org.mesohub.proto.v1.Quality;

/** Prints the notices of one command on standard error, each once. */
public final class NoticeLines {
  private final Console console;
  private final boolean quiet;
  private final Set<String> printed = new HashSet<>();

  /**
   * @param quiet whether to print only warnings
   */
  public NoticeLines(Console console, boolean quiet) {
    this.console = console;
    this.quiet = quiet;
  }

  public void received(List<org.mesohub.proto.v1.Notice> messages) {
    print(NoticeCodec.read(messages));
  }

  /**
   * Says how many values a result has left out, if any.
   *
   * @param quality of the request; statistics leave out what is flagged as bad even if it is to
   *     keep
   */
  public void removedValues(long count, Quality quality) {
    if (count > 0 && !quiet) {
      console.message(
          (quality == Quality.QUALITY_KEEP
                  ? "flags removed %d bad %s; --raw ignores flags and adjustments"
                  : "quality checks removed %d %s; --raw uses all values as they were put")
              .formatted(count, count == 1 ? "value" : "values"));
    }
  }

  public void print(List<Notice> notices) {
    notices.stream()
        .filter(one -> !quiet || one.severity() != Severity.NOTE)
        .filter(one -> printed.add(one.text()))
        .forEach(one -> console.message(NoticeText.of(console, one)));
  }

  /** For the messages that a response has only as text. */
  public void sentences(List<String> lines) {
    lines.stream().filter(printed::add).forEach(console::message);
  }
}
