package org.mesohub.cli.option;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.api.NoticeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.NoticeText;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;
import org.mesohub.storage.scan.Conditions;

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

  /**
   * Leaves out those about conditions, which {@link WhereArgument#check} prints before the read.
   */
  public void received(List<org.mesohub.proto.v1.Notice> messages) {
    print(
        NoticeCodec.read(messages).stream()
            .filter(one -> !one.field().equals(Conditions.FIELD))
            .toList());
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
