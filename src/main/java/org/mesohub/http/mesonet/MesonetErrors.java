package org.mesohub.http.mesonet;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.regex.Pattern;
import org.mesohub.api.Refusal;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.wire.mesonet.MesonetText;
import org.mesohub.http.wire.mesonet.Output;

/**
 * Error responses of {@code /v2}. MesoPy reports every HTTP error as "Could not connect" and shows
 * the server's message only for {@code RESPONSE_CODE} -1, so it gets that code with status 200.
 * Other clients get the error's status.
 */
final class MesonetErrors {
  static final ErrorFormat FORMAT = new ErrorFormat(Output.JSON.mediaType, MesonetErrors::body);

  private static final Pattern TOKEN = Pattern.compile("(^|&)token=");

  /** Readers of other formats, such as pandas, also use urllib but never see a summary. */
  private static final Pattern OTHER_OUTPUT = Pattern.compile("(?i)(^|&)output=(csv|geojson)");

  private MesonetErrors() {}

  private static String body(RoutingContext rc, Refusal refusal) {
    if (!isMesoPy(rc.request())) {
      int status = refusal.httpStatus();
      return MesonetText.refusal(status == 401 || status == 403, refusal.text());
    }
    rc.addHeadersEndHandler(headers -> rc.response().setStatusCode(200));
    return MesonetText.refusal(MesonetText.EXPLAINED, refusal.text());
  }

  /** The {@code RESPONSE_CODE} of a response that fails after it has begun. */
  static int code(HttpServerRequest request) {
    return isMesoPy(request) ? MesonetText.EXPLAINED : MesonetText.REFUSED;
  }

  /** MesoPy sends urllib's default user agent, and always a token in the URL. */
  private static boolean isMesoPy(HttpServerRequest request) {
    String agent = request.getHeader("user-agent");
    String query = request.query();
    return agent != null
        && agent.startsWith("Python-urllib/")
        && query != null
        && TOKEN.matcher(query).find()
        && !OTHER_OUTPUT.matcher(query).find();
  }
}
