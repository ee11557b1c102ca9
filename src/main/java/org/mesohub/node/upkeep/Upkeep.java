package org.mesohub.node.upkeep;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.CompactOutcome;
import org.mesohub.api.NodeApi.Erased;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Committer;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.node.upkeep.CompactionPlan.Needs;
import org.mesohub.node.upkeep.GarbageCollectionSchedule.Load;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.SetRegister;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.query.local.Blocking;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.NetworkRename;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Optimistic;
import org.mesohub.support.concurrent.PollPace;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The maintenance scheduler, a background thread of the leader: compacts days that have accumulated
 * runs, expires superseded versions, collects garbage and shrinks the data file.
 */
public final class Upkeep implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);

  /** Rounds of compaction on demand: each joins what the one before has made of dozens of runs. */
  private static final int ROUNDS_MAX = 8;

  private static final long STORE_TIMEOUT_MS = 300_000;

  /** Pause between two looks, milliseconds. */
  private static final long PERIOD_MS = 2_000;

  /** The same while many commits come: each leaves a run that puts and queries have to open. */
  private static final long HURRIED_MS = 200;

  /** Pause between two searches for days to coalesce while no run changes. */
  private static final long COALESCING_PAUSE_NANOS = TimeUnit.HOURS.toNanos(1);

  /** How long a large put postpones the work of an idle node; a stalled one must not stop it. */
  private static final long PUT_WAIT_NANOS = TimeUnit.MINUTES.toNanos(15);

  /** How long a purge waits for readers of the snapshots that had its rows. */
  private static final long READERS_WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Collections that a purge waits for, of up to 16,384 chunks each. */
  private static final int SWEEPS_MAX = 64;

  /** Passes of a rename beside the commits; each copies what was put during the one before. */
  private static final int RENAME_PASSES = 4;

  private static final BooleanSupplier ALWAYS = () -> true;

  private final CatalogueLog catalogue;
  private final QueryEngine engine;
  private final Pins pins;
  private final Committer committer;
  private final Supplier<RunUpload> uploads;
  private final ChunkSource chunks;
  private final ChunkStore store;
  private final Compaction compaction;
  private final Sweeper sweeper;
  private final GarbageCollector collection;
  private final CompactionPolicy policy;
  private final CoalescingCandidates candidates;
  private final HistoryExpirer history;
  private final RetentionEnforcer oldDays;
  private final Settings settings;
  private final BooleanSupplier objects;
  private final ClusterView cluster;
  private final PutTokenExpirer tokens;
  private volatile BiPredicate<Day, DayEntry> owed = (day, rows) -> true;
  private volatile BooleanSupplier largePutsRun = () -> false;
  private final UpkeepCounters counters = new UpkeepCounters();
  private final ScheduledExecutorService thread = Threads.lowPriorityScheduler("mesohub-upkeep");
  private final Set<CompletableFuture<?>> asked = ConcurrentHashMap.newKeySet();
  private long commitSeen = -1;
  private long quietSinceNanos;
  private long lookedNanos = System.nanoTime();

  /** The runs epoch and the time of the last search for days to coalesce. */
  private long coalescedEpoch = -1;

  private long coalescedNanos;

  /** The first failure of a compaction task since a request began. */
  private @Nullable RuntimeException taskFailure;

  /** Whether chunks were removed since the data file was shrunk. */
  private boolean freed;

  /** Stays set while the sweep of an earlier collection runs. */
  private boolean collectionDue;

  private final GarbageCollectionSchedule schedule =
      new GarbageCollectionSchedule(System.nanoTime());
  private final DamagedDays damaged = new DamagedDays(System::nanoTime);

  /**
   * Settings of the background work.
   *
   * @param compaction whether days are compacted without being asked to
   * @param idle time without a commit after which every day in need is compacted
   * @param history how long superseded values stay readable; null for always
   * @param rows how long rows stay after their day has ended; null for always
   */
  public record Settings(
      boolean compaction, Duration idle, @Nullable Duration history, @Nullable Duration rows) {}

  /**
   * @param cluster only the leader works
   * @param rests of compaction and collection
   * @param heapBytesMax heap of the node, of which compaction takes a share
   * @param objects does what is due for objects; gives whether that left garbage
   */
  public Upkeep(
      CatalogueLog catalogue,
      QueryEngine engine,
      ChunkSource chunks,
      ChunkStore store,
      Leases leases,
      Pins pins,
      ClusterView cluster,
      Committer committer,
      Rests rests,
      long heapBytesMax,
      Settings settings,
      BooleanSupplier objects,
      LongSupplier clockMicros) {
    this.policy = new CompactionPolicy(heapBytesMax, committer::queriesWait);
    this.catalogue = catalogue;
    this.engine = engine;
    this.pins = pins;
    this.committer = committer;
    this.uploads =
        () ->
            new RunUpload(
                store, leases, catalogue::state, Runnable::run, committer.decimalCoding());
    this.chunks = chunks;
    this.store = store;
    this.candidates = new CoalescingCandidates(chunks);
    this.compaction = new Compaction(catalogue, engine, chunks, uploads, pins, rests);
    this.sweeper = new Sweeper(catalogue, store, leases, rests, counters.failures());
    this.collection =
        new GarbageCollector(catalogue, chunks, store, leases, cluster, committer, sweeper);
    this.history = new HistoryExpirer(catalogue, settings.history, clockMicros);
    this.oldDays =
        new RetentionEnforcer(
            catalogue, settings.rows, clockMicros, (day, rows) -> owed.test(day, rows));
    this.settings = settings;
    this.objects = objects;
    this.cluster = cluster;
    this.tokens = new PutTokenExpirer(catalogue, cluster, heapBytesMax);
  }

  /** Tells which days must not go by their age yet; until then, none goes. */
  public void keep(BiPredicate<Day, DayEntry> owedDays) {
    owed = owedDays;
  }

  /** Otherwise a series of long uploads would have its days rewritten after each of them. */
  public void deferTo(BooleanSupplier largePuts) {
    largePutsRun = largePuts;
  }

  /** Whether clients can store nothing for lack of room. May block, for a second at most. */
  public boolean isFull() {
    return cluster.isFull();
  }

  /** Starts looking by itself. */
  public void start() {
    new PollPace(HURRIED_MS).repeat(thread, PERIOD_MS, this::lookIfDue);
    tokens.start();
  }

  /** Returns whether there were commits since the last look. */
  private boolean lookIfDue() {
    boolean hasCommits = attempt(() -> catalogue.state().commit() != commitSeen);
    boolean hurries =
        attempt(() -> catalogue.state().commit() - commitSeen >= policy.runsBusy() / 2);
    if (hurries || System.nanoTime() - lookedNanos >= PERIOD_MS * 1_000_000) {
      look();
      lookedNanos = System.nanoTime();
    }
    return hasCommits;
  }

  /**
   * Compacts everything, collects, and shrinks the file now. Fails if a day could not be compacted,
   * after doing the others.
   */
  public CompletableFuture<CompactOutcome> compactNow() {
    return onRequest(this::everything);
  }

  /** As {@link NodeApi#erase}. */
  public CompletableFuture<Erased> erase(Selection selection, boolean dryRun) {
    return onRequest(() -> {
      NetworkRules.requireCurrent(catalogue.rows(), selection.namedNetworks());
      Erasure.Survey found =
          dryRun
              ? survey(Erasure.ofAll(selection))
              : purge(Erasure.ofDeleted(selection, catalogue.rows()));
      return new Erased(found.versions(), found.sources());
    });
  }

  /**
   * Renames a network; completes with the commit.
   *
   * @param settings gives those that change with it in a pinned state, and refuses by throwing
   */
  public CompletableFuture<Long> rename(
      NetworkRename rename,
      CommitRecord record,
      Function<CatalogueState, List<SetRegister>> settings) {
    return onRequest(() -> {
      collected(collection.resume(ALWAYS));
      collectionDue = true;
      long epoch = catalogue.confirmed().condemnEpoch();
      var rewrite = new NetworkRewrite(rename, engine, chunks, store, uploads);
      Function<Runnable, Entry.Builder> pass =
          between -> {
            try (Pins.Pinned pinned = pins.pin(catalogue::rows)) {
              List<SetRegister> changes = settings.apply(pinned.state());
              var command = rewrite.prepare(pinned.state(), between).addAllSettings(changes);
              return Entry.newBuilder()
                  .setRenameNetwork(command.setCondemnEpoch(epoch))
                  .setRecord(record);
            }
          };
      for (int i = 0; i < RENAME_PASSES; i++) {
        MinorCompaction minor = minorAfter(catalogue.rows());
        var unused = pass.apply(() -> betweenRenamedBatches(minor));
      }
      return committer.exclusively(() -> commitRename(() -> pass.apply(() -> {}))).join();
    });
  }

  private void betweenRenamedBatches(MinorCompaction minor) {
    requireLeadership();
    if (cluster.isFull()) {
      throw ApiException.overloaded(
          "a rename needs disk space for a copy of the network's days; nothing was changed: free space, then try again");
    }
    attempt(minor::runIfDue);
  }

  private long commitRename(Supplier<Entry.Builder> entry) {
    for (int attempt = 0; attempt < Optimistic.ATTEMPTS_MAX; attempt++) {
      Applied applied = catalogue.propose(entry.get());
      if (applied.hasRefused()) {
        throw ApiException.invalid(applied.getRefused().getMessage());
      }
      if (applied.hasDone()) {
        return applied.getDone().getCommit();
      }
    }
    throw ApiException.overloaded(
        "repeated write conflicts with other commits; the network was not renamed, try again");
  }

  private <T> CompletableFuture<T> onRequest(Supplier<T> work) {
    var done = new CompletableFuture<T>();
    asked.add(done);
    done.whenComplete((outcome, failure) -> asked.remove(done));
    try {
      thread.execute(() -> {
        try {
          requireLeadership();
          damaged.forget();
          taskFailure = null;
          done.complete(work.get());
        } catch (Throwable e) { // whoever waits must hear of it, whatever it is
          done.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException e) {
      done.completeExceptionally(ApiException.shuttingDown(null));
    }
    return done;
  }

  /** Collects garbage now and compacts repaired days again; completes when that was tried. */
  public CompletableFuture<Void> afterRepair() {
    return CompletableFuture.runAsync(
        () -> {
          damaged.forget();
          attempt(() -> collect(ALWAYS));
        },
        thread);
  }

  private void requireLeadership() {
    if (cluster.reign() == 0) {
      throw ApiException.unavailable("this node is no longer the leader; try again at the leader");
    }
  }

  private CompactOutcome everything() {
    collected(collection.resume(ALWAYS));
    dropOld();
    history.raiseFloor();
    Inventory before = Inventory.readableRows(catalogue.state(), chunks);
    Set<Day> days = new HashSet<>();
    boolean isCut = true;
    for (int round = 0; round < ROUNDS_MAX && isCut; round++) {
      CatalogueState state = catalogue.rows();
      List<CompactionPlan.Task> tasks = plan(state, policy.onDemand(state));
      days.addAll(compact(tasks, minorAfter(state)));
      // What was put meanwhile is no reason to write everything once more.
      isCut = CompactionPlan.isCut(state, tasks);
    }
    days.addAll(coalesce(catalogue.rows(), CoalescingPlan.Thresholds.ON_DEMAND, ALWAYS));
    history.dropTombstones();
    collect(ALWAYS);
    Blocking.await(store.compact(), STORE_TIMEOUT_MS, "the store");
    RuntimeException failure = taskFailure;
    if (failure != null) {
      throw incomplete(days.size() + " days were compacted, but others could not be", failure);
    }
    Inventory after = Inventory.readableRows(catalogue.state(), chunks);
    return new CompactOutcome(
        days.size(),
        before.chunkBytes().size(),
        after.chunkBytes().size(),
        before.bytes(),
        after.bytes());
  }

  /** Rewrites days until a survey finds nothing, then frees the space; returns the first survey. */
  private Erasure.Survey purge(Erasure erasure) {
    try {
      Erasure.Survey first = survey(erasure);
      for (Set<Day> left = first.days(); !left.isEmpty(); left = survey(erasure).days()) {
        CatalogueState state = catalogue.rows();
        taskFailure = null;
        List<CompactionPlan.Task> tasks =
            CompactionPlan.whole(
                state, left, policy.onDemand(state), new RunSizes(chunks, state.inline()));
        Set<Day> rewritten = compact(tasks, minorAfter(state), erasure);
        RuntimeException failure = taskFailure;
        if (failure != null) {
          reclaim(); // what the other days freed may suffice for the next round
        }
        if (rewritten.isEmpty()) {
          throw failure != null
              ? failure
              : ApiException.overloaded("other changes to the same days came between");
        }
      }
      reclaim();
      return first;
    } catch (RuntimeException e) {
      throw incomplete("the rows are deleted, but their history is not completely erased", e);
    }
  }

  private Erasure.Survey survey(Erasure erasure) {
    try (Pins.Pinned pinned = pins.pin(catalogue::rows)) {
      MinorCompaction minor = minorAfter(pinned.state());
      return erasure.survey(pinned.state(), engine, () -> attempt(minor::runIfDue));
    }
  }

  /** Deletes every unreferenced chunk, waiting for its readers, and shrinks the file. */
  private void reclaim() {
    long deadline = System.nanoTime() + READERS_WAIT_NANOS;
    for (int sweeps = 0; sweeps < SWEEPS_MAX; ) {
      boolean resumed = collection.awaitsReaders(); // an earlier listing lacks the new garbage
      boolean removed = collect(ALWAYS);
      requireLeadership();
      if (removed) {
        sweeps++;
      } else if (!resumed && !collection.awaitsReaders()) {
        break;
      }
      if (collection.awaitsReaders() && System.nanoTime() - deadline > 0) {
        throw ApiException.unavailable(
            "a running query or backup still reads the old chunks, which are deleted when it ends");
      }
    }
    Blocking.await(store.compact(), STORE_TIMEOUT_MS, "the store");
  }

  private static ApiException incomplete(String what, RuntimeException cause) {
    ApiException failure = ApiErrors.toApi(cause);
    return new ApiException(
        failure.reason(),
        "%s; repeat the command when this is mended: %s".formatted(what, failure.getMessage()),
        cause);
  }

  /** Lets go of days and uploads that are overdue; gives whether that left garbage. */
  private boolean dropOld() {
    return attempt(objects) | attempt(() -> oldDays.drop(counters.dropped()));
  }

  /**
   * Looks for garbage; returns whether chunks were deleted.
   *
   * @param waits whether to keep waiting for the sweep, which otherwise continues in the background
   */
  private boolean collect(BooleanSupplier waits) {
    boolean removed = collected(collection.resume(waits));
    collectionDue = sweeper.isRunning();
    if (collectionDue) {
      return removed;
    }
    try {
      return collected(collection.collect(waits)) || removed;
    } finally {
      schedule.looked(System.nanoTime(), compaction.bytes(), collection.keptBytes());
    }
  }

  /** Whether nothing was committed since compaction was last planned. */
  private boolean isQuiet() {
    return catalogue.state().commit() == commitSeen;
  }

  /** Counts chunks that were removed; gives whether there were any. */
  private boolean collected(int chunks) {
    counters.collected().add(chunks);
    freed |= chunks > 0;
    return chunks > 0;
  }

  /** What was done so far. */
  public UpkeepCounters counters() {
    return counters;
  }

  /** Does all that is due. What frees space may be all that helps the rest. */
  void look() {
    attempt(() -> collected(collection.resume(this::isQuiet)));
    boolean dropped = dropOld();
    attempt(() -> {
      history.raiseFloor();
      return true;
    });
    attempt(() -> tidy(dropped));
  }

  /**
   * Does a part of the work if this node leads; one that fails is tried again with the next look,
   * and holds up no other.
   *
   * @return what it says; false when it was not done
   */
  private boolean attempt(BooleanSupplier part) {
    try {
      return !Thread.currentThread().isInterrupted() && cluster.reign() > 0 && part.getAsBoolean();
    } catch (Throwable e) { // a task that throws is never run again
      if (!Thread.currentThread().isInterrupted()) {
        counters.failures().increment();
        LOG.warn("background work failed and will be retried", e);
      }
      return false;
    }
  }

  /**
   * Compacts and collects; gives whether chunks went.
   *
   * @param dropped whether there is garbage that need not wait
   */
  private boolean tidy(boolean dropped) {
    CatalogueState state = catalogue.rows();
    long now = System.nanoTime();
    if (state.commit() != commitSeen) {
      commitSeen = state.commit();
      quietSinceNanos = now;
    }
    long quietNanos = now - quietSinceNanos;
    boolean full = cluster.isFull();
    long deferredNanos = largePutsRun.getAsBoolean() ? PUT_WAIT_NANOS : 0;
    // Without room nobody commits, however short the silence is.
    boolean idle = full || quietNanos >= settings.idle.toNanos() + deferredNanos;
    boolean compacts = settings.compaction && (full || policy.admits(now));
    boolean compacted = compacts && attempt(() -> compactDue(state, idle, quietNanos) > 0);
    if (compacts && idle && !full) {
      compacted |= attempt(() -> coalesceIfDue(now, quietNanos));
    }
    Load load = full ? Load.FULL : idle ? Load.IDLE : Load.BUSY;
    collectionDue |= dropped || schedule.isDue(load, now, compaction.bytes(), compacted);
    boolean removed = collectionDue && !sweeper.isRunning() && collect(this::isQuiet);
    if (freed && idle) {
      freed = false;
      Blocking.await(store.compact(), STORE_TIMEOUT_MS, "the store");
    }
    return removed;
  }

  /** Compacts the days in need, fewer while commits go on; gives how many. */
  private int compactDue(CatalogueState state, boolean idle, long quietNanos) {
    Needs needs =
        idle ? policy.idle(state, quietNanos) : policy.busy(state, history.overdue(state));
    int compacted = compact(plan(state, needs), minorAfter(state)).size();
    history.dropTombstones();
    return compacted;
  }

  /** Coalesces days until the next commit arrives; gives whether any were. */
  private boolean coalesceIfDue(long nowNanos, long quietNanos) {
    CatalogueState state = catalogue.rows();
    boolean unchanged =
        state.runsEpoch() == coalescedEpoch && nowNanos - coalescedNanos < COALESCING_PAUSE_NANOS;
    if (unchanged || !isQuiet()) {
      return false;
    }
    Set<Day> days =
        coalesce(state, CompactionPolicy.idleCoalescing(state, quietNanos), this::isQuiet);
    coalescedEpoch = state.runsEpoch();
    coalescedNanos = nowNanos;
    return !days.isEmpty();
  }

  /** Rewrites small runs of neighbouring days as one while a condition holds; gives the days. */
  private Set<Day> coalesce(
      CatalogueState state, CoalescingPlan.Thresholds thresholds, BooleanSupplier proceed) {
    Set<Day> days = new HashSet<>();
    MinorCompaction minor = minorAfter(state);
    for (List<CoalescingPlan.Candidate> neighbours : candidates.find(state, damaged::contains)) {
      for (CompactionPlan.Task task : CoalescingPlan.plan(neighbours, thresholds)) {
        if (cluster.reign() == 0 || !proceed.getAsBoolean()) {
          return days;
        }
        days.addAll(compact(List.of(task), minor));
      }
    }
    return days;
  }

  private List<CompactionPlan.Task> plan(CatalogueState state, Needs needs) {
    return damaged.spare(CompactionPlan.plan(state, needs, new RunSizes(chunks, state.inline())));
  }

  private MinorCompaction minorAfter(CatalogueState planned) {
    return new MinorCompaction(
        catalogue::rows, chunks, compaction, policy.minor(), planned.commit());
  }

  /** Does some tasks; gives the days that were compacted. */
  private Set<Day> compact(List<CompactionPlan.Task> tasks, MinorCompaction minor) {
    return compact(tasks, minor, null);
  }

  private Set<Day> compact(
      List<CompactionPlan.Task> tasks, MinorCompaction minor, @Nullable Erasure erasure) {
    Set<Day> days = new HashSet<>();
    for (CompactionPlan.Task task : tasks) {
      if (Thread.currentThread().isInterrupted()) {
        break;
      }
      if (!catalogue.state().condemned().isEmpty()) {
        // An upload of one of them waits for the sweep, so one must be running.
        attempt(() -> collected(collection.resume(() -> false)));
      }
      try {
        if (compaction.compact(task, () -> attempt(minor::runIfDue), erasure)) {
          days.addAll(task.inputs().keySet());
          counters.compacted().add(task.inputs().size());
          if (schedule.hasUsedReserve(compaction.bytes()) && cluster.isFull()) {
            collect(ALWAYS);
          }
        }
      } catch (RuntimeException e) {
        if (Thread.currentThread().isInterrupted()) {
          throw e;
        }
        if (StoreException.isDamage(e) && task.inputs().size() > 1) {
          days.addAll(compact(task.halves(), minor, erasure)); // it holds up its own day alone
          continue;
        }
        if (StoreException.isDamage(e)) {
          damaged.add(task.inputs().keySet());
        }
        taskFailure = taskFailure == null ? e : taskFailure;
        LOG.warn(
            "the days from {} to {} could not be compacted and will be retried later",
            task.inputs().firstKey(),
            task.inputs().lastKey(),
            e);
      }
    }
    return days;
  }

  @Override
  public void close() {
    tokens.close();
    thread.shutdownNow();
    try {
      if (!thread.awaitTermination(10, TimeUnit.SECONDS)) {
        LOG.warn("background work did not stop within 10 s");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    sweeper.close();
    asked.forEach(done -> done.completeExceptionally(ApiException.shuttingDown(null)));
  }
}
