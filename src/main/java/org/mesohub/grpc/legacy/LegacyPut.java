package org.mesohub.grpc.legacy;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.api.Right;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Inbound;
import org.mesohub.grpc.wire.MessageBytes;
import org.mesohub.proto.contract.MetaData;
import org.mesohub.proto.contract.PutRequest;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.support.concurrent.Futures;

/**
 * Serves one {@code putHandler} call of the legacy (2018) protocol. One stream is one put, of rows
 * or of the fragments of one object; the media type says which. If it does not and there is a uuid,
 * the stream is an object only if none of its messages has a row. Until that is known, messages go
 * to both a row put and an upload, and only one of them is committed.
 */
final class LegacyPut {
  private enum Kind {
    UNDECIDED,
    ROWS,
    OBJECT
  }

  private final NodeApi node;
  private final Call call;
  private @Nullable PutSession rows;
  private ObjectApi.@Nullable Upload object;
  private String uuid = "";

  /** Null before the first message. */
  private @Nullable Kind kind;

  private boolean sawUnreadable;

  /** The last write to each destination. A failure counts only if that destination is chosen. */
  private Future<Void> rowsWritten = Future.succeededFuture();

  private Future<Void> objectWritten = Future.succeededFuture();

  private LegacyPut(NodeApi node, Call call) {
    this.node = node;
    this.call = call;
  }

  static void handle(NodeApi node, Call call) {
    var put = new LegacyPut(node, call);
    Inbound.feed(call, bytes -> put.message(bytes).recover(put::reportFailure), put::finish);
  }

  private Future<Void> message(MessageBytes bytes) {
    try {
      Request request = call.parse(Request.parser(), bytes);
      if (!request.hasPutRequest()) {
        throw invalid("putHandler: a message has no putRequest payload; nothing was stored");
      }
      PutRequest put = request.getPutRequest();
      MetaData metaData = put.getMetaData();
      if (kind == null) {
        kind = declaredKind(metaData);
      }
      if (kind == Kind.OBJECT) {
        return writeObject(put);
      }
      return kind == Kind.ROWS || LegacyObject.declaresRows(metaData)
          ? chooseRows(put)
          : LegacyContent.of(call.vertx(), put.getDatFragment().getData())
              .compose(content -> undecided(put, content));
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
  }

  private static Kind declaredKind(MetaData first) {
    if (LegacyObject.declaresObject(first)) {
      return Kind.OBJECT;
    }
    return first.getUuid().isEmpty() ? Kind.ROWS : Kind.UNDECIDED;
  }

  private Future<Void> undecided(PutRequest put, LegacyContent content) {
    if (content == LegacyContent.ROWS) {
      return chooseRows(put);
    }
    sawUnreadable |= content == LegacyContent.UNREADABLE;
    return Future.join(writeRows(put), writeObject(put))
        .transform(both -> rowsWritten.failed() ? objectWritten : Future.succeededFuture());
  }

  private Future<Void> chooseRows(PutRequest put) {
    kind = Kind.ROWS;
    closeObject();
    return writeRows(put);
  }

  private Future<Void> writeRows(PutRequest put) {
    if (!rowsWritten.failed()) {
      rowsWritten =
          Futures.attempt(() -> rows().message(put.getDatFragment().getData().toByteArray()));
    }
    return rowsWritten;
  }

  private Future<Void> writeObject(PutRequest put) {
    ObjectApi.Upload upload = object;
    if (!objectWritten.failed()) {
      objectWritten =
          Futures.attempt(() ->
              upload == null
                  ? begin(put).compose(begun -> fragment(begun, put))
                  : fragment(upload, put));
    }
    return objectWritten;
  }

  private void closeObject() {
    if (object != null) {
      object.close();
      object = null;
    }
  }

  private PutSession rows() {
    PutSession open = rows;
    if (open == null) {
      open =
          node.put(
              PutOptions.builder(call.principal().name())
                  .caller(call.caller().name())
                  .keepsAttributes(!call.principal().rights().contains(Right.CURATE))
                  .build());
      rows = open;
      call.cleanup(open::cancel);
    }
    return open;
  }

  private Future<ObjectApi.Upload> begin(PutRequest first) {
    uuid = first.getMetaData().getUuid();
    return node.objects()
        .put(LegacyObject.uploadRequest(first, call.caller()))
        .map(begun -> {
          object = begun;
          call.cleanup(this::closeObject);
          return begun;
        });
  }

  private Future<Void> fragment(ObjectApi.Upload to, PutRequest put) {
    String other = put.getMetaData().getUuid();
    if (!other.isEmpty() && !other.equals(uuid)) {
      throw invalid(
          "metaData.uuid: a stream carries one object, but "
              + uuid
              + " was followed by "
              + other
              + "; nothing was stored");
    }
    byte[] data = put.getDatFragment().getData().toByteArray();
    return to.bytes(data, 0, data.length);
  }

  /**
   * Reports an invalid or conflicting request in a Response, as clients of 2018 expect, and any
   * other failure as a status.
   */
  private Future<Void> reportFailure(Throwable failure) {
    if (failure instanceof ApiException e
        && (e.reason() == ApiException.Reason.INVALID
            || e.reason() == ApiException.Reason.TOKEN_CONFLICT)) {
      call.end(Response.newBuilder().setCode(StatusCode.Failed).setMsg(e.getMessage()).build());
    } else {
      call.fail(failure);
    }
    return Future.succeededFuture();
  }

  private void finish() {
    if (kind == Kind.OBJECT || (kind == Kind.UNDECIDED && sawUnreadable)) {
      objectWritten
          .compose(written -> Objects.requireNonNull(object).commit(null))
          .onComplete(stored -> call.end(LegacyObject.stored(stored)), this::reportFailure);
    } else {
      rowsWritten.compose(written -> rows().finish()).onComplete(this::stored, this::reportFailure);
    }
  }

  private void stored(PutOutcome outcome) {
    call.metrics().put(outcome, false);
    long accepted = outcome.stored() + outcome.unchanged() + outcome.corrected();
    boolean allRejected = outcome.rejected() > 0 && accepted == 0;
    var msg = new StringBuilder();
    msg.append(outcome.stored()).append(" stored, ");
    msg.append(outcome.unchanged()).append(" unchanged, ");
    msg.append(outcome.corrected()).append(" corrected, ");
    msg.append(outcome.rejected()).append(" rejected");
    if (!outcome.firstRejects().isEmpty()) {
      var first = outcome.firstRejects().get(0);
      msg.append(" (line ").append(first.line()).append(": ").append(first.reason());
      msg.append("; put id ").append(outcome.putId()).append(')');
    }
    call.end(
        Response.newBuilder()
            .setCode(allRejected ? StatusCode.Failed : StatusCode.Ok)
            .setMsg(msg.toString())
            .build());
  }
}
