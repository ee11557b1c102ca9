package org.mesohub.grpc.web;

import io.vertx.core.MultiMap;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/**
 * Recognizes requests that a browser makes for a page of another origin. A page can POST a form or
 * plain text anywhere without a preflight, and the browser adds cached Basic credentials, so
 * neither CORS nor tokens protect a route that takes any content type. Another port of the same
 * host is another origin.
 */
@Internal
public final class CrossOrigin {
  private static final Set<String> OWN_SITES = Set.of("same-origin", "none");
  private static final Pattern URL = Pattern.compile("https?://([^/?#]+).*");

  private CrossOrigin() {}

  /**
   * The foreign origin, for messages; null for the node's own pages and for other programs.
   *
   * @param authority the host and port that the request names
   */
  public static @Nullable String of(MultiMap headers, String authority) {
    // Old browsers send no Origin with a form.
    String page = headers.get(headers.contains("origin") ? "origin" : "referer");
    if (page != null) {
      var url = URL.matcher(page);
      if (!url.matches() || !url.group(1).equalsIgnoreCase(authority)) {
        return page;
      }
    }
    String site = headers.get("sec-fetch-site");
    return site == null || OWN_SITES.contains(site) ? null : site;
  }
}
