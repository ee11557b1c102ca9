package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Placement;
import org.mesohub.storage.placement.Throttle;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Futures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Anti-entropy repair, which the leader runs in the background: copies every chunk that the
 * catalogue references to the members that should store it.
 *
 * <p>Responsive members receive their missing replicas. The replicas of a member that stays
 * unreachable go to the next member in each chunk's ranking, if any. Blocks; not thread-safe.
 */
public final class Repair {
  private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

  /** Number of ids in one presence check. */
  private static final int PAGE = 4_096;

  /** A check takes each member about 15 µs, and checks may use a tenth of a core. */
  private static final long CHECKS_PER_SECOND = 8_192;

  private static final long BUSY_BYTES_PER_SECOND = 16L << 20;

  /** Chunks that are read at once. */
  private static final int READ_AHEAD = 8;

  /** Messages in flight to a member, which receives and verifies one while it syncs another. */
  private static final int IN_FLIGHT_MAX = 2;

  private final ReplicatedChunkStore store;
  private final Settings settings;
  private final LongSupplier clockNanos;
  private final Throttle throttle;
  private final Throttle busyThrottle;
  private final Throttle checkThrottle;
  private volatile BooleanSupplier clientsWait = () -> false;
  private final Map<String, Long> unreachableSinceNanos = new HashMap<>();
  private final LongAdder copies = new LongAdder();

  /** The ids of the holders that store each chunk of the current page. */
  private final Map<ChunkId, Set<String>> storedOn = new HashMap<>();

  /** Members found to lack replicas or to be unreachable, until a round has repaired them. */
  private final Set<String> incomplete = ConcurrentHashMap.newKeySet();

  /** Members that the current round could not reach, or could not supply with a replica. */
  private final Set<String> unrepaired = new HashSet<>();

  private volatile Progress progress = Progress.NONE;
  private volatile long previousUnderReplicated;
  private long sentBytes;

  /** For each chunk of the current round, the ids of its holders; few of these sets differ. */
  private final Set<Set<String>> replicaSets = new HashSet<>();

  /** Chunks that the current round could not read: lost, or collected as garbage since it began. */
  private final Set<ChunkId> unreadable = new HashSet<>();

  /**
   * The settings of repair.
   *
   * @param patience how long a member may be unreachable before its chunks are replicated elsewhere
   * @param bytesPerSecond rate limit of copying
   */
  public record Settings(Duration patience, long bytesPerSecond) {}

  /**
   * The counters of a running or finished round.
   *
   * @param checked chunks checked
   * @param missing replicas missing from members that should store them
   * @param copied replicas created
   * @param lost chunks that no member could supply
   * @param unheard replicas assigned to unreachable members
   * @param lacking chunks that still have too few reachable replicas
   */
  public record Progress(
      long checked, long missing, long copied, long lost, long unheard, long lacking) {
    static final Progress NONE = new Progress(0, 0, 0, 0, 0, 0);

    /** Whether every checked chunk is on all its assigned members, which may be too few. */
    public boolean isWhole() {
      return missing == copied && lost == 0 && unheard == 0;
    }

    private Progress plusChecked(long absent, long unreachable) {
      return new Progress(
          checked + 1, missing + absent, copied, lost, unheard + unreachable, lacking);
    }

    private Progress plusCopied(int copies) {
      return new Progress(checked, missing, copied + copies, lost, unheard, lacking);
    }

    private Progress plusLost() {
      return new Progress(checked, missing, copied, lost + 1, unheard, lacking);
    }

    private Progress plusUnderReplicated(long chunks) {
      return new Progress(checked, missing, copied, lost, unheard, lacking + chunks);
    }
  }

  public Repair(ReplicatedChunkStore store, Settings settings) {
    this(store, settings, System::nanoTime);
  }

  Repair(ReplicatedChunkStore store, Settings settings, LongSupplier clockNanos) {
    this(
        store,
        settings,
        clockNanos,
        rate -> new Throttle(rate, System::nanoTime, StoreFutures::sleep));
  }

  Repair(
      ReplicatedChunkStore store,
      Settings settings,
      LongSupplier clockNanos,
      LongFunction<Throttle> throttles) {
    this.store = store;
    this.settings = settings;
    this.clockNanos = clockNanos;
    this.throttle = throttles.apply(settings.bytesPerSecond);
    this.busyThrottle = throttles.apply(BUSY_BYTES_PER_SECOND);
    this.checkThrottle = throttles.apply(CHECKS_PER_SECOND);
  }

  /** Slows copying down while clients wait for puts or results. */
  public void yieldTo(BooleanSupplier clients) {
    clientsWait = clients;
  }

  /** Copies made since the node started. */
  public long copies() {
    return copies.sum();
  }

  /** The progress of the current round, or of the last one if none is running. */
  public Progress progress() {
    return progress;
  }

  /**
   * The number of under-replicated chunks. During a round it is at least the previous round's
   * result, so that the gauge does not drop to zero at each start.
   */
  public long lacking() {
    return Math.max(previousUnderReplicated, progress.lacking);
  }

  /** Ids of the members that may lack replicas, and would have to read those remotely. */
  public Set<String> incomplete() {
    return Set.copyOf(incomplete);
  }

  /** The distinct sets of members on which the round that just ended left a chunk. */
  public Set<Set<String>> replicaSets() {
    return Set.copyOf(replicaSets);
  }

  /**
   * Runs one round. If {@link Progress#isWhole} holds at its end, members that were leaving when it
   * began hold nothing that the others lack: neither referenced chunks nor those of uncommitted
   * puts.
   *
   * @param leased supplies the ids of uncommitted chunks; called first, because a concurrent commit
   *     may turn them into referenced ones
   * @param referenced supplies the ids that the catalogue references
   */
  public Progress run(Supplier<Set<ChunkId>> leased, Supplier<Set<ChunkId>> referenced) {
    long begunNanos = clockNanos.getAsLong();
    sentBytes = 0;
    // Drain the puts in flight; later ones go only to members that are not leaving.
    StoreFutures.await(store.settled(), timeoutMs());
    SortedSet<ChunkId> remaining = new TreeSet<>(leased.get());
    Set<ChunkId> referencedIds = referenced.get();
    remaining.addAll(referencedIds);
    progress = Progress.NONE;
    unrepaired.clear();
    replicaSets.clear();
    unreadable.clear();
    while (!remaining.isEmpty()) {
      List<ChunkId> page = remaining.stream().limit(PAGE).toList();
      long copiedBefore = progress.copied;
      repair(page, referencedIds);
      page.forEach(remaining::remove);
      long exempt = clientsWait.getAsBoolean() ? 0 : progress.copied - copiedBefore;
      checkThrottle.done(Math.max(0, page.size() - exempt));
    }
    if (!unreadable.isEmpty() && !Collections.disjoint(referenced.get(), unreadable)) {
      replicaSets.add(Set.of());
    }
    incomplete.retainAll(unrepaired);
    previousUnderReplicated = progress.lacking;
    if (progress.copied > 0) {
      long millis = (clockNanos.getAsLong() - begunNanos) / 1_000_000;
      LOG.info("replicas repaired copies={} bytes={} ms={}", progress.copied, sentBytes, millis);
    }
    return progress;
  }

  private void repair(List<ChunkId> page, Set<ChunkId> referencedIds) {
    Map<String, Set<ChunkId>> present = present(page);
    storedOn.clear();
    List<Member> holders = List.copyOf(store.holders());
    List<Member> live = holders.stream().filter(m -> !isPresumedDead(m, present)).toList();
    Set<Member> writable = new HashSet<>(store.writableMembers());
    int copiesWanted = Math.min(store.limits().factor(), holders.size());
    Map<Member, Batch> batches = new HashMap<>();
    Queue<Runnable> reading = new ArrayDeque<>();
    long unreachableMembers =
        store.replicas().stream()
            .map(Replica::member)
            .filter(m -> !present.containsKey(m.id()) && !isPresumedDead(m, present))
            .count();
    for (ChunkId id : page) {
      if (!referencedIds.contains(id)
          && present.values().stream().noneMatch(storedIds -> storedIds.contains(id))) {
        // This uncommitted chunk is in flight, or only on unreachable members.
        progress = progress.plusChecked(0, unreachableMembers);
        continue;
      }
      storedOn.put(id, copies(id, holders, present));
      // A full member remains eligible for the replicas that it already stores.
      List<Member> eligible =
          live.stream()
              .filter(
                  m -> writable.contains(m) || present.getOrDefault(m.id(), Set.of()).contains(id))
              .toList();
      List<Member> targets = new ArrayList<>();
      int unreachable = 0;
      for (Member member : Placement.replicas(id, eligible, store.limits().factor())) {
        Set<ChunkId> storedIds = present.get(member.id());
        if (storedIds == null) {
          unreachable++;
          unrepaired.add(member.id());
        } else if (!storedIds.contains(id)) {
          targets.add(member);
        } else {
          continue;
        }
        incomplete.add(member.id());
      }
      progress = progress.plusChecked(targets.size(), unreachable);
      if (!targets.isEmpty()) {
        Future<byte[]> read = store.get(id);
        reading.add(() -> copy(id, read, targets, batches));
      }
      if (reading.size() == READ_AHEAD) {
        reading.remove().run();
      }
    }
    reading.forEach(Runnable::run);
    batches.forEach(this::send);
    batches.forEach((member, batch) -> awaitSent(member, batch, 0));

    long lacking = storedOn.values().stream().filter(ids -> ids.size() < copiesWanted).count();
    progress = progress.plusUnderReplicated(lacking);
    storedOn.keySet().removeAll(unreadable);
    replicaSets.addAll(storedOn.values());
  }

  private static Set<String> copies(
      ChunkId id, List<Member> holders, Map<String, Set<ChunkId>> present) {
    return holders.stream()
        .map(Member::id)
        .filter(member -> present.getOrDefault(member, Set.of()).contains(id))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** By responsive member, the ids that it stores. Records when the others became unreachable. */
  private Map<String, Set<ChunkId>> present(List<ChunkId> page) {
    Map<String, Set<ChunkId>> present = new HashMap<>();
    for (Replica replica : store.replicas()) {
      String id = replica.member().id();
      try {
        present.put(
            id, StoreFutures.await(Futures.attempt(() -> replica.present(page)), timeoutMs()));
        unreachableSinceNanos.remove(id);
      } catch (StoreException e) {
        stopIfInterrupted(e);
        unreachableSinceNanos.putIfAbsent(id, clockNanos.getAsLong());
      }
    }
    return present;
  }

  private boolean isPresumedDead(Member member, Map<String, Set<ChunkId>> present) {
    Long since = unreachableSinceNanos.get(member.id());
    return !present.containsKey(member.id())
        && since != null
        && clockNanos.getAsLong() - since >= settings.patience.toNanos();
  }

  /** Awaits a chunk and adds it to each target's batch, sending a full batch first. */
  private void copy(
      ChunkId id, Future<byte[]> read, List<Member> targets, Map<Member, Batch> batches) {
    byte[] bytes;
    try {
      bytes = StoreFutures.await(read, timeoutMs());
    } catch (StoreException e) {
      stopIfInterrupted(e);
      targets.forEach(member -> unrepaired.add(member.id()));
      LOG.warn("chunk {} cannot be copied: {}", id, e.getMessage());
      progress = progress.plusLost();
      unreadable.add(id);
      return;
    }
    for (Member member : targets) {
      Batch batch = batches.computeIfAbsent(member, added -> new Batch());
      if (!batch.fits(bytes.length)) {
        send(member, batch);
      }
      batch.add(new Blob(id, bytes));
      batch.yields |= clientsWait.getAsBoolean();
    }
  }

  /** Sends a batch, which costs the member one sync. The next batch is read meanwhile. */
  private void send(Member member, Batch batch) {
    awaitSent(member, batch, batch.yields || !batch.isLinkFast ? 0 : IN_FLIGHT_MAX - 1);
    List<Blob> chunks = List.copyOf(batch.chunks);
    batch.inFlight.add(
        new Sent(
            clockNanos.getAsLong(),
            chunks.stream().map(Blob::id).toList(),
            Futures.attempt(() -> store.copy(member, chunks))));
    sentBytes += batch.bytes;
    throttle.done(batch.bytes);
    busyThrottle.done(batch.yields ? batch.bytes : 0);
    batch.clear();
  }

  /** Waits until at most {@code remaining} messages to a member are in flight. */
  private void awaitSent(Member member, Batch batch, int remaining) {
    while (batch.inFlight.size() > remaining) {
      Sent oldest = batch.inFlight.remove();
      recordOutcome(member, oldest);
      long millis = (clockNanos.getAsLong() - oldest.nanos) / 1_000_000;
      batch.isLinkFast =
          oldest.stored.succeeded() && millis < store.limits().callMs() / (2 * IN_FLIGHT_MAX);
    }
  }

  private void recordOutcome(Member member, Sent message) {
    List<ChunkId> sent = message.chunks;
    try {
      StoreFutures.await(message.stored, timeoutMs());
      progress = progress.plusCopied(sent.size());
      copies.add(sent.size());
      sent.forEach(chunk -> Objects.requireNonNull(storedOn.get(chunk)).add(member.id()));
    } catch (StoreException e) {
      stopIfInterrupted(e);
      unrepaired.add(member.id());
      LOG.warn("{} chunks could not be copied to {}: {}", sent.size(), member.id(), e.getMessage());
    }
  }

  private record Sent(long nanos, List<ChunkId> chunks, Future<Void> stored) {}

  /** The chunks buffered for the next message to one member, and the messages in flight. */
  private static final class Batch {
    private final List<Blob> chunks = new ArrayList<>();
    private long bytes;
    private boolean yields;

    /** Whether messages can share the link without timing out, judging by the last one. */
    private boolean isLinkFast;

    private final Queue<Sent> inFlight = new ArrayDeque<>();

    boolean fits(int chunkBytes) {
      return bytes + chunkBytes <= ReplicationLimits.BATCH_BYTES_MAX
          && chunks.size() < ReplicationLimits.BATCH_COUNT_MAX;
    }

    void add(Blob chunk) {
      chunks.add(chunk);
      bytes += chunk.bytes().length;
    }

    void clear() {
      chunks.clear();
      yields = false;
      bytes = 0;
    }
  }

  private static void stopIfInterrupted(StoreException e) {
    if (Thread.currentThread().isInterrupted()) {
      throw e;
    }
  }

  private long timeoutMs() {
    return 2 * store.limits().putMs();
  }
}
