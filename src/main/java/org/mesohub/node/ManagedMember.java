package org.mesohub.node;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.cluster.LogBootstrap;
import org.mesohub.cluster.LogException;
import org.mesohub.concurrent.Threads;
import org.mesohub.config.ConfigException;
import org.mesohub.config.ConfigSource;
import org.mesohub.config.HostPort;
import org.mesohub.config.MemberFolder;
import org.mesohub.config.NodeConfig;
import org.mesohub.config.Reconfiguration;
import org.mesohub.host.HostNames;
import org.mesohub.placement.Member;
import org.mesohub.placement.Members;
import org.mesohub.placement.Membership;
import org.mesohub.proto.internal.v1.MemberRecord;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.recovery.FolderOwner;
import org.mesohub.retrieval.Blocking;
import org.mesohub.tls.Authority;
import org.mesohub.tls.Certified;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the {@link MemberFolder} of a node that invites its first member, and keeps that of any
 * member current. It outlives restarts of the node. Thread-safe.
 */
final class ManagedMember implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ManagedMember.class);
  private static final long POLL_MS = 1_000;
  private static final Duration RETRY = Duration.ofMinutes(1);
  private static final long REQUEST_MS = 5_000;
  private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(45);
  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(200 * 365);
  private static final Duration RENEWAL = MemberFolder.CERTIFICATE_VALIDITY.dividedBy(3);

  private final Supervisor supervisor;
  private final ConfigSource source;
  private final MemberFolder folder;
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-member");
  private Instant renewed;
  private long recordedEpoch;
  private String lastFailure = "";
  private boolean polling;

  /** Whether this is the founding member, and an edit elsewhere overrides its file. */
  private volatile boolean isSuperseded;

  private @Nullable SharedConfiguration awaited;
  private long awaitedNanos;

  /** The inherited YAML with which this node cannot run. */
  private volatile String rejected = "";

  /** When the rejected YAML is tried again. */
  private volatile Instant retry = Instant.MIN;

  /** Why this member does not have the latest shared configuration; empty if it has. */
  private volatile String problem = "";

  ManagedMember(Supervisor supervisor, ConfigSource source) {
    this.supervisor = supervisor;
    this.source = source;
    this.folder = new MemberFolder(supervisor.config().data());
    // The start does not fail if it cannot renew the certificate.
    this.renewed =
        isManaged()
            ? Instant.ofEpochMilli(folder.tls().certificate().toFile().lastModified())
            : Instant.now();
  }

  /** Called with the supervisor's lock whenever a node has started. */
  void attach(Node node) {
    node.links().enableMembers(host -> become(node, host));
    ClusterModule cluster = node.cluster();
    if (cluster == null) {
      return;
    }
    cluster.sharedProblem =
        () ->
            isSuperseded && problem.isEmpty()
                ? "an edit of member/shared.yaml overrides its configuration file: copy the edit into the file, delete its member/shared.yaml, and reload it"
                : problem;
    if (!polling) {
      polling = true;
      var unused =
          thread.scheduleWithFixedDelay(
              () -> poll(Instant.now()), 0, POLL_MS, TimeUnit.MILLISECONDS);
    }
  }

  /** Offers other members the configuration in effect. Called with the supervisor's lock. */
  void publish(ClusterModule cluster, SharedConfiguration shared) {
    SharedConfiguration.Builder offered = shared.toBuilder();
    attempt(
        () -> {
          MemberRecord record = isManaged() ? folder.read() : null;
          if (record != null && shared.getOriginal()) { // a restart must not supersede a later edit
            offered.setChangedMs(folder.unchangedSince(shared.getYaml())).clearOriginal();
          }
          isSuperseded =
              record != null
                  && record.getInviterFingerprint().isEmpty()
                  && !shared.getOriginal()
                  && source.file() != null;
          if (!source.overridden().isEmpty()) {
            LOG.warn(
                "{} in {} are ignored: this member inherits them from the cluster",
                source.overridden(),
                source);
          }
        });
    cluster.shared = offered.build();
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
    }
    var record = former == null ? MemberRecord.newBuilder() : former.toBuilder();
    record.setClusterId(id).setNode(self.id()).setListen(listen.toString());
    folder.writeRecord(
        MemberFolder.withMembers(
            record.build(), LogBootstrap.roster(folder.data()).epoch() + 1, List.of(self)));
    Runnable undo =
        () ->
            attempt(
                () -> {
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
      attempt(() -> inherit(node, cluster));
    }
  }

  private void renew(Node node, Membership membership, Instant now) throws IOException {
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

  /**
   * The shared keys of a first member that was configured by hand, or else the latest that any
   * member has.
   */
  private static SharedConfiguration latest(
      ClusterModule cluster, Members members, SharedConfiguration current) {
    SharedConfiguration latest = current;
    for (Member other : members.others()) {
      SharedConfiguration offered = request(cluster, other, current);
      if (offered.getOriginal() && other.equals(members.all().get(0))) {
        return offered;
      }
      if (!offered.getOriginal() && offered.getChangedMs() > latest.getChangedMs()) {
        latest = offered;
      }
    }
    return latest;
  }

  /** Applies the latest shared keys, by a reload if possible. */
  private void inherit(Node node, ClusterModule cluster) throws IOException {
    Members members = cluster.membership().now();
    SharedConfiguration current = folder.shared();
    if (members.leaving().contains(members.selfId())) {
      return;
    }
    boolean inherits = !current.getYaml().isEmpty();
    SharedConfiguration known =
        inherits ? current : cluster.shared.toBuilder().clearFiles().build();
    SharedConfiguration next = latest(cluster, members, known);
    if (next.getYaml().equals(known.getYaml())) {
      if (inherits
          && next.getChangedMs() > current.getChangedMs()) { // it supersedes any version in between
        folder.writeShared(next);
        cluster.shared = cluster.shared.toBuilder().setChangedMs(next.getChangedMs()).build();
      }

      if (awaited != null && !problem.isEmpty()) {
        supervisor.reload(source); // the change was taken back, so its credentials are too
      }
      problem = "";
      rejected = "";
      awaited = null;
      return;
    }
    if (next.getYaml().equals(rejected) && Instant.now().isBefore(retry)) {
      return;
    }
    boolean isWaiting = next.equals(awaited);
    boolean mayRestart = mayRestart(cluster, members, next);
    if (isWaiting && !mayRestart) {
      return;
    }
    Consumer<Instant> rejectUntil =
        until -> {
          retry = until;
          rejected = next.getYaml();
          // Only the log gets the cause, which may quote the configuration.
          problem =
              "it cannot apply the inherited configuration: correct the error in its log, then restart it";
          LOG.error("{}: {}", members.selfId(), problem);
          attempt(() -> folder.writeShared(current));
        };
    try {
      folder.writeShared(next);
      ConfigSource.Loaded loaded = source.read();
      problem = "";
      if (!needsRestart(node, loaded.config())) {
        if (!supervisor.reload(source)) {
          rejectUntil.accept(Instant.now().plus(RETRY));
        }
      } else if (mayRestart) {
        LOG.info("restarting to apply the inherited configuration");
        supervisor.restartWith(loaded, () -> rejectUntil.accept(Instant.MAX)); // no restart loop
      } else {
        problem = "it is waiting to restart with the inherited configuration";
        supervisor.withdrawFor(loaded.config());
        folder.writeShared(current);
      }
    } catch (ConfigException | IOException | RuntimeException e) {
      LOG.error("the inherited configuration was not applied: {}", e.toString());
      rejectUntil.accept(Instant.now().plus(RETRY));
    }
  }

  private boolean needsRestart(Node node, NodeConfig next) {
    if (next.isOpen() && !supervisor.config().isOpen() && !node.security().hasStoredAdmin()) {
      throw new IllegalStateException(
          "it has no tokens, which would give everyone all rights; if that is intended, edit member/shared.yaml");
    }
    try {
      return !Reconfiguration.of(supervisor.config(), next, node.security().hasStoredAdmin())
          .needRestart()
          .isEmpty();
    } catch (IllegalStateException refused) {
      return true;
    }
  }

  /**
   * Members restart in their order, so that a majority keeps running. One that is down is not
   * awaited for long.
   */
  private boolean mayRestart(ClusterModule cluster, Members members, SharedConfiguration next) {
    if (!next.equals(awaited)) {
      awaited = next;
      awaitedNanos = System.nanoTime();
    }
    int position = members.all().indexOf(members.self());
    return System.nanoTime() - awaitedNanos >= position * RESTART_NANOS
        || request(cluster, members.all().get(position - 1), next).getYaml().equals(next.getYaml());
  }

  /** Empty if the member does not respond. */
  private static SharedConfiguration request(
      ClusterModule cluster, Member member, SharedConfiguration known) {
    return Blocking.await(
        cluster
            .nodes()
            .configuration(member, known)
            .timeout(REQUEST_MS, TimeUnit.MILLISECONDS)
            .otherwise(SharedConfiguration.getDefaultInstance()),
        2 * REQUEST_MS,
        member.id());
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
