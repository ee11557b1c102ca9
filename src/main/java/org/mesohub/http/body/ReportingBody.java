package org.mesohub.http.body;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.Completeness;
import org.mesohub.http.NoticeHeaders;
import org.mesohub.observation.notice.Notice;

/** A body that reports the notices of its request, including those that its own reads add. */
final class ReportingBody extends ForwardingBody {
  private final BodySource body;
  private final Completeness completeness;
  private List<Notice> written = List.of();
  private String json = "";

  ReportingBody(BodySource body, Completeness completeness) {
    super(body);
    this.body = body;
    this.completeness = completeness;
  }

  @Override
  public Future<@Nullable Buffer> next() {
    return body.next().recover(failure -> Future.failedFuture(completeness.qualified(failure)));
  }

  @Override
  public String warning() {
    return completeness.warning();
  }

  @Override
  public String incomplete() {
    return completeness.header();
  }

  @Override
  public String notices() {
    List<Notice> all = completeness.notices().all();
    if (!all.equals(written)) {
      written = all;
      json = NoticeHeaders.json(all, completeness.notices().failures());
    }
    return json;
  }

  @Override
  public Map<String, String> trailers() {
    var trailers = new LinkedHashMap<>(body.trailers());
    if (!incomplete().isEmpty()) {
      trailers.put(Completeness.HEADER, incomplete());
    }
    if (!warning().isEmpty()) {
      trailers.put(Completeness.WARNING, warning());
    }
    return trailers;
  }
}
