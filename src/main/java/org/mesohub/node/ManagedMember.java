package org.mesohub.node;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.MemberFolder;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.LogBootstrap;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.node.host.HostNames;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.proto.internal.v1.MemberRecord;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.support.concurrent.Threads;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the {@link MemberFolder} of a node that invites its first member, and keeps that of any
 * member current. It outlives restarts of the node. Thread-safe.
 */
final class ManagedMember implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ManagedMember.class);
  private static final long POLL_MS = 1_000;
  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(200 * 365);
  private static final Duration RENEWAL = MemberFolder.CERTIFICATE_VALIDITY.dividedBy(3);

  private final Supervisor supervisor;
  private final ConfigSource source;
  private final MemberFolder folder;
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-member");
  private final ConfigurationSync sync;

  /** When the loaded certificate was issued; null until it is first checked. */
  private @Nullable Instant renewed;

  private long recordedEpoch;
  private String lastFailure = "";
  private boolean polling;

  ManagedMember(Supervisor supervisor, ConfigSource source) {
    this.supervisor = supervisor;
    this.source = source;
    this.folder = new MemberFolder(supervisor.config().data());
    this.sync = new ConfigurationSync(supervisor, source, folder, this::isManaged);
  }

  /** Called with the supervisor's lock whenever a node has started. */
  void attach(Node node) {
    node.links().enableMembers(host -> become(node, host));
    ClusterModule cluster = node.cluster();
    if (cluster == null) {
      return;
    }
    if (!polling) {
      polling = true;
      var unused =
          thread.scheduleWithFixedDelay(
              () -> poll(Instant.now()), 0, POLL_MS, TimeUnit.MILLISECONDS);
    }
  }

  /** Takes note of the shared keys of a start or a reload. Called with the supervisor's lock. */
  void loaded(ClusterModule cluster, SharedConfiguration shared) {
    attempt(() -> {
      sync.loaded(cluster, shared);
      if (!source.overridden().isEmpty()) {
        LOG.warn(
            "{} in {} are ignored: this member inherits them from the cluster",
            source.overridden(),
            source);
      }
    });
  }

  /**
   * Restarts a standalone node as a cluster of one, or a sole member under another host.
   *
   * @param requested the host; empty to derive it
   * @return a description of the restart; empty if none is needed
   */
  synchronized String become(Node node, String requested) {
    if (supervisor.node() != node) {
      throw ApiException.unavailable("the node is restarting; try again");
    }
    NodeConfig config = supervisor.config();
    var listen = new HostPort(config.listen().host(), node.port());
    String host =
        !requested.isEmpty()
            ? requested
            : listen.isWildcard() ? HostNames.address() : listen.host();
    ClusterModule cluster = node.cluster();
    Member self;
    if (cluster == null) {
      self = MemberAddresses.choose(config.nodeId(), config.nodeNumber(), host, listen, List.of());
    } else {
      Members members = cluster.membership().now();
      Member old = members.self();
      if (!members.others().isEmpty() || !isManaged()) {
        if (requested.isEmpty()
            || members.all().stream().anyMatch(one -> one.host().equals(requested))) {
          return "";
        }
        throw ApiException.invalid(
            "--host is the address of a sole inviting node: give the new node's to mesohub serve --join, or use mesohub node renumber");
      }
      host = requested.isEmpty() && !old.isLoopback() ? old.host() : host;
      MemberAddresses.requireUsable(host);
      self =
          new Member(
              old.id(),
              old.number(),
              host,
              old.discoveryPort(),
              old.busPort(),
              old.internalPort(),
              new HostPort(host, listen.port()).toString(),
              true);
      if (self.equals(old)) {
        return "";
      }
    }
    try {
      restartAs(self, listen);
    } catch (IOException | ConfigException e) {
      throw ApiException.invalid("this node cannot restart as a member: " + e.getMessage());
    }
    return "%s restarts as a cluster of one; members will reach it at %s (see --host), on the ports %d, %d and %d"
        .formatted(self.id(), host, self.discoveryPort(), self.busPort(), self.internalPort());
  }

  private void restartAs(Member self, HostPort listen) throws IOException, ConfigException {
    MemberRecord former = folder.read();
    String id = FolderOwner.read(folder.data()).orElseThrow().cluster();
    if (former == null) {
      // From 1970 on, so that a wrong clock cannot invalidate it.
      Certified authority =
          Authority.create("Mesohub " + id, Instant.EPOCH, AUTHORITY_VALIDITY, new SecureRandom())
              .certified();
      folder.writeAuthority(authority.certificatePem(), authority.keyPem());
      sync.found();
    }
    var record = former == null ? MemberRecord.newBuilder() : former.toBuilder();
    record.setClusterId(id).setNode(self.id()).setListen(listen.toString());
    folder.writeRecord(
        MemberFolder.withMembers(
            record.build(), LogBootstrap.roster(folder.data()).epoch() + 1, List.of(self)));
    Runnable undo =
        () ->
            attempt(() -> {
              folder.writeRecord(former);
              source.readForStart();
            });
    try {
      supervisor.restartWith(source.readForStart(), undo);
    } catch (ConfigException | RuntimeException e) {
      undo.run();
      throw e;
    }
  }

  private boolean isManaged() {
    return folder.tls().equals(supervisor.config().cluster().tls());
  }

  synchronized void poll(Instant now) {
    Node node = supervisor.node();
    ClusterModule cluster = node == null ? null : node.cluster();
    if (node == null || cluster == null) {
      return;
    }
    attempt(node.links()::finishAbandonedJoins);
    if (isManaged()) {
      attempt(() -> renew(node, cluster.membership(), now));
    }
    attempt(() -> sync.step(node, cluster));
  }

  private void renew(Node node, Membership membership, Instant now) throws IOException {
    if (renewed == null) { // the start does not fail if it cannot renew the certificate
      renewed = folder.certificateIssued();
    }
    if (Duration.between(renewed, now).abs().compareTo(RENEWAL) > 0) {
      folder.issueCertificate(membership.now().self(), now);
      node.security().renewMember(supervisor.config());
      renewed = now;
      LOG.info("renewed the certificate of this member");
    }
    if (membership.epoch() > recordedEpoch) { // for a start after the log was lost
      MemberRecord record = Objects.requireNonNull(folder.read());
      if (record.getEpoch() > recordedEpoch) {
        folder.writeRecord(record);
        recordedEpoch = record.getEpoch();
      }
    }
  }

  private interface Task {
    void run() throws IOException, ConfigException;
  }

  /** Logs a failure unless it repeats the last one. */
  private void attempt(Task task) {
    try {
      task.run();
    } catch (ApiException | LogException e) {
      LOG.debug("another member is unavailable", e);
    } catch (IOException | ConfigException | RuntimeException e) {
      if (!thread.isShutdown() && !e.toString().equals(lastFailure)) {
        lastFailure = e.toString();
        LOG.warn("{} cannot be updated: {}", folder.file(""), lastFailure);
      }
    }
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
