package org.mesohub.ingest;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.Commits;
import org.mesohub.api.Overflow;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.api.StationEdits;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.Journal;
import org.mesohub.catalog.Snapshots;
import org.mesohub.cluster.CatalogueLog;
import org.mesohub.concurrent.Threads;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.format.profile.Profiles;
import org.mesohub.ingest.buffer.PutCollector;
import org.mesohub.ingest.buffer.PutMemory;
import org.mesohub.ingest.buffer.PutRows;
import org.mesohub.ingest.commit.CacheWarmerSchedule;
import org.mesohub.ingest.commit.CommitPreparer;
import org.mesohub.ingest.commit.FollowerCacheWarmer;
import org.mesohub.ingest.commit.PreparedCommit;
import org.mesohub.ingest.commit.PutGroupCommit;
import org.mesohub.ingest.commit.PutInfo;
import org.mesohub.ingest.commit.PutJob;
import org.mesohub.ingest.commit.SourceCleanup;
import org.mesohub.ingest.commit.StationPut;
import org.mesohub.ingest.session.FairScheduler;
import org.mesohub.ingest.session.LargePutLimiter;
import org.mesohub.ingest.session.OverflowPut;
import org.mesohub.ingest.session.PutIds;
import org.mesohub.ingest.session.PutQueue;
import org.mesohub.ingest.session.PutSeries;
import org.mesohub.ingest.session.PutTarget;
import org.mesohub.ingest.session.ReplacingPut;
import org.mesohub.ingest.session.StationDictionaryPool;
import org.mesohub.ingest.session.StreamingPutSession;
import org.mesohub.ingest.station.EditCopies;
import org.mesohub.ingest.station.EditReverts;
import org.mesohub.ingest.station.EditService;
import org.mesohub.ingest.station.EditWriter;
import org.mesohub.ingest.undo.CommitService;
import org.mesohub.ingest.undo.Reverter;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.query.QueryEngine;
import org.mesohub.retrieval.IdleThreads;
import org.mesohub.retrieval.Pins;
import org.mesohub.retrieval.Retrieval;
import org.mesohub.retrieval.StationRegister;
import org.mesohub.segment.Origin;
import org.mesohub.segment.Sorter;
import org.mesohub.segment.VersionBatch;
import org.mesohub.station.Edit;
import org.mesohub.store.ChunkStore;
import org.mesohub.store.RejectStore;
import org.mesohub.store.StoreException;

/** The write path of a node: opens puts, and owns the committer and the spill folder. */
public final class Ingest implements AutoCloseable {
  /**
   * Settings of the write path.
   *
   * @param spillFolder for temporary runs; {@link #emptyFolder} comes first
   * @param networks what is known of networks beforehand
   * @param profiles the producers' formats that are recognized
   */
  public record Settings(
      Path spillFolder,
      NetworkRules networks,
      IngestLimits limits,
      @Internal(shared = true) Profiles profiles) {
    @Internal(shared = true)
    public Settings {}

    /** With the shipped profiles. */
    public Settings(Path spillFolder, NetworkRules networks, IngestLimits limits) {
      this(spillFolder, networks, limits, Profiles.SHIPPED);
    }
  }

  /**
   * Rows in a batch of a reader: an hour of a large network of networks is one batch and is never
   * copied together. Below 2^16, where a column would be a humongous object in G1's smallest
   * regions.
   */
  private static final int BATCH_ROWS = 65_000;

  /** Comparisons after which a node that prepares itself has compiled what they need. */
  private static final int PREPARING_PUTS = 200;

  /** Rows of files that share a commit; reverting one of them reads the keys of all. */
  private static final int SERIES_ROWS_MAX = 1 << 19;

  /** How long parsed files wait for further ones to share their commit. */
  private static final long SERIES_LINGER_MS = 5_000;

  private final Vertx vertx;
  private final WorkerExecutor workers;
  private final CatalogueLog catalogue;
  private final ExecutorService encoders = IdleThreads.pool(encoders(), "mesohub-encode");

  /** Bounded by {@link #parsers}. */
  private final ExecutorService parserThreads =
      Executors.newCachedThreadPool(work -> Threads.daemon("mesohub-parse", work));

  private final FairScheduler parsers =
      new FairScheduler(2 * Runtime.getRuntime().availableProcessors(), parserThreads);

  /** For puts on disk: on the parsers, a few of them would keep all others from being read. */
  private final ExecutorService longDrafts =
      IdleThreads.pool(PutQueue.LONG_DRAFT_THREADS, "mesohub-long-draft");

  private final ExecutorService reverts = IdleThreads.pool(1, "mesohub-revert");
  private final ExecutorService editors = IdleThreads.pool(1, "mesohub-edit");
  private final Reverter reverter;
  private final CommitPreparer drafter;
  private final EditWriter editWriter;
  private final StationPut stationPut;
  private final Committer committer;
  private final PutQueue puts;
  private final SpellingCheck spellings;
  private final ReplacingPut replacing;
  private final FollowerCacheWarmer understudy;
  private final CacheWarmerSchedule standby;
  private final Pins pins;
  private final Settings settings;
  private final LongSupplier clockMicros;
  private final Space space;
  private final PutIds putIds;
  private final AtomicLong rowsInMemory = new AtomicLong();
  private final PutMemory memory;
  private final LargePutLimiter largePuts;
  private final OverflowPut surplus;
  private final StreamingPutSession.Shared shared;
  private final Map<PutOptions.Series, PutSeries> series =
      Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * @param clockMicros wall clock, microseconds since 1970
   */
  public Ingest(
      Vertx vertx,
      WorkerExecutor workers,
      CatalogueLog catalogue,
      QueryEngine engine,
      ChunkStore store,
      RejectStore rejects,
      Leases leases,
      Pins pins,
      Settings settings,
      Space space,
      LongSupplier clockMicros) {
    this(
        vertx,
        workers,
        catalogue,
        engine,
        store,
        new StationRegister(store),
        rejects,
        leases,
        pins,
        settings,
        space,
        clockMicros);
  }

  /**
   * @param stations that of the readers, so that writers compare with what those see
   */
  @Internal(shared = true)
  public Ingest(
      Vertx vertx,
      WorkerExecutor workers,
      CatalogueLog catalogue,
      QueryEngine engine,
      ChunkStore store,
      StationRegister stations,
      RejectStore rejects,
      Leases leases,
      Pins pins,
      Settings settings,
      Space space,
      LongSupplier clockMicros) {
    this.vertx = vertx;
    this.workers = workers;
    this.catalogue = catalogue;
    this.pins = pins;
    this.settings = settings;
    this.space = space;
    this.clockMicros = clockMicros;
    this.putIds = new PutIds(clockMicros);
    this.drafter =
        new CommitPreparer(
            engine,
            store,
            leases,
            pins,
            catalogue::state,
            encoders,
            settings.networks.licences(),
            clockMicros);
    this.memory = new PutMemory(settings.limits.readerBytesMax());
    this.largePuts = new LargePutLimiter(settings.limits.largePutsMax());
    this.surplus = new OverflowPut(vertx, catalogue, rejects, settings.limits.waitingPutsMax());
    this.shared =
        new StreamingPutSession.Shared(
            vertx,
            workers,
            parsers,
            largePuts,
            new StationDictionaryPool(vertx),
            new Target(),
            surplus);
    this.spellings = new SpellingCheck(catalogue::state);
    this.committer =
        new Committer(
            new PutGroupCommit(catalogue, drafter, pins, rejects, space),
            settings.limits.waitingPutsMax());
    this.editWriter =
        new EditWriter(catalogue, stations, store, leases, pins, committer::featureLevel);
    this.stationPut = new StationPut(editWriter, rejects);
    this.understudy = new FollowerCacheWarmer(committer, drafter, engine, pins, catalogue::state);
    this.standby =
        new CacheWarmerSchedule(
            understudy::keepUp, () -> catalogue.state().commit(), System::nanoTime);
    this.puts =
        new PutQueue(committer, this::draftEarly, longDrafts, settings.limits.waitingPutsMax());
    Supplier<RunUpload> uploads = () -> new RunUpload(store, leases, catalogue::state, encoders);
    this.reverter = new Reverter(catalogue, engine, pins, uploads, committer, space);
    var cleanup = new SourceCleanup(catalogue, engine, pins, uploads);
    this.replacing = new ReplacingPut(this::put, cleanup, committer, longDrafts);
  }

  /**
   * Names clusters that take what there is no room for; to be called once, before there are puts.
   */
  public void overflowTo(Overflow clusters) {
    surplus.to(clusters);
  }

  /** By name, the descriptions of the user's own format profiles. */
  @Internal(shared = true)
  public Map<String, String> profiles() {
    return settings.profiles.ownDescriptions();
  }

  /** Opens a put. */
  public PutSession open(PutOptions options) {
    String putId = putIds.next();
    String network =
        options.defaultNetwork().isEmpty()
            ? settings.networks.defaultNetwork()
            : options.defaultNetwork();
    var collector =
        new PutCollector(
            putId,
            origin(options),
            settings.limits,
            settings.networks.naming(network),
            rowsInMemory,
            memory,
            settings.spillFolder,
            encoders,
            clockMicros);
    var hints =
        new SourceHints(
            options.source(),
            options.hints().aboutMicros(),
            clockMicros.getAsLong(),
            options.hints().zone(),
            options.hints().mapping(),
            !options.defaultNetwork().isEmpty(),
            options.hints().settings());
    var reading =
        new ReaderOptions(BATCH_ROWS, network, settings.limits.putBytesMax())
            .withTemporary(settings.spillFolder)
            .withProfiles(settings.profiles.select(options.format()))
            .withHints(hints);
    PutSeries.Turn turn =
        options.series() == null
            ? null
            : series.computeIfAbsent(options.series(), key -> newSeries()).join();
    return new StreamingPutSession(shared, options, reading, putId, collector, turn);
  }

  /** Leaves its caller half of the slots for large puts, and all puts half of the row memory. */
  private PutSeries newSeries() {
    int readers =
        Math.min(
            Runtime.getRuntime().availableProcessors() + 1, settings.limits.largePutsMax() / 2);
    return new PutSeries(
        new SeriesTarget(),
        Math.max(1, readers),
        Math.min(SERIES_ROWS_MAX, settings.limits.rowsInMemoryMax() / 4));
  }

  /**
   * Stores rows of other clusters with their origins, as one commit; for workers. Those that are
   * here already, or that others here win over, change nothing.
   *
   * @param rows in any order; commits of their origins are {@link Origin#OWN}
   */
  public CompletableFuture<PutOutcome> take(VersionBatch rows, String principal) {
    needRoom();
    LargePutLimiter.Place place = largePuts.place(principal, null);
    place.take();
    try {
      ObservationBatch named = settings.networks.canonical(rows.rows());
      Sorter.Sorted sorted = Sorter.sort(named, Origin.local("", ""));
      var origin = new int[named.rows()];
      for (int row = 0; row < origin.length; row++) {
        origin[row] = rows.origin()[sorted.inputRow()[row]];
      }
      ObservationBatch ready = sorted.batch().rows();
      var info =
          new PutInfo(
              putIds.next(),
              PutOptions.plain(principal),
              null,
              Journal.COPY_FORMAT,
              0,
              List.of(),
              0,
              ready.stations().size(),
              0,
              null,
              PutFindings.NONE);
      return puts.put(info, new PutRows.Stamped(new VersionBatch(ready, rows.origins(), origin)))
          .whenComplete((outcome, failure) -> place.leave());
    } catch (RuntimeException | Error e) {
      place.leave();
      throw e;
    }
  }

  /** Completes when the puts that wait for their commit now have it. */
  public CompletableFuture<?> settled() {
    // Station lists commit on the thread of edits.
    return committer.exclusively(() -> "settled").thenRunAsync(() -> {}, editors);
  }

  /** Prepares this node for puts, for so long at most, as another one is about to let it lead. */
  public Future<Void> prepare(long millis) {
    return workers.executeBlocking(
        () -> {
          understudy.play(PREPARING_PUTS, millis);
          return null;
        },
        false);
  }

  /** From now on keeps this node ready for puts whenever another one leads. */
  public void standBy(BooleanSupplier follows) {
    standby.start(follows);
  }

  /** Commits the rows of a received put, and closes them. */
  @Internal
  public CompletableFuture<PutOutcome> put(PutInfo info, PutRows rows) {
    return spellings.commitRows(info, rows.networks(), checked -> puts.put(checked, rows));
  }

  /**
   * Lists and reverts commits.
   *
   * @param featureLevel what every voter can read of the catalogue
   */
  public Commits commits(IntSupplier featureLevel) {
    return new CommitService(
        vertx, reverter, new EditReverts(editWriter), reverts, settings.networks, featureLevel);
  }

  @Internal(shared = true)
  public StationEdits edits(Retrieval reads) {
    return new EditService(
        vertx, editWriter, reverter.engine(), reverter::rerank, reads, editors, settings.networks);
  }

  /** The edits that were committed after a commit, for other clusters. Blocks. */
  @Internal(shared = true)
  public List<Edit> editsAfter(long commit) {
    return new EditCopies(editWriter).after(commit);
  }

  /** Stores edits that another cluster has sent; false if some member cannot. Blocks. */
  @Internal(shared = true)
  public boolean takeEdits(List<Edit> edits, String from) {
    return new EditCopies(editWriter).store(edits, from);
  }

  @Internal
  public FairScheduler parsers() {
    return parsers;
  }

  public Committer committer() {
    return committer;
  }

  /** Rows that puts hold in memory now; a wide row counts as several. */
  public long rowsInMemory() {
    return rowsInMemory.get();
  }

  /** The large puts in progress. */
  @Internal(shared = true)
  public long largePuts() {
    return largePuts.taken();
  }

  /** The heap that puts hold in rows, buffers and tables. Takes no lock. */
  @Internal(shared = true)
  public long reservedBytes() {
    return memory.reservedBytes() + rowsInMemory.get() * IngestLimits.ROW_BYTES;
  }

  /** Whether clients wait for puts of any size. */
  public boolean isBusy() {
    return !largePuts.isEmpty()
        || rowsInMemory.get() > 0
        || puts.waiting() > 0
        || committer.waiting() > 0;
  }

  private final class Target implements PutTarget {
    @Override
    public CompletableFuture<PutOutcome> commit(PutInfo info, PutRows rows, List<Edit> stations) {
      if (info.options().hints().settings().replace()) {
        if (!stations.isEmpty()) {
          rows.close();
          return CompletableFuture.failedFuture(
              ReplacingPut.refusal("does not apply to station lists; put the list without it"));
        }
        return replacing.put(info, rows);
      }
      if (stations.isEmpty()) {
        return put(info, rows);
      }
      try {
        // A long list takes seconds, for which the committer would hold up all other puts.
        return CompletableFuture.supplyAsync(() -> putStations(info, stations), editors);
      } catch (RejectedExecutionException closed) {
        return CompletableFuture.failedFuture(Committer.shuttingDown());
      }
    }

    private PutOutcome putStations(PutInfo info, List<Edit> list) {
      needRoom();
      return stationPut.commit(
          spellings.noteList(info, list.stream().map(one -> one.station().network()).toList()),
          list);
    }

    @Override
    public void requireSpace(PutOptions options) {
      if (!surplus.mayTake(options)) {
        needRoom();
      } else if (!space.lends()) {
        throw new ApiException(
            ApiException.Reason.OVERLOADED,
            "the node has no disk space to buffer a large put until another cluster has stored it;"
                + " nothing was stored: put it in parts, or free space");
      }
    }

    @Override
    public boolean hasOutcome(PutOptions.Token token) {
      return catalogue.state().tokens().has(token.client(), token.sequence());
    }
  }

  private final class SeriesTarget implements PutSeries.Target {
    @Override
    public boolean mayShare(PutInfo info, PutRows rows) {
      return committer.featureLevel() >= Snapshots.WITH_SHARED_SOURCES
          && committer.answerOf(info) == null
          && spellings.areStored(rows.networks());
    }

    @Override
    public CompletableFuture<Boolean> commitTogether(List<PutJob> jobs) {
      return puts.draft(
              jobs,
              () -> {
                needRoom();
                return draftNow(state -> drafter.draftGroup(state, jobs, false), false);
              })
          .thenCompose(draft -> committer.putTogether(jobs, draft))
          // The series forms its next group on the thread that completes this.
          .whenCompleteAsync((done, failure) -> {});
    }

    @Override
    public boolean isMemoryShort() {
      return rowsInMemory.get() > settings.limits.rowsInMemoryMax() / 4 * 3;
    }

    @Override
    public void afterLinger(Runnable action) {
      CompletableFuture.delayedExecutor(SERIES_LINGER_MS, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(action);
    }
  }

  /** Refuses whatever needs room while there is none. */
  private void needRoom() {
    ApiException shortage = PutGroupCommit.shortage(space);
    if (shortage != null) {
      throw shortage;
    }
  }

  /**
   * A draft made beside the committer, for a put that would keep it busy for long; null when it has
   * the answer sooner: that there is no room, or the one that the put's token had before.
   */
  private @Nullable PreparedCommit draftEarly(PutInfo info, PutRows rows) {
    PutOptions options = info.options();
    boolean isFull = !options.dryRun() && space.shortage().isPresent();
    if (isFull || committer.answerOf(info) != null) {
      return null;
    }
    try {
      // Rows in memory are counted already, and do not wait behind long puts.
      return rows instanceof PutRows.Spilled
          ? memory.process(rows.columns(), () -> draftNow(rows, options))
          : draftNow(rows, options);
    } catch (StoreException e) {
      if (surplus.mayTake(options) && e.reason() == StoreException.Reason.FULL) {
        return null;
      }
      throw e;
    }
  }

  private static Origin origin(PutOptions options) {
    return Origin.local(options.source(), options.licence());
  }

  private PreparedCommit draftNow(PutRows rows, PutOptions options) {
    return draftNow(
        state -> drafter.draft(state, rows, origin(options), options.dryRun()), options.dryRun());
  }

  private PreparedCommit draftNow(
      Function<CatalogueState, PreparedCommit> prepare, boolean dryRun) {
    PreparedCommit draft;
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      draft = prepare.apply(pinned.state());
    }
    if (dryRun) {
      return draft;
    }
    // What was committed during a long draft is looked at here, however much it is.
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      PreparedCommit current = drafter.rebased(draft, pinned.state(), Long.MAX_VALUE);
      return current == null ? draft.outdated() : current;
    } catch (RuntimeException | Error e) {
      draft.release();
      throw e;
    }
  }

  @Override
  public void close() {
    standby.close();
    parserThreads.shutdown();
    puts.close();
    longDrafts.shutdown();
    reverts.shutdown();
    editors.shutdown();
    committer.close();
    encoders.shutdownNow();
  }

  /** The thread that drafts encodes as well. */
  private static int encoders() {
    return Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
  }

  /** Makes the spill folder, without what an earlier run left; blocks. */
  public static Path emptyFolder(Path folder) {
    try {
      Files.createDirectories(folder);
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.spill")) {
        for (Path file : files) {
          Files.delete(file);
        }
      }
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot prepare the spill folder " + folder, e);
    }
  }
}
