package org.mesohub.cluster.raft.join;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.Progress;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.RaftConfig.Voter;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.cluster.raft.folder.Incarnation;
import org.mesohub.cluster.raft.folder.PeerIncarnations;
import org.mesohub.proto.internal.v1.Greeting;
import org.mesohub.proto.internal.v1.Greeting.Standing;
import org.mesohub.proto.internal.v1.GreetingAnswer;
import org.mesohub.proto.internal.v1.GreetingAnswer.Verdict;
import org.mesohub.storage.catalog.Rosters;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of the {@code JoinHandshake}: replies to another node's join request (greeting)
 * and, on the leader, acts on it. Called by one thread at a time, which it blocks.
 */
final class JoinHandler {
  private static final Logger LOG = LoggerFactory.getLogger(JoinHandler.class);

  /** Time since the last contact within which a follower or leader counts as alive. */
  private static final long ALIVE_MS = 3_000;

  private final RaftConfig config;
  private final Membership membership;
  private final PeerIncarnations incarnations;
  private final Supplier<Incarnation> ownIncarnation;
  private final Supplier<@Nullable RatisLog> log;
  private final AtomicBoolean changing = new AtomicBoolean();

  /** Whether this node has started the services that check a joining member. */
  volatile boolean started;

  /**
   * @param log null while it is not open
   */
  JoinHandler(
      RaftConfig config,
      Membership membership,
      PeerIncarnations incarnations,
      Supplier<Incarnation> ownIncarnation,
      Supplier<@Nullable RatisLog> log) {
    this.config = config;
    this.membership = membership;
    this.incarnations = incarnations;
    this.ownIncarnation = ownIncarnation;
    this.log = log;
  }

  byte[] handle(byte[] message) {
    Verdict verdict = Verdict.UNKNOWN;
    long seenGeneration = 0;
    try {
      Greeting request = Greeting.parseFrom(message);
      membership.levels().told(request.getNode(), request.getFeatureLevel());
      Optional<String> refusal = membership.levels().refusal(request.getNode());
      if (refusal.isPresent()) {
        // Unlike a new verdict, an error reaches the log of the older release.
        throw new IllegalStateException(refusal.get());
      }
      verdict = verdict(request);
      seenGeneration = seenGeneration(request, verdict);
    } catch (IOException e) {
      LOG.warn("no response to a join request", e); // usually a failure to persist incarnations
    }
    Incarnation self = ownIncarnation.get();
    RatisLog openLog = log.get();
    Members members = membership.now();
    var response = GreetingAnswer.newBuilder();
    if (openLog != null && openLog.reign() > 0) {
      response.setLeaderHistory(openLog.history().toProto());
    }
    return response
        .setVerdict(verdict)
        .setIncarnation(JoinHandshake.bytes(self.id()))
        .setStanding(self.standing())
        .setLife(self.generation())
        .setMetLife(seenGeneration)
        .setFeatureLevel(Snapshots.FEATURE_LEVEL)
        .setCurrent(openLog != null && isCurrent(openLog))
        .setMembersEpoch(membership.epoch())
        .addAllVoters(openLog == null ? configuredVoters() : voters(openLog))
        .addAllMembers(
            members.all().stream()
                .map(m -> Rosters.toProto(m, members.leaving().contains(m.id())))
                .toList())
        .build()
        .toByteArray();
  }

  /**
   * Returns the requester's latest known generation. It is at least 1 for a FORGOTTEN node without
   * a log, whose record may have been lost.
   */
  private long seenGeneration(Greeting request, Verdict verdict) {
    long generation =
        incarnations.lastSeen(request.getNode()).map(PeerIncarnations.Seen::generation).orElse(0L);
    return verdict == Verdict.FORGOTTEN && hasNoLog(request) ? Math.max(1, generation) : generation;
  }

  /**
   * Whether this node's voter set is current: it is the leader, or has had recent contact with one.
   */
  private static boolean isCurrent(RatisLog openLog) {
    if (openLog.stopped().isDone()) {
      return false;
    }
    OptionalLong contact = openLog.progress().leaderContactMillis();
    return openLog.reign() > 0 || (contact.isPresent() && contact.getAsLong() < ALIVE_MS);
  }

  private Set<String> configuredVoters() {
    return config.voters().stream().map(Voter::id).collect(Collectors.toSet());
  }

  private synchronized Verdict verdict(Greeting request) throws IOException {
    String node = request.getNode();
    UUID incarnation = JoinHandshake.id(request.getIncarnation());
    RatisLog openLog = log.get();
    if (openLog != null && openLog.stopped().isDone()) {
      return Verdict.UNKNOWN; // a failed log's state is stale
    }
    return switch (request.getStep()) {
      case HELLO -> hello(openLog, request, incarnation);
      case LEAVE -> leave(openLog, node);
      case JOIN -> join(openLog, node, incarnation, request.getLife());
      case UNRECOGNIZED -> Verdict.UNKNOWN;
    };
  }

  private Verdict hello(@Nullable RatisLog openLog, Greeting request, UUID incarnation)
      throws IOException {
    String node = request.getNode();
    Standing standing = request.getStanding();
    Optional<PeerIncarnations.Seen> seen = incarnations.lastSeen(node);
    boolean incarnationMismatch =
        seen.isPresent()
            && !seen.get().id().equals(incarnation)
            && request.getLife() <= seen.get().generation();
    Set<String> voters = openLog == null ? Set.of() : voters(openLog);
    if (openLog != null && !voters.isEmpty() && !voters.contains(node)) {
      if (!isCurrent(openLog)) {
        return Verdict.UNKNOWN;
      }
      if (standing == Standing.MEMBER) {
        return incarnationMismatch ? Verdict.FORGOTTEN : Verdict.GONE;
      }
      incarnations.put(node, incarnation, request.getLife());
      return Verdict.GONE;
    }
    // If the log has entries, any voter may have voted, even one whose record was lost.
    boolean presumedLost =
        seen.isEmpty()
            && hasNoLog(request)
            && openLog != null
            && !voters.isEmpty()
            && openLog.admin().hasEntries();
    if (incarnationMismatch || presumedLost) {
      return Verdict.FORGOTTEN;
    }
    if (hasConfigurationMismatch(request, voters)) {
      return Verdict.UNLIKE;
    }
    if (seen.isEmpty() && voters.isEmpty() && ownIncarnation.get().standing() != Standing.NEW) {
      return Verdict.UNKNOWN;
    }
    incarnations.put(node, incarnation, request.getLife());
    return Verdict.WELCOME;
  }

  private static boolean hasNoLog(Greeting request) {
    return request.getStanding() == Standing.NEW || request.getStanding() == Standing.JOINING;
  }

  /** Whether a new node is configured with different voters than this node has. */
  private boolean hasConfigurationMismatch(Greeting request, Set<String> voters) {
    Set<String> localVoters =
        voters.isEmpty() && ownIncarnation.get().standing() == Standing.NEW
            ? configuredVoters()
            : voters;
    return request.getStanding() == Standing.NEW
        && request.getVotersCount() > 0
        && !localVoters.isEmpty()
        && !localVoters.equals(new HashSet<>(request.getVotersList()));
  }

  /** Returns the voters of both sides of a joint configuration; empty while none is known. */
  private static Set<String> voters(RatisLog openLog) {
    var all = new HashSet<String>();
    openLog.admin().electorates().forEach(all::addAll);
    return all;
  }

  /**
   * Handles a request to remove a node's lost incarnation from the voters. The requester's log is
   * not open.
   */
  private Verdict leave(@Nullable RatisLog openLog, String node) {
    if (openLog == null || openLog.reign() == 0) {
      return Verdict.NOT_LEADER;
    }
    if (!voters(openLog).contains(node)) {
      return Verdict.GONE;
    }
    Progress.Follower follower = openLog.progress().followers().get(node);
    if (follower == null) {
      return Verdict.UNDER_WAY; // members just changed
    }
    if (follower.contactMillis() < ALIVE_MS) {
      return Verdict.ALIVE;
    }
    return startChange(
        "removing the lost incarnation of node " + node, () -> openLog.admin().remove(node));
  }

  private Verdict join(@Nullable RatisLog openLog, String node, UUID incarnation, long generation)
      throws IOException {
    Optional<PeerIncarnations.Seen> seen = incarnations.lastSeen(node);
    if (seen.isPresent()
        && !seen.get().id().equals(incarnation)
        && generation <= seen.get().generation()) {
      return Verdict.FORGOTTEN;
    }
    incarnations.putIfNewer(node, incarnation, generation);
    if (openLog == null || openLog.reign() == 0) {
      return Verdict.NOT_LEADER;
    }
    List<Set<String>> voterSets = openLog.admin().electorates();
    if (voterSets.stream().anyMatch(voters -> voters.contains(node))) {
      if (voterSets.size() > 1) {
        return Verdict.UNDER_WAY;
      }
      incarnations.put(node, incarnation, generation);
      return Verdict.MEMBER;
    }
    Optional<Member> member =
        membership.now().staying().stream().filter(one -> one.id().equals(node)).findFirst();
    if (member.isEmpty()) {
      return Verdict.GONE;
    }
    incarnations.put(node, incarnation, generation);
    if (!started || !openLog.admin().admits(node)) {
      return Verdict.UNDER_WAY;
    }
    var voter = new Voter(node, member.get().contact());
    return startChange("adding node " + node, () -> openLog.admin().add(voter));
  }

  private Verdict startChange(String description, Supplier<CompletableFuture<Void>> change) {
    if (changing.compareAndSet(false, true)) {
      LOG.info("{}", description);
      CompletableFuture<Void> result;
      try {
        result = change.get();
      } catch (RuntimeException e) {
        result = CompletableFuture.failedFuture(e);
      }
      result.whenComplete((done, failure) -> {
        changing.set(false);
        if (failure != null) {
          LOG.warn("{}: not complete yet, will be retried: {}", description, failure.toString());
        }
      });
    }
    return Verdict.UNDER_WAY;
  }
}
