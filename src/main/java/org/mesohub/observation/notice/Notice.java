package org.mesohub.observation.notice;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.mesohub.observation.DisplayUnits;

/**
 * A message as data. Programs act on its code and arguments, never on its text. Create one with
 * {@link Code#of}.
 *
 * @param field the option or field of the request that it concerns; empty for none
 * @param arguments by the names in the code's {@link Template}, in that order
 */
public record Notice(Code code, Severity severity, String field, Map<String, Argument> arguments) {
  public Notice {
    arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
  }

  /** A sentence that has no code of its own. */
  public static Notice plain(Severity severity, String text) {
    return ReadCode.TEXT.of(text).as(severity);
  }

  public static Notice note(String text) {
    return plain(Severity.NOTE, text);
  }

  public static Notice warning(String text) {
    return plain(Severity.WARNING, text);
  }

  /** Returns a notice that the pages word as this one, and that has another text for commands. */
  public Notice forCommands(String text) {
    return ReadCode.TEXT.of(new Argument.Reworded(text, this)).as(severity);
  }

  public Notice as(Severity other) {
    return new Notice(code, other, field, arguments);
  }

  /** Returns a copy that concerns a field of the request. */
  public Notice at(String other) {
    return new Notice(code, severity, other, arguments);
  }

  /** Returns a copy with other names for the networks of its arguments. */
  public Notice mapNetworks(UnaryOperator<String> names) {
    var mapped = new LinkedHashMap<>(arguments);
    mapped.replaceAll((name, argument) -> argument.mapNetworks(names));
    return new Notice(code, severity, field, mapped);
  }

  /** With its quantities in some units. */
  public Notice inUnits(DisplayUnits units) {
    var converted = new LinkedHashMap<>(arguments);
    converted.replaceAll((name, argument) -> argument.inUnits(units));
    return new Notice(code, severity, field, converted);
  }

  /** The object and the cause, without the field and the remedy. */
  public String statement() {
    return Template.fill(code.template().pattern(), arguments);
  }

  /** The next step; empty for none. */
  public String remedy(Audience audience) {
    return Template.fill(code.template().remedy().wording(audience), arguments);
  }

  /** The field, the statement and the remedy as one sentence. */
  public String text(Audience audience) {
    return text(audience, statement());
  }

  /** The same sentence around another wording of the statement. */
  public String text(Audience audience, String statement) {
    String remedy = remedy(audience);
    return (field.isEmpty() ? "" : field + ": ")
        + statement
        + (remedy.isEmpty() ? "" : "; " + remedy);
  }

  /** The sentence for the command line and the log. */
  public String text() {
    return text(Audience.COMMAND);
  }

  public static List<String> texts(Collection<Notice> notices) {
    return notices.stream().map(Notice::text).toList();
  }

  /** A line for each notice. */
  public static String lines(Collection<Notice> notices) {
    return String.join("\n", texts(notices));
  }

  /** A plain note for each line that is not empty. */
  public static List<Notice> notes(String lines) {
    return lines.lines().filter(line -> !line.isEmpty()).map(Notice::note).toList();
  }
}
