package org.mesohub.http.statistics;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Function;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.BufferedBody;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.wire.report.ReportHtml;
import org.mesohub.http.wire.report.ReportParams;
import org.mesohub.http.wire.report.ReportXlsx;
import org.mesohub.http.wire.table.XlsxWriter;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.ReportAnswer;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.report.ReportJson;
import org.mesohub.weather.report.ReportRequest;

/** Serves {@code /report.html}, {@code /report.xlsx} and {@code /report.json}. */
public final class ReportRoutes {

  public static final HttpInterface<ReportRoutes> INTERFACE =
      new HttpInterface<>(
          "stats",
          "/report.html?station=...&month=2024-05   a printable climate summary; also .xlsx, .json",
          ReportParams::parse,
          ErrorFormat.TEXT,
          Audience.CLIENTS,
          (vertx, web, caches) -> new ReportRoutes(),
          List.of(
              Endpoint.get(
                  "/report.html",
                  (routes, e) -> routes.serve(e, ReportHtml.MEDIA_TYPE, ReportHtml::of)),
              Endpoint.get(
                  "/report.xlsx",
                  (routes, e) -> routes.serve(e, XlsxWriter.MEDIA_TYPE, ReportXlsx::of)),
              Endpoint.get(
                  "/report.json",
                  (routes, e) -> routes.serve(e, ReportJson.MEDIA_TYPE, ReportJson::of))));

  private void serve(Exchange exchange, String mediaType, Function<Report, byte[]> render) {
    ReportRequest request =
        ReportParams.request(exchange.params(), exchange.nowMicros()).asOf(exchange.asOf());
    request.validate();
    exchange
        .respond()
        .serve(
            mediaType,
            "",
            null,
            () ->
                exchange
                    .answerer()
                    .report(new Question.Report(request))
                    .compose(query -> content(exchange, query, render)));
  }

  private static Future<Content> content(
      Exchange exchange, ReportAnswer query, Function<Report, byte[]> render) {
    Vertx vertx = exchange.vertx();

    return Content.of(
        PreparedReads.of(query::prepare),
        (reads, encoder) -> {
          var result = query.open(vertx, reads.get(0), exchange::workspace);
          Function<Report, Buffer> encode = render.andThen(bytes -> finish(encoder, bytes));
          var body = new BufferedBody(exchange.memory(), unused -> result.encode(encode));
          return BodySource.closing(body, result::close);
        });
  }

  private static Buffer finish(BodyEncoder encoder, byte[] bytes) {
    var out = new ByteBuilder(bytes.length);
    out.append(bytes);
    return encoder.finish(out);
  }
}
