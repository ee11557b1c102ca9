package org.mesohub.http.body;

import io.vertx.core.http.HttpServerResponse;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.api.PeerOutcome;
import org.mesohub.http.Completeness;
import org.mesohub.http.NoticeHeaders;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.query.context.Notices;

/**
 * Sets the headers with a response's missing clusters and notices. A partial response, or one with
 * a warning, is not stored.
 */
final class ResponseMarks {
  private ResponseMarks() {}

  /** A shared body has those of the request that computed it; any other has none of its own. */
  static void ofBody(HttpServerResponse response, Completeness own, BodySource body) {
    Notices notices = own.notices();
    put(
        response,
        body.incomplete().isEmpty() ? own.header() : body.incomplete(),
        body.warning().isEmpty() ? own.warning() : body.warning(),
        body.notices().isEmpty()
            ? NoticeHeaders.json(notices.all(), notices.failures())
            : body.notices());
  }

  static void ofRequest(HttpServerResponse response, Completeness own) {
    put(
        response,
        own.header(),
        own.warning(),
        NoticeHeaders.json(own.notices().all(), own.notices().failures()));
  }

  static void ofFailure(HttpServerResponse response, Completeness own, Throwable failure) {
    List<PeerOutcome> shared = Completeness.failures(failure);
    List<PeerOutcome> failures = shared.isEmpty() ? own.notices().failures() : shared;
    List<Notice> all =
        Stream.concat(Stream.ofNullable(Noticed.of(failure)), own.notices().all().stream())
            .toList();
    put(
        response,
        NoticeHeaders.incomplete(failures),
        own.warning(),
        NoticeHeaders.json(all, failures));
  }

  private static void put(
      HttpServerResponse response, String incomplete, String warning, String notices) {
    if (!incomplete.isEmpty()) {
      response.headers().remove("etag");
      response.putHeader(Completeness.HEADER, incomplete).putHeader("cache-control", "no-store");
    }
    if (!warning.isEmpty()) {
      response.putHeader(Completeness.WARNING, warning).putHeader("cache-control", "no-store");
    }
    if (!notices.isEmpty()) {
      response.putHeader(Completeness.NOTICES, notices);
    }
  }
}
