package org.mesohub.http.pages;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.body.RowPieces;
import org.mesohub.http.wire.pages.ReadableReports;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.observation.Column;
import org.mesohub.query.question.Question;

/** Streams {@link ReadableReports}. Its first read ends as soon as every column has had a value. */
final class ReportsBody implements BodySource {
  private final Exchange exchange;
  private final ReadableReports reports;
  private final OutputFormat format;
  private final BodyEncoder encoder;
  private final PreparedRead read;
  private final ByteBuilder text = new ByteBuilder(1_024);
  private volatile @Nullable AnswerStream reading;
  private volatile boolean closed;
  private @Nullable Writing writing;
  private Map<String, String> trailers = Map.of();
  private boolean ended;

  private record Writing(AnswerStream result, ReadableReports.Sheet sheet, RowPieces pieces) {}

  ReportsBody(
      Exchange exchange, ReadableReports reports, OutputFormat format, BodyEncoder encoder) {
    this.exchange = exchange;
    this.reports = reports;
    this.format = format;
    this.encoder = encoder;
    var question = new Question.Table(reports.query(), false, List.of());
    this.read = PreparedReads.deferred(() -> exchange.answerer().table(question));
  }

  @Override
  public Future<@Nullable Buffer> next() {
    Writing begun = writing;
    if (ended) {
      return Future.succeededFuture(null);
    }
    if (begun == null) {
      return sensors().compose(sensors -> begin().map(result -> open(sensors, result)));
    }
    return begun
        .pieces
        .next()
        .compose(bytes ->
            bytes != null
                ? Future.<@Nullable Buffer>succeededFuture(bytes)
                : exchange.vertx().<@Nullable Buffer>executeBlocking(() -> finish(begun), false));
  }

  private Future<AnswerStream> begin() {
    return read.begin()
        .map(result -> {
          reading = result;
          if (closed) {
            result.close();
            throw ResultDrain.cancelled();
          }
          return result;
        });
  }

  private Future<List<Column>> sensors() {
    return begin()
        .compose(result -> {
          var survey = reports.new Survey(result.header().columns());
          return ResultDrain.first(
                  result, batch -> Optional.of(survey.add(batch.rows())).filter(done -> done))
              .andThen(surveyed -> result.close())
              .map(surveyed -> survey.found());
        })
        .map(sensors -> {
          if (sensors.isEmpty()) {
            throw new ApiException(
                ApiException.Reason.NOT_FOUND,
                "these stations have no value of these variables in this period; choose other dates or variables");
          }
          return sensors;
        });
  }

  private @Nullable Buffer open(List<Column> sensors, AnswerStream result) {
    var sheet = reports.new Sheet(sensors, result.header().columns(), format, text);
    var pieces =
        new RowPieces(
            exchange.vertx(),
            result,
            batch -> Rows.pieceRows(sensors.size()),
            piece -> {
              sheet.add(piece.rows(), text);
              Buffer bytes = encoder.encode(text);
              text.clear();
              return bytes;
            });
    writing = new Writing(result, sheet, pieces);
    return Buffer.buffer();
  }

  private Buffer finish(Writing begun) {
    AnswerStream result = begun.result;
    trailers = ResponseMetadata.trailers(result.sources(), result.peers());
    Map<String, String> notes = ResponseMetadata.attributes(result.sources(), result.peers());
    ResponseMetadata.addNotices(exchange.notices().warnings(), trailers, notes);
    begun.sheet.finish(text, notes);
    ended = true;
    return encoder.finish(text);
  }

  @Override
  public Map<String, String> trailers() {
    return trailers;
  }

  @Override
  public void close() {
    closed = true;
    AnswerStream current = reading;
    if (current != null) {
      current.close();
    }
  }
}
