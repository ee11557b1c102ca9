package org.mesohub.federation.question;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Packed;
import org.mesohub.api.ResultDrain;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.peer.LinkMessages;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerStream;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.WaitBudget;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.GuestRules;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.OwnerResults;
import org.mesohub.proto.v1.RelayedQuestion;
import org.mesohub.proto.v1.ResultPiece;
import org.mesohub.query.question.Owners;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.StationResults;
import org.mesohub.support.heap.HeapPool;

/**
 * Asks one peer. A failure does not count against the peer: the query of its rows that follows
 * does.
 *
 * @param deadlineNanos the client's, by {@link System#nanoTime}
 */
record OwnerCall(
    Vertx vertx,
    WorkerExecutor workers,
    PeerTracker peer,
    PeerClient client,
    Set<String> networks,
    List<Edit> rules,
    Ticket ticket,
    long deadlineNanos)
    implements Owners.Owner {
  /** The longest wait for a heartbeat or a piece. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(3);

  /** Heartbeats show that the peer is up, but not that it makes progress. */
  private static final Duration DURATION_MAX = Duration.ofMinutes(5);

  /** The heap that a byte of the message takes while it is parsed, renamed and read. */
  private static final int HEAP_PER_BYTE = 8;

  @Override
  public String cluster() {
    return peer.cluster();
  }

  @Override
  public Future<StationResults> ask(
      Question question, UnaryOperator<String> shownAs, CompletableFuture<?> done) {
    RelayedQuestion.Builder request =
        QuestionCodec.relayed(question).setTicket(FederationCodec.write(ticket));
    networks.forEach(network ->
        request.addReadableBuilder().setNetwork(network).setShownAs(shownAs.apply(network)));
    request.addAllRules(
        GuestRules.write(question instanceof Question.Overview ? List.of() : rules));
    LinkNames names = peer.names(ticket.routes());
    RelayedQuestion message = LinkMessages.toRemote(peer, names, request.build());
    var budget = new WaitBudget(vertx, SILENCE_MAX, deadlineNanos);
    if (message == null || budget.isExhausted() || !peer.tryAcquireQuery()) {
      return Future.failedFuture(
          ApiException.unavailable("cluster " + cluster() + " cannot be asked now"));
    }
    var stream = new PeerStream<>(client, FederationServiceGrpcClient.Ask, message, budget);
    HeapPool.Reservation heap = HeapPool.PROCESS.reservation();
    Promise<ByteString> received = Promise.promise();
    Context context = vertx.getOrCreateContext();
    done.thenRun(() -> context.runOnContext(turn -> received.tryFail(ResultDrain.cancelled())));
    new Receipt(stream, budget, heap, received).step();
    var check = new OwnerCheck(peer.cluster(), names, networks, shownAs);
    return new WaitBudget(vertx, DURATION_MAX, deadlineNanos)
        .await(received.future(), "no result arrived")
        .andThen(ended -> stream.close())
        .compose(packed ->
            workers.executeBlocking(
                () -> withReasons(check.read(unpack(packed.toByteArray(), heap))), false))
        .andThen(read -> {
          heap.close();
          count(read.result());
        })
        .recover(e -> Future.failedFuture(failure(PeerClient.failure(e))));
  }

  private StationResults withReasons(StationResults results) {
    results.reports.replaceAll(
        report -> report.withNoteTexts(text -> GuestRules.withReasons(text, rules)));
    return results;
  }

  private ApiException failure(PeerFailure cause) {
    String text = "cluster " + cluster() + ": " + cause.getMessage();
    return cause.isRejection() ? Owners.declined(text) : ApiException.unavailable(text);
  }

  private static OwnerResults unpack(byte[] packed, HeapPool.Reservation heap)
      throws InvalidProtocolBufferException {
    int length = Packed.length(packed, Integer.MAX_VALUE);
    hold(heap, length);
    return OwnerResults.parseFrom(Packed.unpack(packed, length));
  }

  private static void hold(HeapPool.Reservation heap, long messageBytes) {
    long bytes = HEAP_PER_BYTE * messageBytes;
    if (bytes > HeapPool.PROCESS.requestBytesMax() || !heap.growTo(bytes)) {
      throw Owners.declined("the heap has no room for its result");
    }
  }

  private void count(@Nullable StationResults results) {
    if (results == null) {
      peer.releaseQuery();
    } else {
      peer.countQuery();
      peer.endQuery(results.peers.get(0).rows(), true);
    }
  }

  /** Collects the pieces of a response. Confined to one context. */
  private static final class Receipt {
    private final PeerStream<RelayedQuestion, ResultPiece> stream;
    private final WaitBudget silence;
    private final HeapPool.Reservation heap;
    private final Promise<ByteString> received;
    private ByteString data = ByteString.EMPTY;

    Receipt(
        PeerStream<RelayedQuestion, ResultPiece> stream,
        WaitBudget silence,
        HeapPool.Reservation heap,
        Promise<ByteString> received) {
      this.stream = stream;
      this.silence = silence;
      this.heap = heap;
      this.received = received;
    }

    void step() {
      silence
          .fork()
          .await(stream.next(), "no heartbeat arrived")
          .map(this::take)
          .onFailure(received::tryFail);
    }

    private boolean take(@Nullable ResultPiece piece) {
      if (piece == null || received.future().isComplete()) {
        return received.tryComplete(data);
      }
      data = data.concat(piece.getData());
      hold(heap, data.size());
      step();
      return false;
    }
  }
}
