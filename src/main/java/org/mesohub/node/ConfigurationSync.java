package org.mesohub.node;

import java.io.IOException;
import java.nio.file.Files;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.MemberFolder;
import org.mesohub.api.settings.ConfigurationLog;
import org.mesohub.proto.internal.v1.AppliedConfiguration;
import org.mesohub.proto.internal.v1.ConfigurationProposal;
import org.mesohub.proto.internal.v1.MemberRecord;
import org.mesohub.proto.internal.v1.ProposalOutcome;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.proto.internal.v1.StoredConfiguration;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member's shared keys equal to those in the log. It compares three things: the content
 * that the member has loaded, what it has last published or applied, and the log.
 *
 * <pre>
 * loaded = log                     record that
 * loaded ≠ last applied            an edit: propose it
 * last applied is later than log   a recovery has lost it: propose it again
 * otherwise                        follow the log
 * </pre>
 *
 * <p>It outlives restarts of the node. One thread calls {@link #step}.
 */
final class ConfigurationSync {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigurationSync.class);
  private static final long PROPOSAL_MS = 30_000;

  /** The file that keeps an edit which the leader has refused as outdated. */
  private static final String REFUSED = "refused.yaml";

  private final Supervisor supervisor;
  private final ConfigSource source;
  private final MemberFolder folder;
  private final ConfigurationFollower follower;
  private final BooleanSupplier isManaged;

  /** The shared keys of the last start or reload. */
  private volatile SharedConfiguration loaded = SharedConfiguration.getDefaultInstance();

  /** Those of the first start: no edit, if the folder has no record of others. */
  private volatile SharedConfiguration initial = SharedConfiguration.getDefaultInstance();

  /**
   * What the follower is putting in force. It is recorded only once it is loaded: before that, the
   * former keys would count as an edit.
   */
  private volatile @Nullable AppliedConfiguration adopting;

  private volatile boolean isInvited;
  private volatile String problem = "";

  /**
   * @param isManaged false for a member that was configured by hand, which only follows its file
   */
  ConfigurationSync(
      Supervisor supervisor, ConfigSource source, MemberFolder folder, BooleanSupplier isManaged) {
    this.supervisor = supervisor;
    this.source = source;
    this.folder = folder;
    this.isManaged = isManaged;
    this.follower = new ConfigurationFollower(supervisor, source, folder);
  }

  /** Takes note of the keys of a start or a reload. Called with the supervisor's lock. */
  void loaded(ClusterModule cluster, SharedConfiguration shared) throws IOException {
    if (initial.getYaml().isEmpty()) {
      initial = shared;
    }
    try {
      MemberRecord record = isManaged.getAsBoolean() ? folder.read() : null;
      isInvited = record != null && !record.getInviterFingerprint().isEmpty();
      AppliedConfiguration adopted = adopting;
      if (adopted != null && adopted.getHash().equals(ConfigurationLog.hash(shared))) {
        folder.writeApplied(adopted);
      }
    } finally {
      loaded = shared;
      cluster.shared = this::offer;
      cluster.sharedProblem = this::problem;
    }
  }

  /**
   * Makes the file of a node that founds a cluster replace what the log has from an earlier one.
   */
  void found() throws IOException {
    folder.writeApplied(
        AppliedConfiguration.newBuilder().setReplaceableVersion(Long.MAX_VALUE).build());
  }

  /** An invited member that has lost its copy runs with its own file, which nobody may inherit. */
  private boolean lacksCopy(SharedConfiguration own) {
    return isInvited && own.getOriginal();
  }

  private SharedConfiguration offer(SharedConfiguration known) {
    SharedConfiguration own = loaded;
    if (lacksCopy(own)) {
      return SharedConfiguration.getDefaultInstance();
    }
    var offer = own.toBuilder().setOriginal(!isManaged.getAsBoolean());
    if (known.getYaml().equals(own.getYaml())) {
      offer.clearFiles();
    }
    return offer.build();
  }

  private String problem() {
    return problem.isEmpty() ? follower.problem() : problem;
  }

  /** Takes the next step towards agreement with the log. Blocks. */
  void step(Node node, ClusterModule cluster) throws IOException {
    SharedConfiguration own;
    AppliedConfiguration applied;
    synchronized (supervisor) { // a start or a reload changes both
      own = loaded;
      applied = folder.applied();
      adopting = null;
    }
    Members members = cluster.membership().now();
    if (own.getYaml().isEmpty()
        || members.leaving().contains(members.selfId())
        || !(isManaged.getAsBoolean() || cluster.configuration.hasInvitations())) {
      return;
    }

    if (applied == null) {
      applied = applied(initial, 0);
      folder.writeApplied(applied);
    }
    StoredConfiguration stored = cluster.configuration.current();
    var state = new State(node, cluster, own, applied, stored);
    problem =
        stored.getVersion() == 0 && applied.getVersion() == 0 ? carryOver(state) : reconcile(state);
  }

  /** What one step compares. */
  private record State(
      Node node,
      ClusterModule cluster,
      SharedConfiguration own,
      AppliedConfiguration applied,
      StoredConfiguration stored) {}

  private boolean isEdited(State state) {
    return !lacksCopy(state.own)
        && !ConfigurationLog.hash(state.own).equals(state.applied.getHash());
  }

  /** Returns what the operator must know, besides the problem of the follower. */
  private String reconcile(State state) throws IOException {
    long version = state.stored.getVersion();
    boolean isLogBehind = state.applied.getVersion() > version;
    if (!isLogBehind && state.stored.getHash().equals(ConfigurationLog.hash(state.own))) {
      follower.cancel();
      record(state, applied(state.own, version));
      return advice(state.own);
    }
    if (isEdited(state) || (isLogBehind && !lacksCopy(state.own))) {
      follower.cancel();
      return propose(state);
    }
    SharedConfiguration next =
        isManaged.getAsBoolean() && version > 0
            ? state.cluster.configuration.content(state.stored).orElse(null)
            : null;
    if (next != null) {
      adopting = applied(next, version);
      follow(state, next);
      if (follower.hasRejected(next)) { // an edit here is then the operator's correction
        record(state, state.applied.toBuilder().setReplaceableVersion(version).build());
      }
    }
    return "";
  }

  private String propose(State state) throws IOException {
    AppliedConfiguration.Builder basis = state.applied.toBuilder();
    if (!isManaged.getAsBoolean()) { // it applies no version
      basis.setReplaceableVersion(Long.MAX_VALUE);
    }
    var proposal =
        ConfigurationProposal.newBuilder()
            .setNode(state.cluster.membership().now().selfId())
            .setConfiguration(state.own)
            .setBasis(basis);
    ProposalOutcome outcome;
    try {
      outcome = Blocking.await(state.cluster.propose(proposal.build()), PROPOSAL_MS, "the leader");
    } catch (RuntimeException e) {
      LOG.debug("the shared configuration was not stored", e);
      return isEdited(state)
          ? "its changed configuration applies only to itself, until a leader has stored it"
          : "";
    }
    if (!outcome.getRefusal().isEmpty()) {
      return "its configuration does not reach the other members: " + outcome.getRefusal();
    }
    if (outcome.getVersion() > 0) {
      record(state, applied(state.own, outcome.getVersion()));
    } else if (isEdited(state)) {
      LOG.error(
          "the edit of the shared configuration was refused: another member has changed it first");
      if (!state.own.getOriginal()) {
        folder.write(REFUSED, state.own.getYamlBytes());
      }
      // No version: this content was never in the log, and must not return after a recovery.
      record(state, applied(state.own, 0));
    }
    return "";
  }

  /** What remains for the operator to do on a member that runs with the log's configuration. */
  private String advice(SharedConfiguration own) {
    if (Files.exists(folder.file(REFUSED))) {
      return "its edit of member/shared.yaml was refused, because another member had changed the configuration first: repeat the edit, reload it, and delete its member/"
          + REFUSED;
    }
    return !isInvited && !own.getOriginal() && source.file() != null
        ? "an edit of member/shared.yaml overrides its configuration file: copy the edit into the file, delete its member/shared.yaml, and reload it"
        : "";
  }

  /** The step while the log has no configuration; returns as {@link #reconcile}. */
  private String carryOver(State state) throws IOException {
    SharedConfiguration own = state.own;
    boolean isEdited = isEdited(state);

    Members members = state.cluster.membership().now();
    var copies = new TreeMap<String, SharedConfiguration>();
    members.others().forEach(other -> copies.put(other.id(), state.cluster.sharedOf(other, own)));
    copies.values().removeIf(copy -> copy.getYaml().isEmpty());
    if (!lacksCopy(own)) {
      copies.put(members.selfId(), own);
    }
    SharedConfiguration agreed =
        ConfigurationCarryOver.agreed(members.all().stream().map(Member::id).toList(), copies)
            .orElse(null);
    if (isManaged.getAsBoolean() && !isEdited && agreed != null && !isSame(own, agreed)) {
      adopting = applied(agreed, 0);
      follow(state, agreed);
      return "";
    }
    follower.cancel();
    if (isEdited || isSame(own, agreed)) {
      return propose(state);
    }
    copies.values().removeIf(copy -> isSame(copy, own) || copy.getOriginal());
    return copies.isEmpty() || !isManaged.getAsBoolean()
        ? advice(own)
        : "its shared configuration differs from that of %s: start all members"
            .formatted(String.join(", ", copies.keySet()));
  }

  private static boolean isSame(SharedConfiguration one, @Nullable SharedConfiguration other) {
    return other != null && one.getYaml().equals(other.getYaml());
  }

  private void follow(State state, SharedConfiguration next) {
    follower.follow(state.node, state.cluster, next, () -> loaded.equals(state.own));
  }

  private void record(State state, AppliedConfiguration applied) throws IOException {
    if (!applied.equals(state.applied)) {
      folder.writeApplied(applied);
    }
  }

  private static AppliedConfiguration applied(SharedConfiguration shared, long version) {
    return AppliedConfiguration.newBuilder()
        .setHash(ConfigurationLog.hash(shared))
        .setVersion(version)
        .build();
  }
}
