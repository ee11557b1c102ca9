package org.mesohub.observation.notice;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One row of a table of {@link Code}s.
 *
 * @param pattern the object and the cause, with a {@code {name}} for each argument. It names no
 *     command, flag or control: those belong in the remedy
 * @param names of the arguments, in the order in which the pattern and then the remedy use them
 */
public record Template(Severity severity, String pattern, Remedy remedy, List<String> names) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

  public Template(Severity severity, String pattern, Remedy remedy) {
    this(
        severity,
        pattern,
        remedy,
        Stream.of(pattern, remedy.command(), remedy.url(), remedy.page())
            .flatMap(text -> PLACEHOLDER.matcher(text).results())
            .map(found -> found.group(1))
            .distinct()
            .toList());
  }

  static String fill(String text, Map<String, Argument> arguments) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(found -> {
          Argument argument = arguments.get(found.group(1));
          return Matcher.quoteReplacement(argument == null ? found.group() : argument.text());
        });
  }
}
