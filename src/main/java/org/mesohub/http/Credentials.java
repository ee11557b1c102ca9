package org.mesohub.http;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Reads the token of a plain HTTP request. */
public final class Credentials {
  private static final String BEARER = "Bearer ";
  private static final String BASIC = "Basic ";

  private Credentials() {}

  /**
   * The token of an {@code authorization} header: a bearer token, or the password of HTTP Basic.
   * Null for another scheme or a malformed value.
   */
  public static @Nullable String token(@Nullable String authorization) {
    if (authorization == null) {
      return null;
    }
    if (hasScheme(authorization, BEARER)) {
      return authorization.substring(BEARER.length()).strip();
    }
    return hasScheme(authorization, BASIC)
        ? password(authorization.substring(BASIC.length()).strip())
        : null;
  }

  private static boolean hasScheme(String authorization, String scheme) {
    return authorization.regionMatches(true, 0, scheme, 0, scheme.length());
  }

  private static @Nullable String password(String encoded) {
    try {
      String pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
      return pair.substring(pair.indexOf(':') + 1);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
