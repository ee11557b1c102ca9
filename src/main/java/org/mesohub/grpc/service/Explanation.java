package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.wire.MessageBytes;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.Explain;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.StatsResponse;
import org.mesohub.query.cache.Page;
import org.mesohub.query.cache.Pages;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.ResultSummary;

/**
 * Serves the field {@code explain} of one request. Notices are added after the result cache,
 * because they depend on data that the cache key does not cover.
 */
final class Explanation {
  private final Answerer answerer;
  private final Question.Rows question;
  private final ZoneId zone;

  Explanation(Answerer answerer, Question.Rows question, Explain request) {
    this.answerer = answerer;
    this.question = question;
    String name = request.getZone().isEmpty() ? "UTC" : request.getZone();
    this.zone =
        TimeExpression.zone(name)
            .orElseThrow(
                () -> invalid("explain.zone: expected a zone such as America/Denver or -07:00"));
  }

  Future<QueryEnd> of(Explain.Received result) {
    return addTo(
        QueryEnd.getDefaultInstance(),
        new ResultSummary(
            result.getRows(),
            new HashSet<>(result.getStationsList()),
            new HashSet<>(RequestCodec.variables(result.getVariablesList())),
            result.getFallback()));
  }

  /** Adds nothing if a peer has failed, because its rows are unknown. */
  Future<QueryEnd> addTo(QueryEnd end, ResultSummary result) {
    return FederationCodec.outcomes(end.getPeersList()).stream()
            .anyMatch(peer -> peer.isIncomplete())
        ? Future.succeededFuture(end)
        : answerer.explain(question, result, zone).map(reasons -> withReasons(end, reasons));
  }

  private static QueryEnd withReasons(QueryEnd end, List<Notice> reasons) {
    var added =
        NoticeCodec.write(reasons).stream()
            .filter(one -> !end.getTypedNoticesList().contains(one))
            .toList();
    return end.toBuilder().addAllNotices(Notice.texts(reasons)).addAllTypedNotices(added).build();
  }

  Pages addToRows(Pages pages) {
    return new Explained(
        pages, QueryResponse.getDefaultInstance(), QueryResponse.HEADER_FIELD_NUMBER, "");
  }

  Pages addToStatistics(Pages pages) {
    return new Explained(
        pages,
        StatsResponse.getDefaultInstance(),
        StatsResponse.HEADER_FIELD_NUMBER,
        "rows match, but no period has enough values");
  }

  /**
   * Rewrites the end of a response without rows. The first field of a message gives its kind, and
   * the end has its own page.
   */
  private final class Explained implements Pages {
    private final Pages pages;
    private final Message response;
    private final FieldDescriptor endField;
    private final int headerField;
    private final String fallback;
    private boolean hasRows;
    private boolean ended;

    Explained(Pages pages, Message response, int headerField, String fallback) {
      this.pages = pages;
      this.response = response;
      this.endField = response.getDescriptorForType().findFieldByName("end");
      this.headerField = headerField;
      this.fallback = fallback;
    }

    @Override
    public Future<@Nullable Page> next() {
      return ended ? Future.succeededFuture() : pages.next().compose(this::explained);
    }

    private Future<@Nullable Page> explained(@Nullable Page page) {
      if (page == null || page.messages().isEmpty()) {
        return Future.succeededFuture(page);
      }
      Buffer message = page.messages().get(0);
      int field = WireFormat.getTagFieldNumber(message.getByte(0));
      hasRows |= field != headerField && field != endField.getNumber();
      if (hasRows || field != endField.getNumber()) {
        return Future.succeededFuture(page);
      }
      ended = true;
      Message last = Messages.parse(response.getParserForType(), MessageBytes.of(message));
      var end = (QueryEnd) last.getField(endField);
      // The read releases its query slot before the explanation waits for another.
      return pages
          .next()
          .andThen(none -> pages.close())
          .compose(none -> addTo(end, ResultSummary.empty(fallback)))
          .map(full -> last.toBuilder().setField(endField, full).build().toByteArray())
          .map(bytes -> new Page(List.of(Buffer.buffer(bytes)), 0));
    }

    @Override
    public void close() {
      pages.close();
    }
  }
}
