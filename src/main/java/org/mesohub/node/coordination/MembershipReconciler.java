package org.mesohub.node.coordination;

import static org.mesohub.api.ApiException.invalid;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ClusterApi;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.cluster.raft.RaftConfig.Voter;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.storage.catalog.Rosters;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.placement.Roster;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the Raft voters match the committed member list ({@code Roster}). Whichever node leads does
 * so, one step at a time. Methods block.
 *
 * <p>A new member is listed, completes the join handshake, passes the {@link MemberCheck}, catches
 * up and then votes. A leaving one is marked, has its chunks replicated to others, stops voting and
 * is then unlisted. So all members know of a node for as long as it can vote.
 */
public final class MembershipReconciler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipReconciler.class);

  private static final long TURN_MS = 500;

  /** Longest wait for a change of voters, whose outcome is looked at again anyway. */
  private static final long CHANGE_MS = 10_000;

  /** A voter that has answered the leader within this time runs, milliseconds. */
  private static final long ALIVE_MS = 3_000;

  /** Pause after an attempt to hand over, in which puts go on. */
  private static final long HAND_OVER_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Membership membership;
  private final RatisLog log;
  private final CatalogueLog catalogue;
  private final Supplier<Optional<String>> lacking;
  private final boolean plaintext;
  private volatile long handedOverNanos = System.nanoTime() - HAND_OVER_PAUSE_NANOS;
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-members");

  /** The term in which this leader listed each new member that it has not begun to promote. */
  private final Map<String, Long> unpromoted = new ConcurrentHashMap<>();

  /**
   * @param lacking why the chunks of members that leave are not all on others yet, as the leader's
   *     repair has found; empty when they are
   * @param plaintext whether members do not prove who they are, which is for loopback only
   */
  public MembershipReconciler(
      Membership membership,
      RatisLog log,
      CatalogueLog catalogue,
      Supplier<Optional<String>> lacking,
      boolean plaintext) {
    this.membership = membership;
    this.log = log;
    this.catalogue = catalogue;
    this.lacking = lacking;
    this.plaintext = plaintext;
  }

  public void start() {
    thread.scheduleWithFixedDelay(this::turn, TURN_MS, TURN_MS, TimeUnit.MILLISECONDS);
  }

  private void turn() {
    try {
      if (log.reign() > 0) {
        step();
      }
    } catch (LogException | ApiException e) {
      LOG.debug("a membership change is waiting: {}", e.toString());
    } catch (Throwable e) { // a task that throws is never run again
      if (!Thread.currentThread().isInterrupted()) {
        LOG.warn("a membership change failed and will be retried", e);
      }
    }
  }

  private void step() {
    Roster roster = catalogue.state().roster();
    if (roster.isNone()) {
      begin();
      return;
    }
    roster = agreed();
    for (String voter : log.status().voters()) {
      Optional<Member> member = roster.member(voter);
      boolean stays = member.isPresent() && !roster.leaving().contains(voter);
      if (stays) {
        if (log.admin().hasOtherPriority(voter, member.get().contact())) {
          await(log.admin().add(new Voter(voter, member.get().contact())));
          return;
        }
      } else if (whyStays(voter, member.isEmpty()).isEmpty()) {
        takeOut(voter);
        return;
      }
    }
    for (String id : roster.leaving()) {
      if (!log.admin().hasVoter(id) && lacking.get().isEmpty()) {
        become(roster.without(id));
        LOG.info("node {} is no longer a member", id);
        return;
      }
    }
  }

  /** The configured members are the first ones. */
  private void begin() {
    List<Member> configured = membership.now().all();
    List<String> ids = configured.stream().map(Member::id).toList();
    if (ids.containsAll(log.status().voters())) {
      become(Roster.first(configured));
    }
  }

  /** Why a voter that is to leave cannot yet; empty when it can. */
  private Optional<String> whyStays(String id, boolean force) {
    Optional<String> chunks = force ? Optional.empty() : lacking.get();
    if (chunks.isPresent()) {
      return chunks;
    }
    if (!log.admin().staysAlive(id, log.progress(), ALIVE_MS)) {
      return Optional.of(
          "too few of the remaining members respond to form a majority; start them first");
    }
    return id.equals(membership.now().selfId())
            && !log.admin().hasSuccessor(membership.now().leaving())
        ? Optional.of(
            "it is the leader, and no remaining member with contact: true responds; start one")
        : Optional.empty();
  }

  private void takeOut(String id) {
    if (id.equals(membership.now().selfId())) {
      if (System.nanoTime() - handedOverNanos > HAND_OVER_PAUSE_NANOS) {
        LOG.info("this node is being removed: transferring leadership first");
        await(log.admin().handOver(List.of(membership.now().leaving())));
        handedOverNanos = System.nanoTime();
      }
      return;
    }
    LOG.info("removing node {}", id);
    await(log.admin().remove(id));
  }

  ClusterApi.Change add(Member node) {
    Roster roster = agreed();
    if (plaintext && !node.isLoopback()) {
      throw invalid(
          "the members communicate in plaintext, which is allowed on loopback addresses only:"
              + " give all of them certificates first (mesohub cert)");
    }
    Member listed = roster.member(node.id()).orElse(null);
    if (!node.equals(listed) || roster.leaving().contains(node.id())) {
      if (listed == null) {
        unpromoted.put(node.id(), log.reign());
      }
      become(changed(() -> roster.with(node)));
      LOG.info("node {} is a member", node);
    }
    if (!log.admin().hasVoter(node.id())) {
      return new ClusterApi.Change(
          false,
          "node "
              + node.id()
              + " is listed; it becomes a voter when it is reachable and has caught up");
    }
    return new ClusterApi.Change(true, "node " + node.id() + " is a voting member");
  }

  /** Adds the findings of a member's check to the result of {@link #add}. */
  ClusterApi.Change explain(
      Member node, ClusterApi.Change change, String obstacle, String warning) {
    String finding = obstacle.isEmpty() && change.done() ? warning : obstacle;
    String text = change.text();
    if (!finding.isEmpty()) {
      text += (change.done() ? "; warning: " : ". Now ") + finding;
    }
    if (!change.done() && obstacle.contains("(internal port): Connection refused")) {
      text += ". A new member opens that port once it has reached the voters' bus ports";
    }
    if (!change.done() && Roster.generation(membership.epoch()) > 0) {
      text +=
          ". If the folder of %s predates 'mesohub recover' and addresses have changed, it dials the old ones: stop it and run 'mesohub node renumber' there"
              .formatted(node.id());
    }
    return new ClusterApi.Change(change.done(), text);
  }

  /** Records that a member's promotion begins; false if it is being removed. Does not block. */
  boolean promotes(String id) {
    unpromoted.remove(id);
    return membership.now().staying().stream().anyMatch(member -> member.id().equals(id));
  }

  ClusterApi.Change remove(String id, boolean force) {
    Roster roster = agreed();
    if (roster.member(id).isEmpty()) {
      throw new ApiException(
          ApiException.Reason.NOT_FOUND,
          "there is no member "
              + id
              + "; members are "
              + roster.all().stream().map(Member::id).toList());
    }
    if (!roster.leaving().contains(id)) {
      become(changed(() -> roster.leaving(id)));
      LOG.info("node {} is marked for removal", id);
    }
    boolean votes = log.admin().hasVoter(id);
    if (unpromoted.remove(id, log.reign()) && !votes) { // so it was never sent a chunk
      become(catalogue.state().roster().without(id));
      return new ClusterApi.Change(true, "node " + id + " is no longer a member; it never voted");
    }
    Optional<String> why = votes ? whyStays(id, force) : lacking.get().filter(chunks -> !force);
    if (why.isPresent()) {
      return new ClusterApi.Change(false, why.get());
    }
    if (force && votes) {
      takeOut(id);
    } else if (force) {
      become(catalogue.state().roster().without(id));
    }
    return new ClusterApi.Change(
        false,
        votes ? "a change of voters is in progress" : "node " + id + " is no longer a voter");
  }

  /** Returns the committed roster, after committing an offline change of addresses. */
  private Roster agreed() {
    Roster roster = catalogue.state().roster();
    if (roster.isNone()) {
      throw ApiException.unavailable(
          "the member list is not committed yet: see status, then try again");
    }
    Roster moved = membership.moved(roster);
    if (!moved.equals(roster)) {
      become(new Roster(roster.epoch() + 1, moved.all(), moved.leaving()));
      LOG.info("the members' new addresses are committed");
    }
    return catalogue.state().roster();
  }

  private static Roster changed(Supplier<Roster> change) {
    try {
      return change.get();
    } catch (IllegalArgumentException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  private void become(Roster next) {
    Applied answer = catalogue.propose(Rosters.entry(next));
    if (answer.hasRefused()) {
      throw invalid(answer.getRefused().getMessage());
    }
    if (answer.hasConflict()) {
      throw ApiException.unavailable(answer.getConflict().getWhat() + "; try again");
    }
  }

  /** Waits for a change of voters, for a while; what came of it is seen in the voters. */
  private static void await(CompletableFuture<@Nullable Void> change) {
    try {
      change.get(CHANGE_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn(
          "a change of voters is not complete yet and will be checked again: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
