package org.mesohub.grpc.legacy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.Reach;
import org.mesohub.cache.Form;
import org.mesohub.cache.ResultCache;
import org.mesohub.format.BatchWriter;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.ContractCsvWriter;
import org.mesohub.format.ContractJsonWriter;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Inbound;
import org.mesohub.grpc.call.ObjectReadLimiter;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ReadCalls;
import org.mesohub.grpc.wire.Invalid;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.contract.DatFragment;
import org.mesohub.proto.contract.GetRequest;
import org.mesohub.proto.contract.MetaData;
import org.mesohub.proto.contract.QueryParams;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.proto.v1.Scope;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.Channels;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.routing.Sharing;

/** Serves {@code getHandler} of the legacy (2018) protocol. */
final class LegacyGet {
  /** Most rows of one Response. */
  static final int ROWS_MAX = 2_000;

  /**
   * Largest text of one Response, in bytes: clients of 2018 refuse messages of 4 MiB, and the
   * fields around take room.
   */
  static final int TEXT_BYTES_MAX = 4 * 1024 * 1024 - 64 * 1024;

  /** First guess at the length of a row, in bytes. */
  private static final int ROW_BYTES_GUESS = 200;

  /** Sender name that marks an end user. */
  static final String END_USER = "external-client";

  private final NodeApi node;
  private final ResultCache results;
  private final LegacyAccessPolicy trust;
  private final ObjectReadLimiter turns;

  LegacyGet(NodeApi node, ResultCache results, LegacyAccessPolicy trust, ObjectReadLimiter turns) {
    this.trust = trust;
    this.node = node;
    this.results = results;
    this.turns = turns;
  }

  void handle(Call call, Request request) {
    GetRequest asked = request.getGetRequest();
    QueryParams range = asked.getQueryParams();
    if (!asked.getMetaData().getUuid().isEmpty()
        && range.getFromUtc().isEmpty()
        && range.getToUtc().isEmpty()) {
      object(call, request, asked.getMetaData().getUuid());
      return;
    }
    Selection selection;
    try {
      if (!request.hasGetRequest()) {
        throw Invalid.invalid("getHandler: the payload getRequest is missing");
      }
      selection = LegacySelection.of(request.getGetRequest().getQueryParams());
    } catch (ApiException e) {
      failed(call, e);
      return;
    }
    if (selection.range().isEmpty()) {
      call.end();
      return;
    }
    boolean endUser = request.getFromSender().equals(END_USER);
    LegacyAccessPolicy.without(
            trust.closed(call.principal(), request.getFromSender(), endUser),
            node.calledBy(call.caller()),
            selection)
        .onComplete(
            open -> {
              if (open == null) {
                call.end();
              } else {
                route(call, open, endUser, request.getOriginalSender());
              }
            },
            e -> failed(call, e));
  }

  /** Which clusters a request reads. */
  private enum Route {
    LOCAL,
    FEDERATED,
    /** Peers should be read, but the request may be going round in a loop. */
    SUSPECTED_LOOP
  }

  private void route(Call call, Selection selection, boolean endUser, String originalSender) {
    Future<Route> route =
        !endUser || trust.isEcho(originalSender, selection)
            ? Future.succeededFuture(Route.LOCAL)
            : trust
                .mayForward(call.vertx(), selection)
                .map(may -> may ? Route.FEDERATED : Route.SUSPECTED_LOOP);
    route.onSuccess(
        chosen -> Inbound.guarded(call, () -> answer(call, selection, endUser, chosen)));
  }

  private void answer(Call call, Selection selection, boolean endUser, Route route) {
    var query = Query.builder(selection).variables(LegacySelection.VARIABLES).build();
    Caller caller = call.caller();
    NodeApi reader = node.calledBy(caller);
    NodeApi reaching =
        route == Route.FEDERATED
            ? reader.reaching(new Reach(org.mesohub.routing.Scope.AUTO, caller.deadlineNanos()))
            : reader;
    var form =
        new Form.Kind(
            endUser ? "contract json" : "contract csv",
            () -> new Responses(endUser ? new ContractJsonWriter() : new ContractCsvWriter()));
    reaching
        .prepare(query, false)
        .onComplete(
            read ->
                Outbound.pump(
                    call,
                    new LegacyResponseStream(
                        call,
                        ReadCalls.of(call, results, read, form),
                        route == Route.SUSPECTED_LOOP),
                    e -> failed(call, e)),
            e -> failed(call, e));
  }

  /**
   * The fragments of an object in order; no Response when there is none. Other clusters are asked
   * for end users, as for rows; clusters are told what policies allow.
   */
  private void object(Call call, Request request, String uuid) {
    boolean endUser = request.getFromSender().equals(END_USER);
    if (Sharing.hides(trust.closed(call.principal(), request.getFromSender(), endUser), uuid)) {
      call.end();
      return;
    }
    turns.open(
        call,
        0,
        () ->
            node.calledBy(call.caller())
                .reaching(ReadCalls.reach(call, endUser ? Scope.SCOPE_AUTO : Scope.SCOPE_LOCAL))
                .objects()
                .get(uuid, 0, 0),
        ObjectApi.Reading::close,
        reading ->
            Outbound.pumpLater(
                call,
                () ->
                    reading
                        .next()
                        .map(
                            data ->
                                data == null
                                    ? null
                                    : LegacyObject.fragment(reading.object(), data))),
        failure -> {
          if (failure instanceof ApiException e && e.reason() == ApiException.Reason.NOT_FOUND) {
            call.end();
          } else {
            call.fail(failure);
          }
        });
  }

  /**
   * What the request did wrong is told in a Response, as clients of 2018 expect; all else is a
   * status.
   */
  private static void failed(Call call, Throwable failure) {
    if (failure instanceof ApiException e && e.reason() == ApiException.Reason.INVALID) {
      call.write(Response.newBuilder().setCode(StatusCode.Failed).setMsg(e.getMessage()).build());
      call.end();
    } else {
      call.fail(failure);
    }
  }

  /** Responses with rows as text. */
  private final class Responses implements Form {
    private final BatchWriter writer;
    private final ByteBuilder text = new ByteBuilder(ROWS_MAX * ROW_BYTES_GUESS);
    private int total;

    Responses(BatchWriter writer) {
      this.writer = writer;
    }

    /** The number of rows travels in every Response, so they are counted first. */
    @Override
    public Future<List<Buffer>> head(AnswerStream answer) {
      Future<Long> counted =
          answer.peers().isEmpty() ? answer.count() : Future.succeededFuture(0L); // not known
      return counted.map(
          rows -> {
            total = (int) Math.min(Integer.MAX_VALUE, rows);
            return List.of();
          });
    }

    /** For {@link LegacyResponseStream}. */
    @Override
    public @Nullable Buffer end(AnswerStream answer) {
      return answer.peers().isEmpty()
          ? null
          : Buffer.buffer(ResponseCodec.end(answer.peers()).toByteArray());
    }

    @Override
    public List<Buffer> rows(AnswerBatch answered) {
      ObservationBatch batch = Channels.asMesowest(answered.rows());
      var responses = new ArrayList<Buffer>();
      for (int from = 0; from < batch.rows(); from += ROWS_MAX) {
        split(batch, from, Math.min(batch.rows(), from + ROWS_MAX), responses);
      }
      return responses;
    }

    @Override
    public int step() {
      return ROWS_MAX;
    }

    /** One Response, or several when rows are long. */
    private void split(ObservationBatch batch, int from, int to, List<Buffer> responses) {
      text.clear();
      writer.rows(batch, from, to, text);
      if (text.size() > TEXT_BYTES_MAX && to - from > 1) {
        int middle = (from + to) / 2;
        split(batch, from, middle, responses);
        split(batch, middle, to, responses);
      } else {
        responses.add(response());
      }
    }

    private Buffer response() {
      ByteString data = UnsafeByteOperations.unsafeWrap(text.array(), 0, text.size());
      var response =
          Response.newBuilder()
              .setCode(StatusCode.Ok)
              .setMetaData(MetaData.newBuilder().setNumOfFragment(total))
              .setDatFragment(DatFragment.newBuilder().setData(data));
      return Buffer.buffer(response.build().toByteArray());
    }
  }
}
