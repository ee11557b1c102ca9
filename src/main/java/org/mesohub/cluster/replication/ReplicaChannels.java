package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;

/**
 * The channels to all current members, this node first. An unchanged member keeps its channel, and
 * its requests in flight, across membership changes. Thread-safe.
 */
final class ReplicaChannels {
  private final LocalChunks local;
  private final Supplier<? extends List<? extends Replica>> others;
  private final ReplicationLimits limits;
  private volatile Snapshot snapshot = new Snapshot(null, Map.of());

  /** The members and their channels, which are replaced atomically. */
  private record Snapshot(@Nullable Members members, Map<String, ReplicaChannel> channels) {}

  /**
   * @param others supplies the other members' stores; must see a membership change before this
   *     object does
   */
  ReplicaChannels(
      Membership membership,
      LocalChunks local,
      Supplier<? extends List<? extends Replica>> others,
      ReplicationLimits limits) {
    this.local = local;
    this.others = others;
    this.limits = limits;
    membership.onChange(this::onMembershipChange);
  }

  private void onMembershipChange(Members members) {
    Map<String, ReplicaChannel> before = snapshot.channels;
    Map<String, ReplicaChannel> updated = new LinkedHashMap<>();
    List<Replica> replicas = new ArrayList<>();
    replicas.add(local);
    replicas.addAll(others.get());
    for (Replica replica : replicas) {
      ReplicaChannel old = before.get(replica.member().id());
      updated.put(
          replica.member().id(),
          old != null && old.replica().equals(replica) ? old : ReplicaChannel.to(replica, limits));
    }
    snapshot = new Snapshot(members, updated);
  }

  /** The membership for which the current channels were built. */
  Members members() {
    Members members = snapshot.members;
    if (members == null) {
      throw new IllegalStateException("the membership listener has not run yet");
    }
    return members;
  }

  List<ReplicaChannel> all() {
    return List.copyOf(snapshot.channels.values());
  }

  @Nullable ReplicaChannel find(String id) {
    return snapshot.channels.get(id);
  }

  /** The channel to a member; if the member was removed, every call on it fails. */
  ReplicaChannel to(Member member) {
    ReplicaChannel channel = find(member.id());
    return channel == null ? ReplicaChannel.to(new RemovedMember(member), limits) : channel;
  }

  /** The store of a former member, which fails every call as UNAVAILABLE. */
  private record RemovedMember(Member member) implements Replica {
    private <T> Future<T> unavailable() {
      return Future.failedFuture(
          ReplicaErrors.unavailable(member.id() + " is no longer a member of this cluster"));
    }

    @Override
    public Future<Void> put(long condemnEpoch, List<Blob> chunks) {
      return unavailable();
    }

    @Override
    public Future<Void> replace(long condemnEpoch, Blob chunk) {
      return unavailable();
    }

    @Override
    public Future<byte[]> get(ChunkId id, boolean healing) {
      return unavailable();
    }

    @Override
    public Future<Set<ChunkId>> present(Collection<ChunkId> ids) {
      return unavailable();
    }

    @Override
    public Future<Void> delete(long condemnEpoch, Collection<ChunkId> ids) {
      return unavailable();
    }

    @Override
    public Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
      return unavailable();
    }

    @Override
    public Future<ReplicaStat> stat() {
      return unavailable();
    }
  }
}
