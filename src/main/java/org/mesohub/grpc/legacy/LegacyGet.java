package org.mesohub.grpc.legacy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.Reach;
import org.mesohub.format.BatchWriter;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.ContractCsvWriter;
import org.mesohub.format.ContractJsonWriter;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Inbound;
import org.mesohub.grpc.call.ObjectReadLimiter;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ReadCalls;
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
import org.mesohub.query.cache.Form;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * Serves {@code getHandler} of the legacy (2018) protocol.
 *
 * <p>The request's {@code fromSender} proves no identity; old clients even put the server's address
 * there.
 */
record LegacyGet(
    NodeApi node,
    @Nullable FederationApi federation,
    ResultCache results,
    LegacyAccessPolicy policy,
    ObjectReadLimiter limiter) {
  /** Most rows of one Response. */
  static final int ROWS_MAX = 2_000;

  /**
   * Largest text of one Response, in bytes: clients of 2018 refuse messages of 4 MiB, and the other
   * fields need space.
   */
  static final int TEXT_BYTES_MAX = 4 * 1024 * 1024 - 64 * 1024;

  private static final int ROW_BYTES_GUESS = 200;

  /** Sender name that marks an end user. */
  static final String END_USER = "external-client";

  void handle(Call call, Request request) {
    GetRequest requested = request.getGetRequest();
    QueryParams range = requested.getQueryParams();
    if (!requested.getMetaData().getUuid().isEmpty()
        && range.getFromUtc().isEmpty()
        && range.getToUtc().isEmpty()) {
      object(call, request, requested.getMetaData().getUuid());
      return;
    }
    Selection selection;
    try {
      if (!request.hasGetRequest()) {
        throw ApiException.invalid("getHandler: the payload getRequest is missing");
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
            policy.access(call.principal(), request.getFromSender(), endUser),
            node.calledBy(call.caller()),
            selection)
        .onComplete(
            visible -> {
              if (visible == null) {
                call.end();
              } else {
                route(call, visible, endUser, request.getOriginalSender());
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
        !endUser || policy.isEcho(originalSender, selection)
            ? Future.succeededFuture(Route.LOCAL)
            : policy
                .mayForward(call.vertx(), selection)
                .map(allowed -> allowed ? Route.FEDERATED : Route.SUSPECTED_LOOP);
    route.onSuccess(
        chosen -> Inbound.guarded(call, () -> respond(call, selection, endUser, chosen)));
  }

  private void respond(Call call, Selection selection, boolean endUser, Route route) {
    var query = Query.builder(selection).variables(LegacySelection.VARIABLES).build();
    Caller own = call.caller();
    Caller caller =
        federation != null && federation.shares().isPartner(own.name())
            ? own.within(own.scope().outside(List.of(own.name())))
            : own;
    ReadContext reader =
        ReadContext.of(node, federation, caller, Duration.ZERO, Notices.acceptingFailures());
    ReadContext reaching =
        route == Route.FEDERATED
            ? reader.reaching(new Reach(org.mesohub.api.routing.Scope.AUTO, caller.deadlineNanos()))
            : reader;
    var encoding =
        new Form.Kind(
            endUser ? "contract json" : "contract csv",
            () -> new Responses(endUser ? new ContractJsonWriter() : new ContractCsvWriter()));
    // The contract has no place for the notices of a selection.
    reaching
        .meaning(selection)
        .compose(meant -> reaching.prepare(query.selecting(meant), false))
        .onComplete(
            read ->
                Outbound.pump(
                    call,
                    new LegacyResponseStream(
                        call,
                        ReadCalls.of(call, results, read, encoding),
                        route == Route.SUSPECTED_LOOP),
                    e -> failed(call, e)),
            e -> failed(call, e));
  }

  /**
   * Streams an object's fragments in order, or no Response if it does not exist. As with rows, only
   * end users' requests are forwarded, and sharing policies apply to clusters.
   */
  private void object(Call call, Request request, String uuid) {
    boolean endUser = request.getFromSender().equals(END_USER);
    if (!policy.access(call.principal(), request.getFromSender(), endUser).allowsObject(uuid)) {
      call.end();
      return;
    }
    limiter.open(
        call,
        0,
        () ->
            node.calledBy(call.caller())
                .reaching(ReadCalls.reach(call, endUser ? Scope.SCOPE_AUTO : Scope.SCOPE_LOCAL))
                .objects()
                .get(uuid, 0, 0),
        ObjectApi.Reading::close,
        reading ->
            Outbound.pumpEach(
                call, reading::next, data -> LegacyObject.fragment(reading.object(), data)),
        failure -> {
          if (failure instanceof ApiException e && e.reason() == ApiException.Reason.NOT_FOUND) {
            call.end();
          } else {
            call.fail(failure);
          }
        });
  }

  /**
   * Reports an invalid request in a Response, as clients of 2018 expect, and any other failure as a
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

  /** Encodes a result as Responses that carry the rows as text. */
  private final class Responses implements Form {
    private final BatchWriter writer;
    private final ByteBuilder text = new ByteBuilder(ROWS_MAX * ROW_BYTES_GUESS);
    private int total;

    Responses(BatchWriter writer) {
      this.writer = writer;
    }

    /** The number of rows travels in every Response, so they are counted first. */
    @Override
    public Future<List<Buffer>> head(AnswerStream result) {
      Future<Long> counted =
          result.peers().isEmpty()
              ? result.count()
              : Future.succeededFuture(0L); // unknown for a federated result
      return counted.map(rows -> {
        total = (int) Math.min(Integer.MAX_VALUE, rows);
        return List.of();
      });
    }

    /** Encodes the peers' outcomes, which {@link LegacyResponseStream} removes from the stream. */
    @Override
    public @Nullable Buffer end(AnswerStream result) {
      return result.peers().isEmpty()
          ? null
          : Buffer.buffer(ResponseCodec.end(result.peers()).toByteArray());
    }

    @Override
    public List<Buffer> rows(AnswerBatch resultBatch) {
      ObservationBatch batch = Channels.asMesowest(resultBatch.rows());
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

    /** Encodes rows as one Response, or as several if they exceed the size limit. */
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
