package org.mesohub.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import org.mesohub.http.wire.erddap.RowsUrl;

/** Directs a request for rows at {@code /observations}, which only stores files, to their URL. */
public final class RowsHint {
  private static final String UPLOADS = "/observations";

  private RowsHint() {}

  /** Whether a request tries to read {@code /observations?...} or {@code /observations.csv}. */
  public static boolean applies(HttpServerRequest request) {
    String path = String.valueOf(request.path());
    boolean reads = HttpMethod.GET.equals(request.method()) || Responses.isHead(request);
    return reads
        && (path.equals(UPLOADS) ? request.query() != null : path.matches(UPLOADS + "\\.\\w+"));
  }

  /** 405 at the path of uploads, else 404. */
  static int status(HttpServerRequest request) {
    return UPLOADS.equals(request.path()) ? 405 : 404;
  }

  static String text(HttpServerRequest request) {
    return UPLOADS
        + " only stores files, by POST or PUT; "
        + RowsUrl.advice(request.query(), System.currentTimeMillis() * 1_000);
  }
}
