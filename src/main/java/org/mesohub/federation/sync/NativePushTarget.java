package org.mesohub.federation.sync;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.Sharing;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.federation.sync.PeerPush.Receipt;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.GivenNetworks;
import org.mesohub.proto.v1.PassedPolicies;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.proto.v1.TakenRows;
import org.mesohub.storage.scan.AnswerBatch;

/** Pushes rows to a Mesohub cluster, which stores them with their origins. */
public final class NativePushTarget implements PeerPush.Target {
  private final String cluster;
  private final SingleResponseCalls call;
  private final Supplier<Sharing> sharing;

  /** The access policy that this node last sent to the peer; null if it has sent none. */
  private @Nullable Sharing sentPolicy;

  /**
   * @param cluster the name of this cluster
   * @param sharing supplies the access policy of the pushed rows
   */
  public NativePushTarget(String cluster, SingleResponseCalls call, Supplier<Sharing> sharing) {
    this.sharing = sharing;
    this.cluster = cluster;
    this.call = call;
  }

  @Override
  public Future<Receipt> send(AnswerBatch rows) throws InterruptedException {
    List<PassedRows> messages = PassedCodec.messages(cluster, rows, sharing.get());
    Receipt sum = Receipt.NOTHING;
    for (PassedRows message : messages.subList(0, messages.size() - 1)) {
      sum = sum.plus(SingleResponseCalls.await(send(message)));
    }
    Receipt before = sum;
    return send(messages.get(messages.size() - 1)).map(before::plus);
  }

  /** Sends a changed policy. Batches carry it too, but a network may have no further rows. */
  @Override
  public void syncPolicies() throws InterruptedException {
    Sharing policy = sharing.get();
    if (policy.equals(sentPolicy)) {
      return;
    }
    // The peer first lists the networks that it has received, so that it learns of no others.
    List<String> replicated = sendPolicy(List.of(), policy);
    if (!replicated.isEmpty()) {
      sendPolicy(replicated, policy);
    }

    sentPolicy = policy;
  }

  private List<String> sendPolicy(List<String> networks, Sharing policy)
      throws InterruptedException {
    PassedPolicies message = PassedCodec.policies(cluster, networks, policy);
    GivenNetworks response =
        SingleResponseCalls.await(call.begin(FederationServiceGrpcClient.Policies, message));
    return response.getNetworksList();
  }

  @Override
  public void reset() {
    sentPolicy = null;
  }

  private Future<Receipt> send(PassedRows message) {
    return call.begin(FederationServiceGrpcClient.Take, message).map(NativePushTarget::receipt);
  }

  private static Receipt receipt(TakenRows response) {
    long newRows = response.getStored() + response.getCorrected();
    return new Receipt(newRows + response.getUnchanged(), newRows, response.getCommit());
  }
}
