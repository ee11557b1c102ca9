package org.mesohub.input.senders;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds an HTTP request in what a console has sent. Firmware ends lines with a bare LF, and leaves
 * blanks and line breaks in its URL, so the URL is all that stands between method and version. Each
 * character is a byte.
 */
final class RequestParser {
  private static final Pattern METHOD = Pattern.compile("\\s*+(GET|POST|PUT)[ \\t]++");
  private static final Pattern VERSION = Pattern.compile("HTTP/1\\.[01][ \\t]*+\\r?\\n");
  private static final Pattern HEAD_END = Pattern.compile("\\n\\r?\\n");
  private static final Pattern LENGTH =
      Pattern.compile("(?im)^content-length[ \\t]*+:[ \\t]*+([0-9]{1,9})[ \\t]*+$");
  private static final Pattern CHUNKED =
      Pattern.compile("(?im)^transfer-encoding[ \\t]*+:[ \\t]*+chunked");
  private static final Pattern FORWARDED = Pattern.compile("(?imd)^x-forwarded-for:(.*)");
  private static final Pattern CHUNK = Pattern.compile("\\s*+(\\p{XDigit}{1,6})[^\\n]*+\\n");

  /** By this length the method has arrived. */
  private static final int METHOD_CHARS_MAX = 8;

  private RequestParser() {}

  /** Whether the bytes so far cannot begin a report. */
  static boolean isForeign(CharSequence text) {
    return text.length() >= METHOD_CHARS_MAX && !METHOD.matcher(text).lookingAt();
  }

  /**
   * The request; null while it is incomplete.
   *
   * @param isIdle whether the console has stopped sending, which ends a request that does not mark
   *     its end
   */
  static @Nullable ConsoleRequest parse(String text, boolean isIdle) {
    Matcher method = METHOD.matcher(text);
    Matcher version = VERSION.matcher(text);
    if (!method.lookingAt() || !version.find(method.end())) {
      return null;
    }
    String target = text.substring(method.end(), version.start());
    boolean isGet = method.group(1).equals("GET");
    Matcher headEnd = HEAD_END.matcher(text);
    if (!headEnd.find(version.end() - 1)) {
      return isGet && isIdle ? ConsoleRequest.of(target, "", List.of()) : null;
    }
    String headers = text.substring(version.end(), headEnd.end());
    String body = isGet ? "" : body(headers, text.substring(headEnd.end()), isIdle);
    List<String> hops = FORWARDED.matcher(headers).results().map(line -> line.group(1)).toList();
    return body == null ? null : ConsoleRequest.of(target, body, hops);
  }

  private static @Nullable String body(String headers, String rest, boolean isIdle) {
    if (CHUNKED.matcher(headers).find()) {
      return unchunked(rest);
    }
    Matcher stated = LENGTH.matcher(headers);
    if (!stated.find()) {
      return isIdle ? rest : null;
    }
    int length = Integer.parseInt(stated.group(1));
    return rest.length() < length ? null : rest.substring(0, length);
  }

  private static @Nullable String unchunked(String chunks) {
    var body = new StringBuilder();
    Matcher chunk = CHUNK.matcher(chunks);
    while (chunk.lookingAt()) {
      int end = chunk.end() + Integer.parseInt(chunk.group(1), 16);
      if (end == chunk.end()) {
        return body.toString();
      }
      if (end > chunks.length()) {
        break;
      }
      body.append(chunks, chunk.end(), end);
      chunk.region(end, chunks.length());
    }
    return null;
  }
}
