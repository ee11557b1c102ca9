package org.mesohub.grpc.service;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.mesohub.analysis.Answerer;
import org.mesohub.analysis.Gathering;
import org.mesohub.analysis.Owners;
import org.mesohub.analysis.PreparedResults;
import org.mesohub.analysis.Question;
import org.mesohub.analysis.StationResults;
import org.mesohub.api.ApiException;
import org.mesohub.api.Packed;
import org.mesohub.api.PeerOutcome;
import org.mesohub.cache.Page;
import org.mesohub.cache.Pages;
import org.mesohub.cache.ResultCache;
import org.mesohub.concurrent.Futures;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.grpc.ResultsCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.proto.v1.RelayedQuestion;
import org.mesohub.proto.v1.ResultPiece;
import org.mesohub.routing.Ticket;

/**
 * Serves {@code FederationService.Ask}: answers as for a token that is limited to the networks that
 * the asking cluster's client may read, and within that cluster's share of time and memory.
 */
public record QuestionCall(CallContexts contexts, ResultCache results) {
  private static final long HEARTBEAT_MS = 500;

  /** So that a piece fits a page of the result cache. */
  private static final int PIECE_BYTES = 128 << 10;

  /** The names of the networks that a question may read, here and at the client's cluster. */
  private static SortedMap<String, String> readable(RelayedQuestion message) {
    var names = new TreeMap<String, String>();
    message.getReadableList().forEach(one -> names.put(one.getNetwork(), one.getShownAs()));
    if (names.isEmpty()) {
      throw ApiException.invalid("readable: name at least one network");
    }
    return names;
  }

  public void serve(Call call, RelayedQuestion message) {
    Ticket ticket = FederationCodec.read(message.getTicket());
    SortedMap<String, String> names = readable(message);
    names.keySet().forEach(call.principal().scope()::require);
    long deadline = Call.deadlineNanos(call.request().timeout());
    Owners behind =
        contexts
            .owners()
            .passingOn(ticket, call.principal().authenticatedName(), names.keySet(), deadline);
    Answerer answerer = contexts.relayed(call, ticket, names.keySet(), behind);
    Question question = QuestionCodec.read(message);
    answerer.context().checkAccess(question.selection());

    var done = new CompletableFuture<Void>();
    long timer = call.vertx().setPeriodic(HEARTBEAT_MS, id -> sendHeartbeat(call));
    call.cleanup(
        () -> {
          call.vertx().cancelTimer(timer);
          done.complete(null);
        });
    new Gathering(answerer, network -> names.getOrDefault(network, network), done)
        .forPeer(question)
        .compose(
            prepared ->
                StatsCall.cached(
                    call,
                    results,
                    prepared.read(),
                    "mesohub.v1.Ask " + message.getQuestionCase() + names,
                    () -> new Pieces(call.vertx(), prepared)))
        .onComplete(pages -> Outbound.pump(call, pages, call::fail), call::fail);
  }

  private static void sendHeartbeat(Call call) {
    if (!call.isDone() && !call.isFull()) {
      call.write(ResultPiece.getDefaultInstance());
    }
  }

  /** An empty page, then one for each piece. */
  private static final class Pieces implements Pages {
    private final Vertx vertx;
    private final PreparedResults prepared;
    private boolean begun;
    private @Nullable Future<byte[]> packed;
    private int sent;

    Pieces(Vertx vertx, PreparedResults prepared) {
      this.vertx = vertx;
      this.prepared = prepared;
    }

    @Override
    public Future<@Nullable Page> next() {
      if (!begun) {
        begun = true;
        return Future.succeededFuture(new Page(List.of(), 0));
      }
      if (packed == null) {
        packed =
            Futures.attempt(prepared.compute())
                .compose(all -> vertx.executeBlocking(() -> pack(all), false));
      }
      return packed.<@Nullable Page>map(this::piece);
    }

    private static byte[] pack(StationResults all) {
      if (!all.failures.isEmpty() || all.peers.stream().anyMatch(PeerOutcome::isIncomplete)) {
        throw Owners.declined("some stations could not be read");
      }
      return Packed.pack(ResultsCodec.write(all).toByteArray());
    }

    private @Nullable Page piece(byte[] all) {
      int length = Math.min(PIECE_BYTES, all.length - sent);
      if (length == 0) {
        return null;
      }
      var piece = ResultPiece.newBuilder().setData(ByteString.copyFrom(all, sent, length)).build();
      sent += length;
      return new Page(List.of(Buffer.buffer(piece.toByteArray())), 0);
    }

    @Override
    public void close() {}
  }
}
