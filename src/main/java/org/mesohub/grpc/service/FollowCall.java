package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NewRounds;
import org.mesohub.api.NewRounds.Round;
import org.mesohub.api.admission.Shares;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.http.WebGuard;
import org.mesohub.proto.v1.FollowRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.StoredNames;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;

/**
 * Serves {@code Follow} of {@code mesohub.v1.ObservationService}: streams new rows until the client
 * disconnects.
 */
final class FollowCall {

  private final Call call;
  private final Quality quality;
  private final NewRounds feed;
  private @Nullable Round round;

  /** The values that were left out of the new rows of the current round. */
  private final AtomicLong removed = new AtomicLong();

  private FollowCall(Call call, NewRounds feed, Quality quality) {
    this.quality = quality;
    this.call = call;
    this.feed = feed;
  }

  /**
   * @param followers the per-caller quota of Follow streams
   */
  static void serve(Call call, ReadContext reader, FollowRequest request, Shares followers) {
    if (request.getAfterCommit() < -1) {
      throw invalid("after_commit: expected a commit, 0 for all rows, or -1 for new rows only");
    }
    var query =
        Query.builder(RequestCodec.selection(request.getSelection()))
            .variables(RequestCodec.variables(request.getVariablesList()))
            .units(RequestCodec.units(request.getUnits()))
            .quality(
                RequestCodec.quality(RequestCodec.ofClient(request.getQuality(), request.getRaw())))
            .rules(RequestCodec.rules(request.getRaw()))
            .build();
    reader
        .select(query.selection(), 0)
        .map(selected -> selected.confine(RequestCodec.inUnits(query)))
        .compose(rows -> StoredNames.resolveVariables(reader, rows))
        .compose(known -> StoredNames.resolveConditions(reader, known, List.of()))
        .map(resolved -> start(call, reader, resolved, request.getAfterCommit(), followers))
        .onFailure(call::fail);
  }

  private static FollowCall start(
      Call call, ReadContext reader, Query query, long afterCommit, Shares followers) {
    String caller = call.caller().name();
    if (!followers.tryTake(caller, 1)) {
      throw ApiException.overloaded(
          "%d Follow streams are open; the limit is %d, lower for a single client; try again later"
              .formatted(followers.taken(), WebGuard.LISTENERS_MAX));
    }
    call.cleanup(() -> followers.give(caller, 1));
    var follow =
        new FollowCall(call, reader.follow(call.vertx(), query, afterCommit), query.quality());
    call.cleanup(follow::close);
    Outbound.pumpLater(call, follow::next);
    return follow;
  }

  private void close() {
    Round current = round;
    if (current != null) {
      current.rows().close();
    }
  }

  private Future<@Nullable Buffer> next() {
    Promise<@Nullable Buffer> message = Promise.promise();
    poll(message);
    return message.future();
  }

  /** Polls, without a timeout, until there is a message to send or the call ends. */
  private void poll(Promise<@Nullable Buffer> message) {
    Round current = round;
    if (call.isDone()) {
      message.complete(null);
    } else if (current == null) {
      feed.next()
          .onSuccess(found -> {
            if (found == null) {
              poll(message);
            } else {
              begin(found, message);
            }
          })
          .onFailure(message::fail);
    } else {
      current
          .rows()
          .next(this::rows)
          .onSuccess(rows -> {
            if (rows == null) {
              end(current, message);
            } else if (rows.isEmpty()) {
              poll(message);
            } else {
              message.complete(rows.get(0));
            }
          })
          .onFailure(message::fail);
    }
  }

  private void begin(Round found, Promise<@Nullable Buffer> message) {
    round = found;
    if (call.isDone()) { // its clean-up ran before this round existed
      close();
    }
    QueryResponse.Builder header = ResponseCodec.header(found.rows().header()).toBuilder();
    header.getHeaderBuilder().setCommit(found.upTo());
    message.complete(Buffer.buffer(header.build().toByteArray()));
  }

  private void end(Round current, Promise<@Nullable Buffer> message) {
    round = null;
    feed.told(current);
    QueryResponse.Builder end = ResponseCodec.end(current.rows()).toBuilder();
    end.getEndBuilder().setRemovedValues(removed.getAndSet(0));
    message.complete(Buffer.buffer(end.build().toByteArray()));
  }

  /** Encodes a batch's new rows, if any. Runs on a worker thread. */
  private List<Buffer> rows(AnswerBatch batch) {
    Round current = round;
    AnswerBatch newRows = current == null ? null : batch.committed(current.after(), current.upTo());
    if (newRows == null) {
      return List.of();
    }
    removed.addAndGet(newRows.removedValues());
    return List.of(BatchCodec.queryResponse(newRows, quality));
  }
}
