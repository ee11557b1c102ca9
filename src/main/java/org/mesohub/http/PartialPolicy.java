package org.mesohub.http;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.http.wire.erddap.DapText;
import org.mesohub.observation.TimeExpression;
import org.mesohub.storage.scan.InvalidQueryException;

/** Decides whether a client accepts a response that may lack rows of other clusters. */
public final class PartialPolicy {
  /** The request header with the maximum age of a copy that may stand in for a peer. */
  public static final String MAX_COPY_AGE = "mesohub-max-copy-age";

  private static final Pattern OPTION = Pattern.compile("\\.?([\\w-]+)=\"?(.*?)\"?");

  private PartialPolicy() {}

  /**
   * The URL's {@code partial} or {@code .partial} decides, then {@code TE: trailers}, then the
   * configuration.
   *
   * @throws InvalidQueryException for a value other than allow and deny
   */
  public static boolean allows(HttpServerRequest request, boolean configured) {
    String value = option(request.query(), "partial");
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "allow" -> true;
      case "deny" -> false;
      case "" -> configured || readsTrailers(request);
      default ->
          throw new InvalidQueryException("partial: '" + value + "' is neither allow nor deny");
    };
  }

  /**
   * Whether the client will see trailers. HTTP/1.0 has none, and Firefox sends {@code TE: trailers}
   * without showing them to users or scripts; only browsers send {@code Sec-Fetch-Dest}.
   */
  public static boolean readsTrailers(HttpServerRequest request) {
    return request.version() != HttpVersion.HTTP_1_0
        && !request.headers().contains("sec-fetch-dest")
        && request.headers().getAll("te").stream()
            .flatMap(codings -> Stream.of(codings.split(",", -1)))
            .anyMatch(coding -> coding.strip().equalsIgnoreCase("trailers"));
  }

  /**
   * The URL's {@code max-copy-age} or {@code .max-copy-age}, else the header's; null for neither.
   */
  public static @Nullable Duration maxCopyAge(HttpServerRequest request) {
    String value = option(request.query(), "max-copy-age");
    return maxCopyAge(value.isEmpty() ? request.getHeader(MAX_COPY_AGE) : value);
  }

  /** Parses a value of {@link #MAX_COPY_AGE}. Fails as INVALID. */
  public static @Nullable Duration maxCopyAge(@Nullable String value) {
    return value == null
        ? null
        : TimeExpression.duration(value)
            .orElseThrow(() ->
                ApiException.invalid(
                    "max-copy-age: '" + value + "' is not a duration such as 30m or 2d"));
  }

  private static String option(@Nullable String query, String name) {
    if (query == null || !query.toLowerCase(Locale.ROOT).contains(name)) {
      return "";
    }
    String value = "";
    for (String part : DapText.parts(query)) {
      Matcher option = OPTION.matcher(part.strip());
      if (option.matches() && option.group(1).equalsIgnoreCase(name)) {
        value = option.group(2);
      }
    }
    return value;
  }
}
