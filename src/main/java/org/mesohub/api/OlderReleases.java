package org.mesohub.api;

import java.util.stream.Stream;

/**
 * Recognizes the failures that releases up to 0.4.0 send only as text. This is the one place that
 * knows their wording; everything else acts on a status or on the code of a notice.
 */
public final class OlderReleases {
  private OlderReleases() {}

  /** Whether a node has ignored the field {@code purge} of a deletion, and found no selection. */
  public static boolean lacksPurge(Throwable refusal) {
    return String.valueOf(refusal.getMessage()).contains("selection: specify");
  }

  /** Whether a status message stands for {@code FailureCode.NO_CREDENTIALS}. */
  public static boolean wantsCredentials(String message) {
    return message.startsWith("this node wants a token");
  }

  /** Whether a status message says that a peer has removed the calling cluster. */
  public static boolean reportsRemoval(String message) {
    return Stream.of("it has removed this cluster", "was removed as a peer")
        .anyMatch(message::contains);
  }

  /** Whether a refusal stands for {@code ReadCode.UNKNOWN_VARIABLE}. */
  public static boolean lacksVariable(Throwable refusal) {
    return String.valueOf(refusal.getMessage()).startsWith("unknown variable");
  }
}
