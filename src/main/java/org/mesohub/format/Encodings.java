package org.mesohub.format;

import java.nio.charset.Charset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.text.FieldText;

/** The names of character encodings. */
public final class Encodings {
  private Encodings() {}

  /** Empty for null, and for a name that Java does not know. */
  public static Optional<Charset> named(@Nullable String name) {
    return Optional.ofNullable(name).map(given -> Charset.forName(given, null));
  }

  /** The end of the message for a name that is not {@link #named}. */
  public static String unknown(String name) {
    return "%s is not supported; use a name such as UTF-8, windows-1250, ISO-8859-1, Shift_JIS or GBK"
        .formatted(FieldText.quote(name));
  }
}
