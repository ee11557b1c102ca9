package org.mesohub.api.config;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/** Hides the secrets of a URI, also of one whose password lacks the required escapes. */
final class UriSecrets {
  /** Where a secret may end is ambiguous without escapes, so each takes the longest reading. */
  private static final List<Pattern> SECRETS =
      List.of(
          Pattern.compile("^[^:]*://[^:]*:(.*)@"),
          Pattern.compile("(?i)[?&;](?:\\w*password|authMechanismProperties)=(.*?)(?=&[a-z]+=|$)"));

  private UriSecrets() {}

  static String redact(String uri) {
    var hidden = new BitSet();
    for (Pattern secret : SECRETS) {
      secret.matcher(uri).results().forEach(found -> hidden.set(found.start(1), found.end(1)));
    }
    var shown = new StringBuilder();
    int from = 0;
    for (int start = hidden.nextSetBit(0); start >= 0; start = hidden.nextSetBit(from)) {
      shown.append(uri, from, start).append("***");
      from = hidden.nextClearBit(start);
    }
    return shown.append(uri, from, uri.length()).toString();
  }
}
