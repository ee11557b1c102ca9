package org.mesohub.input.ingest;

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
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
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
import org.mesohub.api.Sensors;
import org.mesohub.api.StationEdits;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.format.Answers;
import org.mesohub.format.ColumnWriters;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.format.profile.Profiles;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.input.ingest.aside.AsideService;
import org.mesohub.input.ingest.buffer.Fingerprint;
import org.mesohub.input.ingest.buffer.PutCollector;
import org.mesohub.input.ingest.buffer.PutMemory;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.buffer.StationSpellings;
import org.mesohub.input.ingest.commit.CacheWarmerSchedule;
import org.mesohub.input.ingest.commit.CommitPreparer;
import org.mesohub.input.ingest.commit.EarlierReading;
import org.mesohub.input.ingest.commit.FollowerCacheWarmer;
import org.mesohub.input.ingest.commit.PreparedCommit;
import org.mesohub.input.ingest.commit.PutGroupCommit;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.input.ingest.commit.PutJob;
import org.mesohub.input.ingest.commit.PutSource;
import org.mesohub.input.ingest.commit.RepeatedValues;
import org.mesohub.input.ingest.commit.SourceCleanup;
import org.mesohub.input.ingest.commit.StationPut;
import org.mesohub.input.ingest.sensor.SensorService;
import org.mesohub.input.ingest.sensor.ValueCorrector;
import org.mesohub.input.ingest.session.EarlierFiles;
import org.mesohub.input.ingest.session.FairScheduler;
import org.mesohub.input.ingest.session.LargePutLimiter;
import org.mesohub.input.ingest.session.OverflowPut;
import org.mesohub.input.ingest.session.PutAnswers;
import org.mesohub.input.ingest.session.PutIds;
import org.mesohub.input.ingest.session.PutQueue;
import org.mesohub.input.ingest.session.PutSeries;
import org.mesohub.input.ingest.session.PutTarget;
import org.mesohub.input.ingest.session.ReplacingPut;
import org.mesohub.input.ingest.session.RereadingPut;
import org.mesohub.input.ingest.session.StationDictionaryPool;
import org.mesohub.input.ingest.session.StreamingPutSession;
import org.mesohub.input.ingest.shift.Shifter;
import org.mesohub.input.ingest.station.EditCopies;
import org.mesohub.input.ingest.station.EditReverts;
import org.mesohub.input.ingest.station.EditService;
import org.mesohub.input.ingest.station.EditWriter;
import org.mesohub.input.ingest.station.FileNames;
import org.mesohub.input.ingest.undo.CommitService;
import org.mesohub.input.ingest.undo.OtherReadings;
import org.mesohub.input.ingest.undo.Reverter;
import org.mesohub.observation.ClockReading;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.TableReading;
import org.mesohub.query.local.IdleThreads;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.Retrieval;
import org.mesohub.query.local.StationDirectory;
import org.mesohub.query.local.StationRegister;
import org.mesohub.query.local.StoredColumns;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.RejectStore;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Threads;

/** The write path of a node: opens puts, and owns the committer and the spill folder. */
public final class Ingest implements AutoCloseable {
  /**
   * Settings of the write path.
   *
   * @param spillFolder for temporary runs; {@link #emptyFolder} must be called first
   * @param networks the configured default network, aliases and licences
   * @param profiles the producers' formats that are recognized
   */
  public record Settings(
      Path spillFolder, NetworkRules networks, IngestLimits limits, Profiles profiles) {
    public Settings {}
  }

  /**
   * Rows in a batch of a reader: an hour of a large network of networks is one batch and needs no
   * concatenation. Below 2^16, where a column would be a humongous object in G1's smallest regions.
   */
  private static final int BATCH_ROWS = 65_000;

  /** Number of warm-up diffs after which the JIT has compiled the write path. */
  private static final int WARM_UP_DIFFS = 200;

  /** Rows of files that share a commit; reverting one of them reads the keys of all. */
  private static final int SERIES_ROWS_MAX = 1 << 19;

  /** How long parsed files wait for further ones to share their commit. */
  private static final long SERIES_LINGER_MS = 5_000;

  private final Vertx vertx;
  private final WorkerExecutor workers;
  private final CatalogueLog catalogue;
  private final ExecutorService encoders = IdleThreads.pool(encoderThreads(), "mesohub-encode");

  /** Bounded by {@link #parsers}. */
  private final ExecutorService parserThreads =
      Executors.newCachedThreadPool(work -> Threads.daemon("mesohub-parse", work));

  private final FairScheduler parsers =
      new FairScheduler(2 * Runtime.getRuntime().availableProcessors(), parserThreads);

  /** Prepares spilled puts; on the parser threads, a few of them would block all parsing. */
  private final ExecutorService spilledPreparers =
      IdleThreads.pool(PutQueue.SPILLED_THREADS, "mesohub-long-draft");

  private final ExecutorService reverts = IdleThreads.pool(1, "mesohub-revert");
  private final ExecutorService editors = IdleThreads.pool(1, "mesohub-edit");
  private final Reverter reverter;
  private final CommitPreparer preparer;
  private final EditWriter editWriter;
  private final StationPut stationPut;
  private final Committer committer;
  private final PutQueue puts;
  private final SpellingCheck spellings;
  private volatile @Nullable StationSpellings stationSpellings;
  private volatile @Nullable RememberedAnswers remembered;
  private volatile @Nullable SensorService sensors;
  private volatile Answers answers = Answers.NONE;
  private final ReplacingPut replacing;
  private final FollowerCacheWarmer cacheWarmer;
  private final CacheWarmerSchedule warmerSchedule;
  private final Pins pins;
  private final Settings settings;
  private final LongSupplier clockMicros;
  private final Space space;
  private final PutIds putIds;
  private final OtherReadings readings = new OtherReadings();
  private final AtomicLong rowsInMemory = new AtomicLong();
  private final PutMemory memory;
  private final LargePutLimiter largePuts;
  private final OverflowPut overflow;
  private final StreamingPutSession.Shared shared;
  private final Map<PutOptions.Series, PutSeries> series =
      Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * @param stations the register that reads use, so that writes are compared with what readers see
   */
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
    this.preparer =
        new CommitPreparer(
            engine,
            store,
            leases,
            pins,
            catalogue::state,
            encoders,
            this::decimalCoding,
            settings.networks::currentLicences,
            clockMicros);
    this.memory = new PutMemory(settings.limits.readerBytesMax());
    this.largePuts = new LargePutLimiter(settings.limits.largePutsMax());
    this.overflow = new OverflowPut(vertx, catalogue, rejects, settings.limits.waitingPutsMax());
    this.shared =
        new StreamingPutSession.Shared(
            vertx,
            workers,
            parsers,
            largePuts,
            new StationDictionaryPool(vertx),
            new Target(),
            overflow);
    this.spellings = new SpellingCheck(catalogue::state);
    this.committer =
        new Committer(
            new PutGroupCommit(catalogue, preparer, pins, rejects, space, clockMicros),
            settings.limits.waitingPutsMax());
    this.editWriter =
        new EditWriter(catalogue, engine, stations, store, leases, pins, committer::mayWrite);
    this.stationPut = new StationPut(editWriter, rejects);
    this.cacheWarmer = new FollowerCacheWarmer(committer, preparer, engine, pins, catalogue::state);
    this.warmerSchedule =
        new CacheWarmerSchedule(
            cacheWarmer::refresh, () -> catalogue.state().commit(), System::nanoTime);
    this.puts =
        new PutQueue(
            committer, this::prepareEarly, spilledPreparers, settings.limits.waitingPutsMax());
    Supplier<RunUpload> uploads =
        () -> new RunUpload(store, leases, catalogue::state, encoders, decimalCoding());
    this.reverter = new Reverter(catalogue, engine, pins, uploads, committer, space);
    var cleanup = new SourceCleanup(catalogue, engine, pins, uploads);
    this.replacing =
        new ReplacingPut(
            this::put, cleanup, new FileNames(editWriter), committer, spilledPreparers);
  }

  /** Sets the clusters that store puts when this one is full. Call it once, before any put. */
  public void overflowTo(Overflow clusters) {
    overflow.setTargets(clusters);
  }

  /** Sets the stations that the ids of puts are compared with. Call it once, before any put. */
  public void compareIdsWith(StationDirectory directory) {
    stationSpellings =
        new StationSpellings(
            selection -> {
              try (var pinned = pins.pin(catalogue::state)) {
                return directory.readable(pinned.state(), selection).stations();
              }
            },
            directory::lastListed);
  }

  /**
   * Sets what readers know of answers and stored columns, and returns it. Call it before any put.
   */
  public Answers answerFrom(RememberedAnswers store, StoredColumns columns) {
    remembered = store;
    committer.validateWith(store.records());
    preparer.findHeldIn(() -> store.records().held(network -> true));
    sensors =
        new SensorService(
            store,
            columns,
            new ValueCorrector(editWriter, reverter.engine(), reverter.uploads(), committer, space),
            settings.networks,
            putIds::next,
            this::storesMeanings);
    var writers = new ColumnWriters();
    answers =
        Answers.NONE
            .withLines(ColumnOrigin.REMEMBERED, store::lines)
            .withRecords(store.records())
            .withWriters(network -> writers)
            .withValues((of, column, micros) ->
                columns.before(
                    settings.networks.network(of.network()), of.station(), column, micros))
            .withStored((of, column) ->
                columns.has(
                    settings.networks.network(of.network()),
                    of.station(),
                    column.equals(Answers.ANY_COLUMN) ? null : column));
    return answers;
  }

  /** Call it after {@link #answerFrom}. */
  public Sensors sensors() {
    return Objects.requireNonNull(sensors);
  }

  /** Returns the descriptions of the user's own format profiles, by name. */
  public Map<String, String> profiles() {
    return settings.profiles.ownDescriptions();
  }

  public PutSession open(PutOptions options) {
    return options.series() == null ? new RereadingPut(() -> openOnce(options)) : openOnce(options);
  }

  private DecimalCoding decimalCoding() {
    return committer.decimalCoding();
  }

  /** Whether every voter can read the meanings of values. */
  private boolean storesMeanings() {
    RememberedAnswers store = remembered;
    return committer.mayWrite(Snapshots.WITH_MEANINGS)
        || (store != null && store.records().needsMeanings());
  }

  private PutSession openOnce(PutOptions options) {
    String putId = putIds.next();
    String network =
        options.defaultNetwork().isEmpty()
            ? settings.networks.defaultNetwork()
            : options.defaultNetwork();
    var collector =
        new PutCollector(
            putId,
            Origin.local(options.source(), options.licence()),
            settings.limits,
            settings.networks.withDefaultNetwork(network),
            rowsInMemory,
            memory,
            settings.spillFolder,
            encoders,
            clockMicros);
    collector.compareIds(stationSpellings, options.dryRun());
    collector.readBy(answers.records().version(), storesMeanings());
    var now = new ClockReading(clockMicros.getAsLong(), catalogue.state().timeMicros());
    var hints =
        new SourceHints(
            options.source(),
            options.hints().aboutMicros(),
            now.bestMicros(),
            options.hints().zone(),
            options.hints().mapping(),
            !options.defaultNetwork().isEmpty(),
            options.hints().settings(),
            !now.isBehind());
    if (options.answering().mode() == Answers.Mode.ACCEPT) {
      collector.listVariables();
    }
    PutAnswers own =
        remembered == null
            ? null
            : new PutAnswers(remembered, options, collector, new FileNames(editWriter));
    Answers inScope = own == null ? answers : own.within(answers);
    EarlierFiles earlier =
        remembered == null ? null : new EarlierFiles(remembered, inScope, options);
    var readerOptions =
        new ReaderOptions(BATCH_ROWS, network, settings.limits.putBytesMax())
            .withTemporary(settings.spillFolder)
            .withProfiles(settings.profiles.select(options.format()))
            .withAnswers(earlier == null ? inScope : inScope.withRecords(earlier))
            .withHints(hints);
    PutSeries.Ticket ticket =
        options.series() == null
            ? null
            : series.computeIfAbsent(options.series(), key -> newSeries()).join();
    return new StreamingPutSession(
        shared, options, readerOptions, putId, collector, ticket, own, earlier);
  }

  /**
   * Creates a series that uses at most half of the slots for large puts, and half of the row
   * memory.
   */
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
   * Stores rows replicated from other clusters, with their origins, as one commit; call it on a
   * worker thread. Rows that are already stored, or superseded by stored versions, change nothing.
   *
   * @param rows in any order; commits of their origins are {@link Origin#OWN}
   */
  public CompletableFuture<PutOutcome> take(VersionBatch rows, String principal) {
    requireCapacity();
    LargePutLimiter.Slot slot = largePuts.newSlot(principal, null);
    slot.acquire();
    try {
      ObservationBatch canonical = NetworkAliases.resolve(rows.rows(), settings.networks.aliases());
      VersionBatch sorted = Sorter.sort(new VersionBatch(canonical, rows.origins(), rows.origin()));
      ObservationBatch ready = sorted.rows();
      PutInfo info = unparsed(PutOptions.plain(principal), Journal.COPY_FORMAT, ready);
      List<Origin> origins =
          storesMeanings()
              ? rows.origins()
              : rows.origins().stream().map(one -> one.with(Meanings.NONE)).toList();
      return puts.put(info, new PutRows.Stamped(new VersionBatch(ready, origins, sorted.origin())))
          .whenComplete((outcome, failure) -> slot.release());
    } catch (RuntimeException | Error e) {
      slot.release();
      throw e;
    }
  }

  /** Describes a put of rows that no reader has produced. */
  private PutInfo unparsed(PutOptions options, String format, ObservationBatch rows) {
    return new PutInfo(
        putIds.next(),
        options,
        null,
        format,
        0,
        List.of(),
        0,
        rows.stations().size(),
        0,
        null,
        PutFindings.NONE,
        TableReading.getDefaultInstance());
  }

  private long putAside(VersionBatch sorted, String source, String principal) {
    PutOptions options = PutOptions.builder(principal).source(source).build();
    return puts.put(unparsed(options, "aside", sorted.rows()), new PutRows.Stamped(sorted, true))
        .join()
        .commit();
  }

  /** See {@link RepeatedValues#undone}. Blocks. */
  public @Nullable VersionBatch undoneCorrections(VersionBatch taken) {
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      return new RepeatedValues(new StoredVersions(reverter.engine(), pinned.state()))
          .undone(
              Sorter.sort(taken), Math.max(clockMicros.getAsLong(), pinned.state().timeMicros()));
    }
  }

  /** Whether the sensor records have the meaning that a curator has given to a stored value. */
  public boolean isRecorded(StationKey station, FieldMeaning stored) {
    RememberedAnswers store = remembered;
    return store != null && store.records().has(station, stored);
  }

  /** Drains the write path: completes when the commits queued before this call have finished. */
  public CompletableFuture<?> settled() {
    // Station lists commit on the thread of edits.
    return committer.exclusively(() -> "settled").thenRunAsync(() -> {}, editors);
  }

  /**
   * Warms the write path for about the given time at most, before leadership is transferred to this
   * node.
   */
  public Future<Void> prepare(long millis) {
    return workers.executeBlocking(
        Executors.callable(() -> cacheWarmer.warmUp(WARM_UP_DIFFS, millis), null), false);
  }

  /** Starts warming the write path's caches periodically while this node is a follower. */
  public void standBy(BooleanSupplier isFollower) {
    warmerSchedule.start(isFollower);
  }

  /** Commits the rows of a received put, and closes them. */
  @Internal
  public CompletableFuture<PutOutcome> put(PutInfo info, PutRows rows) {
    return spellings
        .commitRows(info, rows.networks(), checked -> puts.put(checked, rows))
        .exceptionallyCompose(failure -> afterRename(info, rows, failure));
  }

  /** Repeats a put that a rename of its network has overtaken; the client repeats a spilled one. */
  private CompletableFuture<PutOutcome> afterRename(PutInfo info, PutRows rows, Throwable failure) {
    Map<String, String> former = NameRegisters.former(catalogue.state().registers());
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof ApiException refused
            && refused.reason() == ApiException.Reason.UNAVAILABLE
            && !(rows instanceof PutRows.Spilled)
            && rows.networks().stream().anyMatch(former::containsKey)
        ? put(info, rows.renamed(former, PutSource.of(info).origin()))
        : CompletableFuture.failedFuture(failure);
  }

  /** Lists and reverts commits. */
  public Commits commits() {
    return commitService();
  }

  private CommitService commitService() {
    return new CommitService(
        vertx, reverter, new EditReverts(editWriter), reverts, settings.networks, sensors);
  }

  public StationEdits edits(
      Retrieval reads, Function<StoredVersions, EarlierRenames> earlierRenames) {
    var aside =
        new AsideService(
            catalogue,
            reverter.engine().chunks(),
            pins,
            reverter.uploads(),
            settings.networks,
            this::putAside);
    return new EditService(
        vertx,
        editWriter,
        reverter::rerank,
        new Shifter(
                editWriter,
                reverter.uploads(),
                committer,
                space,
                clockMicros,
                revert -> commitService().run(revert))
            ::run,
        request ->
            Future.fromCompletionStage(
                CompletableFuture.supplyAsync(() -> aside.run(request), reverts),
                vertx.getOrCreateContext()),
        reads,
        editors,
        settings.networks,
        () -> remembered == null ? null : remembered.records(),
        earlierRenames);
  }

  /** The edits that were committed after a commit, for other clusters. Blocks. */
  public List<Edit> editsAfter(long commit) {
    return new EditCopies(editWriter).after(commit);
  }

  /** Stores edits that another cluster has sent; false if some member cannot. Blocks. */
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

  /** Returns the number of large puts in progress, including retries that wait for them. */
  public long largePuts() {
    return largePuts.inUse();
  }

  /** The heap that puts hold in rows, buffers and tables. Takes no lock. */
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
    public CompletableFuture<PutOutcome> commit(
        PutInfo info, PutRows rows, List<Edit> stations, List<EarlierReading> begun) {
      if (info.options().hints().settings().replace()) {
        if (!stations.isEmpty()) {
          rows.close();
          return CompletableFuture.failedFuture(
              ReplacingPut.refusal(
                  "does not apply to station lists; put the list without it",
                  PutCode.REPLACEMENT_OF_LIST.of()));
        }
        return replacing.put(info, rows, begun);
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
      requireCapacity();
      return stationPut.commit(
          spellings.noteList(info, list.stream().map(one -> one.station().network()).toList()),
          list);
    }

    @Override
    public void requireSpace(PutOptions options) {
      if (!overflow.canRedirect(options)) {
        requireCapacity();
      } else if (!space.lends()) {
        throw ApiException.overloaded(
            "the node has no disk space to buffer a large put until another cluster has stored it;"
                + " nothing was stored: put it in parts, or free space");
      }
    }

    @Override
    public List<EarlierReading> earlierReadings(PutOptions options) {
      return readings.of(options, catalogue.state());
    }

    @Override
    public List<EarlierReading> conflictingReadings(
        Fingerprint table, Set<String> networks, PutOptions options) {
      return readings.conflicting(table, networks, options, catalogue.state());
    }

    @Override
    public boolean hasOutcome(PutOptions.Token token) {
      return catalogue.state().tokens().has(token.client(), token.sequence());
    }
  }

  private final class SeriesTarget implements PutSeries.Target {
    @Override
    public boolean mayShare(PutInfo info, PutRows rows) {
      return committer.answerOf(info) == null && spellings.areStored(rows.networks());
    }

    @Override
    public CompletableFuture<Boolean> commitTogether(List<PutJob> jobs) {
      return puts.prepare(
              jobs,
              () -> {
                requireCapacity();
                return prepareCommit(state -> preparer.prepareGroup(state, jobs, false), false);
              })
          .thenCompose(prepared -> committer.putTogether(jobs, prepared))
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

  /** Throws OVERLOADED if storage is full. */
  private void requireCapacity() {
    ApiException shortage = PutGroupCommit.shortage(space);
    if (shortage != null) {
      throw shortage;
    }
  }

  /**
   * Prepares a large put's commit off the committer's thread, which it would block for long.
   * Returns null if the committer can respond without it: storage is full, or the put's token has a
   * recorded outcome.
   */
  private @Nullable PreparedCommit prepareEarly(PutInfo info, PutRows rows) {
    PutOptions options = info.options();
    boolean isFull = !options.dryRun() && space.shortage().isPresent();
    if (isFull || committer.answerOf(info) != null) {
      return null;
    }
    try {
      // Rows in memory are counted already, and do not wait behind long puts.
      return rows instanceof PutRows.Spilled
          ? memory.process(rows.columns(), () -> prepareCommit(rows, info))
          : prepareCommit(rows, info);
    } catch (StoreException e) {
      if (overflow.canRedirect(options) && e.reason() == StoreException.Reason.FULL) {
        return null;
      }
      throw e;
    }
  }

  private PreparedCommit prepareCommit(PutRows rows, PutInfo info) {
    PutOptions options = info.options();
    return prepareCommit(
        state -> preparer.prepare(state, rows, PutSource.of(info), options.dryRun()),
        options.dryRun());
  }

  private PreparedCommit prepareCommit(
      Function<CatalogueState, PreparedCommit> prepare, boolean dryRun) {
    PreparedCommit prepared;
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      prepared = prepare.apply(pinned.state());
    }
    if (dryRun) {
      return prepared;
    }
    // Validate against concurrent commits here, where no row limit is needed.
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      PreparedCommit current = preparer.rebased(prepared, pinned.state(), Long.MAX_VALUE);
      return current == null ? prepared.outdated() : current;
    } catch (RuntimeException | Error e) {
      prepared.release();
      throw e;
    }
  }

  @Override
  public void close() {
    warmerSchedule.close();
    parserThreads.shutdown();
    puts.close();
    spilledPreparers.shutdown();
    reverts.shutdown();
    editors.shutdown();
    committer.close();
    encoders.shutdownNow();
  }

  /**
   * Returns the size of the encoder pool, leaving one core for the preparing thread, which encodes
   * too.
   */
  private static int encoderThreads() {
    return Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
  }

  /** Creates the spill folder and deletes the spill files of an earlier process. Blocks. */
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
