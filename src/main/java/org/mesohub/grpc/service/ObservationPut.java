package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.api.Right;
import org.mesohub.format.ReadMeanings;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Inbound;
import org.mesohub.grpc.wire.ColumnCodec;
import org.mesohub.grpc.wire.MessageBytes;
import org.mesohub.grpc.wire.PutSlices;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.v1.ColumnBatch;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;

/**
 * One {@code Put} of {@code mesohub.v1}: a header, then bytes or batches.
 *
 * <pre>
 *   start ── header ──► open ── data ──► bytes ──┐
 *                        │ └── batch ─► batches ─┤ (more of the same kind)
 *                        └──────── end ──────────┴──► finish
 * </pre>
 */
final class ObservationPut {
  /** Most bytes of a file in one message. */
  static final int DATA_BYTES_MAX = 1024 * 1024;

  /**
   * Largest batch message that is decoded on the event loop, since a thread switch would cost more.
   */
  private static final int INLINE_BYTES_MAX = 8 * 1024;

  private final NodeApi node;
  private final Call call;
  private State state = State.START;
  private boolean dryRun;
  private List<Column> columns = List.of();
  private @Nullable PutSession session;

  private enum State {
    START,
    OPEN,
    BYTES,
    BATCHES
  }

  private ObservationPut(NodeApi node, Call call) {
    this.node = node;
    this.call = call;
  }

  static void handle(NodeApi node, Call call) {
    var put = new ObservationPut(node, call);
    call.allowLongErrors();
    Inbound.feed(call, put::message, put::finish);
  }

  private Future<Void> message(MessageBytes bytes) {
    MessageBytes data = bytes.onlyField(PutRequest.DATA_FIELD_NUMBER);
    if (data != null) {
      return data(data);
    }
    if (bytes.beginsWith(PutRequest.BATCH_FIELD_NUMBER)) {
      PutSession open = enter(State.BATCHES);
      return bytes.length() <= INLINE_BYTES_MAX
          ? putInline(open, slices(bytes))
          : open.announce(bytes.length())
              .compose(admitted -> call.vertx().executeBlocking(() -> first(bytes), false))
              .compose(first -> put(open, first));
    }
    return part(call.parse(PutRequest.parser(), bytes));
  }

  private Future<Void> part(PutRequest request) {
    return switch (request.getPartCase()) {
      case HEADER -> header(request.getHeader());
      case DATA -> data(MessageBytes.of(request.getData().toByteArray()));
      case BATCH -> putInline(enter(State.BATCHES), slices(request.getBatch()));
      case PART_NOT_SET ->
          throw invalid("a message must contain a header, data or a batch; received an empty one");
    };
  }

  private Future<Void> header(PutHeader header) {
    if (state != State.START) {
      throw invalid("header: sent twice; send it once, as the first message");
    }
    PutOptions.Builder options =
        RequestCodec.options(header, call.principal().name(), call.principal().rights());
    if (header.getReplace()) {
      Principals.demand(call.principal(), Right.DELETE);
      call.audit().include(header.toBuilder().clearColumns().build());
    }
    columns = ColumnCodec.readPut(header.getColumnsList());
    dryRun = header.getDryRun();
    Meanings meanings = PassedCodec.meanings(header.getMeanings(), 1, columns).get(0);
    PutSession opened =
        node.put(
            options
                .meanings(ReadMeanings.of(meanings, header.getSensorsVersion()))
                .caller(call.caller().name())
                .build());
    call.cleanup(opened::cancel);
    session = opened;
    state = State.OPEN;
    return Future.succeededFuture();
  }

  private Future<Void> data(MessageBytes data) {
    return append(enter(State.BYTES), data);
  }

  /** Appends the data of one message to a file. */
  static Future<Void> append(PutSession open, MessageBytes data) {
    if (data.length() > DATA_BYTES_MAX) {
      throw invalid("data: " + data.length() + " bytes in one message, at most " + DATA_BYTES_MAX);
    }
    MessageBytes compacted = data.compact();
    return open.bytes(compacted.array(), compacted.from(), compacted.length());
  }

  /** A decoded slice of a message, and its remaining slices. */
  private record Slice(ObservationBatch rows, PutSlices remaining) {
    static Slice next(PutSlices slices) {
      return new Slice(slices.next(), slices);
    }
  }

  private Slice first(MessageBytes message) {
    return Slice.next(slices(message));
  }

  private Future<Void> putInline(PutSession open, PutSlices slices) {
    return put(open, Slice.next(slices));
  }

  /** Puts a slice, then decodes each further one when the session can accept it. */
  private Future<Void> put(PutSession open, Slice slice) {
    PutSlices remaining = slice.remaining();
    Future<Void> accepted = open.batch(slice.rows());
    return !remaining.hasMore()
        ? accepted
        : accepted
            .compose(ignored -> call.vertx().executeBlocking(() -> Slice.next(remaining), false))
            .compose(next -> put(open, next));
  }

  /** Parses a message that begins with a batch; the cost grows with the number of cells. */
  private PutSlices slices(MessageBytes message) {
    MessageBytes batch = message.onlyField(PutRequest.BATCH_FIELD_NUMBER);
    if (batch != null) {
      return new PutSlices(batch, columns);
    }
    PutRequest request = call.parse(PutRequest.parser(), message);
    if (!request.hasBatch()) {
      throw invalid("a message must contain a header, data or a batch; received several in one");
    }
    return slices(request.getBatch());
  }

  private PutSlices slices(ColumnBatch batch) {
    return new PutSlices(MessageBytes.of(batch.toByteArray()), columns);
  }

  /**
   * Returns the session after checking that the header came first and that data and batches are not
   * mixed.
   */
  private PutSession enter(State kind) {
    if (session == null) {
      throw invalid("the first message of a put must be the header");
    }
    if (state != State.OPEN && state != kind) {
      throw invalid("the stream mixes data and batches: send one kind");
    }
    state = kind;
    return session;
  }

  private void finish() {
    if (session == null) {
      throw invalid("the stream ended before the header");
    }
    if (state == State.OPEN) {
      throw invalid("the put is empty: send the file's bytes or batches after the header");
    }
    session.finish().onComplete(this::stored, call::fail);
  }

  private void stored(PutOutcome outcome) {
    if (!dryRun && outcome.findings().preview() != null) {
      call.endRefused(ResponseCodec.put(outcome));
      return;
    }
    call.metrics().put(outcome, dryRun);
    call.end(ResponseCodec.put(outcome));
  }
}
