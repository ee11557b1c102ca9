package org.mesohub.http.mesonet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Refusal;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.http.Completeness;
import org.mesohub.http.StallWatch;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodyPump;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.body.TagSeed;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.MesonetAnswer;
import org.mesohub.http.wire.mesonet.MesonetPlan.Rows;
import org.mesohub.http.wire.mesonet.MesonetRequest;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.http.wire.mesonet.MesonetText;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/** What clients see of an answer for which there is not enough memory. */
class MesonetBodyTest {
  private static final Column TEMPERATURE = Column.decimal("air_temperature", 0, "Cel");

  /** Rows of one sensor for which there is memory: two cells each, four fifths of it all. */
  private static final int ROWS_MAX = 500;

  private final Vertx vertx = Vertx.vertx();
  private final RowMemory memory = new RowMemory(2L * ROWS_MAX * 5 * 32);

  /** The station during whose read a peer fails. */
  private String failing = "";

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  /** Asks for stations with so many rows, which are read one after the other. */
  private HttpResponse<String> get(String output, int... rows) throws Exception {
    HttpServer server =
        await(
            vertx
                .createHttpServer()
                .requestHandler(request ->
                    new BodyPump(
                            vertx,
                            () -> StallWatch.ALLOWED_MS,
                            new SendBudget(64 << 20).open("", "", request.connection()),
                            request,
                            pieces(output, rows),
                            () -> {},
                            failure -> {
                              Refusal refusal = Refusal.of(failure);
                              request
                                  .response()
                                  .setStatusCode(refusal.httpStatus())
                                  .end(refusal.text());
                            })
                        .start())
                .listen(0, "127.0.0.1"));
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.actualPort())).build(),
            HttpResponse.BodyHandlers.ofString());
  }

  private BodySource pieces(String output, int... rows) {
    MesonetRequest request =
        MesonetRequest.parse(
            Kind.TIMESERIES,
            Params.parse("network=1&start=201803010000&end=201804010000&output=" + output),
            0);
    var sites = new ArrayList<Site>();
    var reads = new ArrayList<PreparedRead>();
    Notices notices = new Completeness(false, "partial=allow", "scope=local").notices();
    for (int i = 0; i < rows.length; i++) {
      var station = new StationKey("1", "S" + i);
      sites.add(Site.of(station).at("40.77", "-111.96", ""));
      var batch = new AnswerBatch(batch(station, rows[i]), null, List.of(), null);
      reads.add(recorded(answer(batch), notices));
    }
    return new MesonetBody(
        vertx,
        request,
        Collections.nCopies(
            reads.size(), new Rows(request.query(request.listing()), false, List.of())),
        reads,
        read -> Future.failedFuture("no statistics are planned"),
        MesonetText.REFUSED,
        new MesonetAnswer(request, request.stations(sites)),
        new BodyEncoder(false),
        memory.share(""),
        notices);
  }

  /** A read of a result through a context, which records its peers. */
  private static PreparedRead recorded(AnswerStream result, Notices notices) {
    var node =
        (NodeApi)
            Proxy.newProxyInstance(
                NodeApi.class.getClassLoader(),
                new Class<?>[] {NodeApi.class},
                (self, query, arguments) -> Future.succeededFuture(result));
    return PreparedRead.unnamed(() -> ReadContext.of(node, notices).query(Query.of(Selection.ALL)));
  }

  private static ObservationBatch batch(StationKey station, int rows) {
    var cells = new ColumnVector.Decimals(TEMPERATURE, rows, new byte[rows], new long[rows]);
    return new ObservationBatch(
        rows, List.of(station), new int[rows], new long[rows], List.of(cells));
  }

  private AnswerStream answer(AnswerBatch batch) {
    return new AnswerStream() {
      private boolean given;

      @Override
      public AnswerHeader header() {
        return new AnswerHeader(1, List.of(TEMPERATURE));
      }

      @Override
      public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
        boolean last = given;
        given = true;
        return Future.succeededFuture(batch).map(rows -> last ? null : encode.apply(rows));
      }

      @Override
      public List<PeerOutcome> peers() {
        return given && batch.rows().stationAt(0).station().equals(failing)
            ? List.of(new PeerOutcome("b", PeerOutcome.State.PARTIAL, 0, ""))
            : List.of();
      }

      @Override
      public AnswerSources sources() {
        return new AnswerSources();
      }

      @Override
      public void close() {}
    };
  }

  @Test
  void whatIsTooMuchAtOnceIsRefused() throws Exception {
    HttpResponse<String> response = get("json", ROWS_MAX + 1, 1);
    assertThat(response.statusCode()).isEqualTo(413);
    assertThat(response.body()).contains("request fewer days, stations or variables");
  }

  @Test
  void whatIsTooMuchLaterIsToldByTheSummary() throws Exception {
    UUID tags = TagSeed.current();
    assertThat(get("json", ROWS_MAX).statusCode()).isEqualTo(200);
    assertThat(TagSeed.current()).as("whole answers may be kept").isEqualTo(tags);
    HttpResponse<String> response = get("json", ROWS_MAX, ROWS_MAX + 1);
    assertThat(TagSeed.current()).as("what ended early has no tag").isNotEqualTo(tags);
    assertThat(response.statusCode()).isEqualTo(200);
    var answer = new JsonObject(response.body());
    assertThat(answer.getJsonArray("STATION")).hasSize(1);
    JsonObject summary = answer.getJsonObject("SUMMARY");
    assertThat(summary.getInteger("NUMBER_OF_OBJECTS")).isEqualTo(1);
    assertThat(summary.getInteger("RESPONSE_CODE")).isEqualTo(400);
    assertThat(summary.getString("RESPONSE_MESSAGE"))
        .startsWith("Incomplete: stations are missing after these 1.")
        .endsWith("request fewer days, stations or variables");
  }

  @Test
  void aPeerThatFailsDuringAReadSetsTheStatusOrElseTheSummary() throws Exception {
    failing = "S0";
    assertThat(get("json", 1, 1).statusCode()).isEqualTo(503);
    failing = "S1";
    JsonObject summary = new JsonObject(get("json", 1, 1).body()).getJsonObject("SUMMARY");
    assertThat(summary.getInteger("RESPONSE_CODE")).isEqualTo(400);
    assertThat(summary.getString("RESPONSE_MESSAGE"))
        .startsWith("Incomplete")
        .contains("cluster b");
  }

  @Test
  void featuresWhoseSummaryNobodyReadsBreakOff() {
    assertThatThrownBy(() -> get("geojson", ROWS_MAX, ROWS_MAX + 1))
        .isInstanceOf(IOException.class);
  }
}
