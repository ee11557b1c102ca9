package org.mesohub.observation.notice;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All tables of codes. */
public final class Codes {
  public static final List<Code> ALL =
      Stream.<Code[]>of(
              // Reads.
              ReadCode.values(),
              // Puts.
              PutCode.values(),
              // Edits and settings.
              ChangeCode.values(),
              // Findings of the checks and states of the overview.
              FindingCode.values(),
              // Failures on which a program acts.
              FailureCode.values())
          .flatMap(Stream::of)
          .toList();

  private static final Map<String, Code> BY_ID =
      ALL.stream().collect(Collectors.toUnmodifiableMap(Code::id, Function.identity()));

  private Codes() {}

  /** Empty for a code of a later release. */
  public static Optional<Code> named(String id) {
    return Optional.ofNullable(BY_ID.get(id));
  }
}
