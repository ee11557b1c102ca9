package org.mesohub.api.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The syntax of one configuration value: its parser and a description of what it expects.
 *
 * @param expected what a right value looks like, for the message
 * @param parse empty when the text is not a right value
 * @param secret whether a wrong value is left out of messages, as it may be nearly right
 */
record ValueSyntax<T>(String expected, Function<String, Optional<T>> parse, boolean secret) {
  ValueSyntax(String expected, Function<String, Optional<T>> parse) {
    this(expected, parse, false);
  }

  static final ValueSyntax<Path> PATH =
      new ValueSyntax<>(
          "a path", text -> text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text)));

  static final ValueSyntax<Boolean> BOOL =
      new ValueSyntax<>(
          "true or false",
          text ->
              switch (text) {
                case "true" -> Optional.of(true);
                case "false" -> Optional.of(false);
                default -> Optional.empty();
              });

  /** Ids of nodes, clusters, networks and principals: short enough for keys, without blanks. */
  static final ValueSyntax<String> ID =
      matching("1 to 64 letters, digits, or . _ - / +", "[\\p{L}\\p{N}._/+-]{1,64}");

  /** The name of a network that is read, which may be a partner's: {@code valley@lab}. */
  static final ValueSyntax<String> NETWORK =
      matching(ID.expected + " @", "[\\p{L}\\p{N}._/+@-]{1,64}");

  /** The host is literal, because it becomes part of the pages' content security policy. */
  static final ValueSyntax<String> TILE_URL =
      new ValueSyntax<>(
          "a URL such as https://tiles.example.org/{z}/{x}/{y}.png",
          text ->
              Optional.of(text)
                  .filter(url -> url.matches("https?://[A-Za-z0-9.-]+(:[0-9]{1,5})?/\\S+"))
                  .filter(
                      url -> url.contains("{z}") && url.contains("{x}") && url.contains("{y}")));

  static ValueSyntax<String> text(int charsMax) {
    return new ValueSyntax<>(
        "1 to " + charsMax + " characters",
        text -> text.isEmpty() || text.length() > charsMax ? Optional.empty() : Optional.of(text));
  }

  static ValueSyntax<Integer> integer(int min, int max) {
    return new ValueSyntax<>(
        "a whole number from " + min + " to " + max,
        text -> {
          if (!text.matches("-?[0-9]{1,10}")) {
            return Optional.empty();
          }
          long number = Long.parseLong(text);
          return number >= min && number <= max ? Optional.of((int) number) : Optional.empty();
        });
  }

  static ValueSyntax<Long> size(long min, long max) {
    return new ValueSyntax<>(
        "a size from "
            + Units.formatSize(min)
            + " to "
            + Units.formatSize(max)
            + ", written like 64 MiB or 10 GiB",
        text -> Units.size(text).filter(bytes -> bytes >= min && bytes <= max));
  }

  static ValueSyntax<Duration> duration(Duration min, Duration max) {
    return new ValueSyntax<>(
        "a duration from "
            + Units.formatDuration(min)
            + " to "
            + Units.formatDuration(max)
            + ", written like 500ms, 30s, 5m or 2h",
        text -> Units.duration(text).filter(d -> d.compareTo(min) >= 0 && d.compareTo(max) <= 0));
  }

  /** One of some words, in any letter case. */
  static ValueSyntax<String> oneOf(String... words) {
    return new ValueSyntax<>(
        "one of " + String.join(", ", words),
        text -> Stream.of(words).filter(text::equalsIgnoreCase).findAny());
  }

  static ValueSyntax<String> matching(String expected, String pattern) {
    return new ValueSyntax<>(expected, text -> Optional.of(text).filter(t -> t.matches(pattern)));
  }
}
