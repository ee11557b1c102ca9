package org.mesohub.cluster.bus;

import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.core.LifecycleEvent;
import io.vertx.core.Completable;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Membership;

/**
 * A cluster manager that resolves bus addresses from the membership alone: node ids on the bus are
 * member ids, and an address leads to the member's host and bus port even while Hazelcast's maps
 * are split, merging or lost. Other addresses are refused, except those of {@link IdentityProbe}:
 * the bus carries the log's messages only.
 *
 * <p>Those maps recover too slowly: after a partition of 80 s they took 197 s with Hazelcast's
 * defaults, and 5 s when tuned.
 */
final class MemberClusterManager extends HazelcastClusterManager {
  private final String clusterId;
  private final Membership membership;

  MemberClusterManager(Config config, String clusterId, Membership membership) {
    super(config);
    this.clusterId = clusterId;
    this.membership = membership;
  }

  private @Nullable Member memberAt(String address) {
    return membership.now().all().stream()
        .filter(member -> BusEndpoint.address(clusterId, member.id()).equals(address))
        .findFirst()
        .orElse(null);
  }

  @Override
  public String getNodeId() {
    return membership.now().selfId();
  }

  @Override
  public List<String> getNodes() {
    return membership.now().all().stream().map(Member::id).toList();
  }

  /** Completes at once: Hazelcast's copy is never read, and the bus cannot receive until then. */
  @Override
  public void setNodeInfo(NodeInfo nodeInfo, Completable<Void> promise) {
    super.setNodeInfo(nodeInfo, (done, failure) -> {});
    promise.succeed();
  }

  /**
   * Does nothing. A merge calls this under Hazelcast's lifecycle lock, for which {@link #leave}
   * waits while it holds this object's monitor, so the inherited synchronized method can deadlock.
   */
  @Override
  @SuppressWarnings("UnsynchronizedOverridesSynchronized")
  public void stateChanged(LifecycleEvent event) {}

  /**
   * Does nothing: the inherited method blocks {@link #leave} to repair maps that are never read.
   */
  @Override
  @SuppressWarnings("UnsynchronizedOverridesSynchronized")
  public void memberRemoved(MembershipEvent event) {}

  @Override
  public void getNodeInfo(String nodeId, Completable<NodeInfo> promise) {
    if (IdentityProbe.isProbeAddress(nodeId)) {
      promise.succeed(IdentityProbe.location(nodeId));
      return;
    }
    membership
        .now()
        .member(nodeId)
        .ifPresentOrElse(
            member -> promise.succeed(new NodeInfo(member.host(), member.busPort(), null)),
            () -> promise.fail("no member " + nodeId));
  }

  @Override
  public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
    if (IdentityProbe.isProbeAddress(address)) {
      promise.succeed(List.of(new RegistrationInfo(address, 0, false)));
      return;
    }
    Member member = memberAt(address);
    promise.succeed(
        member == null ? List.of() : List.of(new RegistrationInfo(member.id(), 0, false)));
  }

  @Override
  public void addRegistration(
      String address, RegistrationInfo registration, Completable<Void> promise) {
    if (registration.localOnly()
        || IdentityProbe.isProbeAddress(address)
        || memberAt(address) != null) {
      promise.succeed();
    } else {
      promise.fail(new IllegalArgumentException("the bus carries no " + address));
    }
  }

  @Override
  public void removeRegistration(
      String address, RegistrationInfo registration, Completable<Void> promise) {
    promise.succeed();
  }
}
