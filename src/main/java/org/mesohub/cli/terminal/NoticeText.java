package org.mesohub.cli.terminal;

import java.util.LinkedHashMap;
import java.util.List;
import org.mesohub.cli.Console;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Audience;
import org.mesohub.observation.notice.Notice;

/**
 * Words notices for standard error. On a terminal, the statement names columns by their labels and
 * units by their symbols. The remedy keeps the spelling that is typed, and a pipe gets the node's
 * text.
 */
public final class NoticeText {
  private NoticeText() {}

  public static String of(Console console, Notice notice) {
    return console.errTerminal() ? labelled(notice) : notice.text();
  }

  /** For a sentence of a response, which may be among the notices that it has as data. */
  public static String of(Console console, String sentence, List<Notice> notices) {
    return notices.stream()
        .filter(notice -> console.errTerminal() && notice.text().equals(sentence))
        .findFirst()
        .map(NoticeText::labelled)
        .orElse(sentence);
  }

  private static String labelled(Notice notice) {
    var arguments = new LinkedHashMap<>(notice.arguments());
    arguments.replaceAll((name, argument) -> labelled(argument));
    return notice.text(
        Audience.COMMAND,
        new Notice(notice.code(), notice.severity(), notice.field(), arguments).statement());
  }

  /** A variable without a unit is a name from the request, or one to put there, and stays. */
  private static Argument labelled(Argument argument) {
    if (argument instanceof Argument.Nested nested) {
      return new Argument.Text(labelled(nested.notice()));
    }
    if (argument instanceof Argument.Unit unit) {
      return new Argument.Text(Wording.symbol(unit.text()));
    }
    if (argument instanceof Argument.Variable variable && variable.text().contains("[")) {
      String label = variable.text();
      return new Argument.Text(
          VariableDictionary.byLabel(label).map(Wording::caption).orElse(label));
    }
    return argument;
  }
}
