package org.mesohub.http.overview;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.wire.overview.OverviewParams;
import org.mesohub.http.wire.overview.OverviewWriter;
import org.mesohub.query.question.Question;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.OverviewRequest;

/** Serves {@code /overview.FORMAT}. */
public final class OverviewRoutes {
  public static final HttpInterface<OverviewRoutes> INTERFACE =
      new HttpInterface<>(
          "overview",
          "/overview.csv    the state, current values and today's figures of each station",
          OverviewParams::parse,
          ErrorFormat.TEXT,
          Audience.CLIENTS,
          (vertx, web, caches) -> new OverviewRoutes(),
          List.of(
              Endpoint.get("/overview", (routes, e) -> routes.serve(e, "csv")),
              Endpoint.get(
                  "/overview.:format", (routes, e) -> routes.serve(e, e.pathParam("format")))));

  private void serve(Exchange exchange, String format) {
    OverviewRequest request = OverviewParams.request(exchange.params());
    FormulaGuard guard = exchange.formulaGuard();
    String mediaType = OverviewWriter.mediaType(format);
    exchange.asCatalogue();
    exchange.then(
        exchange.answerer().overview(new Question.Overview(request)),
        overview -> {
          // Ages follow the clock, so no other response equals this one.
          var name = new AnswerName("overview " + UUID.randomUUID(), false, Long.MAX_VALUE);
          exchange
              .respond()
              .serveList(
                  mediaType,
                  "",
                  name,
                  encoder ->
                      new Body(
                          exchange,
                          overview,
                          new OverviewWriter(overview, format, guard, NoticeCodec::json),
                          encoder));
        });
  }

  private static final class Body implements BodySource {
    private final Vertx vertx;
    private final OverviewWriter writer;
    private final BodyEncoder encoder;
    private final RowMemory.Share memory;
    private final long cells;
    private volatile boolean ended;

    Body(Exchange exchange, Overview overview, OverviewWriter writer, BodyEncoder encoder) {
      this.vertx = exchange.vertx();
      this.memory = exchange.memory();
      // Half of the cells are empty or shared with the state of the stations.
      this.cells = (long) overview.rows().size() * overview.headings().size() / 2;
      this.writer = writer;
      this.encoder = encoder;
    }

    @Override
    public Future<@Nullable Buffer> next() {
      return ended
          ? Future.succeededFuture(null)
          : vertx.executeBlocking(this::page, false).map(bytes -> bytes);
    }

    private Buffer page() {
      memory.hold(0, cells);
      var text = new ByteBuilder(PART_BYTES);
      ended = !writer.write(text);
      return ended ? encoder.finish(text) : encoder.encode(text);
    }

    @Override
    public Map<String, String> trailers() {
      return writer.notice("mesohub-notice");
    }

    @Override
    public void close() {
      memory.close();
    }
  }
}
