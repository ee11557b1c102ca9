package org.mesohub.replication;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.mesohub.concurrent.Futures;
import org.mesohub.placement.Member;
import org.mesohub.placement.Placement;
import org.mesohub.placement.Throttle;
import org.mesohub.segment.ChunkId;
import org.mesohub.store.ChunkStore.Blob;
import org.mesohub.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings every chunk that the catalogue names to the members that should have it: the leader's
 * background work.
 *
 * <p>Members that answer get what they lack. What belongs to a member that has not answered for a
 * while goes to the next in the chunk's ranking, if there is one. Blocks; for one thread.
 */
public final class Repair {
  private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

  /** Ids asked for at once. */
  private static final int PAGE = 4_096;

  /**
   * What a question costs, as bytes of copies: it takes each member some 15 µs, and may take it a
   * tenth of a core.
   */
  private static final long CHECK_BYTES = 2_048;

  private final ReplicatedChunkStore store;
  private final Settings settings;
  private final LongSupplier clockNanos;
  private final Throttle throttle;
  private final Map<String, Long> silentSince = new HashMap<>();
  private final LongAdder copies = new LongAdder();

  /** Copies that chunks of the page under way lack. */
  private final Map<ChunkId, Integer> wanting = new HashMap<>();

  /** Members that were found to lack chunks, until a round has seen to it. */
  private final Set<String> incomplete = ConcurrentHashMap.newKeySet();

  /** Those of them that this round could not give what they lack. */
  private final Set<String> left = new HashSet<>();

  private volatile Progress progress = Progress.NONE;
  private volatile long lackingBefore;

  /**
   * How repair works.
   *
   * @param patience how long a member may be silent until its chunks go to others
   * @param bytesPerSecond rate of copies
   */
  public record Settings(Duration patience, long bytesPerSecond) {}

  /**
   * How far a round is or was.
   *
   * @param checked chunks looked at
   * @param missing copies that lacked on members that should have them
   * @param copied copies made
   * @param lost chunks that no member could give
   * @param unheard copies of members that did not answer
   * @param lacking chunks of which fewer copies answer than are wanted, and could not be made
   */
  public record Progress(
      long checked, long missing, long copied, long lost, long unheard, long lacking) {
    static final Progress NONE = new Progress(0, 0, 0, 0, 0, 0);

    /** Whether every chunk is now where it should be. */
    public boolean isWhole() {
      return missing == copied && lost == 0 && unheard == 0;
    }

    private Progress looked(long absent, long silent) {
      return new Progress(checked + 1, missing + absent, copied, lost, unheard + silent, lacking);
    }

    private Progress gave(int copies) {
      return new Progress(checked, missing, copied + copies, lost, unheard, lacking);
    }

    private Progress failed() {
      return new Progress(checked, missing, copied, lost + 1, unheard, lacking);
    }

    private Progress left(int chunks) {
      return new Progress(checked, missing, copied, lost, unheard, lacking + chunks);
    }
  }

  public Repair(ReplicatedChunkStore store, Settings settings) {
    this(store, settings, System::nanoTime);
  }

  Repair(ReplicatedChunkStore store, Settings settings, LongSupplier clockNanos) {
    this.store = store;
    this.settings = settings;
    this.clockNanos = clockNanos;
    this.throttle = new Throttle(settings.bytesPerSecond, System::nanoTime, StoreFutures::sleep);
  }

  /** Copies made since the node started. */
  public long copies() {
    return copies.sum();
  }

  /** The round under way, or the last one. */
  public Progress progress() {
    return progress;
  }

  /**
   * Chunks of which fewer copies answer than are wanted. While a round is under way it may be what
   * the one before found: it does not start from nothing each time.
   */
  public long lacking() {
    return Math.max(lackingBefore, progress.lacking);
  }

  /** Ids of members that lack chunks as far as is known, and have to fetch them to read. */
  public Set<String> incomplete() {
    return Set.copyOf(incomplete);
  }

  /**
   * One round. When it is whole, members that were on their way out when it began have nothing that
   * others lack: neither what is named nor what puts in progress have stored and will name.
   *
   * @param leased gives ids that puts in progress rely on; asked for first, as a commit may make
   *     them named ones meanwhile
   * @param referenced gives ids that the catalogue names
   */
  public Progress run(Supplier<Set<ChunkId>> leased, Supplier<Set<ChunkId>> referenced) {
    // What is sent from now on goes to members that stay.
    StoreFutures.await(store.settled(), timeoutMs());
    SortedSet<ChunkId> ahead = new TreeSet<>(leased.get());
    Set<ChunkId> named = referenced.get();
    ahead.addAll(named);
    progress = Progress.NONE;
    left.clear();
    while (!ahead.isEmpty()) {
      List<ChunkId> page = ahead.stream().limit(PAGE).toList();
      repair(page, named);
      page.forEach(ahead::remove);
      throttle.done(CHECK_BYTES * page.size());
    }
    incomplete.retainAll(left);
    lackingBefore = progress.lacking;
    return progress;
  }

  private void repair(List<ChunkId> page, Set<ChunkId> named) {
    Map<String, Set<ChunkId>> present = present(page);
    wanting.clear();
    List<Member> holding = List.copyOf(store.holding());
    List<Member> here = holding.stream().filter(m -> !isGone(m, present)).toList();
    Set<Member> takers = new HashSet<>(store.takers());
    int copiesWanted = Math.min(store.limits().factor(), holding.size());
    Map<Member, Batch> batches = new HashMap<>();
    long unheard =
        store.replicas().stream()
            .map(Replica::member)
            .filter(m -> !present.containsKey(m.id()) && !isGone(m, present))
            .count();
    for (ChunkId id : page) {
      if (!named.contains(id) && present.values().stream().noneMatch(has -> has.contains(id))) {
        progress = progress.looked(0, unheard); // on its way, or on members that are silent
        continue;
      }
      int copiesThere = copies(id, holding, present);
      if (copiesThere < copiesWanted) {
        wanting.put(id, copiesWanted - copiesThere);
      }
      // What a full member has already, it keeps.
      List<Member> able =
          here.stream()
              .filter(
                  m -> takers.contains(m) || present.getOrDefault(m.id(), Set.of()).contains(id))
              .toList();
      List<Member> lacking = new ArrayList<>();
      int silent = 0;
      for (Member member : Placement.replicas(id, able, store.limits().factor())) {
        Set<ChunkId> has = present.get(member.id());
        if (has == null) {
          silent++;
          left.add(member.id());
        } else if (!has.contains(id)) {
          lacking.add(member);
        } else {
          continue;
        }
        incomplete.add(member.id());
      }
      progress = progress.looked(lacking.size(), silent);
      if (!lacking.isEmpty()) {
        copy(id, lacking, batches);
      }
    }
    batches.forEach(this::send);
    batches.forEach(this::settle);
    progress = progress.left(wanting.size());
  }

  private static int copies(ChunkId id, List<Member> holding, Map<String, Set<ChunkId>> present) {
    int copies = 0;
    for (Member member : holding) {
      copies += present.getOrDefault(member.id(), Set.of()).contains(id) ? 1 : 0;
    }
    return copies;
  }

  /** What the members that answer have; notes since when the others do not. */
  private Map<String, Set<ChunkId>> present(List<ChunkId> page) {
    Map<String, Set<ChunkId>> present = new HashMap<>();
    for (Replica replica : store.replicas()) {
      String id = replica.member().id();
      try {
        present.put(
            id, StoreFutures.await(Futures.attempt(() -> replica.present(page)), timeoutMs()));
        silentSince.remove(id);
      } catch (StoreException e) {
        stopIfInterrupted(e);
        silentSince.putIfAbsent(id, clockNanos.getAsLong());
      }
    }
    return present;
  }

  private boolean isGone(Member member, Map<String, Set<ChunkId>> present) {
    Long since = silentSince.get(member.id());
    return !present.containsKey(member.id())
        && since != null
        && clockNanos.getAsLong() - since >= settings.patience.toNanos();
  }

  /**
   * Reads a chunk that some members lack, and sends it with others before it when that is enough.
   */
  private void copy(ChunkId id, List<Member> lacking, Map<Member, Batch> batches) {
    byte[] bytes;
    try {
      bytes = StoreFutures.await(store.get(id), timeoutMs());
    } catch (StoreException e) {
      stopIfInterrupted(e);
      lacking.forEach(member -> left.add(member.id()));
      LOG.warn("chunk {} cannot be copied: {}", id, e.getMessage());
      progress = progress.failed();
      return;
    }
    for (Member member : lacking) {
      Batch batch = batches.computeIfAbsent(member, added -> new Batch());
      if (!batch.takes(bytes.length)) {
        send(member, batch);
      }
      batch.add(new Blob(id, bytes));
    }
  }

  /**
   * Gives a member what was read for it: one sync there for all of it. The next batch is read
   * meanwhile.
   */
  private void send(Member member, Batch batch) {
    settle(member, batch);
    List<Blob> chunks = List.copyOf(batch.chunks);
    batch.sent = chunks.stream().map(Blob::id).toList();
    batch.stored = Futures.attempt(() -> store.copy(member, chunks));
    throttle.done(batch.bytes);
    batch.clear();
  }

  /** Waits for what was sent to a member last. */
  private void settle(Member member, Batch batch) {
    List<ChunkId> sent = batch.sent;
    if (sent.isEmpty()) {
      return;
    }
    batch.sent = List.of();
    try {
      StoreFutures.await(batch.stored, timeoutMs());
      progress = progress.gave(sent.size());
      copies.add(sent.size());
      sent.forEach(chunk -> wanting.computeIfPresent(chunk, (id, n) -> n == 1 ? null : n - 1));
    } catch (StoreException e) {
      stopIfInterrupted(e);
      left.add(member.id());
      LOG.warn("{} chunks could not be copied to {}: {}", sent.size(), member.id(), e.getMessage());
    }
  }

  /** Chunks for one member, as many as a message takes, and those that are on their way to it. */
  private static final class Batch {
    private final List<Blob> chunks = new ArrayList<>();
    private long bytes;
    private List<ChunkId> sent = List.of();
    private Future<Void> stored = Future.succeededFuture();

    boolean takes(int more) {
      return bytes + more <= ReplicationLimits.BATCH_BYTES_MAX
          && chunks.size() < ReplicationLimits.BATCH_COUNT_MAX;
    }

    void add(Blob chunk) {
      chunks.add(chunk);
      bytes += chunk.bytes().length;
    }

    void clear() {
      chunks.clear();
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
