package org.mesohub.grpc.service;

import com.google.protobuf.ByteString;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.mesohub.api.ApiException;
import org.mesohub.api.Packed;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.routing.Ticket;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.GuestRules;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.grpc.ResultsCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.RelayedQuestion;
import org.mesohub.proto.v1.ResultPiece;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.Gathering;
import org.mesohub.query.question.Owners;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.StationResults;

/**
 * Serves {@code FederationService.Ask}: answers as for a token that is limited to the networks that
 * the asking cluster's client may read, and within that cluster's share of time and memory.
 */
public record QuestionCall(CallContexts contexts) {
  private static final long HEARTBEAT_MS = 500;

  /** On a slow link, each piece must arrive before the caller takes the silence for a failure. */
  private static final int PIECE_BYTES = 16 << 10;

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
    List<Edit> rules = GuestRules.read(message.getRulesList(), ticket.caller(), names.keySet());
    Owners behind =
        contexts
            .owners()
            .passingOn(
                ticket, call.principal().authenticatedName(), names.keySet(), rules, deadline);
    Answerer answerer =
        contexts.relayed(call, ticket, names.keySet(), GuestRules.withOwnIds(rules), behind);
    Question question = QuestionCodec.read(message);
    if (question instanceof Question.Overview && !rules.isEmpty()) {
      throw Owners.declined("an overview applies only the rules of its own cluster");
    }
    answerer.context().checkAccess(question.selection());

    var done = new CompletableFuture<Void>();
    long timer = call.vertx().setPeriodic(HEARTBEAT_MS, id -> sendHeartbeat(call));
    call.cleanup(() -> {
      call.vertx().cancelTimer(timer);
      done.complete(null);
    });
    Gathering.forPeer(answerer, question, network -> names.getOrDefault(network, network))
        .compose(divided -> divided.results(done))
        .compose(results -> call.vertx().executeBlocking(() -> pack(results), false))
        .andThen(ended -> done.complete(null))
        .onComplete(packed -> write(call, ByteBuffer.wrap(packed)), call::fail);
  }

  private static void sendHeartbeat(Call call) {
    if (!call.isDone() && !call.isFull()) {
      call.write(ResultPiece.getDefaultInstance());
    }
  }

  private static byte[] pack(StationResults all) {
    if (!all.failures.isEmpty() || all.peers.stream().anyMatch(PeerOutcome::isIncomplete)) {
      throw Owners.declined("some stations could not be read");
    }
    return Packed.pack(ResultsCodec.write(all).toByteArray());
  }

  private static void write(Call call, ByteBuffer packed) {
    Outbound.pump(
        call,
        () -> {
          ByteString data = ByteString.copyFrom(packed, Math.min(PIECE_BYTES, packed.remaining()));
          return data.isEmpty()
              ? null
              : Buffer.buffer(ResultPiece.newBuilder().setData(data).build().toByteArray());
        },
        () -> null);
  }
}
