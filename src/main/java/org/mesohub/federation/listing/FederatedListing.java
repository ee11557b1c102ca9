package org.mesohub.federation.listing;

import com.google.protobuf.Message;
import io.vertx.core.Future;
import io.vertx.grpc.common.ServiceMethod;
import java.util.Collection;
import java.util.List;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.proto.v1.RelayedList;
import org.mesohub.storage.scan.Selection;

/**
 * A kind of list that clusters can request from each other, and how the lists of several are
 * merged.
 *
 * @param <T> the item type
 * @param <R> the response message type
 */
public interface FederatedListing<T, R extends Message> {

  Future<List<T>> listLocal(NodeApi local, Selection selection);

  /** Whether it has items of networks without rows, which no digest shows. */
  boolean includesEmptyNetworks();

  /** The gRPC method that lists a peer's items. */
  ServiceMethod<R, RelayedList> method();

  /** Decodes the items of a peer's message; throws INVALID if they are malformed. */
  List<T> items(R message);

  /** The outcomes of the clusters that the peer queried in turn, if the message has any. */
  List<PeerOutcome> downstreamOutcomes(R message);

  /** Merges lists into one sorted list without duplicates. The first must be this cluster's. */
  List<T> merge(List<? extends Collection<T>> lists);

  /** Removes from a list the networks that the caller may not read. */
  List<T> visible(List<T> items, NetworkAccess access);
}
