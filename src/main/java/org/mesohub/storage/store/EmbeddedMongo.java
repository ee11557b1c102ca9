package org.mesohub.storage.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.storage.store.engine.DataFolder;
import org.mesohub.storage.store.engine.EngineBackend;
import org.mesohub.storage.store.engine.EngineFile;
import org.mesohub.storage.store.engine.EngineHandler;
import org.mesohub.storage.store.engine.EngineServer;
import org.mesohub.storage.store.engine.Housekeeper;
import org.mesohub.storage.store.engine.IdleCompactor;
import org.mesohub.storage.store.engine.SyncBatcher;
import org.mesohub.storage.store.mongo.EngineChunks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Mongo-wire engine in this process, on a loopback port, over one store file.
 *
 * <p>A write is acknowledged when it survives kill -9 and power loss. Methods block and may be
 * called from any thread that may block; none from an event loop. Clients log in with a secret that
 * is new at each opening and that only {@link #connectionString} reveals.
 */
public final class EmbeddedMongo implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedMongo.class);

  /**
   * Page cache, for the index: a page of more than a sixteenth of it is not kept, so that chunks,
   * which are cached above, do not fill it.
   */
  private static final int CACHE_MB = 1;

  /** Changes kept in memory before writers wait for a commit. */
  private static final int UNSAVED_KB = 16 << 10;

  /** Housekeeping compacts the file when less of the file than this is live. */
  private static final int AUTO_COMPACT_PERCENT = 70;

  /** Compaction on demand goes on while less of the file than this is live. */
  private static final int COMPACT_PERCENT = 90;

  /** The same for an idle store. */
  private static final int IDLE_COMPACT_PERCENT = 95;

  private static final Duration IDLE_COMPACT_TIME_MAX = Duration.ofMinutes(1);

  /** Compaction holds up commits: it moves so much at once, then lets them pass. */
  private static final int COMPACT_SLICE_BYTES = 8 << 20;

  /**
   * Moved at once by an idle store after a slice without gain: MVStore moves only whole extents,
   * and one commit of large puts can exceed a slice.
   */
  private static final int IDLE_MOVE_BYTES_MAX = 32 << 20;

  /** Pause after a slice; twice as long after each one without gain. */
  private static final int COMPACT_PAUSE_MS = 20;

  private static final int COMPACT_PAUSE_MS_MAX = 1_000;

  /** Slices without gain after which compaction gives up: a command may hold what is to go. */
  private static final int IDLE_SLICES_MAX = 16;

  /** The same while less than a slice is left to gain. */
  private static final int IDLE_SLICES_MAX_FOR_LITTLE = 2;

  /** Versions that the store keeps by itself. */
  private static final int VERSIONS_KEPT = 5;

  /**
   * An extent is not rewritten for this long after its commit, nor overwritten for this long after
   * its last page died. With every write synced, that only saves work.
   */
  private static final int RETENTION_MS = 5_000;

  private final DataFolder folder;
  private final MVStore store;
  private final EngineBackend backend;
  private final EngineServer server;
  private final SyncBatcher commits;
  private final Housekeeper housekeeper;
  private final EngineFile file;
  private final ReentrantLock compacting = new ReentrantLock();
  private final AtomicReference<@Nullable IdleCompactor> idleCompactor = new AtomicReference<>();

  private EmbeddedMongo(
      DataFolder folder,
      MVStore store,
      EngineBackend backend,
      SyncBatcher commits,
      EngineServer server,
      EngineFile file) {
    this.folder = folder;
    this.store = store;
    this.backend = backend;
    this.commits = commits;
    this.server = server;
    this.file = file;
    this.housekeeper = new Housekeeper(store, file);
  }

  /**
   * Opens the data in a folder, made when absent, and listens on a loopback port, any free one for
   * 0.
   */
  public static EmbeddedMongo open(Path path, int port) {
    return open(path, port, () -> DiskSpace.of(path).usableBytes());
  }

  /**
   * The same on a disk that has so much left.
   *
   * @param freeSpace asked for with every write
   */
  static EmbeddedMongo open(Path path, int port, LongSupplier freeSpace) {
    return open(DataFolder.open(path), port, freeSpace, false);
  }

  /**
   * Opens an existing store file on trial: the engine works as usual, but nothing reaches the file,
   * and the folder's format is not checked.
   */
  public static EmbeddedMongo inspect(Path path) {
    // Just enough space to write: with more, the store would tidy its file up, in memory.
    return open(DataFolder.lock(path), 0, () -> EngineHandler.FREE_SPACE_MIN, true);
  }

  /** The store file in a folder. */
  public static Path dataFile(Path path) {
    return DataFolder.dataFile(path);
  }

  /**
   * What is wrong with the record of a folder's format; empty when nothing is. Fails for a folder
   * that is in use or of a later release.
   */
  public static Optional<String> formatProblem(Path path) {
    return DataFolder.formatProblem(path);
  }

  /** Records this release's format in a folder, made when absent. */
  public static void writeFormat(Path path) throws IOException {
    DataFolder.writeFormat(Files.createDirectories(path));
  }

  private static EmbeddedMongo open(
      DataFolder folder, int port, LongSupplier freeSpace, boolean overlay) {
    @Nullable MVStore store = null;
    @Nullable SyncBatcher commits = null;
    try {
      EngineFile file =
          new EngineFile(
              Map.of("cacheSize", CACHE_MB, "autoCompactFillRate", AUTO_COMPACT_PERCENT),
              freeSpace);
      MVStore opened = openStore(folder, file, overlay);
      store = opened;
      opened.setRetentionTime(RETENTION_MS);
      folder.syncNames();
      EngineBackend backend = new EngineBackend(opened);
      SyncBatcher started = new SyncBatcher(opened);
      commits = started;
      EngineServer server =
          new EngineServer(
              port, () -> new EngineHandler(backend, started, freeSpace, () -> problem(opened)));
      file.failure().thenAccept(cause -> LOG.error("store_failed", cause));
      var engine = new EmbeddedMongo(folder, opened, backend, started, server, file);
      engine.housekeeper.start();
      return engine;
    } catch (RuntimeException | Error e) {
      if (commits != null) {
        commits.close();
      }
      closeFile(store, folder);
      throw e;
    }
  }

  private static MVStore openStore(DataFolder folder, EngineFile file, boolean overlay) {
    try {
      return new MVStore.Builder()
          .adoptFileStore(
              overlay ? file.openOverlay(folder.dataFile()) : file.open(folder.dataFile()))
          .autoCommitBufferSize(UNSAVED_KB)
          .autoCommitDisabled() // no threads of its own: see Housekeeper
          .open();
    } catch (RuntimeException e) { // damaged bytes cause failures of many kinds
      file.close();
      throw new StoreException(
          StoreException.Reason.CORRUPT,
          "cannot read " + folder.dataFile() + ": " + e.getMessage() + ".",
          e);
    }
  }

  /** The port listened on. */
  public int port() {
    return server.port();
  }

  /** What a client connects with. It holds the secret: never log or show it. */
  public String connectionString() {
    return server.connectionString();
  }

  /** The chunks of a database, without the way through the port. */
  EngineChunks chunks(String database) {
    return new EngineChunks(
        backend, commits, file::freeSpace, this::problem, database, server::execute);
  }

  /** Why the store no longer works, in words for the operator; empty while it does. */
  public Optional<String> problem() {
    return problem(store);
  }

  private static Optional<String> problem(MVStore store) {
    @Nullable Throwable failure = store.getPanicException();
    if (failure == null && !store.isClosed()) {
      return Optional.empty();
    }
    return Optional.of(
        "the embedded store is closed"
            + (failure == null ? "" : " after " + failure)
            + ". Check memory and disk; the node restarts automatically unless the disk has"
            + " failed.");
  }

  /** Completes when the store has closed itself, with the cause; it has to be opened anew. */
  public CompletableFuture<Throwable> failure() {
    return file.failure();
  }

  /** The store itself, so that tests can break it. */
  @Internal
  public MVStore store() {
    return store;
  }

  /** Commits made so far; with {@code n} writes at once far fewer than the writes. */
  long commits() {
    return commits.rounds();
  }

  /** Length of the store file in bytes. */
  public long fileBytes() {
    return store.getFileStore().size();
  }

  /**
   * Shrinks the file while reads and writes go on, until nothing is left to gain, the time is over
   * or the disk too full for it.
   *
   * <p>A thread of its own does it: an interrupt of the caller's thread while it writes would close
   * the file.
   */
  public void compact(Duration atMost) {
    AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    Thread thread =
        new Thread(
            () -> {
              compacting.lock();
              try {
                compactSlices(COMPACT_PERCENT, COMPACT_SLICE_BYTES, atMost, file::canShrink);
              } catch (RuntimeException e) {
                failure.set(e);
              } finally {
                compacting.unlock();
              }
            },
            "mesohub-store-compact");
    thread.setDaemon(true);
    thread.start();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    @Nullable RuntimeException thrown = failure.get();
    if (thrown != null) {
      throw thrown;
    }
  }

  /**
   * From now on shrinks the file whenever it is sparse and no client has written for a period. A
   * write waits for one slice at most. A second call does nothing.
   */
  public void compactWhenIdle(Duration period) {
    var compactor = new IdleCompactor(file, commits::rounds, this::compactIdle, period);
    if (idleCompactor.compareAndSet(null, compactor)) {
      compactor.start();
    }
  }

  /** Gives way to {@link #compact}. */
  private void compactIdle(BooleanSupplier isIdle) {
    if (!compacting.tryLock()) {
      return;
    }
    try {
      compactSlices(
          IDLE_COMPACT_PERCENT,
          IDLE_MOVE_BYTES_MAX,
          IDLE_COMPACT_TIME_MAX,
          () -> isIdle.getAsBoolean() && !compacting.hasQueuedThreads());
    } finally {
      compacting.unlock();
    }
  }

  /**
   * Compacts the file in slices. Each needs a change and a commit, because MVStore frees the pages
   * of a version only in later versions; {@code MVStore.compactFile} alone reclaims half of an
   * empty file at best.
   *
   * @param moveBytesMax moved at once after a slice without gain
   * @param mayContinue checked before each slice
   */
  private void compactSlices(
      int percent, int moveBytesMax, Duration atMost, BooleanSupplier mayContinue) {
    if (!mayContinue.getAsBoolean()) {
      return;
    }
    long deadlineNanos = System.nanoTime() + atMost.toNanos();
    MVMap<String, Long> marks = store.openMap("compaction");
    try {
      store.setRetentionTime(0);
      long bytes = fileBytes();
      int livePercent = 0;
      int idle = 0;
      while (idle < idleSlicesMax() && !store.isClosed() && mayContinue.getAsBoolean()) {
        outliveVersions(marks);
        if (livePercent() >= percent) {
          return;
        }
        store.compact(percent, COMPACT_SLICE_BYTES);
        outliveVersions(marks);
        int moveBytes = idle == 0 ? COMPACT_SLICE_BYTES : moveBytesMax;
        if (idle % 2 == 0) {
          file.moveTail(percent, moveBytes, store);
        } else { // no hole was large enough: merge some
          file.compactMoveChunks(percent, moveBytes, store);
        }
        int liveNow = store.getFileStore().getChunksFillRate();
        idle = liveNow > livePercent || fileBytes() < bytes ? 0 : idle + 1;
        livePercent = Math.max(livePercent, liveNow);
        bytes = Math.min(bytes, fileBytes());
        if (System.nanoTime() - deadlineNanos > 0) {
          return;
        }
        Thread.sleep(Math.min(COMPACT_PAUSE_MS_MAX, COMPACT_PAUSE_MS << idle));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      store.setRetentionTime(RETENTION_MS);
    }
  }

  /**
   * Makes commits until the store keeps no version from before them, and frees what those gave up.
   * While it is still counted, the store takes what is live for sparse and copies it for ever.
   */
  private void outliveVersions(MVMap<String, Long> marks) {
    for (int i = 0; i <= VERSIONS_KEPT; i++) {
      marks.merge("commits", 1L, Long::sum);
      store.commit();
    }
  }

  private int idleSlicesMax() {
    return fileBytes() * (100 - livePercent()) / 100 < COMPACT_SLICE_BYTES
        ? IDLE_SLICES_MAX_FOR_LITTLE
        : IDLE_SLICES_MAX;
  }

  /** How much of the file is in use, and of what is in use is live, whichever is less. */
  private int livePercent() {
    return Math.min(store.getFileStore().getFillRate(), store.getFileStore().getChunksFillRate());
  }

  /**
   * Ends connections, makes the last changes durable and closes the file; a second call does
   * nothing.
   *
   * <p>The file is left as kill -9 would leave it, without the store's mark of an orderly end. A
   * file with the mark is opened with less care: a part that was given up, and overwritten before a
   * kill, is then taken for damage, and the newest versions from before that part are passed over.
   */
  @Override
  public void close() {
    @Nullable IdleCompactor compactor = idleCompactor.get();
    if (compactor != null) {
      compactor.close();
    }
    housekeeper.close();
    server.close();
    commits.close();
    try {
      if (!store.isClosed()) {
        store.commit();
      }
    } finally {
      closeFile(store, folder);
    }
  }

  private static void closeFile(@Nullable MVStore store, DataFolder folder) {
    try {
      if (store != null) {
        store.closeImmediately();
      }
    } finally {
      folder.close();
    }
  }
}
