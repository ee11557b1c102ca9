package org.mesohub.http.wire.erddap;

import org.mesohub.format.JsonText;

/** Refusals as ERDDAP words them; clients show or search the text. */
public final class ErrorText {

  private ErrorText() {}

  /** What to say when no row matches. */
  public static String nothingFound() {
    return "Your query produced no matching results. (nRows = 0)";
  }

  /** The body of a refusal. */
  public static String of(int status, String text) {
    String phrase =
        switch (status) {
          case 400 -> "Bad Request: Query error: ";
          case 401 -> "Unauthorized: ";
          case 403 -> "Forbidden: ";
          case 404 -> "Not Found: ";
          case 413 -> "Payload Too Large: ";
          case 429 -> "Too Many Requests: ";
          case 503 -> "Service Unavailable: ";
          case 504 -> "Gateway Timeout: ";
          default -> "Internal Server Error: ";
        };
    return "Error {\n    code=%d;\n    message=%s;\n}\n"
        .formatted(status, JsonText.quote(phrase + text));
  }
}
