package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.grpc.common.GrpcStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.grpc.StatusText;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Inbound;
import org.mesohub.grpc.wire.MessageBytes;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.support.concurrent.Futures;

/**
 * One {@code PutFiles} call: a series of puts, whose outcomes are sent in order up to the first
 * that fails.
 */
final class PutFilesCall {
  private final NodeApi node;
  private final Call call;
  private final PutOptions.Series series = new PutOptions.Series();

  /** The puts without a response, oldest first. */
  private final Deque<File> open = new ArrayDeque<>();

  /** The file that is receiving data. */
  private @Nullable File current;

  private int responded;
  private boolean ended;

  private static final class File {
    final Promise<PutOutcome> outcome = Promise.promise();
    @Nullable PutSession session;
    boolean dryRun;
    boolean hasData;

    void fail(Throwable failure) {
      cancel();
      outcome.tryFail(failure);
    }

    void cancel() {
      if (session != null) {
        session.cancel();
      }
    }
  }

  private PutFilesCall(NodeApi node, Call call) {
    this.node = node;
    this.call = call;
  }

  static void handle(NodeApi node, Call call) {
    var files = new PutFilesCall(node, call);
    call.allowLongErrors();
    // Oldest first: cancelling a later file would start the commit of the group before it.
    call.cleanup(() -> List.copyOf(files.open).forEach(File::cancel));
    Inbound.feed(call, files::message, files::end);
  }

  /**
   * Consumes a message. After a failure nothing more is read, and the call ends once the earlier
   * files' outcomes are sent.
   */
  private Future<Void> message(MessageBytes bytes) {
    Future<Void> consumed = Futures.attempt(() -> dispatch(bytes));
    return consumed.succeeded()
        ? consumed
        : consumed.recover(failure -> {
          if (current == null) {
            return Future.failedFuture(failure);
          }
          current.fail(failure);
          return Promise.<Void>promise().future();
        });
  }

  private Future<Void> dispatch(MessageBytes bytes) {
    MessageBytes data = bytes.onlyField(PutRequest.DATA_FIELD_NUMBER);
    if (data != null) {
      return data(data);
    }
    PutRequest request = call.parse(PutRequest.parser(), bytes);
    return switch (request.getPartCase()) {
      case HEADER -> header(request.getHeader());
      case DATA -> data(MessageBytes.of(request.getData().toByteArray()));
      case BATCH, PART_NOT_SET ->
          throw invalid("a message must contain a header or data; send batches with Put");
    };
  }

  private Future<Void> header(PutHeader header) {
    File previous = current;
    requireData(previous);
    var file = new File();
    current = file;
    open.add(file);
    file.outcome.future().onComplete(done -> sendOutcomes());
    try {
      if (header.getReplace()) {
        throw invalid("replace: not supported for a series of files; send this one with Put");
      }
      PutOptions.Builder options =
          RequestCodec.options(header, call.principal().name(), call.principal().rights());
      file.dryRun = header.getDryRun();
      PutSession session = node.put(options.caller(call.caller().name()).series(series).build());
      file.session = session;
      return session.announce(0);
    } finally {
      finish(previous);
    }
  }

  private Future<Void> data(MessageBytes data) {
    File file = current;
    if (file == null || file.session == null) {
      throw invalid("the first message of a put must be the header");
    }
    file.hasData = true;
    return ObservationPut.append(file.session, data);
  }

  private static void requireData(@Nullable File file) {
    if (file != null && !file.hasData) {
      throw invalid("the put is empty: send the file's bytes after the header");
    }
  }

  private void finish(@Nullable File file) {
    if (file != null && file.session != null && !file.outcome.future().isComplete()) {
      file.session
          .finish()
          .onSuccess(outcome -> call.metrics().put(outcome, file.dryRun))
          .onComplete(file.outcome::tryComplete, file.outcome::tryFail);
    }
  }

  private void end() {
    ended = true;
    File last = current;
    try {
      requireData(last);
      finish(last);
    } catch (RuntimeException e) {
      if (last != null) {
        last.fail(e);
      }
    }
    sendOutcomes();
  }

  private void sendOutcomes() {
    while (!call.isDone() && !open.isEmpty() && open.element().outcome.future().isComplete()) {
      Future<PutOutcome> outcome = open.remove().outcome.future();
      if (outcome.succeeded()) {
        call.write(ResponseCodec.put(outcome.result()));
        responded++;
        continue;
      }
      // An unknown outcome applies to every file of the same commit, so no file is named.
      if (Call.status(outcome.cause()).status() != GrpcStatus.UNKNOWN) {
        call.trailers().set(StatusText.FAILED_FILE, Integer.toString(responded));
      }
      call.fail(outcome.cause());
    }
    if (ended && open.isEmpty()) {
      call.end();
    }
  }
}
