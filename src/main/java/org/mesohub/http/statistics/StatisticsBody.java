package org.mesohub.http.statistics;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.statistics.StatisticsRoutes.Output;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.query.context.Notices;
import org.mesohub.query.question.StatisticsResult;
import org.mesohub.weather.statistics.StatisticsRow;

/** A table of statistics as a response body. Without rows it has only its heading. */
final class StatisticsBody implements BodySource {

  private final StatisticsResult stream;
  private final Notices notices;
  private final Function<StatisticsResult, Output> outputs;
  private final BodyEncoder encoder;
  private final ByteBuilder text = new ByteBuilder(1_024);
  private Map<String, String> trailers = Map.of();
  private @Nullable Output output;
  private boolean ended;

  StatisticsBody(
      StatisticsResult stream,
      Notices notices,
      Function<StatisticsResult, Output> outputs,
      BodyEncoder encoder) {
    this.stream = stream;
    this.notices = notices;
    this.outputs = outputs;
    this.encoder = encoder;
  }

  @Override
  public Future<@Nullable Buffer> next() {
    return ended ? Future.succeededFuture(null) : stream.next(this::encode).map(bytes -> bytes);
  }

  private Buffer encode(List<StatisticsRow> rows) {
    text.clear();
    if (output == null) {
      output = outputs.apply(stream);
      output.writer().head(text);
    }
    TableWriter writer = output.writer();
    if (!rows.isEmpty()) {
      writer.rows(output.rows().apply(rows), text);
      return encoder.encode(text);
    }
    ended = true;
    trailers = ResponseMetadata.trailers(stream.sources(), stream.peers());
    Map<String, String> attributes = ResponseMetadata.attributes(stream.sources(), stream.peers());
    ResponseMetadata.addRemovedValues(stream.removedValues(), trailers, attributes);
    ResponseMetadata.addNotices(notices.warnings(), trailers, attributes);
    writer.tail(text, attributes);
    return encoder.finish(text);
  }

  @Override
  public Map<String, String> trailers() {
    return trailers;
  }

  @Override
  public void close() {
    stream.close();
  }
}
